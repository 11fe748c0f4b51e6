package io.mqcontroller.controller.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.controller.api.LeaseAnswer;
import io.mqcontroller.controller.state.AckRule;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests a connection that an agent closed during a partition. TCP delivers its last requests long after the agent has reconnected. */
@NullMarked
class ReplacedConnectionTest {
    private static final long NEWER = 9_000;

    private final CoreHarness h = CoreHarness.leading();
    private final Agents agents = new Agents(h);
    private final List<Agents.Agent> members = agents.group("g", 2);
    private final Agents.Agent master = members.get(0);
    private final long older = master.broker.connection;

    @BeforeEach
    void reconnect() {
        // With this rule, an election does not wait for the lease.
        members.forEach(agent -> agent.rule = AckRule.ALL_IN_SYNC);
        master.broker.connection = NEWER;
        agents.pass(5_000);
    }

    @Test
    void aLateHeartbeatCausesNoFailover() {
        assertMasterStaysAfter(master::beat);
    }

    @Test
    void aLateRegistrationCausesNoFailover() {
        assertMasterStaysAfter(master::register);
    }

    @Test
    void theCloseOfTheNewerConnectionStillCounts() {
        onOlder(master::beat);

        master.kill();
        agents.pass(100);

        assertFalse(h.group("g").isMaster(master.id()));
    }

    @Test
    void theOlderConnectionCountsAgainWhenTheNewerHasClosed() {
        h.close(NEWER);
        master.broker.connection = older;

        LeaseAnswer answer = master.beat().value();

        assertEquals(Agents.LEASE_MS, answer.leaseMs());
    }

    private void assertMasterStaysAfter(Runnable lateRequest) {
        int epoch = h.group("g").masterEpoch();

        onOlder(lateRequest);
        h.close(older);
        agents.pass(5_000);

        assertTrue(h.group("g").isMaster(master.id()));
        assertEquals(epoch, h.group("g").masterEpoch());
    }

    private void onOlder(Runnable request) {
        master.broker.connection = older;
        request.run();
        master.broker.connection = NEWER;
    }
}
