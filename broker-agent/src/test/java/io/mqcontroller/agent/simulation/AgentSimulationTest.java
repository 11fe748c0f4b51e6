package io.mqcontroller.agent.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.raft.simulation.LongProperty;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs agents, brokers and controllers through seeds {@code -DfirstSeed} (1) and the {@code -Dseeds} (150) from there;
 * or through one, {@code -Dseed}, with all that is known about it.
 */
class AgentSimulationTest {
    private static final int FEW_SEEDS = 3;
    private static final int USUAL_SEEDS = 100;
    private static final int ENOUGH_TO_JUDGE = 100;
    private static final Map<Counter, Long> COUNTERS = new EnumMap<>(Counter.class);
    private static long runs;
    private static long steps;
    private static long virtualMs;

    @ParameterizedTest(name = "seed {0} in each scenario")
    @MethodSource("fewSeeds")
    void staysSafeInEachScenario(long seed) {
        Simulation.of(seed).withNotes().run();
        staysSafeUnderFrequentSwitchOvers(seed);
        staysSafeWithAMinimum(seed);
        neverAcknowledgesAloneAfterThreeWereInSync(seed);
        staysSafeWhenPromotionsFail(seed);
        staysSafeOverAGroupsLifecycle(seed);
        keepsConfirmedChangesAndOffsets(seed);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    @Tag("extended")
    void staysSafeUnderFaultsAndTakesWritesAfterThem(long seed) {
        Simulation simulation = Simulation.of(seed).withNotes();
        System.out.println(simulation.describe());
        boolean verbose = LongProperty.SEED.isSet();
        if (verbose) {
            System.out.println("plan: " + simulation.plan());
        }
        try {
            simulation.run();
        } finally {
            if (verbose) {
                System.out.println(String.join("\n", simulation.trace().lastLines(Integer.MAX_VALUE)));
            }
        }
        runs++;
        steps += simulation.steps();
        virtualMs += simulation.virtualMs();
        simulation.counters().forEach((counter, count) -> COUNTERS.merge(counter, count, Long::sum));
    }

    /** As often as no operator asks; so a master is replaced again before it has taken a write. */
    @ParameterizedTest(name = "seed {0} with frequent switch-overs")
    @MethodSource("firstSeeds")
    @Tag("extended")
    void staysSafeUnderFrequentSwitchOvers(long seed) {
        Simulation.of(seed, Scenario.SWITCHOVERS).withNotes().run();
    }

    @ParameterizedTest(name = "seed {0} with elections that keep members")
    @MethodSource("firstSeeds")
    @Tag("extended")
    void staysSafeWithAMinimum(long seed) {
        Simulation.of(seed, Scenario.RECOMMENDED).withNotes().run();
    }

    @ParameterizedTest(name = "seed {0} with a minimum that follows the group")
    @MethodSource("firstSeeds")
    @Tag("extended")
    void neverAcknowledgesAloneAfterThreeWereInSync(long seed) {
        Simulation.of(seed, Scenario.UNSET_MINIMUM).withNotes().run();
    }

    @ParameterizedTest(name = "seed {0} with a changing minimum")
    @MethodSource("firstSeeds")
    @Tag("extended")
    void staysSafeWhenTheMinimumChanges(long seed) {
        Simulation.of(seed, Scenario.CHANGING_MINIMUM).withNotes().run();
    }

    @ParameterizedTest(name = "seed {0} with failing promotions")
    @MethodSource("firstSeeds")
    @Tag("extended")
    void staysSafeWhenPromotionsFail(long seed) {
        withFailingPromotions(seed).withNotes().run();
    }

    private static Simulation withFailingPromotions(long seed) {
        return Simulation.of(
                seed, chance -> Plan.draw(chance).withPromotionsFailingEvery(chance.oneOf(1_000L, 4_000L)));
    }

    @ParameterizedTest(name = "seed {0} with frequent changes of broker metadata")
    @MethodSource("firstSeeds")
    @Tag("extended")
    void keepsConfirmedChangesAndOffsets(long seed) {
        Simulation.of(seed, Scenario.METADATA).withNotes().run();
    }

    @ParameterizedTest(name = "seed {0} with expiry, deletions and replaced stores")
    @MethodSource("firstSeeds")
    @Tag("extended")
    void staysSafeOverAGroupsLifecycle(long seed) {
        Simulation.of(seed, Scenario.LIFECYCLE).withNotes().run();
    }

    /**
     * An epoch file that names what is behind the log; one that names what was cut off; a former master whose own set holds all of a
     * later master's; a master that writes under its predecessor's epoch, whose agent then rejects it.
     */
    @ParameterizedTest(name = "seed {0}, which is a rare one")
    @ValueSource(longs = {632_573, 635_136, 646_155, 2_636_301_599L})
    void bearsWhatUnmodifiedBrokersSeldomDo(long seed) {
        Simulation.of(seed).withoutMetadata().run();
    }

    @Test
    void aSlaveThatLagsOverAShortEpochHearsOfIt() {
        Simulation.of(6_307_893).withoutMetadata().run();
    }

    @Test
    void anHeirThatLosesPowerInTheHandOverIsNoAlarm() {
        Simulation.of(6_100_283, Scenario.SWITCHOVERS).withoutMetadata().run();
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {2_700_100_208L, 2_700_100_344L, 2_700_302_509L})
    void aSlaveThatLosesItsStoreWhileItJoinsIsNotElected(long seed) {
        Simulation.of(seed, Scenario.LIFECYCLE).withoutMetadata().run();
    }

    @Test
    void anUnmodifiedBrokerCopiesAgainWhatItSentUnderItsPreviousEpoch() {
        withFailingPromotions(2_700_100_497L).withoutMetadata().run();
    }

    @Test
    void anUnmodifiedMastersProgressFromBeforeItsPowerCutIsNotTaken() {
        Simulation.of(2_700_800_909L).run();
    }

    @Test
    void aReplicaThatHasFollowedAnotherMasterSinceItsReportDoesNotStayElectable() {
        Simulation.of(2_700_800_228L, Scenario.RECOMMENDED).run();
    }

    @Test
    void aPromotionUnderAnOvertakenEpochIsNoAlarm() {
        Simulation.of(2_700_602_706L, Scenario.LIFECYCLE).run();
    }

    @Test
    void aReelectionConfirmsNoChangeThatWaits() {
        Simulation.of(2_700_602_623L, Scenario.CHANGING_MINIMUM).run();
    }

    @Test
    void aHalfOpenConnectionDoesNotVouchForTheOffsetsOfALaterTerm() {
        Simulation.of(2_700_600_560L).run();
    }

    static LongStream fewSeeds() {
        return seeds().limit(FEW_SEEDS);
    }

    /** A fifth of all. */
    static LongStream firstSeeds() {
        return seeds().limit(Math.max(1, LongProperty.SEEDS.orElse(USUAL_SEEDS) / 5));
    }

    static LongStream seeds() {
        if (LongProperty.SEED.isSet()) {
            return LongStream.of(LongProperty.SEED.orElse(0));
        }
        long first = LongProperty.FIRST_SEED.orElse(1);
        return LongStream.range(first, first + LongProperty.SEEDS.orElse(USUAL_SEEDS));
    }

    /** A simulation in which nothing goes wrong proves nothing. */
    @AfterAll
    static void allKindsOfFaultsHappened() {
        System.out.printf("simulated runs=%d steps=%d virtualMs=%d counters=%s%n", runs, steps, virtualMs, COUNTERS);
        if (runs >= ENOUGH_TO_JUDGE) {
            for (Counter counter : Counter.values()) {
                assertTrue(
                        counter.isRare() || COUNTERS.getOrDefault(counter, 0L) > runs / 20,
                        counter + " hardly ever: " + COUNTERS);
            }
        }
    }

    @Test
    @Tag("extended")
    void sameSeedGivesTheSameRunInEachJvm() throws IOException, InterruptedException {
        if (LongProperty.SEED.isSet()) {
            return;
        }
        List<Long> seeds = LongStream.rangeClosed(1, 20).boxed().toList();
        List<String> here = new ArrayList<>();
        for (long seed : seeds) {
            Simulation simulation = Simulation.of(seed).withNotes();
            simulation.run();
            here.add("seed=" + seed + " trace=" + Long.toHexString(simulation.traceHash()));
        }
        assertEquals(here, runsInAnotherJvm(seeds));
    }

    private static List<String> runsInAnotherJvm(List<Long> seeds) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                System.getProperty("java.home") + "/bin/java",
                "-ea",
                "-cp",
                System.getProperty("java.class.path"),
                "-Dlogback.configurationFile="
                        + System.getProperty("logback.configurationFile", "logback-agent-tests.xml"),
                SeedRunner.class.getName()));
        seeds.forEach(seed -> command.add(seed.toString()));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        try (BufferedReader output =
                new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
            List<String> lines = output.lines().toList();
            assertEquals(0, process.waitFor(), () -> String.join("\n", lines));
            return lines.stream().filter(line -> line.startsWith("seed=")).toList();
        } finally {
            process.destroyForcibly();
        }
    }
}
