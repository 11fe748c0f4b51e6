package io.mqcontroller.agent.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.raft.simulation.LongProperty;
import java.util.ArrayList;
import java.util.List;
import java.util.PrimitiveIterator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks what the leader says that a group would survive, by causing each failure. A seed takes about ten runs, so {@code -Dseeds} (1,000)
 * counts a twentieth here. {@code -DfirstSeed} and {@code -Dseed} work as usual.
 */
@NullMarked
class SurvivalClaimsTest {
    /** Together these exercise everything. Further seeds follow them if a change of the simulation has shifted that. */
    private static final long[] VARIED_SEEDS = {97, 26, 36, 105, 103, 92};

    private static final List<String> KINDS = Stream.concat(
                    Stream.of("CRASH", "POWER_CUT", "LOST_DISK", "LOST_MACHINE", "LOST_ZONE", "machine", "zone")
                            .flatMap(failure -> Stream.of(failure + " messages", failure + " writes")),
                    Stream.of("machine quorum", "zone quorum", "without quorum writes"))
            .toList();

    /** Breaks the rules by overlooking some obstacles, so that an answer without others becomes a "yes". */
    private enum WrongRule {
        IGNORES_THE_CONTROLLERS("writes", "NO_QUORUM", "MAJORITY_NEEDS_ZONE"),
        IGNORES_THE_MINIMUM("writes", "BELOW_MINIMUM", "MINIMUM_NEEDS_ZONE"),
        IGNORES_A_PAUSE("writes", "ELECTIONS_PAUSED"),
        IGNORES_THAT_THE_GROUP_IS_DOWN("writes", "NO_WRITES_NOW"),
        IGNORES_THE_ACK_RULE("messages", "ASYNC_REPLICATION"),
        IGNORES_THE_FLUSH("messages", "ASYNC_FLUSH"),
        IGNORES_SHARED_PLACES("messages", "SAME_HOST", "SAME_ZONE"),
        IGNORES_A_LONE_MASTER("messages", "NO_SLAVE_IN_SYNC");

        private final String question;
        private final String overlooked;

        WrongRule(String question, String... overlooked) {
            this.question = question;
            this.overlooked = String.join("|", overlooked);
        }

        Claim applyTo(Claim claim) {
            boolean yes = claim.kind().endsWith(question)
                    && claim.outlook().getObstaclesList().stream().allMatch(code -> code.matches(overlooked));
            return yes ? claim.saying("YES") : claim;
        }
    }

    @Test
    void everyKindOfClaimHoldsAndEveryWrongRuleIsRefuted() {
        List<Claim> claims = new ArrayList<>();
        PrimitiveIterator.OfLong seeds = LongStream.concat(LongStream.of(VARIED_SEEDS), LongStream.rangeClosed(1, 30))
                .iterator();
        while (seeds.hasNext() && !missingFrom(claims).isEmpty()) {
            claims.addAll(Claim.allOf(seeds.nextLong()));
        }
        assertEquals(List.of(), refuted(claims.stream()));
        assertEquals(List.of(), missingFrom(claims));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    @Tag("nightly")
    void eachClaimHolds(long seed) {
        assertEquals(List.of(), refuted(Claim.allOf(seed).stream()));
    }

    private static List<Claim> refuted(Stream<Claim> claims) {
        return claims.filter(Claim::isRefuted).toList();
    }

    private static List<String> missingFrom(List<Claim> claims) {
        List<String> missing = new ArrayList<>();
        for (String kind : KINDS) {
            for (String verdict : List.of("YES", "NO")) {
                if (claims.stream().noneMatch(claim -> claim.kind().equals(kind) && claim.says(verdict))) {
                    missing.add(kind + " " + verdict);
                }
            }
        }
        for (WrongRule rule : WrongRule.values()) {
            if (refuted(claims.stream().map(rule::applyTo)).isEmpty()) {
                missing.add(rule.name());
            }
        }
        return missing;
    }

    static LongStream seeds() {
        if (LongProperty.SEED.isSet()) {
            return LongStream.of(LongProperty.SEED.orElse(0));
        }
        long first = LongProperty.FIRST_SEED.orElse(1);
        return LongStream.range(first, first + Math.max(1, LongProperty.SEEDS.orElse(1_000) / 20));
    }
}
