package io.mqcontroller.controller.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.controller.api.ControllerView;
import io.mqcontroller.controller.loop.Agents.Agent;
import io.mqcontroller.proto.controller.AgentStatus;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.ReplicaStatus;
import io.mqcontroller.proto.controller.SlaveLag;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Tests the view of all groups: what it shows, what it reuses, and how it is built in slices. */
@NullMarked
class ViewRefreshTest {
    private static final int MANY = 300;

    private final CoreHarness h = CoreHarness.leading();

    private List<String> replicaStates() {
        return h.status("g").getReplicasList().stream()
                .map(ReplicaStatus::getState)
                .toList();
    }

    @Test
    void theLeaderKnowsWhichReplicasAreAlive() {
        h.group("g", 3);
        h.pass(1_500);
        assertTrue(h.core.view().leading());
        assertEquals(List.of("RUNNING", "RUNNING", "RUNNING"), replicaStates());
        assertEquals("ok", h.status("g").getState());
        assertEquals("ok", h.status("g").getCondition());

        h.kill(h.broker("g", 2));
        h.pass(1_500);

        assertEquals(List.of("RUNNING", "DEAD", "RUNNING"), replicaStates());
        assertEquals("degraded", h.status("g").getState());
        assertEquals("degraded", h.status("g").getCondition());
        assertEquals(1, h.core.view().totals().replicasDead());
        assertEquals(
                "CONNECTIONS_CLOSED", h.status("g").getReplicas(1).getDown().getCode());
        assertFalse(h.status("g").getReplicas(2).hasDown());
    }

    @Test
    void withoutAnAgentTheHeartbeatsTellWhatASlaveLacks() {
        h.group("g", 2);
        h.broker("g", 1).maxOffset = 5_000;
        h.broker("g", 2).maxOffset = 3_000;
        h.pass(2_500);

        assertEquals(2_000, exactLag().getBytes());
        assertEquals(0, h.status("g").getReplicas(1).getRoughLag().getMs());
        assertEquals("ok", h.status("g").getCondition());

        h.pass(4_000);

        assertTrue(exactLag().getMs() >= 4_000, exactLag()::toString);
        assertEquals(4_000, h.status("g").getReplicas(1).getRoughLag().getMs());
        assertEquals("behind", h.status("g").getCondition());
    }

    @Test
    void aGroupThatIsNotWantedHasItsCountersOnlyIfAnAlertNeedsThem() {
        Agents agents = new Agents(h);
        Agent slave = agents.group("g", 2).getLast();
        agents.pass(1_500);
        assertEquals(
                List.of(h.status("g")), h.core.view().withCounters(_ -> false).toList());

        AgentStatus.Builder repaired = slave.status.toBuilder();
        repaired.getLogComparisonBuilder().setDifferences(3).setDifferenceMsAgo(1);
        slave.status = repaired.build();
        agents.pass(1_500);

        GroupStatus counted = h.core.view().withCounters(_ -> false).toList().getFirst();
        assertEquals(3, counted.getReplicas(1).getLogComparison().getDifferences());
    }

    private SlaveLag exactLag() {
        return h.core.view()
                .withCounters(_ -> true)
                .toList()
                .getFirst()
                .getReplicas(1)
                .getLag();
    }

    @Test
    void aFollowerCallsNoGroupGood() {
        h.group("g", 3);
        h.alter("g", 1, 1, CoreHarness.ids(1, 2), h.group("g").syncStateSet().epoch())
                .value();
        h.follow(CoreHarness.OTHER);

        ControllerView view = h.core.view();
        GroupStatus status = h.status("g");

        assertFalse(view.leading());
        assertEquals(Optional.of(CoreHarness.OTHER), view.leader());
        assertEquals(1, status.getMaster());
        assertEquals(List.of("unknown", "unknown"), List.of(status.getState(), status.getCondition()));
        assertEquals(List.of("UNKNOWN", "UNKNOWN", "UNKNOWN"), replicaStates());
        assertFalse(status.hasProblem(), "its text would say that the group accepts writes");
        assertEquals(0, status.getSurvivesCount());
        assertEquals("UNKNOWN", view.summary().getCode());
        assertTrue(view.summary().getFailsHealth());
    }

    @Test
    void aBusyGroupKeepsItsStatusWhileOnlyItsCountersChange() {
        Agents agents = new Agents(h);
        Agent master = agents.group("g", 2).getFirst();
        agents.group("other", 2);
        master.status = busy(1);
        agents.pass(2_000);
        ControllerView before = h.core.view();

        master.status = busy(700);
        agents.all.forEach(agent -> agent.broker.maxOffset += 10_000);
        agents.pass(3_000);

        ControllerView after = h.core.view();
        assertNotSame(before, after);
        assertSame(before.groups(), after.groups());
        assertSame(before.summary(), after.summary());
        assertEquals(700, exactLag().getBytes());
        assertEquals(
                700,
                Objects.requireNonNull(after.recentSends().get(CoreHarness.key("g")))
                        .getAcknowledged());
        assertSame(h.status("g").getSurvives(0), h.status("other").getSurvives(0));
    }

    private static AgentStatus busy(long count) {
        AgentStatus.Builder status = Agents.status(List.of(Agents.slave(2, count))).toBuilder();
        status.getHealthBuilder().getRecentSendsBuilder().setAcknowledged(count);
        return status.build();
    }

    @Test
    void aRemovedGroupLeavesTheView() {
        List.of("a", "b", "c").forEach(name -> h.group(name, 1));
        h.pass(1_500);
        for (String name : List.of("a", "c")) {
            h.kill(h.broker(name, 1));
            h.pass(1_000);
            h.clean(name, true).value();
        }
        h.pass(1_500);

        assertEquals(
                List.of(CoreHarness.key("b")),
                List.copyOf(h.core.view().groups().keySet()));
    }

    @Test
    void aChangeOfAllGroupsTakesManyTurnsAndAQuietPassOne() {
        startMany();
        assertEquals(1, turnsOfNextPass());

        h.deliver(new ControllerEvent.OneReplicaExpected(List.of("g0")));

        assertTrue(turnsOfNextPass() >= 3);
        assertEquals(MANY - 1, h.core.view().summary().getWarning());
        assertEquals(100, h.core.view().summary().getWorstCount());
        assertEquals(1, turnsOfNextPass());
    }

    @Test
    void aPassThatBeganAsLeaderIsNotPublishedByAFollower() {
        startMany();
        h.deliver(new ControllerEvent.OneReplicaExpected(List.of("g0")));
        h.follow(CoreHarness.OTHER);
        turnsOfNextPass();

        assertEquals(MANY, h.core.view().groups().size());
        assertTrue(h.core.view()
                .withCounters(_ -> true)
                .allMatch(group -> group.getState().equals("unknown")));
    }

    @Test
    void theViewOfAnIdleFollowerStaysCurrent() {
        h.group("g", 2);
        h.follow(CoreHarness.OTHER);
        ControllerView view = h.core.view();
        h.pass(5_000);

        assertSame(view, h.core.view());
        assertTrue(h.nowMs - h.core.viewAsOfMs() <= 1_000);
    }

    private void startMany() {
        for (int i = 0; i < MANY; i++) {
            h.group("g" + i, 1);
        }
        h.pass(4_000);
        turnsOfNextPass();
    }

    @SuppressWarnings("ReferenceEquality") // Each pass publishes a new object.
    private int turnsOfNextPass() {
        ControllerView before = h.core.view();
        h.nowMs += 1_000;
        int turns = 0;
        for (; h.core.view() == before; turns++) {
            h.core.turn(h.nowMs, List.of());
        }
        return turns;
    }
}
