package io.mqcontroller.mqctl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.DrainRequest;
import io.mqcontroller.proto.controller.EventKind;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.MachineStatus;
import io.mqcontroller.proto.controller.ServerFrame;
import io.mqcontroller.proto.controller.StatusCode;
import io.mqcontroller.wire.client.FakeController;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs {@code drain}, {@code undrain} and {@code machines} on one group, whose replica N is on the host hN. */
@Tag("extended")
class DrainCommandTest {
    private static final String WAITS_FOR_CLIENTS = "for clients to refresh their routes";

    private final FakeLeader leader = new FakeLeader();
    private final GroupStatus.Builder group = leader.groups.getFirst();
    private final AtomicInteger drains = new AtomicInteger();
    private final Map<Integer, Runnable> beforeDrain = new ConcurrentHashMap<>();
    private volatile int leaderlessFrom = Integer.MAX_VALUE;
    private volatile int leaderlessTo = Integer.MAX_VALUE;
    private final CtlHarness ctl = new CtlHarness(this::answer);

    @AfterEach
    void stop() {
        ctl.close();
    }

    private ServerFrame.Builder answer(ClientFrame request) {
        if (request.hasDrain()) {
            int number = drains.incrementAndGet();
            beforeDrain.getOrDefault(number, () -> {}).run();
            if (number >= leaderlessFrom && number <= leaderlessTo) {
                return FakeController.status(StatusCode.NOT_LEADER, "an election is on");
            }
        }
        return leader.answer(request);
    }

    private void watch(int exitCode, String command, String... parts) {
        assertEquals(exitCode, ctl.runIntoPipe(command.split(" ")), () -> ctl.output() + ctl.errors());
        ctl.assertPrinted(parts);
    }

    @Test
    void oneReplicaOrAMachineIsDrained() {
        ctl.expect(0, "drain --machine h2", "drained: broker 2 of C/broker-a\n", "do not stop h2 yet");
        ctl.expect(0, "drain --group broker-a --id 2 -o json", "\"mayStop\" : false");
        ctl.expect(0, "undrain --group broker-a --id 2");
        assertEquals("undrained: broker 2 of C/broker-a\n", ctl.output());
        DrainRequest.Builder replica =
                DrainRequest.newBuilder().setGroup(GroupFixtures.GROUP).setBrokerId(2);
        assertEquals(
                List.of(
                        DrainRequest.newBuilder()
                                .setMachine("h2")
                                .setDrained(true)
                                .setAllowDowntime(false)
                                .build(),
                        replica.clone().setDrained(true).setAllowDowntime(false).build(),
                        replica.build()),
                leader.requests);
    }

    @Test
    void itMustBeClearWhoIsMeant() {
        ctl.expect(2, "drain");
        ctl.expect(2, "drain --group broker-a");
        ctl.expect(2, "drain --id 1");
        ctl.expect(2, "drain --machine m --group broker-a --id 1");
        assertEquals(List.of(), leader.requests);
    }

    @Test
    void anUnsafeDrainIsRejectedUnlessDowntimeIsAllowed() {
        group.getReplicasBuilder(2).setAlive(false);
        ctl.expect(4, "drain --machine h2 --wait", "h2 may not stop: broker-a would reject writes", "--allow-downtime");
        ctl.expect(4, "drain --machine h2 --dry-run", "blocked: broker-a would reject writes");
        assertFalse(group.getReplicas(1).getDrained());
        ctl.expect(0, "drain --machine h2 --dry-run --allow-downtime");
        ctl.expect(0, "drain --machine h2 --wait --allow-downtime", "warning: broker-a would reject writes");
        assertFalse(ctl.output().contains("may stop"), ctl.output());
    }

    @Test
    void aNewLeaderIsAskedAgainWhenItHasHeartbeats() {
        leader.alsoSelected
                .getStopBuilder()
                .setVerdict("UNKNOWN")
                .addObstaclesBuilder()
                .setCode("LIVENESS_UNKNOWN");
        beforeDrain.put(2, leader.alsoSelected::clear);
        ctl.expect(0, "drain --machine h2");
    }

    @Test
    void waitsForTheMasterAndThenForItsClients() {
        leader.masterIsStuck = true;
        beforeDrain.put(3, () -> leader.masterIsStuck = false);
        watch(0, "drain --machine h1 --wait --settle 1ms -o json", "\"mayStop\" : true");
        assertEquals(
                "broker 1 of C/broker-a is still master (TOO_FAR_BEHIND: much)\n"
                        + "broker 1 of C/broker-a is still master\nwaiting 1 ms " + WAITS_FOR_CLIENTS + "\n",
                ctl.errors());
        assertTrue(ctl.output().startsWith("{"), ctl.output());
    }

    @Test
    void waitsOnlyForWhatIsLeftOfTheClientsTime() {
        watch(0, "drain --machine h2 --wait", "h2 may stop now");
        assertEquals("", ctl.errors());
        leader.events
                .addEventsBuilder()
                .setKind(EventKind.MASTER_CHANGED)
                .setGroup(GroupFixtures.GROUP)
                .setMasterBefore(2)
                .setAtWallMs(FakeLeader.NOW_MS - 34_990);
        watch(0, "drain --machine h2 --wait", "waiting 10 ms " + WAITS_FOR_CLIENTS, "h2 may stop now");
    }

    @Test
    void failsIfAnotherReplicaFailsWhileTheClientsMove() {
        beforeDrain.put(3, () -> group.getReplicasBuilder(2).setAlive(false));
        watch(
                1,
                "drain --machine h1 --wait 1ms --settle 1ms",
                WAITS_FOR_CLIENTS,
                "h1 may not stop",
                "it stays drained");
        ctl.expect(4, "drain --machine h1", "its earlier drain continues");
        beforeDrain.put(drains.get() + 2, () -> group.getReplicasBuilder(2).setAlive(true));
        ctl.expect(0, "drain --machine h1 --wait", "h1 may stop now");
    }

    @Test
    void failsWhileAMasterOrTheLeaderStays() {
        leader.masterIsStuck = true;
        ctl.expect(1, "drain --machine h1 --wait 1ms", "TOO_FAR_BEHIND: much", "the controllers keep trying");
        ctl.expect(1, "drain --machine h1 --wait 1ms --allow-downtime", "is still master");
        leader.alsoSelected.addControllersBuilder().setId("n0").setLeads(true).setHindrance("n1 lags");
        leader.masterIsStuck = false;
        group.setMaster(2);
        ctl.expect(1, "drain --machine h1 --wait 1ms", "n0 is still the leader (n1 lags)");
        ctl.expect(4, "drain --machine h1 --dry-run", "no other controller can take over now (n1 lags)");
    }

    @Test
    void allowedDowntimeDoesNotWaitForAMasterWithoutSlaves() {
        leader.addGroup("single", "h9");
        ctl.expect(0, "drain --machine h9 --wait --allow-downtime", "is still master", "single would reject writes");
    }

    @Test
    void aDryRunSaysWhichMastersWouldMoveAndChangesNothing() {
        ctl.expect(0, "drain --machine h1 --dry-run");
        assertEquals(
                "would be drained: broker 1 of C/broker-a; it is master, and could switch over to [2, 3]\n",
                ctl.output());
        leader.masterIsStuck = true;
        ctl.expect(4, "drain --machine h1 --dry-run", "no other replica can take over now (TOO_FAR_BEHIND: much)");
        assertEquals(List.of(), leader.requests);
    }

    @Test
    void claimsNoSafetyUnderALeaderOf070() {
        leader.runs070 = true;
        ctl.expect(0, "drain --machine h1 --dry-run", "could switch over to [2, 3]", "does not check");
        ctl.expect(4, "drain --machine h9 --dry-run", "no such replica");
        assertEquals(List.of(), leader.requests);
        ctl.expect(0, "drain --machine h1 --wait --settle 1ms", "does not check");
        assertFalse(ctl.output().contains("may stop"), ctl.output());
        ctl.expect(0, "drain --machine h1 --wait -o json", "\"mayStop\" : null");
        ctl.expect(0, "undrain --machine h1 --wait");
        ctl.expect(1, "machines", "upgrade the controllers");
    }

    @Test
    void thatNobodyLeadsForAWhileDoesNotEndTheWaiting() {
        leaderlessFrom = 2;
        // More than are asked within the time of one question.
        leaderlessTo = 10;
        watch(0, "drain --machine h2 --wait --timeout 1s", "an election is on", "h2 may stop now");
    }

    @Test
    void undrainWaitsForTheControllerTheBrokersAndTheNameServer() {
        group.getReplicasBuilder(1).setDrained(true).setConnectedToMaster(false);
        leader.alsoSelected.addControllersBuilder().setId("n1");
        leader.alsoSelected.addNameServersBuilder().setAddress("h2:9876");
        ctl.expect(1, "undrain --machine h2 --wait 1ms", "the controller n1 is down", "it stays drained");
        leader.alsoSelected.getControllersBuilder(0).setAvailable(true);
        ctl.expect(1, "undrain --machine h2 --wait 1ms", "replica 2 is not connected");
        group.getReplicasBuilder(1).setConnectedToMaster(true);
        ctl.expect(1, "undrain --machine h2 --wait 1ms", "the name server h2:9876 is down");
        assertEquals(List.of(), leader.undrained);
        leader.alsoSelected.getNameServersBuilder(0).setAvailable(true);
        ctl.expect(0, "undrain --machine h2 --wait", "undrained: controller n1", "h2 has recovered");
        assertEquals(List.of("h2"), leader.undrained);
    }

    @Test
    void machinesShowsWhatRunsWhereAndSharesTheLineOfAReason() {
        for (int i = 1; i <= 3; i++) {
            MachineStatus.Builder machine =
                    leader.machines.addMachinesBuilder().setName("h" + i).setReplicaCount(1);
            machine.addReplicasBuilder()
                    .setGroup(GroupFixtures.GROUP)
                    .setMaster(i == 1)
                    .setAlive(i < 3);
            machine.addControllersBuilder()
                    .setId("n" + i)
                    .setVotes(true)
                    .setLeads(i == 2)
                    .setAvailable(true);
            machine.setDrainedCount(i / 3).getStopBuilder().setVerdict(i < 3 ? "NO" : "YES");
            if (i < 3) {
                machine.getStopBuilder().addObstaclesBuilder().setText("writes would stop");
            }
        }
        ctl.expect(0, "machines");
        assertEquals("""
                MACHINE  BROKERS            CONTROLLER   NAME SERVER  DRAINED  MAY STOP
                h1       broker-a (master)  n1           -            -        no
                h2       broker-a           n2 (leader)  -            -        no
                h3       broker-a (down)    n3           -            partly   yes
                h1, h2 may not stop: writes would stop
                """, ctl.output().replace("\n\n", "\n"));
    }
}
