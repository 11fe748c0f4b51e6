package io.mqcontroller.controller.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.controller.api.Drain;
import io.mqcontroller.controller.decide.RestoreMetadata;
import io.mqcontroller.controller.loop.Agents.Agent;
import io.mqcontroller.controller.state.ClusterMetadata;
import io.mqcontroller.controller.state.Refusal;
import io.mqcontroller.controller.state.Server;
import io.mqcontroller.proto.controller.DrainReply;
import io.mqcontroller.proto.controller.Event;
import io.mqcontroller.proto.controller.EventKind;
import io.mqcontroller.proto.release.Release;
import io.mqcontroller.raft.core.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Tests the replicated drain of a controller, and the transfer of its leadership. */
@NullMarked
class ControllerDrainTest {
    private final Site site = new Site();
    private final CoreHarness h = site.h;

    private List<String> transfers() {
        return h.raft.transfers.stream().map(NodeId::value).toList();
    }

    private ClusterMetadata state() {
        return h.core.state().metadata();
    }

    @Test
    void aMachineWithOnlyAControllerIsDrainedInItsAuthorsName() {
        DrainReply reply = h.askAs(
                        "10.0.0.7:4711",
                        RequestHandler::drain,
                        new Drain(new Drain.WholeMachine(Site.host(1)), Drain.Action.BEGIN))
                .value();

        assertTrue(
                reply.getControllers(0).getDrained() && reply.getControllers(0).getLeads());
        assertEquals(List.of("n1"), transfers());
        Event event = h.events(EventKind.CONTROLLER_DRAINED).getFirst();
        assertEquals("n0 10.0.0.7:4711", event.getController() + " " + event.getAskedBy());
        assertFalse(site.drain(1).getChanged());
        assertEquals(Map.of(), RestoreMetadata.from(state()).drainedServers());
    }

    @Test
    void theLeadershipGoesToAnAvailableVoterThatIsNotDrainedOrStays() {
        site.drain(2);
        h.raft.silent = List.of("n2");
        DrainReply reply = site.ask(new Drain.OneController("n0"), Drain.Action.BEGIN_ALLOWING_DOWNTIME);
        assertTrue(reply.getControllers(0).getHindrance().startsWith("NO_OTHER: "), reply::toString);
        h.pass(1_000);
        assertEquals(List.of(), transfers());

        h.raft.silent = List.of();
        h.pass(1_000);
        assertEquals(List.of("n2"), transfers());
    }

    @Test
    void failingTransfersBecomeRarerAndTryEachVoter() {
        site.drain(1);
        h.pass(60_000);
        assertEquals(List.of("n1", "n2", "n1", "n2"), transfers());

        site.undrain(1);
        h.pass(60_000);
        assertEquals(4, transfers().size());
    }

    @Test
    void aDrainedControllerThatIsElectedAfterItsRebootFirstLeadsForAWhile() {
        site.drain(1);
        CoreHarness rebooted = new CoreHarness();
        rebooted.deliver(new ControllerEvent.Committed(h.raft.log));
        rebooted.lead(7);
        rebooted.pass(4_000);
        assertEquals(0, rebooted.raft.transfers.size());
        rebooted.pass(2_000);
        assertEquals(1, rebooted.raft.transfers.size());
    }

    @Test
    void aTransferAndASwitchoverNeverOverlap() {
        Agent master = site.group("g", 2, 1, 2, 3).getFirst();
        site.drain(1);
        site.agents.pass(1_000);
        assertEquals(List.of("n1"), transfers());
        assertTrue(master.beat().value().handOver().isEmpty());

        site.agents.pass(4_800);
        assertTrue(
                master.beat().value().handOver().isPresent(),
                "the transfer has failed, and the masters move meanwhile");
        assertEquals(List.of("n1"), transfers());
    }

    @Test
    void theDrainOfARemovedMemberEnds() {
        site.drain(3);
        h.raft.voters = List.of("n0", "n1");
        h.pass(1_000);
        assertEquals(Map.of(), state().drainedServers());
        assertEquals(
                Refusal.UNKNOWN_REPLICA,
                h.ask(RequestHandler::drain, new Drain(new Drain.OneController("n2"), Drain.Action.END))
                        .refusal());
    }

    @Test
    void aControllerWhoseAddressIsNoLongerKnownIsUndrainedWithItsMachine() {
        site.drain(3);
        assertEquals(Set.of(Server.controller("n2")), state().drainedServers().keySet());
        h.raft.hosts = Map.of("n0", Site.host(1), "n1", Site.host(2), "n2", "c2.example.com");
        assertTrue(site.undrain(3).getChanged());
        assertEquals(Map.of(), state().drainedServers());
    }

    @Test
    void besideAnOlderControllerNothingIsRecordedButTheLeadershipMoves() {
        h.raft.commonFormat = Release.OLDEST_PEER_FORMAT;
        DrainReply reply = site.drain(1);
        h.pass(100);
        assertEquals("YES !NOT_RECORDED", Site.codes(reply.getStop()));
        assertFalse(reply.getControllers(0).getDrained());
        assertEquals(Map.of(), state().drainedServers());
        assertEquals(List.of("n1"), transfers());

        site.drain(1);
        h.pass(3_000);
        assertEquals(List.of("n1"), transfers(), "repeating the request does not repeat the transfer");
    }
}
