package io.mqcontroller.it.scenario.campaigns;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.application.EventRunner;
import io.mqcontroller.it.application.ReferenceApplication;
import io.mqcontroller.it.application.ReferenceEvent;
import io.mqcontroller.it.application.ShortTimers;
import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.check.Checker;
import io.mqcontroller.it.check.EventTable;
import io.mqcontroller.it.check.Rule;
import io.mqcontroller.it.fault.Report;
import io.mqcontroller.it.fixtures.InternalErrors;
import io.mqcontroller.it.process.Checkout;
import io.mqcontroller.it.process.ProcessLogs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the reference application through partial faults that a seed draws. All options are in docs/design/testing.md. */
@NullMarked
@Tag("network")
@Tag("exclusive")
class PartialFaultCampaignIT {
    private static final long FIRST_SEED = Long.getLong("campaign.seed", 0);
    private static final int RUNS = Integer.getInteger("campaign.runs", 1);
    private static final int FAULTS = Integer.getInteger("campaign.faults", 3);

    static LongStream seeds() {
        return LongStream.range(FIRST_SEED, FIRST_SEED + RUNS);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void nothingIsLostAndNoRunningBrokerIsKilled(long seed) throws IOException {
        SplittableRandom random = new SplittableRandom(seed);
        List<PartialFault> faults = draw(seed, random);
        boolean acting = random.nextBoolean();
        System.out.println("CAMPAIGN seed " + seed + ": " + faults + (acting ? ", slaves act as master" : ""));
        try (PartialFaultSite site = PartialFaultSite.prepare(faults.contains(PartialFault.CLOCK_IS_OFF), acting)) {
            boolean keep = true;
            try {
                site.start();
                run(site, faults, random, seed);
                keep = Boolean.getBoolean("campaign.keep");
            } finally {
                if (keep) {
                    Path kept = Checkout.root().resolve("integration-tests/target/campaign/partial-" + seed);
                    ProcessLogs.copy(site.cluster().servers().folder(), kept);
                }
            }
        }
    }

    /** Consecutive seeds begin with each fault in turn. The others are disk stalls or lost ports, which have the most variants. */
    private static List<PartialFault> draw(long seed, SplittableRandom random) {
        List<PartialFault> faults = new ArrayList<>();
        faults.add(PartialFault.values()[Math.floorMod(seed, PartialFault.values().length)]);
        while (faults.size() < FAULTS) {
            faults.add(random.nextInt(4) == 0 ? PartialFault.ONE_PORT_IS_LOST : PartialFault.DISK_STALLS);
        }
        return faults;
    }

    private static void run(PartialFaultSite site, List<PartialFault> faults, SplittableRandom random, long seed)
            throws IOException {
        try (ReferenceApplication application =
                        site.cluster().startApplicationWithOwnTopicsOnly("shop", ShortTimers.CLIENTS);
                HealthWatch health =
                        new HealthWatch(() -> site.cluster().mqctl("group", "list", "-o", "json"), anyGroup -> true)) {
            EventRunner runner = new EventRunner(site.cluster(), application);
            Broker master = site.cluster().servers().master();
            assertTrue(health.wasOkIn(runner.run(ReferenceEvent.NO_FAULT)), "a healthy group is ok");
            assertEquals(master, site.cluster().servers().master());
            for (PartialFault fault : faults) {
                // A killed broker is not started again, so the event would not end.
                runner.run(fault.name().toLowerCase(Locale.ROOT), () -> fault.happen(site, random));
            }
            Checker checker = application.finish();

            Report.line("partial faults, seed " + seed + ":\n" + EventTable.of(checker.reports(runner.windows())));
            assertEquals(List.of(), checker.violations(Rule.LOST, Rule.REORDERED, Rule.PHANTOM));
            assertEquals(
                    OptionalLong.empty(), health.unreportedOutage(application.sends()), "ok while most sends failed");
            assertEquals(List.of(), InternalErrors.in(site.cluster().servers().folder()));
        }
    }
}
