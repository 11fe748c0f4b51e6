package io.mqcontroller.mqctl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.mqcontroller.mqctl.group.Groups;
import io.mqcontroller.proto.controller.AdmitHostRequest;
import io.mqcontroller.proto.controller.EventKind;
import io.mqcontroller.proto.controller.EventsReply;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.NodeStatusReply;
import io.mqcontroller.proto.controller.PauseElectionsRequest;
import io.mqcontroller.proto.controller.ServerFrame;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests how losses, pauses, durability and failover timings appear in the reports. */
class IncidentReportsTest {
    private final GroupStatus.Builder group = GroupFixtures.healthy(2);
    private final NodeStatusReply.Builder leader = NodeStatusReply.newBuilder();
    private final EventsReply.Builder events = EventsReply.newBuilder();
    private final List<PauseElectionsRequest> pauses = new CopyOnWriteArrayList<>();
    private final List<AdmitHostRequest> admissions = new CopyOnWriteArrayList<>();
    private final CtlHarness ctl = new CtlHarness(request -> {
        ServerFrame.Builder reply = GroupFixtures.answer(request, group);
        if (request.getOperator().hasNodeStatus()) {
            reply.getOperatorBuilder().mergeNodeStatus(leader.build());
        } else if (request.getOperator().hasEvents()) {
            reply.getOperatorBuilder().setEvents(events);
        } else if (request.getOperator().hasPauseElections()) {
            pauses.add(request.getOperator().getPauseElections());
        } else if (request.getOperator().hasAdmitHost()) {
            admissions.add(request.getOperator().getAdmitHost());
        }
        return reply;
    });

    @AfterEach
    void stop() {
        ctl.close();
    }

    @Test
    void aLossIsShownBesideWorseProblemsAndLeavesHealthItsExitCode() {
        leader.getProblemsBuilder()
                .setCode("LOST_MESSAGES")
                .setText("1 group has lost messages")
                .setCritical(1)
                .addWorstBuilder()
                .setCode("MESSAGES_LOST")
                .setGroup(GroupFixtures.GROUP);
        // Two replicas had the same messages.
        group.addLossesBuilder().setState("OPEN").setBrokerId(1).setText("replica 1 had 364 messages");
        group.addLossesBuilder().setState("OPEN").setBrokerId(2).setText("replica 2 had 364 messages");
        group.getLostBuilder().setMessages(364).setBytes(2048);
        group.getPauseBuilder().setReason("new disk");
        ctl.expect(0, "health", "has lost messages");
        leader.getProblemsBuilder()
                .setCode("NO_WRITES")
                .setText("no writes")
                .getWorstBuilder(0)
                .setCode("NO_MASTER");
        leader.getPauseBuilder().setAllGroups(true).setReason("cabling");
        ctl.expect(
                0,
                "status",
                "no writes",
                "C/broker-a: lost 364 messages (2.0 KiB) in total",
                "of all groups are paused",
                "cabling",
                "new disk");
        ctl.expect(
                0,
                "group describe broker-a",
                "replica 2 had 364",
                "the group has lost 364 messages (2.0 KiB) in total");
        ctl.expect(1, "health");
    }

    @Test
    void aLossHidesNoOtherProblemOfItsGroup() {
        group.getProblemBuilder().setCode("MESSAGES_LOST");
        group.addLossesBuilder().setState("OPEN");
        ctl.expect(0, "group list", "messages lost");
        ctl.expect(0, "group check");
        group.getReplicaProblemBuilder().setCode("MASTER_NOT_CONFIRMED").setText("is fenced");
        ctl.expect(1, "group check");
        ctl.expect(0, "group describe broker-a", "is fenced");
    }

    @Test
    void describeShowsSettingsVerdictsAndADeadReplica() {
        group.getReplicasBuilder(0).getDurabilityBuilder().setAllAck(true);
        group.getReplicasBuilder(1).setAlive(false);
        group.setState("degraded")
                .addSurvivesBuilder()
                .setFailure("POWER_CUT")
                .getMessagesBuilder()
                .setVerdict("NO");
        group.addRisksBuilder()
                .setCode("MISSPELT_SETTING")
                .setText("replica 1: mis\u001bspelt")
                .setRemedy("fix GROUP");
        ctl.expect(
                0,
                "group describe broker-a",
                "replica 1: allAckInSyncStateSet=true",
                "  replica 1: mis?spelt\n    -> fix C/broker-a\n",
                "keeps its messages after a power cut: no",
                "keeps accepting writes after a power cut: unknown",
                "down, agent");
        ctl.expect(
                0,
                "group describe broker-a -o json",
                "\"failure\" : \"power_cut\"",
                "\"flushDiskType\" : \"ASYNC_FLUSH\"",
                "\"durability\" : null");
    }

    @Test
    void aFailoverShowsItsTimingsButNotInPlainRows() {
        events.addEventsBuilder()
                .setKind(EventKind.MASTER_CHANGED)
                .setDetectionMs(2000)
                .setDurationMs(503)
                .setWritesPausedMs(2931);
        ctl.expect(0, "events", "detection 2.0 s, election 503 ms, writes paused 2.9 s");
        ctl.expect(0, "events -o json", "\"writesPausedMs\" : 2931");
        ctl.expect(0, "events -o plain", "set [] -> []\t\t503\n");
    }

    @Test
    void aPauseAlwaysExpires() {
        ctl.expect(2, "pause --for 0s");
        ctl.expect(0, "pause");
        ctl.expect(0, "resume broker-a", "unchanged");
        assertEquals(
                List.of(
                        PauseElectionsRequest.newBuilder()
                                .setDurationMs(3_600_000)
                                .build(),
                        PauseElectionsRequest.newBuilder()
                                .setGroup(GroupFixtures.GROUP)
                                .build()),
                pauses);
    }

    @Test
    void statusListsAWaitingHostWithTheCommandThatAdmitsIt() {
        String command = "group admit " + Groups.name(GroupFixtures.GROUP) + " 10.9.9.9";
        leader.addWaitingBuilder()
                .setGroup(GroupFixtures.GROUP)
                .setHost("10.9.9.9")
                .setSinceWallMs(1)
                .setCommand("mqctl " + command);
        ctl.expect(0, "status", "Host 10.9.9.9 waits", "a new replica", "mqctl " + command);
        ctl.expect(0, "status -o json", "\"host\" : \"10.9.9.9\"", "\"brokerId\" : null", "mqctl " + command);

        ctl.expect(2, "group admit broker-a 10.9", "neither an IP address");
        ctl.expect(0, command, "admitted: 10.9.9.9");
        assertEquals(
                List.of(AdmitHostRequest.newBuilder()
                        .setGroup(GroupFixtures.GROUP)
                        .setHost("10.9.9.9")
                        .build()),
                admissions);
    }

    @Test
    void aPauseCanBeGivenInDays() {
        ctl.expect(0, "pause --for 3d");
        assertEquals(3 * 86_400_000, pauses.get(0).getDurationMs());
    }

    @Test
    void anOlderEpochIsCalledNormalOnlyAtTheMastersOffset() {
        group.getReplicasBuilder(0).setLastEpoch(10).setMaxOffset(500);
        group.getReplicasBuilder(1).setLastEpoch(8).setMaxOffset(500);
        ctl.expect(0, "group describe broker-a", "replica 2 is at the master's offset; an older LOG EPOCH is normal");
        ctl.expect(0, "group describe broker-a -o plain --headers", "\tEPOCH\t");
        group.getReplicasBuilder(1).setMaxOffset(400);
        ctl.expect(0, "group describe broker-a");
        assertFalse(ctl.output().contains("is normal"), ctl.output());
    }

    @Test
    void doctorSumsUpPassedChecksOnlyForPeople() {
        ctl.expect(
                1, "doctor", "FAIL   controllers: the cluster has 1 member", "ok     leader, ", "checks passed; --all");
        assertFalse(ctl.output().contains("have a leader"), ctl.output());
        for (String options : List.of("--all", "-o plain", "-o json")) {
            ctl.expect(1, "doctor " + options, "the controllers have a leader");
        }
    }
}
