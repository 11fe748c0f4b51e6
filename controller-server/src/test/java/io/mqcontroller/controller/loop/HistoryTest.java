package io.mqcontroller.controller.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.mqcontroller.controller.api.ControllerService;
import io.mqcontroller.controller.api.Drain;
import io.mqcontroller.controller.loop.Agents.Agent;
import io.mqcontroller.controller.replication.RecentStates;
import io.mqcontroller.controller.replication.ReplicatedState;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.proto.controller.Event;
import io.mqcontroller.proto.controller.EventKind;
import io.mqcontroller.proto.controller.EventsRequest;
import io.mqcontroller.raft.LoggedText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Tests the events of the history. */
class HistoryTest {
    private final CoreHarness h = CoreHarness.leading();

    private List<Event> of(EventKind kind) {
        return h.events(kind).reversed();
    }

    private Event last(EventKind kind) {
        return of(kind).getLast();
    }

    @Test
    void anElectionIsToldWithWhatItWasDecidedOnAndHowLongItTook() {
        Agents agents = new Agents(h);
        List<Agent> both = agents.group("g", 2);
        both.forEach(agent -> agent.beat().value());
        both.get(0).kill();
        h.pass(1_500);
        both.get(1).beat().value();
        h.pass(1_000);

        Event election = last(EventKind.MASTER_CHANGED);

        assertEquals(1, election.getMasterBefore());
        assertEquals(2, election.getMaster());
        assertEquals("master dead", election.getCause());
        assertEquals(List.of(1L, 2L), election.getSyncStateSetBeforeList());
        assertEquals(List.of(2L), election.getSyncStateSetList());
        List<String> inputs = election.getInputsList();
        assertTrue(inputs.get(0).startsWith("1, in sync: no heartbeat for "), inputs.toString());
        assertTrue(inputs.get(1).startsWith("2, in sync: alive"), inputs.toString());
        long tookMs = election.getDurationMs();
        // From when the death was noticed until the lease was over.
        assertTrue(tookMs > 1_000 && tookMs <= Agents.COUNTED_MS, "took " + tookMs);
    }

    @Test
    void theTimeWithoutAMasterCountsUntilSomebodyIsFound() {
        h.group("g", 1);
        h.kill(h.broker("g", 1));
        h.pass(5_000);
        assertEquals(0, last(EventKind.MASTER_CHANGED).getMaster());

        h.broker("g", 1).connection = 77;
        h.broker("g", 1).beating = true;
        h.pass(2_000);

        Event back = last(EventKind.MASTER_CHANGED);
        assertEquals("master missing", back.getCause());
        assertTrue(back.getDurationMs() >= 4_000, back.toString());
    }

    @Test
    void aChangeOfTheSetIsToldWithItsCause() {
        h.group("g", 2);
        Event grown = last(EventKind.SYNC_STATE_SET_CHANGED);
        assertEquals("slave caught up", grown.getCause());
        assertEquals(List.of(1L), grown.getSyncStateSetBeforeList());
        assertEquals(List.of(1L, 2L), grown.getSyncStateSetList());

        h.alter(
                        "g",
                        1,
                        h.group("g").masterEpoch(),
                        CoreHarness.ids(1),
                        h.group("g").syncStateSet().epoch())
                .value();
        assertEquals("slave is behind", last(EventKind.SYNC_STATE_SET_CHANGED).getCause());

        h.kill(h.broker("g", 2));
        h.pass(1_000);
        h.clean("g", false, 2).value();
        assertEquals("operator removed {2}", last(EventKind.REPLICAS_REMOVED).getCause());
    }

    @Test
    void aDrainAndItsEndAreTold() {
        h.group("g", 2);
        drain(true);
        drain(true);
        drain(false);

        Event begun = of(EventKind.REPLICA_DRAINED).get(0);
        assertEquals(1, of(EventKind.REPLICA_DRAINED).size(), "asking again changes nothing");
        assertEquals("g", begun.getGroup().getBrokerName());
        assertEquals(2, begun.getBrokerId());
        assertEquals("operator", begun.getCause());
        assertEquals(1, begun.getMaster());
        assertEquals(1, of(EventKind.REPLICA_UNDRAINED).size());
    }

    @Test
    void aMachineWithManyReplicasIsOneEvent() {
        for (int i = 0; i < 51; i++) {
            h.group("g" + i, 1);
        }
        String machine = hostOf("g0");
        h.askAs(
                        "alice (secret) 10.0.0.7:4",
                        RequestHandler::drain,
                        new Drain(new Drain.BrokersOn(machine), Drain.Action.BEGIN_ALLOWING_DOWNTIME))
                .value();

        Event told = last(EventKind.REPLICA_DRAINED);
        assertEquals(1, of(EventKind.REPLICA_DRAINED).size());
        assertFalse(told.hasGroup());
        assertEquals("51 replicas", told.getWhat());
        assertEquals("alice on " + machine, told.getUser() + " on " + told.getMachine());
        EventsRequest ofOneGroup =
                EventsRequest.newBuilder().setBrokerName("g7").build();
        assertEquals(
                told, h.history.select(ofOneGroup, h.core.state().metadata()).getLast());
    }

    private String hostOf(String group) {
        String address = h.group(group).replicas().get(new BrokerId(1)).address();
        return address.substring(0, address.lastIndexOf(':'));
    }

    private void drain(boolean drained) {
        h.ask(
                        RequestHandler::drain,
                        new Drain(
                                new Drain.OneReplica(CoreHarness.key("g"), new BrokerId(2)),
                                drained ? Drain.Action.BEGIN_ALLOWING_DOWNTIME : Drain.Action.END))
                .value();
    }

    @Test
    void whatIsReadBackFromTheOwnLogIsNotLoggedAsNews() {
        h.group("g", 2);
        Logger ofCore = (Logger) LoggerFactory.getLogger(ControllerCore.class);
        ListAppender<ILoggingEvent> logged = new ListAppender<>();
        logged.start();
        ofCore.addAppender(logged);
        ofCore.setLevel(Level.INFO);
        try {
            h.ask(
                    RequestHandler::drain,
                    new Drain(
                            new Drain.OneReplica(CoreHarness.key("g"), new BrokerId(2)),
                            Drain.Action.BEGIN_ALLOWING_DOWNTIME));
            new CoreHarness().deliver(new ControllerEvent.Committed(h.raft.log));
        } finally {
            ofCore.setLevel(null);
            ofCore.detachAppender(logged);
        }

        assertEquals(
                1,
                logged.list.stream()
                        .filter(line -> line.getMessage().startsWith("event=replica_drained"))
                        .count());
    }

    @Test
    void statesOfTheNewestEntriesCanBeCompared() {
        h.group("g", 2);
        long index = of(EventKind.MASTER_CHANGED).get(0).getIndex();
        List<Optional<ReplicatedState>> states = new ArrayList<>();
        h.deliver(
                new ControllerEvent.StateAt(0, states::add),
                new ControllerEvent.StateAt(index, states::add),
                new ControllerEvent.StateAt(index - 1, states::add));

        assertEquals(Optional.of(h.core.state()), states.get(0));
        ReplicatedState then = states.get(1).orElseThrow();
        assertEquals(
                1, then.metadata().group(CoreHarness.key("g")).orElseThrow().masterEpoch());
        assertTrue(states.get(2).orElseThrow().sequence() < then.sequence());
        RecentStates few = new RecentStates(1);
        few.add(5, then, 1);
        assertEquals(Optional.empty(), few.upTo(4));
    }

    @Test
    void quotesInTheReasonOfAPauseDoNotEndTheLoggedValue() {
        Logger ofHistory = (Logger) LoggerFactory.getLogger("io.mqcontroller.controller.history");
        ListAppender<ILoggingEvent> logged = new ListAppender<>();
        logged.start();
        ofHistory.addAppender(logged);
        ofHistory.setLevel(Level.INFO);
        try {
            h.ask(
                            RequestHandler::pauseElections,
                            new ControllerService.PauseElections(Optional.empty(), 60_000, "ann", "rack \"B\""))
                    .value();
        } finally {
            ofHistory.setLevel(null);
            ofHistory.detachAppender(logged);
        }
        assertTrue(LoggedText.of(logged.list.get(0)).endsWith(": rack 'B'\""), logged.list::toString);
    }
}
