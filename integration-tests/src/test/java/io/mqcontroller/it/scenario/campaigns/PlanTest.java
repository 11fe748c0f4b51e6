package io.mqcontroller.it.scenario.campaigns;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.scenario.campaigns.IncidentKind.Lane;
import io.mqcontroller.it.scenario.campaigns.Plan.Scope;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What seeds draw. */
class PlanTest {
    private static final Set<IncidentKind> ALL = EnumSet.allOf(IncidentKind.class);

    @Test
    void aSeedMeansTheSameEachTimeAndAllKindsAreDrawn() {
        Set<IncidentKind> seen = EnumSet.noneOf(IncidentKind.class);
        for (long seed = 1; seed <= 200; seed++) {
            Plan plan = Plan.draw(seed, new Scope(true, 7, 45_000, ALL));
            assertEquals(plan, Plan.draw(seed, new Scope(true, 7, 45_000, ALL)));
            assertEquals(
                    7,
                    plan.groups().stream()
                            .mapToInt(group -> group.replicas().size())
                            .sum(),
                    plan::toString);
            plan.incidents().forEach(incident -> seen.add(incident.kind()));
        }
        assertEquals(ALL, seen);
    }

    @Test
    void whatIsDoneToOnePartOfAClusterNeverOverlaps() {
        for (long seed = 1; seed <= 200; seed++) {
            Plan plan = Plan.draw(seed, new Scope(true, 4, 45_000, ALL));
            Map<String, Integer> freeAtMs = new HashMap<>();
            for (Incident incident : plan.incidents()) {
                Lane lane = incident.kind().lane();
                String part = lane + (lane == Lane.BROKERS ? " " + incident.group() : "");
                assertTrue(incident.beginMs() > freeAtMs.getOrDefault(part, 0), plan::toString);
                freeAtMs.put(part, incident.beginMs() + incident.lengthMs());
            }
        }
    }

    /** So the two can be compared. */
    @Test
    void othersGetTheSameIncidentsWithoutAgents() {
        for (long seed = 1; seed <= 50; seed++) {
            Plan ours = Plan.draw(seed, new Scope(true, 4, 45_000, ALL));
            Plan others = Plan.draw(seed, new Scope(false, 4, 45_000, ALL));
            assertEquals(ours.incidents(), others.incidents());
            assertTrue(others.groups().stream()
                    .flatMap(group -> group.replicas().stream())
                    .noneMatch(GroupPlan.ReplicaPlan::agent));
        }
    }
}
