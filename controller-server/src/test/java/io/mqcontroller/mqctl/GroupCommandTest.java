package io.mqcontroller.mqctl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.proto.controller.AgentRole;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.ElectMasterReply;
import io.mqcontroller.proto.controller.ElectMasterRequest;
import io.mqcontroller.proto.controller.GroupName;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.GroupView;
import io.mqcontroller.proto.controller.GroupsReply;
import io.mqcontroller.proto.controller.GroupsRequest;
import io.mqcontroller.proto.controller.OperatorReply;
import io.mqcontroller.proto.controller.OperatorRequest;
import io.mqcontroller.proto.controller.Reason;
import io.mqcontroller.proto.controller.ReplicaStatus;
import io.mqcontroller.proto.controller.ServerFrame;
import io.mqcontroller.proto.controller.StatusCode;
import io.mqcontroller.wire.client.FakeController;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class GroupCommandTest {
    private static final GroupStatus GROUP = GroupStatus.newBuilder()
            .setGroup(GroupName.newBuilder().setCluster("C").setBrokerName("broker-a"))
            .setMaster(1)
            .setMasterEpoch(4)
            .addSyncStateSet(1)
            .setSyncStateSetEpoch(9)
            .setEverElected(true)
            .setLeaseLeftMs(1800)
            .addReplicas(ReplicaStatus.newBuilder()
                    .setBrokerId(1)
                    .setAddress("10.0.0.1:10911")
                    .setAgent(true)
                    .setAlive(true)
                    .setSilentMs(120)
                    .addHeardThrough("n0")
                    .setLastEpoch(4)
                    .setMaxOffset(5000)
                    .setRole(AgentRole.MASTER))
            .addReplicas(ReplicaStatus.newBuilder()
                    .setBrokerId(2)
                    .setAddress("10.0.0.2:10911")
                    .setSilentMs(-1)
                    .setLastEpoch(-1)
                    .setMaxOffset(-1)
                    .setNotElectable("never heard of"))
            .build();

    private final List<OperatorRequest> asked = new CopyOnWriteArrayList<>();
    private final List<ElectMasterRequest> elections = new CopyOnWriteArrayList<>();
    private volatile List<GroupStatus> groups = List.of(GROUP);
    private final CtlHarness ctl = new CtlHarness(this::answer);

    @AfterEach
    void stop() {
        ctl.close();
    }

    private ServerFrame.Builder answer(ClientFrame request) {
        ServerFrame.Builder ok = FakeController.status(StatusCode.OK, "");
        if (request.hasElectMaster()) {
            elections.add(request.getElectMaster());
            return ok.setElectMaster(ElectMasterReply.newBuilder()
                    .setChanged(true)
                    .setGroup(GroupView.newBuilder().setMaster(2).setMasterEpoch(5)));
        }
        asked.add(request.getOperator());
        return request.getOperator().hasGroups()
                ? ok.setOperator(page(request.getOperator().getGroups()))
                : ok;
    }

    /** One a page. */
    private OperatorReply.Builder page(GroupsRequest request) {
        int from = request.hasAfter() ? 1 : 0;
        return OperatorReply.newBuilder()
                .setGroups(GroupsReply.newBuilder()
                        .addAllGroups(groups.subList(Math.min(from, groups.size()), Math.min(from + 1, groups.size())))
                        .setMore(from + 1 < groups.size()));
    }

    private static GroupStatus named(String cluster, String name) {
        return GROUP.toBuilder()
                .setGroup(GroupName.newBuilder().setCluster(cluster).setBrokerName(name))
                .build();
    }

    @Test
    void aListHasALineForEachGroupOfAllPages() {
        groups = List.of(GROUP, named("D", "broker-b").toBuilder().setMaster(0).build());
        assertEquals(0, ctl.run("group", "list"));
        assertEquals("""
                CLUSTER  GROUP     MASTER  MASTER ADDRESS  EPOCH  SYNC STATE SET  SET EPOCH  ALIVE  STATE
                D        broker-b  -       -               4      [1]             9          1/2    no master
                C        broker-a  1       10.0.0.1:10911  4      [1]             9          1/2    degraded
                """, ctl.output());
    }

    @Test
    void whoIsDrainedIsListed() {
        groups = List.of(GROUP.toBuilder()
                .setReplicas(1, GROUP.getReplicas(1).toBuilder().setDrained(true))
                .build());
        assertEquals(0, ctl.run("group", "list"));
        assertTrue(ctl.output().contains("STATE     DRAINED\n"), ctl.output());
        assertTrue(ctl.output().endsWith("degraded  2\n"), ctl.output());
    }

    @Test
    void whereNoneIsTroubledThatIsSaid() {
        GroupStatus whole =
                GROUP.toBuilder().removeReplicas(1).setSyncStateSetEpoch(1).build();
        groups = List.of(whole, named("D", "broker-b"));
        assertEquals(0, ctl.run("group", "list", "--troubled", "-o", "plain"));
        assertEquals("D\tbroker-b\t1\t4\t[1]\t9\t1/2\tdegraded\t-\n", ctl.output());
        groups = List.of(whole);
        assertEquals(0, ctl.run("group", "list", "--troubled"));
        assertEquals("The only group is ok.\n", ctl.output());
        assertEquals(0, ctl.run("group", "list", "--troubled", "-o", "plain"));
        assertEquals("", ctl.output());
        groups = List.of();
        assertEquals(0, ctl.run("group", "list"));
        assertEquals("No group has registered yet.\n", ctl.output());
    }

    @Test
    void aDescriptionHasEachReplicaAndWhyItCannotBeElected() {
        assertEquals(0, ctl.run("group", "describe", "broker-a"));
        assertEquals("""
                C/broker-a is degraded
                master 1 under masterEpoch 4; SyncStateSet [1] under syncStateSetEpoch 9
                the master holds a lease, valid for another 1800 ms and renewed by each heartbeat

                ID  ADDRESS         ROLE           IN SYNC  ALIVE  HEARTBEAT   THROUGH  LOG EPOCH  OFFSET  LAG  ELECTABLE
                1   10.0.0.1:10911  master, agent  yes      yes    120 ms ago  n0       4          5000    -    yes
                2   10.0.0.2:10911  down           no       no     none yet    -        -          -       -    never heard of

                keeps its messages after a failure: unknown
                keeps accepting writes after a failure: unknown
                Risks:
                  the risks and the total of lost messages are unknown: the leader runs 0.7.0
                    -> upgrade the controllers
                """, ctl.output());
        assertEquals(0, ctl.run("group", "describe", "C/broker-a", "-o", "json"));
        assertTrue(ctl.output().contains("\"notElectable\" : \"never heard of\""), ctl.output());
        assertEquals("C", asked.get(1).getGroups().getCluster());
    }

    @Test
    void aZoneIsShownWhereSomeReplicaSaysIt() {
        ReplicaStatus.Builder inZone = GROUP.getReplicas(0).toBuilder().setZone("zone-a");
        groups = List.of(GROUP.toBuilder().setReplicas(0, inZone).build());
        assertEquals(0, ctl.run("group", "describe", "broker-a"));
        assertTrue(ctl.output().contains("ID  ADDRESS         ZONE    ROLE"), ctl.output());
        assertTrue(ctl.output().contains("1   10.0.0.1:10911  zone-a  master, agent"), ctl.output());
        assertTrue(ctl.output().contains("2   10.0.0.2:10911  -       down"), ctl.output());
        assertEquals(0, ctl.run("group", "describe", "broker-a", "-o", "plain"));
        assertTrue(ctl.output().contains("2\t10.0.0.2:10911\t-\t-\tslave"), ctl.output());
        groups = List.of(GROUP);
        assertEquals(0, ctl.run("group", "describe", "broker-a", "-o", "plain"));
        assertTrue(ctl.output().startsWith("1\t10.0.0.1:10911\t-\t0\tmaster, agent"), ctl.output());
    }

    @Test
    void prioritiesAreShownWhereTheyDiffer() {
        ReplicaStatus.Builder slave =
                GROUP.getReplicas(1).toBuilder().setSilentMs(90).setPriority(Integer.MAX_VALUE);
        groups = List.of(GROUP.toBuilder().setReplicas(1, slave).build());
        assertEquals(0, ctl.run("group", "describe", "broker-a"));
        assertTrue(ctl.output().contains("1   10.0.0.1:10911  0         master, agent"), ctl.output());
        assertTrue(ctl.output().contains("2   10.0.0.2:10911  none      down"), ctl.output());
    }

    @Test
    void aNameThatMeansNoneOrSeveralIsRefused() {
        groups = List.of();
        assertEquals(4, ctl.run("group", "describe", "nope"));
        assertTrue(ctl.errors().contains("group list"), ctl.errors());
        groups = List.of(GROUP, named("D", "broker-a"));
        assertEquals(2, ctl.run("group", "describe", "broker-a"));
        assertTrue(ctl.errors().contains("C/broker-a, D/broker-a"), ctl.errors());
    }

    @Test
    void beforeTheFirstElectionTheDryRunSaysWhatWouldBeLost() {
        groups = List.of(GROUP.toBuilder()
                .setEverElected(false)
                .setMaster(0)
                .setReplicas(
                        1,
                        GROUP.getReplicas(1).toBuilder()
                                .setNotElectable("")
                                .setAlive(true)
                                .setMaxOffset(4_000))
                .build());
        assertEquals(0, ctl.run("group", "elect", "broker-a", "--to", "2", "--dry-run"));
        assertEquals("""
                possible: replica 2 would become master
                replica 1 at 10.0.0.1:10911: its commit log ends at 5000
                replica 2 at 10.0.0.2:10911: its commit log ends at 4000
                replica 2 lacks 1000 bytes that another replica has; that data would be lost
                a replica that has not started yet may hold more messages, which would also be lost
                """, ctl.output());
    }

    @Test
    void aReplicaThatContradictsItsMasterIsNamedWithTheReason() {
        groups = List.of(GROUP.toBuilder()
                .setReplicas(1, GROUP.getReplicas(1).toBuilder().setNotInSync("its log is empty"))
                .build());
        assertEquals(0, ctl.run("group", "describe", "broker-a"));
        assertTrue(ctl.output().contains("replica 2 is not in sync: its log is empty\n"), ctl.output());
    }

    @Test
    void anElectionThatTakesTheRoleFromALivingMasterMustBeMeant() {
        assertEquals(2, ctl.run("group", "elect", "broker-a", "--to", "2"));
        assertTrue(ctl.errors().contains("--yes"), ctl.errors());
        assertEquals(4, ctl.run("group", "elect", "broker-a", "--to", "2", "--dry-run"));
        assertTrue(ctl.errors().contains("never heard of"), ctl.errors());
        assertEquals(0, ctl.run("group", "elect", "broker-a", "--to", "2", "--yes"));
        assertEquals("elected: broker 2 is master under masterEpoch 5\n", ctl.output());
    }

    /** A group without a master, whose live replica 2 is outside the SyncStateSet. */
    private static GroupStatus withoutMaster(UnaryOperator<ReplicaStatus.Builder> change) {
        ReplicaStatus.Builder outsider = GROUP.getReplicas(1).toBuilder()
                .setAlive(true)
                .setNotElectable("it is not in the SyncStateSet")
                .setNotElectableReason(Reason.newBuilder().setCode("NOT_IN_SET"));
        return GROUP.toBuilder()
                .setMaster(0)
                .setReplicas(1, change.apply(outsider))
                .build();
    }

    private int previewElection(String option) {
        return ctl.run("group", "elect", "broker-a", "--to", "2", "--dry-run", option);
    }

    @Test
    void mayLoseIsSentOnlyWithATargetAndAConfirmation() {
        groups = List.of(withoutMaster(replica -> replica));

        assertEquals(2, ctl.run("group", "elect", "broker-a", "--may-lose", "--yes"));
        assertEquals(2, ctl.run("group", "elect", "broker-a", "--to", "2", "--may-lose"));
        assertEquals(List.of(), elections);

        assertEquals(0, ctl.run("group", "elect", "broker-a", "--to", "2", "--yes"));
        assertEquals(0, ctl.run("group", "elect", "broker-a", "--to", "2", "--may-lose", "--yes"));
        assertEquals(
                List.of(false, true),
                elections.stream().map(ElectMasterRequest::getMayLose).toList());
        assertTrue(elections.stream().allMatch(sent -> sent.getDesignate() && sent.getBrokerId() == 2));
    }

    @Test
    void theDryRunOfAnUncleanElectionNeedsMayLoseAndReportsTheLoss() {
        groups = List.of(withoutMaster(replica -> replica));

        assertEquals(4, previewElection("--yes"));
        assertTrue(ctl.errors().contains("--may-lose --yes allows"), ctl.errors());
        assertEquals(0, previewElection("--may-lose"));
        assertEquals(
                "possible: replica 2 would become master\nthe messages that replica 2 lacks would be lost\n"
                        + "the changes of topics, groups, users, ACLs and consumer offsets that it has missed would be undone\n"
                        + "the size of the loss is unknown: the leader lacks the offsets to compare\n",
                ctl.output());
        assertEquals(List.of(), elections);
    }

    @Test
    void theDryRunReportsTheLossThatEnableElectUncleanMasterAllows() {
        groups = List.of(withoutMaster(replica -> replica.clearNotElectable().clearNotElectableReason()));

        assertEquals(0, previewElection("--output=json"));
        assertTrue(ctl.output().contains("\"mayLoseMessages\" : true"), ctl.output());
    }

    @Test
    void theDryRunRejectsWhatTheLeaderRejectsDespiteMayLose() {
        groups = List.of(withoutMaster(replica -> replica.setDrained(true)));
        assertEquals(4, previewElection("--may-lose"));
        assertTrue(ctl.errors().contains("undrain"), ctl.errors());

        groups = List.of(
                withoutMaster(replica -> replica).toBuilder().setMaster(1).build());
        assertEquals(4, previewElection("--may-lose"), "the master is alive");
        assertTrue(ctl.errors().contains("not in the SyncStateSet"), ctl.errors());
    }

    @Test
    void theBeginningsOfTheLogsAreShownOnceOneIsAboveZero() {
        GroupStatus.Builder group = GROUP.toBuilder()
                .setReplicas(0, GROUP.getReplicas(0).toBuilder().setMinOffset(0));
        groups = List.of(group.build());
        assertEquals(0, ctl.run("group", "describe", "broker-a"));
        assertTrue(ctl.output().contains("EPOCH  OFFSET"), ctl.output());
        assertEquals(0, ctl.run("group", "describe", "broker-a", "-o", "plain"));
        String plain = ctl.output();

        groups = List.of(group.setReplicas(
                        1, GROUP.getReplicas(1).toBuilder().setMinOffset(4096).setLacksBacklog(true))
                .build());
        assertEquals(0, ctl.run("group", "describe", "broker-a"));
        assertTrue(ctl.output().contains("EPOCH  BEGINS  OFFSET"), ctl.output());
        assertTrue(ctl.output().contains("4          0       5000"), ctl.output());
        assertTrue(ctl.output().contains("-          4096    -"), ctl.output());
        assertTrue(ctl.output().contains("replica 2 begins at 4096, after unconsumed messages"), ctl.output());
        assertEquals(0, ctl.run("group", "describe", "broker-a", "-o", "json"));
        assertTrue(ctl.output().contains("\"minOffset\" : 4096"), ctl.output());
        assertEquals(0, ctl.run("group", "describe", "broker-a", "-o", "plain"));
        assertEquals(plain, ctl.output(), "scripts count columns");
    }

    @Test
    void aRemovalMustBeMeantAndSayWhatItMeans() {
        assertEquals(2, ctl.run("group", "clean", "broker-a"));
        assertEquals(2, ctl.run("group", "clean", "broker-a", "2", "--all"));
        assertEquals(2, ctl.run("group", "clean", "broker-a", "2"));
        assertTrue(asked.stream().noneMatch(OperatorRequest::hasCleanGroup), asked.toString());

        assertEquals(0, ctl.run("group", "clean", "broker-a", "2", "--dry-run"));
        assertTrue(asked.get(asked.size() - 1).getCleanGroup().getDryRun());
        assertEquals(0, ctl.run("group", "clean", "broker-a", "2", "--yes"));
        assertEquals("removed: replica [2] of C/broker-a\n", ctl.output());
        assertEquals(List.of(2L), asked.get(asked.size() - 1).getCleanGroup().getBrokerIdsList());
    }
}
