package io.mqcontroller.mqctl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.CompareLogsReply;
import io.mqcontroller.proto.controller.CompareLogsRequest;
import io.mqcontroller.proto.controller.GroupName;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.GroupsReply;
import io.mqcontroller.proto.controller.LogComparison;
import io.mqcontroller.proto.controller.LogOrderGiven;
import io.mqcontroller.proto.controller.LogState;
import io.mqcontroller.proto.controller.OperatorReply;
import io.mqcontroller.proto.controller.ReplicaStatus;
import io.mqcontroller.proto.controller.ServerFrame;
import io.mqcontroller.proto.controller.StatusCode;
import io.mqcontroller.wire.client.FakeController;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Replica 1 is master, 2 has an agent that compares its log, 3 has none. */
class CompareLogsTest {
    private static final long ORDER = 5;

    /** The last one stays. */
    private final Deque<GroupStatus> states = new ArrayDeque<>();

    private final List<CompareLogsRequest> asked = new CopyOnWriteArrayList<>();
    private boolean comparing = true;
    private final CtlHarness ctl = new CtlHarness(this::answer);

    @AfterEach
    void stop() {
        ctl.close();
    }

    private static GroupStatus group(LogState state, long order, String damage) {
        LogComparison log = LogComparison.newBuilder()
                .setState(state)
                .setTotalBytes(2_048)
                .setComparedBytes(1_024)
                .setDifferences(damage.isEmpty() ? 0 : 2)
                .setDamage(damage)
                .setOrder(order)
                .build();
        return GroupStatus.newBuilder()
                .setGroup(GroupName.newBuilder().setCluster("C").setBrokerName("broker-a"))
                .setMaster(1)
                .addReplicas(ReplicaStatus.newBuilder().setBrokerId(1).setAlive(true))
                .addReplicas(ReplicaStatus.newBuilder()
                        .setBrokerId(2)
                        .setAlive(true)
                        .setAgent(true)
                        .setLogComparison(log))
                .addReplicas(ReplicaStatus.newBuilder().setBrokerId(3).setAlive(true))
                .build();
    }

    private synchronized ServerFrame.Builder answer(ClientFrame request) {
        ServerFrame.Builder ok = FakeController.status(StatusCode.OK, "");
        if (request.getOperator().hasGroups()) {
            GroupStatus now = states.size() > 1 ? states.poll() : states.peek();
            return ok.setOperator(OperatorReply.newBuilder()
                    .setGroups(GroupsReply.newBuilder().addGroups(now)));
        }
        asked.add(request.getOperator().getCompareLogs());
        CompareLogsReply.Builder reply = CompareLogsReply.newBuilder();
        if (comparing) {
            reply.addOrders(LogOrderGiven.newBuilder().setBrokerId(2).setOrder(ORDER));
        }
        return ok.setOperator(OperatorReply.newBuilder().setCompareLogs(reply));
    }

    @Test
    void itWaitsUntilTheLogsAreComparedAndSaysWhatCantBe() {
        states.addAll(List.of(
                group(LogState.LOG_COMPARED, 0, ""),
                group(LogState.LOG_COMPARED, 0, ""),
                group(LogState.LOG_COMPARED, ORDER, "")));
        assertEquals(0, ctl.run("group", "compare", "broker-a", "--full"), ctl::errors);
        assertEquals(0, asked.get(0).getNewestBytes());
        assertTrue(ctl.output().contains("matches the master"), ctl.output());
        assertTrue(ctl.output().contains("only its end offset is known"), ctl.output());
    }

    @Test
    void aLogThatIsStillDamagedIsAFailure() {
        states.add(group(LogState.LOG_DAMAGED, ORDER, "all of it"));
        assertEquals(1, ctl.run("group", "compare", "broker-a"));
        assertTrue(ctl.output().contains("all of it"), ctl.output());
        assertEquals(1 << 30, asked.get(0).getNewestBytes());
        assertEquals(1, ctl.run("group", "repair", "broker-a", "--id", "2"));
    }

    @Test
    void oneSlaveIsRepairedAndADryRunAsksForNothing() {
        states.add(group(LogState.LOG_COMPARED, ORDER, "repaired: 4096 bytes"));
        assertEquals(0, ctl.run("group", "repair", "broker-a", "--id", "2", "--dry-run"), ctl::errors);
        assertEquals(List.of(), asked);
        assertEquals(0, ctl.run("group", "repair", "broker-a", "--id", "2"), ctl::errors);
        assertEquals(2, asked.get(0).getBrokerId());
        assertTrue(ctl.output().contains("repaired: 4096 bytes"), ctl.output());
    }

    @Test
    void whatCantBeDoneIsRefusedWithTheReason() {
        states.add(group(LogState.LOG_COMPARED, 0, ""));
        assertEquals(4, ctl.run("group", "repair", "broker-a", "--id", "1"));
        assertTrue(ctl.errors().contains("switchover"), ctl.errors());
        assertEquals(4, ctl.run("group", "repair", "broker-a", "--id", "9"));
        comparing = false;
        assertEquals(4, ctl.run("group", "compare", "broker-a"));
        assertTrue(ctl.errors().contains("broker-a has no live slave with the agent"), ctl.errors());
    }
}
