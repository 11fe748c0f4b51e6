package io.mqcontroller.agent.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.proto.controller.DrainReply;
import io.mqcontroller.proto.controller.DrainedReplica;
import io.mqcontroller.proto.controller.StopFinding;
import io.mqcontroller.raft.simulation.LongProperty;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs {@link Maintenance} under the leader's rule, and under rules that overlook something. A seed takes long, so {@code -Dseeds} (1,000)
 * is divided by 250 here. {@code -DfirstSeed} and {@code -Dseed} work as usual.
 */
@NullMarked
class MaintenanceSimulationTest {
    private static final int FEW_GROUPS = 4;
    private static final int SHORT_ROLL = 3;
    private static final int ALL_MACHINES = Integer.MAX_VALUE;
    private static final int SEEDS_TO_DETECT = 40;

    /** Breaks the rule by overriding some of its rejections. */
    enum WrongRule {
        IGNORES_EVERYTHING(_ -> true),
        IGNORES_THE_QUORUM(only(obstacle -> obstacle.getCode().equals("QUORUM_LOST"))),
        IGNORES_OTHER_DRAINS(
                only(obstacle -> obstacle.hasGroup() && has(obstacle, "drained") && !has(obstacle, "down"))),
        IGNORES_WHAT_IS_DOWN(
                only(obstacle -> obstacle.hasGroup() && has(obstacle, "down") && !has(obstacle, "drained"))),
        CHECKS_ONLY_THE_FIRST_REQUEST(reply -> reply.getReplicasList().stream().anyMatch(DrainedReplica::getDrained));

        @SuppressWarnings("ImmutableEnumChecker") // The lambdas have no state.
        private final Predicate<DrainReply> overlooks;

        WrongRule(Predicate<DrainReply> overlooks) {
            this.overlooks = overlooks;
        }

        private static Predicate<DrainReply> only(Predicate<StopFinding> overlooked) {
            return reply -> reply.getStop().getObstaclesList().stream().allMatch(overlooked);
        }

        private static boolean has(StopFinding obstacle, String absent) {
            return !obstacle.getValuesOrDefault(absent, "").isEmpty();
        }
    }

    @Test
    void noGroupStopsAcceptingWritesDuringShortRolls() {
        assertKeepsWrites(2, FEW_GROUPS, SHORT_ROLL);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    @Tag("nightly")
    void noGroupStopsAcceptingWritesWhileTwentyGroupsAreRolled(long seed) {
        assertKeepsWrites(seed, 20, ALL_MACHINES);
    }

    @ParameterizedTest
    @EnumSource
    @Tag("nightly")
    void theCheckerDetectsAWrongRule(WrongRule rule) {
        assertTrue(LongStream.rangeClosed(1, SEEDS_TO_DETECT)
                .anyMatch(seed -> stopsWrites(new Maintenance(seed, FEW_GROUPS, ALL_MACHINES, rule.overlooks))));
    }

    private static void assertKeepsWrites(long seed, int groups, int rollLength) {
        Maintenance maintenance = new Maintenance(seed, groups, rollLength, _ -> false);
        maintenance.run();
        System.out.println(maintenance);
        assertTrue(maintenance.largestStep() > 1, () -> "no roll has taken machines together: " + maintenance);
    }

    /** Operators who override the rule can also get stuck, with masters that have nowhere to go. That does not count. */
    private static boolean stopsWrites(Maintenance maintenance) {
        try {
            maintenance.run();
            return false;
        } catch (SimulationFailure failure) {
            return failure.invariant().equals(Optional.of("StopsKeepWrites"));
        }
    }

    static LongStream seeds() {
        if (LongProperty.SEED.isSet()) {
            return LongStream.of(LongProperty.SEED.orElse(0));
        }
        long first = LongProperty.FIRST_SEED.orElse(1);
        return LongStream.range(first, first + Math.max(1, LongProperty.SEEDS.orElse(1_000) / 250));
    }
}
