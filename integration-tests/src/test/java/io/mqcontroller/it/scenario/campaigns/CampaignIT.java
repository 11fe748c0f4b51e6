package io.mqcontroller.it.scenario.campaigns;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.it.controller.ControllerKind;
import io.mqcontroller.it.fault.Report;
import io.mqcontroller.it.scenario.campaigns.Plan.Scope;
import io.mqcontroller.raft.simulation.DeltaDebugging;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Whole clusters under faults that a seed draws. All options stand in docs/design/testing.md. */
@Tag("network")
class CampaignIT {
    /** The default draws neither clocks nor delays, for which programs would have to be installed. */
    private static final long FIRST_SEED = Long.getLong("campaign.seed", 970);

    private static final int RUNS = Integer.getInteger("campaign.runs", 1);
    private static final long MINUTES = Long.getLong("campaign.minutes", 24 * 60);
    private static final boolean SHRINK = Boolean.getBoolean("campaign.shrink");

    private static Scope scope() {
        return new Scope(
                ControllerKind.underTest().isOurs(),
                Integer.getInteger("campaign.brokers", 2),
                Integer.getInteger("campaign.seconds", 20) * 1_000,
                kinds());
    }

    private static Set<IncidentKind> kinds() {
        String wanted = System.getProperty("campaign.kinds");
        return wanted == null
                ? EnumSet.allOf(IncidentKind.class)
                : Stream.of(wanted.split(",")).flatMap(CampaignIT::named).collect(Collectors.toSet());
    }

    /** All kinds of the lane with this name, or else the one kind. */
    private static Stream<IncidentKind> named(String name) {
        List<IncidentKind> ofLane = Stream.of(IncidentKind.values())
                .filter(kind -> kind.lane().name().equals(name))
                .toList();
        return ofLane.isEmpty() ? Stream.of(IncidentKind.valueOf(name)) : ofLane.stream();
    }

    private static Plan plan(long seed) {
        Plan plan = Plan.draw(seed, scope());
        return System.getProperty("campaign.from") == null ? plan : plan.forFirstRelease();
    }

    @Test
    void allPromisesAreKept() throws Exception {
        long endNanos = System.nanoTime() + TimeUnit.MINUTES.toNanos(MINUTES);
        Summary summary = new Summary();
        List<Outcome> broken = new ArrayList<>();
        for (int i = 0; i < RUNS && System.nanoTime() - endNanos < 0; i++) {
            Outcome outcome = run(plan(FIRST_SEED + i));
            summary.add(outcome);
            if (!outcome.violations().isEmpty()) {
                broken.add(SHRINK ? smallest(outcome) : outcome);
            }
        }
        Report.line("campaign with controllers " + ControllerKind.underTest() + ": " + summary);
        if (ControllerKind.underTest().isOurs()) {
            assertEquals(List.of(), broken);
        }
    }

    private static Outcome run(Plan plan) {
        try {
            Outcome outcome = Campaign.run(plan);
            System.out.println("CAMPAIGN outcome of " + outcome);
            return outcome;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    /** The same with as few incidents as were found to be enough. */
    private static Outcome smallest(Outcome broken) {
        return DeltaDebugging.reduce(
                broken,
                outcome -> outcome.plan().incidents(),
                kept -> Optional.of(run(broken.plan().withOnly(kept)))
                        .filter(outcome -> !outcome.violations().isEmpty()));
    }
}
