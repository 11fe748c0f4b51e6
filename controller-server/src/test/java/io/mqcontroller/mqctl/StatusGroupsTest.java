package io.mqcontroller.mqctl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.GroupName;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.GroupsReply;
import io.mqcontroller.proto.controller.GroupsRequest;
import io.mqcontroller.proto.controller.NodeRole;
import io.mqcontroller.proto.controller.NodeStatusReply;
import io.mqcontroller.proto.controller.ReplicaStatus;
import io.mqcontroller.proto.controller.ServerFrame;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that {@code status} and {@code group list} name machines for people, and print nothing new for scripts. */
class StatusGroupsTest {
    private final CtlHarness ctl = new CtlHarness(this::answer);
    private volatile int groups = 1;
    private volatile int troubled = 1;
    private volatile boolean olderLeader;
    private final AtomicInteger requests = new AtomicInteger();

    @AfterEach
    void stop() {
        ctl.close();
    }

    @Test
    void statusShowsTheHostsOfEachGroup() {
        ctl.expect(0, "status", "MASTER    SLAVES", "10.0.0.5  10.0.0.4 (not in sync), 10.0.0.6 (down)\n");
        ctl.expect(0, "group list", "MASTER ADDRESS", "10.0.0.5:10911");
        for (String command : List.of("status -o plain", "status -o json", "group list -o plain")) {
            ctl.expect(0, command);
            assertFalse(ctl.output().contains("10.0.0.5"), ctl.output());
        }
    }

    @Test
    void ofThousandsOfGroupsTheWorstComesFirst() {
        groups = 3_000;
        ctl.expect(0, "status", "Only 20 groups are shown. All groups: mqctl group list");
        List<String> rows =
                ctl.output().lines().filter(line -> line.startsWith("C/")).toList();
        assertEquals(20, rows.size(), ctl::output);
        assertTrue(rows.get(0).startsWith("C/g3000 "), ctl::output);
    }

    @ParameterizedTest
    @CsvSource({"false, 1", "true, 9"})
    void theTableHasAllOfTheWorstInTheOrderOfTheProblems(boolean older, int expectedRequests) {
        groups = 100;
        troubled = 8;
        olderLeader = older;
        ctl.expect(0, "status");
        assertEquals(expectedRequests, requests.get());
        List<String> rows = ctl.output()
                .lines()
                .filter(line -> line.startsWith("C/"))
                .limit(troubled)
                .toList();
        assertTrue(rows.getFirst().matches("C/g93 +no writes .*"), ctl::output);
        assertTrue(rows.stream().skip(1).allMatch(row -> row.contains("messages lost")), ctl::output);
    }

    private ServerFrame.Builder answer(ClientFrame request) {
        ServerFrame.Builder reply = GroupFixtures.ok();
        if (request.getOperator().hasNodeStatus()) {
            NodeStatusReply.Builder leader = reply.getOperatorBuilder().getNodeStatusBuilder();
            leader.setNodeId("n0").setLeader("n0").setRole(NodeRole.LEADER).setReady(true);
            for (int number = groups; number > groups - troubled; number--) {
                leader.getProblemsBuilder()
                        .addWorstBuilder()
                        .setGroup(group(number).getGroup());
            }
        } else if (request.getOperator().hasGroups()) {
            reply.getOperatorBuilder().setGroups(page(request.getOperator().getGroups()));
        }
        return reply;
    }

    private GroupsReply.Builder page(GroupsRequest request) {
        requests.incrementAndGet();
        if (!request.getBrokerName().isEmpty()) {
            return GroupsReply.newBuilder().addGroups(group(request.getBrokerName()));
        }
        int count = request.getLimit() == 0 ? groups : Math.min(groups, request.getLimit());
        return GroupsReply.newBuilder()
                .addAllGroups(
                        IntStream.rangeClosed(1, count).mapToObj(this::group).toList())
                .addAllGroups(request.getAlsoList().stream()
                        .filter(_ -> !olderLeader)
                        .map(name -> group(name.getBrokerName()))
                        .toList())
                .setMore(count < groups);
    }

    private GroupStatus group(String name) {
        return group(Integer.parseInt(name.substring(1)));
    }

    /** The last groups have a problem, and the first of them has the worst. */
    private GroupStatus group(int number) {
        GroupStatus.Builder group = GroupStatus.newBuilder()
                .setGroup(GroupName.newBuilder().setCluster("C").setBrokerName("g" + number))
                .setMaster(2)
                .setEverElected(true)
                .addSyncStateSet(2);
        for (int id = 1; id <= 3; id++) {
            group.addReplicas(ReplicaStatus.newBuilder()
                    .setBrokerId(id)
                    .setAddress("10.0.0." + (3 + id) + ":10911")
                    .setAlive(id < 3));
        }
        if (number > groups - troubled) {
            group.getProblemBuilder()
                    .setSeverity("critical")
                    .setCode(number == groups - troubled + 1 ? "TOO_FEW_IN_SYNC" : "MESSAGES_LOST");
        }
        return group.build();
    }
}
