package io.mqcontroller.controller.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.mqcontroller.controller.api.ConnectionId;
import io.mqcontroller.controller.api.ControllerService.Register;
import io.mqcontroller.controller.api.RoleView;
import io.mqcontroller.controller.loop.Agents.Agent;
import io.mqcontroller.controller.loop.CoreHarness.Broker;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.GroupProblem.Reason;
import io.mqcontroller.controller.state.Refusal;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that a replica's id stays with one process, and that a broker can still move to a new address. */
class IdentityConflictsTest {
    private final CoreHarness h = CoreHarness.leading();
    private final Agents agents = new Agents(h);
    private Agent master;
    private Agent slave;

    @BeforeEach
    void startAGroup() {
        List<Agent> group = agents.group("g", 2);
        master = group.get(0);
        slave = group.get(1);
        agents.pass(1_000);
    }

    /** A second process with this replica's id, which sends no heartbeats yet. */
    private Agent elsewhere(Agent original) {
        Agent other = agents.unregistered("g", original.broker.id);
        other.broker.address = "10.0.0.9:10911";
        other.freeze();
        return other;
    }

    private Agent rejectedCopyOf(Agent original) {
        Agent copy = elsewhere(original);
        assertEquals(Refusal.OVERLOADED, copy.register().refusal(), "the original may just have died");
        agents.pass(1_000);
        assertEquals(Refusal.BROKER_ID_TAKEN, copy.register().refusal());
        return copy;
    }

    private Refusal reportRejection(Agent copy) {
        Register rejected = new Register(
                copy.broker.group,
                copy.id(),
                copy.broker.address,
                "",
                true,
                true,
                new ConnectionId(copy.broker.connection));
        return h.<Register, RoleView>ask(RequestHandler::register, rejected).refusal();
    }

    private String recordedAddress(Agent agent) {
        return h.group("g").replicas().get(agent.id()).address();
    }

    @Test
    void copyStaysRejectedWhileItsOriginalIsFrozenOrDead() {
        Agent copy = rejectedCopyOf(slave);
        slave.kill();
        for (int i = 0; i < 6; i++) {
            agents.pass(10_000);
            assertEquals(Refusal.BROKER_ID_TAKEN, copy.register().refusal());
        }
        assertEquals(slave.broker.address, recordedAddress(slave));
    }

    @Test
    void copyIsShownUntilItIsStopped() {
        Agent copy = rejectedCopyOf(slave);
        agents.pass(1_500);
        assertEquals(List.of(copy.broker.address), h.details("g").getReplicas(1).getRejectedCopiesList());
        assertEquals(
                Reason.IDENTITY_CONFLICT.name(), h.details("g").getProblem().getCode());
        assertEquals(List.of(copy.broker.address), h.status("g").getReplicas(1).getRejectedCopiesList());
        agents.pass(31_000);
        assertFalse(h.details("g").hasProblem());
    }

    @Test
    void storedRejectionHoldsAtAnyLeaderUntilAnOperatorLiftsIt() {
        slave.kill();
        agents.pass(1_000);
        Agent copy = elsewhere(slave);
        assertEquals(Refusal.BROKER_ID_TAKEN, reportRejection(copy));
        assertEquals(List.of(copy.broker.address), h.details("g").getReplicas(1).getRejectedCopiesList());
        copy.register().value();
        assertEquals(copy.broker.address, recordedAddress(slave));
        assertEquals(List.of(), h.details("g").getReplicas(1).getRejectedCopiesList());
    }

    @Test
    void masterWhoseMachineVanishedMovesWhenItsLeaseIsOver() {
        master.freeze();
        Agent moved = elsewhere(master);
        agents.pass(2_100);
        assertEquals(Refusal.OVERLOADED, moved.register().refusal());
        agents.pass(500);
        moved.register().value();
        moved.beat().value();
        assertEquals(moved.broker.address, recordedAddress(master));
    }

    @Test
    void displacedBrokerIsRejectedEvenWhileTheNewOwnerIsSilent() {
        slave.freeze();
        agents.pass(3_000);
        elsewhere(slave).register().value();
        agents.pass(10_000);
        assertEquals(Refusal.BROKER_ID_TAKEN, slave.beat().refusal());
        assertEquals(
                List.of(slave.broker.address), h.details("g").getReplicas(1).getRejectedCopiesList());
    }

    @Test
    void unmodifiedCopyDoesNotKeepAFrozenOriginalAlive() {
        h.group("plain", 2);
        Broker copy = new Broker(CoreHarness.key("plain"), 1, 99);
        h.beat(copy);
        h.pass(2_000);
        assertEquals(Refusal.BROKER_ID_TAKEN, h.register(copy).refusal());
        h.broker("plain", 1).beating = false;
        for (int i = 0; i < 15; i++) {
            h.pass(1_000);
            h.beat(copy);
        }
        assertEquals(Optional.of(new BrokerId(2)), h.group("plain").master());
        assertEquals(Refusal.BROKER_ID_TAKEN, h.register(copy).refusal());
    }
}
