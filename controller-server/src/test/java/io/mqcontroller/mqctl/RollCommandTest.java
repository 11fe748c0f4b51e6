package io.mqcontroller.mqctl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.DrainReply;
import io.mqcontroller.proto.controller.DrainedReplica;
import io.mqcontroller.proto.controller.EventKind;
import io.mqcontroller.proto.controller.EventsReply;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.OperatorReply;
import io.mqcontroller.proto.controller.ReplicaStatus;
import io.mqcontroller.proto.controller.ServerFrame;
import io.mqcontroller.proto.controller.StatusCode;
import io.mqcontroller.proto.controller.UnfitCode;
import io.mqcontroller.wire.client.FakeController;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rolls one group on three hosts. A host counts as restarted once a directory has its name, so a second mkdir would fail. */
@Tag("extended")
class RollCommandTest {
    private static final long NOW_MS = 1_000_000;

    @TempDir
    Path folder;

    private final GroupStatus.Builder group = GroupFixtures.healthy(3);
    private final List<String> undrained = new CopyOnWriteArrayList<>();
    private final EventsReply.Builder events = EventsReply.newBuilder();
    private volatile boolean historyFails;
    private volatile boolean masterIsStuck;
    private volatile boolean restartedSlavesLag;
    private volatile boolean restartsForbidWrites;
    private final CtlHarness ctl = new CtlHarness(this::answer);

    @AfterEach
    void stop() {
        ctl.close();
    }

    private synchronized ServerFrame.Builder answer(ClientFrame request) {
        for (ReplicaStatus.Builder replica : group.getReplicasBuilderList()) {
            if (restarted("h" + replica.getBrokerId())) {
                replica.setRegisteredMs(1).setConnectedToMaster(!restartedSlavesLag);
                if (restartsForbidWrites && replica.getBrokerId() != group.getMaster()) {
                    forbidWrites(replica);
                }
            }
        }
        if (request.getOperator().hasEvents()) {
            return historyFails
                    ? FakeController.status(StatusCode.UNSUPPORTED, "")
                    : GroupFixtures.ok().setOperator(OperatorReply.newBuilder().setEvents(events));
        } else if (!request.hasDrain()) {
            ServerFrame.Builder reply = GroupFixtures.answer(request, group);
            if (request.getOperator().hasNodeStatus()) {
                reply.getOperatorBuilder().getNodeStatusBuilder().setWallMs(NOW_MS);
            }
            return reply;
        }
        int id = (int) request.getDrain().getBrokerId();
        group.getReplicasBuilder(id - 1).setDrained(request.getDrain().getDrained());
        if (!request.getDrain().getDrained()) {
            undrained.add("h" + id);
        } else if (group.getMaster() == id && !masterIsStuck) {
            group.setMaster(id % 3 + 1);
        }
        return GroupFixtures.ok()
                .setDrain(DrainReply.newBuilder()
                        .addReplicas(DrainedReplica.newBuilder().setMaster(group.getMaster() == id)));
    }

    private boolean restarted(String host) {
        return Files.exists(folder.resolve(host));
    }

    private String mkdir() {
        return "mkdir '" + folder + "/{host}'";
    }

    private void roll(int exitCode, String exec, String options, String... parts) {
        ctl.setEnvironment("MQCTL_CONTEXTS", folder.resolve("contexts").toString());
        String[] arguments = Stream.concat(
                        Stream.of("roll", "--exec", exec, "--settle=1ms"), Stream.of(options.split(" ")))
                .toArray(String[]::new);
        assertEquals(exitCode, ctl.run(arguments), () -> ctl.output() + ctl.errors());
        ctl.assertPrinted(parts);
    }

    @Test
    void restartsSlavesFirstAndLeavesNothingToResume() {
        roll(0, mkdir(), "--yes", "[3/3] h1: done", "balanced");
        assertEquals(List.of("h2", "h3", "h1"), undrained);
        roll(4, mkdir(), "--yes --resume", "no unfinished roll");
    }

    @Test
    void rollsAGroupWhoseReplicasAreAllReadOnly() {
        group.getAssessmentBuilder().setAcceptsWrites(false).addProblems("MASTER_READ_ONLY");
        group.getProblemBuilder().setCode("MASTER_READ_ONLY");
        roll(0, mkdir(), "--dry-run");
        roll(0, mkdir(), "--yes", "[3/3] h1: done");
        ctl.expect(1, "group check");
    }

    @Test
    void rollsASettingThatMakesEachReplicaReadOnly() {
        restartsForbidWrites = true;
        masterIsStuck = true;
        roll(0, mkdir(), "--yes --no-balance --wait 2s", "[3/3] h1: done");
        assertEquals(List.of("h2", "h3", "h1"), undrained);
    }

    @Test
    void theLastWritableReplicaIsRestartedOnlyIfThatIsKnownToStopWrites() {
        group.getReplicasBuilderList().stream().skip(1).forEach(this::forbidWrites);
        masterIsStuck = true;
        roll(
                4,
                mkdir(),
                "--yes --wait 2s",
                "the brokerPermission of its other replicas forbids them",
                "--allow-downtime");
        roll(0, mkdir(), "--yes --no-balance --allow-downtime --wait 2s", "[3/3] h1: done");
    }

    private void forbidWrites(ReplicaStatus.Builder replica) {
        replica.setUnfit("the brokerPermission of replica " + replica.getBrokerId() + " forbids writes");
        replica.setUnfitCode(UnfitCode.UNFIT_READ_ONLY);
        if (group.getReplicasList().stream()
                .skip(1)
                .noneMatch(slave -> slave.getUnfit().isEmpty())) {
            group.getAssessmentBuilder().setAcceptsWrites(true).clearProblems().addProblems("NO_OTHER_IN_SYNC");
        }
    }

    @Test
    void leavesEachRestartToTheCaller() throws IOException {
        roll(0, "-", "--yes", "restart h2 now");
        roll(1, "-", "--yes --resume --wait 1ms", "has not restarted");
        roll(0, "-", "--yes --start-over", "restart h2 now");
        assertTrue(group.getReplicas(1).getDrained());
        Files.createDirectory(folder.resolve("h2"));
        roll(0, "-", "--yes --resume", "restart h3 now");
        Files.createDirectory(folder.resolve("h3"));
        roll(0, "-", "--yes --resume -o json", "\"next\" : \"h1\"");
        assertEquals(2, group.getMaster());
        Files.createDirectory(folder.resolve("h1"));
        roll(0, "-", "--yes --resume", "balanced");
        assertEquals(List.of("h2", "h3", "h1"), undrained);
    }

    @Test
    void waitsForClientsOnlyWhereAMasterIsOrJustWas() {
        events.addEventsBuilder()
                .setIndex(1)
                .setKind(EventKind.MASTER_CHANGED)
                .setMasterBefore(2)
                .setAtWallMs(NOW_MS - 60_000);
        events.addEventsBuilder()
                .setIndex(2)
                .setKind(EventKind.MASTER_CHANGED)
                .setMasterBefore(3)
                .setAtWallMs(NOW_MS);
        roll(0, mkdir(), "--yes", "h3: waiting 1 ms for clients", "h1: waiting 1 ms for clients");
        assertFalse(ctl.errors().contains("h2: waiting 1 ms"), ctl.errors());
    }

    @Test
    void waitsForClientsIfTheHistoryIsUnknown() {
        historyFails = true;
        roll(0, mkdir(), "--yes --machine h2", "h2: waiting 1 ms for clients");
    }

    @Test
    void changesNothingWithoutConfirmation() {
        roll(2, mkdir(), "--no-balance", "--yes");
        roll(0, mkdir(), "--dry-run", "would restart h2: mkdir " + folder + "/h2");
        roll(0, "restart {group}-{id} {}:{port}", "--dry-run", "broker 3 of C/broker-a: restart broker-a-3 h3:10911");
        assertEquals(GroupFixtures.healthy(3).build(), group.build());
        assertFalse(restarted("h2"));
    }

    @Test
    void stopsAtAFailedCommandAndResumesThere() {
        roll(
                1,
                "sh -c \"echo on {host}; test {host} != h3 && " + mkdir() + "\"",
                "--yes",
                "on h2\n",
                "stopped at h3: the command exited with 1");
        assertTrue(group.getReplicas(2).getDrained());
        assertFalse(restarted("h1"));
        roll(4, mkdir(), "--yes", "--resume or --start-over");
        roll(4, mkdir(), "--yes --resume --machine h1", "stopped at h3");
        roll(0, mkdir(), "--dry-run --start-over", "would restart h2");
        roll(0, mkdir(), "--yes --resume", "[2/3] h3: running");
        assertEquals(List.of("h2", "h3", "h1"), undrained);
    }

    @Test
    void aCommandThatRestartsNothingStopsTheRoll() {
        roll(1, "true {host}", "--yes --wait 2s", "broker 2 of C/broker-a has not restarted");
        assertEquals(List.of(), undrained);
        roll(0, mkdir(), "--yes --resume", "h2: running");
    }

    @Test
    void aSlaveThatIsSlowToCatchUpIsNotRestartedTwice() {
        restartedSlavesLag = true;
        roll(1, mkdir(), "--yes --wait 2s", "replica 2 is not connected");
        assertFalse(restarted("h3"));
        restartedSlavesLag = false;
        roll(0, mkdir(), "--yes --resume", "restarted: h2");
    }

    @Test
    void neverRestartsAMasterOrBesideAnUnhealthyReplica() {
        masterIsStuck = true;
        roll(1, mkdir(), "--yes --machine h1 --wait 1ms", "is still master");
        masterIsStuck = false;
        group.getReplicasBuilder(2).setAlive(false);
        roll(1, mkdir(), "--yes --machine h1 --wait 1ms --resume", "replica 3 sent its last heartbeat");
        assertFalse(restarted("h1"));
    }

    @Test
    void reportsACommandThatHangsOrIsMissing() {
        roll(1, "sleep 600", "--yes --machine h2 --wait 50ms", "did not exit");
        roll(1, folder + "/missing {}", "--yes --resume", "did not start");
    }

    @Test
    void namesObstaclesBeforeTheFirstRestart() {
        group.getReplicasBuilder(0).getDurabilityBuilder().setMinInSyncReplicas(3);
        roll(4, mkdir(), "--yes", "needs 3 in-sync replicas, and would have 2");
        roll(0, mkdir(), "--dry-run --allow-downtime");
        group.getReplicasBuilder(0).setAgent(false);
        group.getReplicasBuilder(1).setDrained(true);
        group.getReplicasBuilder(2).setRegisteredMs(0);
        roll(4, mkdir(), "--dry-run --allow-downtime", "without the agent", "already drained", "uptime");
    }

    @Test
    void rejectsInvalidInput() throws IOException {
        roll(2, "echo {hots}", "--dry-run", "unknown placeholder {hots}");
        roll(2, "echo 'open", "--dry-run", "unclosed quote");
        roll(2, " ", "--dry-run", "no program");
        roll(2, "echo {} && echo", "--dry-run", "without a shell");
        roll(2, "echo", "--dry-run", "the same command for h2 and h3");
        roll(4, "echo {}", "--dry-run --machine h1,h9", "on h9");
        roll(
                2,
                "echo {}",
                "--yes --start-over --state " + Files.writeString(folder.resolve("other"), "key=value"),
                "not the progress file");
        for (String host : List.of("-v", "a;b", "a b")) {
            group.getReplicasBuilder(1).setAddress(host + ":10911");
            roll(4, "echo {}", "--dry-run", "not safe");
        }
    }
}
