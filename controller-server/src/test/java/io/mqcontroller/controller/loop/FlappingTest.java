package io.mqcontroller.controller.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.controller.loop.Agents.Agent;
import io.mqcontroller.controller.mastership.FlappingBrake;
import io.mqcontroller.controller.state.AckRule;
import io.mqcontroller.controller.state.Explanation;
import io.mqcontroller.proto.controller.Flapping;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the backoff from replacing late masters. Time is virtual. */
class FlappingTest {
    private final CoreHarness h = CoreHarness.leading();
    private final Agents agents = new Agents(h);
    private final List<Agent> replicas = agents.group("g", 2);
    private final Agent one = replicas.get(0);
    private final Agent two = replicas.get(1);

    /** Leaves replica 2 as master. */
    private void failOverThreeTimes(boolean restarts) {
        for (Agent master : List.of(one, two, one)) {
            master.freeze();
            agents.pass(3_000);
            assertNotEquals(master.broker.id, h.master("g"));
            if (restarts) {
                master.register().value();
            }
            master.broker.beating = true;
            agents.pass(1_000);
            agents.inSync("g", 1, 2);
        }
    }

    @Test
    void aLateMasterThatReturnsInTimeStays() {
        failOverThreeTimes(false);
        int epoch = h.group("g").masterEpoch();
        two.freeze();
        agents.pass(3_000);
        assertEquals(
                Explanation.Why.FLAPPING_BACKOFF.name(),
                h.details("g").getTroubleReason().getCode());
        assertEquals(1, h.core.view().totals().groupsFlapping());
        assertTrue(h.status("g").getRisksList().stream()
                .anyMatch(risk -> risk.getCode().equals("FLAPPING")));
        two.broker.beating = true;
        agents.pass(5_000);
        assertEquals(epoch, h.group("g").masterEpoch());
    }

    @Test
    void theBackoffEndsGrowsAndIsForgotten() {
        failOverThreeTimes(false);
        two.freeze();
        agents.pass(4_100);
        assertEquals(1, h.master("g"));
        h.follow(CoreHarness.OTHER);
        h.lead(2);
        assertEquals(flapping(4, 4_000), h.details("g").getFlapping());
        agents.pass(FlappingBrake.WINDOW_MS);
        assertFalse(h.details("g").hasFlapping());
    }

    @Test
    void theBackoffForAnUnreachableMasterBeginsWhenItsHeartbeatIsLate() {
        replicas.forEach(agent -> agent.rule = AckRule.ALL_IN_SYNC);
        failOverThreeTimes(false);
        two.beat();
        two.freeze();
        one.masterUnreachable = true;
        one.beat();
        agents.pass(2_600);
        assertEquals(2, h.master("g"));
        agents.pass(200);
        assertEquals(1, h.master("g"));
    }

    @Test
    void aCompanionsReportIsNotDelayed() {
        failOverThreeTimes(false);
        two.ended(h.group("g").masterEpoch());
        assertEquals(1, h.master("g"));
    }

    @Test
    void aClosedConnectionEndsTheBackoff() {
        failOverThreeTimes(false);
        two.freeze();
        agents.pass(2_500);
        assertEquals(2, h.master("g"));
        two.kill();
        agents.pass(60);
        assertEquals(1, h.master("g"));
    }

    @Test
    void realCrashesAddNoBackoff() {
        failOverThreeTimes(true);
        assertEquals(flapping(3, 0), h.details("g").getFlapping());
    }

    @Test
    void aFollowerThatCatchesUpDoesNotCountOldElections() {
        failOverThreeTimes(false);
        CoreHarness next = new CoreHarness();
        next.follow(CoreHarness.OTHER);
        next.deliver(new ControllerEvent.Committed(h.raft.log));
        next.lead(2);
        assertFalse(next.details("g").hasFlapping());
    }

    private static Flapping flapping(int elections, long backoffMs) {
        return Flapping.newBuilder()
                .setElections(elections)
                .setWindowMs(600_000)
                .setFlapping(true)
                .setBackoffMs(backoffMs)
                .build();
    }
}
