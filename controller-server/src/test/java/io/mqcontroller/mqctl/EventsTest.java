package io.mqcontroller.mqctl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.mqctl.group.events.EventReports;
import io.mqcontroller.mqctl.report.Format;
import io.mqcontroller.mqctl.report.Renderer;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.Event;
import io.mqcontroller.proto.controller.EventKind;
import io.mqcontroller.proto.controller.EventsReply;
import io.mqcontroller.proto.controller.FailoverLoss;
import io.mqcontroller.proto.controller.GroupName;
import io.mqcontroller.proto.controller.Observation;
import io.mqcontroller.proto.controller.OperatorReply;
import io.mqcontroller.proto.controller.ServerFrame;
import io.mqcontroller.proto.controller.StatusCode;
import io.mqcontroller.wire.client.FakeController;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class EventsTest {
    private static final Event ELECTION = Event.newBuilder()
            .setIndex(12)
            .setTerm(3)
            .setAtWallMs(1_700_000_000_123L)
            .setKind(EventKind.MASTER_CHANGED)
            .setGroup(GroupName.newBuilder().setCluster("C").setBrokerName("broker-a"))
            .setMasterBefore(1)
            .setMaster(2)
            .setMasterEpoch(5)
            .addSyncStateSetBefore(1)
            .addSyncStateSetBefore(2)
            .addSyncStateSet(2)
            .setSyncStateSetEpoch(9)
            .setCause("master dead")
            .addInputs("2, in sync: alive, epoch 4, offset 500")
            .setDurationMs(130)
            .putAddresses(1, "10.0.0.6:10911")
            .putAddresses(2, "10.0.0.5:10911")
            .build();
    private static final Event LEADER = Event.newBuilder()
            .setIndex(10)
            .setOrdinal(Integer.MAX_VALUE)
            .setTerm(3)
            .setKind(EventKind.LEADER_CHANGED)
            .setLeader("n1")
            .setCause("elected by the controllers")
            .build();

    private static Event heardOf(long atWallMs) {
        return ELECTION.toBuilder()
                .setAtWallMs(atWallMs)
                .clearInputs()
                .clearDurationMs()
                .build();
    }

    @Test
    void theHistoryIsATable() {
        String table = new Renderer(Format.table, false)
                .render(EventReports.list(List.of(LEADER, ELECTION), true, ZoneOffset.UTC));
        assertEquals("""
                TIME                     INDEX  EVENT           GROUP       CHANGE                                    CAUSE                       TOOK
                before the start         10     leader changed  -           n1 leads, term 3                          elected by the controllers  -
                2023-11-14 22:13:20.123  12     master changed  C/broker-a  1 -> 2, epoch 5, set [1,2] -> [2]         master dead                 130 ms
                                                                              2, in sync: alive, epoch 4, offset 500
                """, table);
    }

    @Test
    void whatOperatorsDidStandsAmongTheRest() {
        Event.Builder asked = Event.newBuilder()
                .setIndex(12)
                .setOrdinal(1_000_000)
                .setAtWallMs(1_700_000_001_000L)
                .setCause("operator")
                .setAskedBy("10.0.0.9:5");
        Event set = asked.setKind(EventKind.CONFIG_CHANGED)
                .setController("n1")
                .setKey("enableElectUncleanMaster")
                .setValueBefore("false")
                .setValue("true")
                .build();
        Event elsewhere = set.toBuilder().setController("n2").build();
        Event drained = heardOf(1_700_000_002_000L).toBuilder()
                .setKind(EventKind.REPLICA_DRAINED)
                .setIndex(13)
                .setBrokerId(2)
                .setCause("operator")
                .build();
        Event members = Event.newBuilder()
                .setKind(EventKind.MEMBERS_CHANGED)
                .setIndex(14)
                .setAtWallMs(1_700_000_003_000L)
                .setCause("operator")
                .setWhat("n3 votes: voters [n0, n1, n3]")
                .build();
        List<Event> events = List.of(set, elsewhere, drained, members);
        assertEquals("""
                TIME                     INDEX  EVENT            GROUP       CHANGE                                      CAUSE                   TOOK
                2023-11-14 22:13:21.000  12     config changed   -           n1: enableElectUncleanMaster false -> true  operator at 10.0.0.9:5  -
                2023-11-14 22:13:21.000  12     config changed   -           n2: enableElectUncleanMaster false -> true  operator at 10.0.0.9:5  -
                2023-11-14 22:13:22.000  13     replica drained  C/broker-a  replica 2                                   operator                -
                2023-11-14 22:13:23.000  14     members changed  -           n3 votes: voters [n0, n1, n3]               operator                -
                """, new Renderer(Format.table, false).render(EventReports.list(events, false, ZoneOffset.UTC)));
    }

    @Test
    void peopleGetShortLinesAndScriptsEveryColumn() {
        Event election =
                ELECTION.toBuilder().setCause("operator").setWritesPausedMs(200).build();
        Event asked = heardOf(1_700_000_000_200L).toBuilder()
                .setKind(EventKind.OPERATOR_ASKED)
                .setOrdinal(1_000_000)
                .setController("n1")
                .setWhat("switch over to 2")
                .setCause("operator")
                .setAskedBy("admin (certificate) 10.0.0.9:33566")
                .setUser("admin")
                .setSourceHost("10.0.0.9")
                .build();
        try (CtlHarness ctl = new CtlHarness(request -> answer(election, asked))) {
            ctl.expect(0, "events --inputs");
            assertEquals(
                    List.of(
                            "GROUP       EVENT",
                            "C/broker-a  10.0.0.6 was replaced; 10.0.0.5 is master (operator)",
                            "              election 130 ms, writes paused 200 ms",
                            "              10.0.0.5, in sync: alive, epoch 4, offset 500",
                            "C/broker-a  controller n1 served a request: switch over to 2 (operator admin from 10.0.0.9)"),
                    ctl.output()
                            .lines()
                            .map(line -> line.substring(ctl.output().indexOf("GROUP")))
                            .toList());
            ctl.expect(
                    0,
                    "events -o plain",
                    "\t12\toperator asked\tC/broker-a\tn1: switch over to 2\toperator at admin (certificate) 10.0.0.9:33566\t-\n");
        }
        assertEquals(
                "2023-11-14 22:13:20.200  operator asked  C/broker-a: n1: switch over to 2 (operator at admin (certificate) 10.0.0.9:33566)\n",
                new Renderer(Format.plain, false).render(EventReports.line(asked, ZoneOffset.UTC)));
    }

    @Test
    void peopleGetSentencesWithAddressesAndATimeZone() {
        Event.Builder set =
                heardOf(1).toBuilder().setKind(EventKind.SYNC_STATE_SET_CHANGED).setCause("slave is down");
        Map.of(
                        ELECTION.toBuilder(),
                        "2023-11-15 06:13:20.123 +08:00  C/broker-a: 10.0.0.6 failed; 10.0.0.5 is master",
                        ELECTION.toBuilder().removeAddresses(1),
                        "replica 1 failed; 10.0.0.5 is master",
                        ELECTION.toBuilder().putAddresses(1, "10.0.0.5:20911"),
                        "10.0.0.5:20911 failed; 10.0.0.5:10911 is master",
                        ELECTION.toBuilder().setMaster(0),
                        "10.0.0.6 failed; the group has no master",
                        ELECTION.toBuilder().setUnclean(true),
                        "is master; UNCLEAN",
                        ELECTION.toBuilder().setMasterBefore(0).setCause("first"),
                        ": 10.0.0.5 is master (first election)",
                        heardOf(1).toBuilder()
                                .setKind(EventKind.TAIL_TRUNCATED)
                                .setWhat("no acknowledged message was lost")
                                .setCause("nothing acknowledged"),
                        "was truncated: no acknowledged message was lost\n",
                        set,
                        "10.0.0.6 left the SyncStateSet (slave is down)")
                .forEach((event, sentence) -> {
                    String line = new Renderer(Format.table, false)
                            .render(EventReports.line(event.build(), ZoneOffset.ofHours(8)));
                    assertTrue(line.contains(sentence), line);
                });
    }

    private static Event.Builder observed(Event.Builder event, String code, String text) {
        return event.setObserved(Observation.newBuilder().setCode(code).setText(text));
    }

    private static String sentence(Event.Builder event) {
        String line = new Renderer(Format.table, false)
                .render(EventReports.line(event.clearDurationMs().build(), ZoneOffset.UTC));
        return line.substring(line.indexOf("  ") + 2)
                .replace("C/broker-a: ", "")
                .strip();
    }

    @Test
    void aSentenceSaysWhatWasObservedWhoAskedAndWhatWasLost() {
        assertEquals(
                "10.0.0.6 failed (its process exited); 10.0.0.5 is master; no acknowledged message was lost",
                sentence(observed(ELECTION.toBuilder(), "EXITED", "its process exited")
                        .setLoss(FailoverLoss.newBuilder().setText("no acknowledged message was lost"))));
        assertEquals(
                "10.0.0.6 failed (no heartbeat for 2.0 s); 10.0.0.5 is master (operator alice from 10.0.0.7)",
                sentence(observed(ELECTION.toBuilder(), "NO_HEARTBEAT", "no heartbeat for 2.0 s")
                        .setCause("operator")
                        .setAskedBy("alice (secret) 10.0.0.7:4")
                        .setUser("alice")
                        .setSourceHost("10.0.0.7")));
        assertEquals(
                "10.0.0.6 stopped gracefully; 10.0.0.5 is master",
                sentence(observed(ELECTION.toBuilder(), "STOPPED", "it stopped gracefully")
                        .setCause("master resigned")));
        assertEquals(
                "10.0.0.6 became unfit (its disk is full); 10.0.0.5 is master",
                sentence(observed(ELECTION.toBuilder(), "DISK_FULL", "its disk is full")
                        .setCause("master unfit")));
        assertEquals(
                "10.0.0.5 went down (its process exited)",
                sentence(observed(ELECTION.toBuilder(), "EXITED", "its process exited")
                        .setKind(EventKind.REPLICA_DOWN)
                        .setBrokerId(2)));
        assertEquals(
                "controller n2 returned",
                sentence(LEADER.toBuilder().setKind(EventKind.CONTROLLER_UP).setController("n2")));
    }

    @Test
    void programsGetWhoAskedForIt() {
        Event asked = Event.newBuilder()
                .setKind(EventKind.OPERATOR_ASKED)
                .setController("n1")
                .setAskedBy("10.0.0.9:5")
                .setWhat("drain machine 10.0.0.1")
                .build();
        try (CtlHarness ctl = new CtlHarness(request -> answer(asked))) {
            assertEquals(0, ctl.run("events", "-o", "json"));
            for (String field : List.of(
                    "\"event\" : \"operator_asked\"",
                    "\"masterEpoch\" : null",
                    "\"controller\" : \"n1\"",
                    "\"askedBy\" : \"10.0.0.9:5\"",
                    "\"what\" : \"drain machine 10.0.0.1\"")) {
                assertTrue(ctl.output().contains(field), ctl.output());
            }
        }
    }

    @Test
    void programsGetTheInputsInAnyCase() {
        try (CtlHarness ctl = new CtlHarness(request -> answer(ELECTION))) {
            assertEquals(0, ctl.run("events", "C/broker-a", "-o", "json"));
            assertTrue(ctl.output().contains("\"durationMs\" : 130"), ctl.output());
            assertTrue(ctl.output().contains("\"2\" : \"10.0.0.5:10911\""), ctl.output());
            assertTrue(ctl.output().contains("\"2, in sync: alive, epoch 4, offset 500\""), ctl.output());
        }
    }

    @Test
    void watchingTellsOnlyWhatIsNew() {
        AtomicInteger asked = new AtomicInteger();
        try (CtlHarness ctl = new CtlHarness(request ->
                request.hasOperator() && asked.incrementAndGet() > 1 ? answer(LEADER, ELECTION) : answer(LEADER))) {
            assertEquals(0, ctl.run("watch", "--count", "2", "--interval", "1ms"));
            assertEquals(1, ctl.output().lines().count(), ctl.output());
            ctl.assertPrinted("C/broker-a: 10.0.0.6 failed; 10.0.0.5 is master; election 130 ms");
        }
    }

    @Test
    void oneThatTellsItsHistoryAnewAfterARestartRepeatsNothing() {
        AtomicInteger asked = new AtomicInteger();
        try (CtlHarness ctl = new CtlHarness(request -> {
            if (!request.hasOperator()) {
                return FakeController.status(StatusCode.OK, "");
            }
            return switch (asked.incrementAndGet()) {
                case 1 -> answer(ELECTION);
                // It has just started, and heard who leads.
                case 2 -> answer(LEADER);
                case 3 -> answer(LEADER, ELECTION);
                default ->
                    answer(LEADER, ELECTION, ELECTION.toBuilder().setIndex(13).build());
            };
        })) {
            assertEquals(0, ctl.run("watch", "--count", "3", "--interval", "1ms"));
            assertEquals(1, ctl.output().lines().count(), ctl.output());
            assertTrue(ctl.output().contains("C/broker-a: 10.0.0.6 failed"), ctl.output());
        }
    }

    private static ServerFrame.Builder answer(Event... events) {
        return FakeController.status(StatusCode.OK, "")
                .setOperator(OperatorReply.newBuilder()
                        .setEvents(EventsReply.newBuilder().addAllEvents(List.of(events))));
    }

    @Test
    void withoutAnyAnswerItIsUnavailable() {
        try (CtlHarness ctl = new CtlHarness(EventsTest::unsupported)) {
            assertEquals(3, ctl.run("events"));
        }
    }

    private static ServerFrame.Builder unsupported(ClientFrame request) {
        return FakeController.status(StatusCode.UNSUPPORTED, "upgrade");
    }
}
