package io.mqcontroller.mqctl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.proto.controller.GroupName;
import io.mqcontroller.proto.controller.GroupProblem;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.GroupsReply;
import io.mqcontroller.proto.controller.LagSource;
import io.mqcontroller.proto.controller.OperatorReply;
import io.mqcontroller.proto.controller.ReplicaStatus;
import io.mqcontroller.proto.controller.SlaveLag;
import io.mqcontroller.proto.controller.StatusCode;
import io.mqcontroller.proto.controller.WorkProgress;
import io.mqcontroller.wire.client.FakeController;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class GroupCheckCommandTest {
    private static final SlaveLag EVERYTHING = SlaveLag.newBuilder()
            .setBytes(0)
            .setMs(0)
            .setMessages(0)
            .setSource(LagSource.CONNECTED)
            .build();

    private volatile List<GroupStatus> groups = List.of();
    private final CtlHarness ctl = new CtlHarness(request -> FakeController.status(StatusCode.OK, "")
            .setOperator(OperatorReply.newBuilder()
                    .setGroups(GroupsReply.newBuilder().addAllGroups(groups))));

    @AfterEach
    void stop() {
        ctl.close();
    }

    private static ReplicaStatus.Builder replica(long id) {
        return ReplicaStatus.newBuilder()
                .setBrokerId(id)
                .setAddress("10.0.0." + id + ":10911")
                .setAlive(true)
                .setSilentMs(100);
    }

    @Test
    void aReplicaThatCatchesUpShowsItsStepsWithOneEstimate() {
        WorkProgress.Builder step =
                WorkProgress.newBuilder().setCatchesUp(true).setDone(1L << 30).setTotal(4L << 30);
        groups = List.of(group(
                "a",
                replica(2)
                        .setLag(EVERYTHING.toBuilder().setMs(60_000))
                        .addWork(step.setActivity("copying").setUnit("bytes").setRemainingMs(120_000))
                        .addWork(step.setActivity("scheduling")
                                .setUnit("messages")
                                .setDone(5)
                                .setTotal(10)
                                .setRemainingMs(9_000))
                        .addWork(step.setActivity("indexing").setCatchesUp(false))));
        String catchUp =
                "replica 2 is copying (25% of 4.0 GiB), and scheduling (50% of 10 messages); remaining: about 2m";

        ctl.expect(1, "group check a", catchUp);
        ctl.expect(0, "group describe a", catchUp, "replica 2 is indexing (50% of 10 messages); remaining: about 9");
    }

    private static GroupStatus group(String name, ReplicaStatus.Builder slave) {
        return GroupStatus.newBuilder()
                .setGroup(GroupName.newBuilder().setCluster("C").setBrokerName(name))
                .setMaster(1)
                .setMasterEpoch(1)
                .setEverElected(true)
                .addAllSyncStateSet(List.of(1L, 2L))
                .addReplicas(replica(1))
                .addReplicas(slave)
                .build();
    }

    private static GroupStatus behind(String name, SlaveLag.Builder lag) {
        return group(name, replica(2).setLag(lag));
    }

    private void assertTrouble(String line, GroupStatus group, String... options) {
        groups = List.of(group);
        String[] command = new String[options.length + 2];
        command[0] = "group";
        command[1] = "check";
        System.arraycopy(options, 0, command, 2, options.length);
        assertEquals(1, ctl.run(command));
        assertEquals("C/a: " + line + "\n", ctl.output());
    }

    @Test
    void allIsWell() {
        groups = List.of(behind("a", EVERYTHING.toBuilder()), behind("b", EVERYTHING.toBuilder()));
        assertEquals(0, ctl.run("group", "check"));
        assertEquals("All 2 groups are ok.\n", ctl.output());
        groups = List.of();
        assertEquals(1, ctl.run("group", "check"));
        assertEquals("No group has registered yet.\n", ctl.output());
    }

    @Test
    void eachGroupInTroubleHasOneLine() {
        groups = List.of(
                behind("a", EVERYTHING.toBuilder()),
                behind("b", EVERYTHING.toBuilder().setMessages(1_001)),
                group("c", replica(2).setAlive(false).setSilentMs(13_600)));
        assertEquals(1, ctl.run("group", "check"));
        assertEquals("""
                C/b: replica 2 lags by 1001 messages
                C/c: replica 2 sent its last heartbeat 13.6 s ago
                """, ctl.output());
        assertEquals(1, ctl.run("group", "check", "-o", "plain"));
        assertEquals(
                "C/b\treplica 2 lags by 1001 messages\nC/c\treplica 2 sent its last heartbeat 13.6 s ago\n",
                ctl.output());
    }

    @Test
    void aGroupWithoutAFitSlaveIsInTroubleAndDegraded() {
        GroupStatus group = behind("a", EVERYTHING.toBuilder()).toBuilder()
                .setProblem(GroupProblem.newBuilder().setCode("NO_OTHER_IN_SYNC"))
                .build();
        assertTrouble("replica 2 is unfit to take over, and no other slave is fit; see mqctl group describe", group);
        ctl.expect(0, "group list", "at risk");
        ctl.expect(0, "group list -o plain", "degraded");
    }

    @Test
    void theBoundsCanBeSet() {
        GroupStatus group =
                behind("a", EVERYTHING.toBuilder().setMessages(900).setMs(4_000).setBytes(90_000));
        groups = List.of(group);
        assertEquals(0, ctl.run("group", "check", "a"));
        assertTrouble("replica 2 lags by 900 messages", group, "--max-behind", "800");
        assertTrouble("replica 2 was last caught up 4.0 s ago, and lags by 87.9 KiB", group, "--max-age", "3s");
    }

    @Test
    void whatIsNotKnownIsNotTakenForWell() {
        assertTrouble("replica 2 has an unknown lag", behind("a", SlaveLag.newBuilder()));
        assertTrouble(
                "replica 2 has not sent a heartbeat", group("a", replica(2).setSilentMs(-1)));
    }

    @Test
    void otherDataIsTrouble() {
        assertTrouble(
                "replica 2 has diverged from its master: its commit log is longer by 2.3 MiB",
                behind("a", SlaveLag.newBuilder().setAheadBytes(2_415_207).setSource(LagSource.HEARTBEATS)));
    }

    @Test
    void oneThatCouldNotTakeOverIsTroubleUnlessItIsALearner() {
        GroupStatus outside = behind("a", EVERYTHING.toBuilder()).toBuilder()
                .clearSyncStateSet()
                .addSyncStateSet(1)
                .build();
        assertTrouble("replica 2 is not in the SyncStateSet, so it cannot take over", outside);
        groups = List.of(outside.toBuilder()
                .setReplicas(1, outside.getReplicas(1).toBuilder().setLearner(true))
                .build());
        assertEquals(0, ctl.run("group", "check"));
    }

    @Test
    void scriptsGetEachGroup() {
        groups = List.of(behind("a", SlaveLag.newBuilder().setSource(LagSource.NOT_CONNECTED)));
        assertEquals(1, ctl.run("group", "check", "-o", "json"));
        assertTrue(ctl.output().contains("\"ok\" : false"), ctl.output());
        assertTrue(ctl.output().contains("replica 2 is not connected to its master"), ctl.output());
    }

    @Test
    void waitsUntilTheCheckPasses() {
        AtomicInteger polls = new AtomicInteger();
        try (CtlHarness waiting = new CtlHarness(request -> GroupFixtures.answer(
                request, GroupFixtures.healthy(2).setMaster(polls.decrementAndGet() < 0 ? 1 : 0)))) {
            polls.set(1000);
            waiting.expect(1, "group check --wait 1ms", "timed out", "no live master");
            polls.set(2);
            waiting.expect(0, "group check broker-a --wait", "The only group is ok");
        }
    }

    @Test
    void waitsForAGroupThatHasNotRegisteredYet() {
        AtomicInteger polls = new AtomicInteger(1000);
        try (CtlHarness waiting = new CtlHarness(request -> polls.decrementAndGet() < 0
                ? GroupFixtures.answer(request, GroupFixtures.healthy(2))
                : GroupFixtures.ok())) {
            waiting.expect(4, "group check broker-a", "unknown group");
            waiting.expect(1, "group check broker-a --wait 1ms", "timed out", "unknown group");
            polls.set(1);
            waiting.expect(0, "group check broker-a --wait", "The only group is ok");
        }
    }
}
