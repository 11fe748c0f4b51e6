package io.mqcontroller.mqctl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.Event;
import io.mqcontroller.proto.controller.EventKind;
import io.mqcontroller.proto.controller.EventsReply;
import io.mqcontroller.proto.controller.GroupProblem;
import io.mqcontroller.proto.controller.GroupProblems;
import io.mqcontroller.proto.controller.NodeRole;
import io.mqcontroller.proto.controller.NodeStatusReply;
import io.mqcontroller.proto.controller.OperatorReply;
import io.mqcontroller.proto.controller.ServerFrame;
import io.mqcontroller.proto.controller.StatusCode;
import io.mqcontroller.wire.client.FakeController;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The screen that a person sees, from one look to the next. */
class WatchTest {
    private static final String CLEAR = "\u001b[H\u001b[2J";

    private final AtomicInteger looks = new AtomicInteger();
    private volatile boolean masterDiesAfterTheFirstLook;
    private volatile boolean leaderless;
    private final AtomicInteger history = new AtomicInteger();
    private volatile boolean historyHasAGap;
    private final CtlHarness ctl = new CtlHarness(this::answer);

    @AfterEach
    void stop() {
        ctl.close();
    }

    private ServerFrame.Builder answer(ClientFrame request) {
        ServerFrame.Builder ok = FakeController.status(StatusCode.OK, "");
        return switch (request.getOperator().getKindCase()) {
            case NODE_STATUS -> {
                looks.incrementAndGet();
                yield ok.setOperator(OperatorReply.newBuilder()
                        .setNodeStatus(NodeStatusReply.newBuilder()
                                .setNodeId("n0")
                                .setRole(leaderless ? NodeRole.FOLLOWER : NodeRole.LEADER)
                                .setReady(true)
                                .setLeader("n0")
                                .setProblems(summary())));
            }
            case EVENTS ->
                historyHasAGap && history.incrementAndGet() == 2
                        ? FakeController.status(StatusCode.UNSUPPORTED, "not now")
                        : ok.setOperator(OperatorReply.newBuilder()
                                .setEvents(EventsReply.newBuilder()
                                        .addEvents(Event.newBuilder()
                                                .setIndex(looks.get())
                                                .setKind(EventKind.LEADER_CHANGED)
                                                .setLeader("n0"))));
            default -> ok;
        };
    }

    private GroupProblems.Builder summary() {
        if (!masterDiesAfterTheFirstLook || looks.get() == 1) {
            return GroupProblems.newBuilder().setCode("ALL_WELL").setText("The only group is ok.");
        }
        return GroupProblems.newBuilder()
                .setCode("NO_WRITES")
                .setText("1 of 1 group accepts no writes")
                .setCritical(1)
                .addWorst(GroupProblem.newBuilder().setText("C/broker-a has no master"));
    }

    private String[] screens() {
        String[] parts = ctl.output().split(CLEAR.replace("[", "\\["), -1);
        assertEquals("", parts[0], "nothing before the screen is cleared");
        return parts;
    }

    @Test
    void eachLookIsAScreenOfItsOwnWithTheStateOfThen() {
        masterDiesAfterTheFirstLook = true;
        assertEquals(0, ctl.runLive("watch", "--count", "2", "--interval", "1ms"), ctl::errors);
        String[] screens = screens();
        assertEquals(3, screens.length, ctl.output());
        assertTrue(screens[1].contains("n0") && screens[1].contains("The only group is ok."), screens[1]);
        assertTrue(
                screens[2].contains("broker-a") && screens[2].contains("1 of 1 group accepts no writes"), screens[2]);
        assertTrue(screens[2].contains("n0 is the leader"), screens[2]);
    }

    @Test
    void whatCannotBeHadIsSaidAndTheRestIsShown() {
        leaderless = true;
        assertEquals(0, ctl.runLive("watch", "--count", "1", "--interval", "1ms"), ctl::errors);
        assertTrue(screens()[1].contains("The controllers have no leader"), ctl.output());
        assertFalse(screens()[1].contains("group is ok"), ctl.output());
        assertTrue(screens()[1].contains("n0 is the leader"), ctl.output());
    }

    @Test
    void whereNobodySeesItNothingIsCleared() {
        assertEquals(0, ctl.run("watch", "--count", "1", "--interval", "1ms"), ctl::errors);
        assertFalse(ctl.output().contains("\u001b"), ctl.output());
        assertEquals(0, ctl.runLive("watch", "--count", "1", "--interval", "1ms", "-o", "json"), ctl::errors);
        assertFalse(ctl.output().contains("\u001b"), ctl.output());
    }

    @Test
    void whoFollowsWhatHappensGoesOnWhenNobodyAnswersForAWhile() {
        historyHasAGap = true;
        assertEquals(0, ctl.run("watch", "--count", "3", "--interval", "1ms"), ctl::errors);
        assertEquals(4, history.get());
        assertEquals(1, ctl.errors().lines().count(), ctl.errors());
        assertTrue(ctl.errors().contains("not now"), ctl.errors());
    }

    @Test
    void longEventsFitAnOrdinaryTerminal() {
        EventsReply.Builder events = EventsReply.newBuilder();
        for (int i = 1; i <= 30; i++) {
            events.addEventsBuilder()
                    .setIndex(i)
                    .setAtWallMs(i)
                    .setKind(EventKind.SYNC_STATE_SET_CHANGED)
                    .setGroup(GroupFixtures.GROUP)
                    .addSyncStateSet(i)
                    .setCause("operator")
                    .setAskedBy("192.168.100.200:41812")
                    .setSourceHost("192.168.100.200");
        }
        try (CtlHarness small = new CtlHarness(request -> request.getOperator().hasEvents()
                ? GroupFixtures.ok().setOperator(OperatorReply.newBuilder().setEvents(events))
                : answer(request))) {
            Map.of("LINES", "24", "COLUMNS", "80", "NO_COLOR", "1").forEach(small::setEnvironment);
            assertEquals(0, small.runLive("watch", "--count", "1", "--interval", "1ms"));
            List<String> lines = small.output().replace(CLEAR, "").lines().toList();
            assertEquals(23, lines.size(), small::output);
            assertTrue(lines.stream().allMatch(line -> line.length() <= 80), small::output);
            small.assertPrinted("n0", "replica 30 joined", "192.168.100.200)");
        }
    }
}
