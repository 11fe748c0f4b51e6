package io.mqcontroller.controller.loop;

import static io.mqcontroller.controller.loop.Agents.COUNTED_MS;
import static io.mqcontroller.controller.loop.Agents.LEASE_MS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.controller.loop.Agents.Agent;
import io.mqcontroller.controller.state.AckRule;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Tests when the slaves' reports of an unreachable master shorten its heartbeat timeout. */
@NullMarked
class UnreachableMasterTest extends LeaseScenario {
    private static final long LATE_MS = LEASE_MS / 3 + 50;

    /** Returns the second slave. All have just sent a heartbeat. */
    private Agent trio(AckRule rule) {
        List<Agent> all = agents.group("g", 3);
        master = all.get(0);
        slave = all.get(1);
        all.forEach(agent -> agent.rule = rule);
        agents.pass(COUNTED_MS + 1_000);
        all.forEach(Agent::beat);
        return all.get(2);
    }

    private static void report(Agent... witnesses) {
        for (Agent witness : witnesses) {
            witness.masterUnreachable = true;
            witness.beat();
        }
    }

    private void staysForItsTimeout() {
        agents.pass(LEASE_MS - 10);
        isMaster(ONE);
    }

    @Test
    void aMasterThatNoSlaveReachesIsReplacedWhenItsHeartbeatIsLate() {
        Agent other = trio(AckRule.ALL_IN_SYNC);
        master.freeze();
        report(slave, other);
        agents.pass(LATE_MS - 1);
        isMaster(ONE);
        agents.pass(1);
        isMaster(TWO);
    }

    @Test
    void aMasterThatOneSlaveReachesStays() {
        trio(AckRule.ALL_IN_SYNC);
        master.freeze();
        report(slave);
        staysForItsTimeout();
    }

    @Test
    void aMasterThatReachesTheLeaderStays() {
        report(trio(AckRule.ALL_IN_SYNC), slave);
        agents.pass(10_000);
        isMaster(ONE);
    }

    @Test
    void aWithdrawnReportRestoresTheTimeout() {
        Agent other = trio(AckRule.ALL_IN_SYNC);
        master.freeze();
        report(slave, other);
        other.masterUnreachable = false;
        other.beat();
        staysForItsTimeout();
    }

    @Test
    void aSlaveThatIsLostTooCountsUntilAnElectionWouldPassItOver() {
        Agent other = trio(AckRule.ALL_IN_SYNC);
        master.freeze();
        slave.freeze();
        report(other);
        agents.pass(LEASE_MS / 2);
        isMaster(ONE);
        agents.pass(10);
        report(other);
        agents.pass(10);
        assertEquals(other.id(), h.group("g").master().orElseThrow());
    }

    @Test
    void reportsChangeNothingWithoutAllAck() {
        Agent other = trio(AckRule.WEAKER);
        master.freeze();
        report(slave, other);
        staysForItsTimeout();
        assertEquals(0, h.observer.heldUp);
    }

    @Test
    void aRestartedSuccessorStillWaitsForTheLease() {
        pair(AckRule.ALL_IN_SYNC);
        master.beat();
        master.freeze();
        slave.register();
        report(slave);
        staysForItsTimeout();
    }

    @Test
    void aNewLeaderActsAsSoonAsAllSlavesHaveReported() {
        Agent other = trio(AckRule.ALL_IN_SYNC);
        h.follow(CoreHarness.OTHER);
        master.freeze();
        agents.pass(1_000);
        h.lead(3);
        other.freeze();
        report(slave);
        agents.pass(100);
        isMaster(ONE);
        report(other);
        agents.pass(10);
        isMaster(TWO);
    }
}
