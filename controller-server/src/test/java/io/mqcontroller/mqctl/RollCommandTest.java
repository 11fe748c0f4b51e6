package io.mqcontroller.mqctl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.DrainRequest;
import io.mqcontroller.proto.controller.EventKind;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.ReplicaStatus;
import io.mqcontroller.proto.controller.ServerFrame;
import io.mqcontroller.proto.controller.UnfitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rolls one group on three hosts, or several groups. A host counts as restarted once a directory has its name, so a second mkdir would fail. */
@Tag("extended")
class RollCommandTest {
    @TempDir
    Path folder;

    private final FakeLeader leader = new FakeLeader();
    private final GroupStatus.Builder group = leader.groups.getFirst();
    private final List<String> undrained = leader.undrained;
    private volatile Consumer<ClientFrame> beforeRequest = _ -> {};
    private volatile boolean restartedSlavesLag;
    private volatile boolean restartsForbidWrites;
    private final CtlHarness ctl = new CtlHarness(this::answer);

    @AfterEach
    void stop() {
        ctl.close();
    }

    private synchronized ServerFrame.Builder answer(ClientFrame request) {
        for (GroupStatus.Builder each : leader.groups) {
            for (ReplicaStatus.Builder replica : each.getReplicasBuilderList()) {
                String host = FakeLeader.hostOf(replica);
                if (restarted(host) || restarted(host + "-" + each.getGroup().getBrokerName())) {
                    replica.setRegisteredMs(1)
                            .setConnectedToMaster(!restartedSlavesLag)
                            .clearSettings();
                    if (restartsForbidWrites && replica.getBrokerId() != each.getMaster()) {
                        forbidWrites(replica);
                    }
                }
            }
        }
        beforeRequest.accept(request);
        return leader.answer(request);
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
    void takesTogetherOnlyTheMachinesThatTheLeaderAccepts() {
        leader.addGroup("broker-b", "h4", "h5", "h6");
        leader.addGroup("broker-c", "h7", "h8", "h9");
        roll(
                0,
                mkdir(),
                "--yes --no-balance --parallel 2",
                "[2/9] h2, h5: done",
                "[4/9] h3, h6: done",
                "[6/9] h8, h1: done");
        assertEquals(9, Set.copyOf(undrained).size());
    }

    @Test
    void theCommandsOfAStepRunConcurrentlyAndOnlyAFailedOneIsRepeated() {
        leader.addGroup("broker-b", "h4", "h5", "h6");
        String onlyH5AfterH2Began =
                "sh -c \"cd '" + folder + "'; touch began-{host}; until test -e began-h2 -a -e began-h5;"
                        + " do sleep 0.01; done; test {host} = h5 && mkdir h5\"";
        roll(
                1,
                onlyH5AfterH2Began,
                "--yes --parallel 2 --wait 30s",
                "stopped at h2, h5: for h2, the command exited with 1");
        roll(0, mkdir(), "--yes --no-balance --resume", "h2, h5: done", "[3/6] h3: done");
    }

    @Test
    void releasesAWholeStepToTheCaller() throws IOException {
        leader.addGroup("broker-b", "h4", "h5", "h6");
        roll(0, "-", "--yes --parallel 9 -o yaml", "next: \"h2\"", "nextMachines:", "- \"h5\"");
        Files.createDirectory(folder.resolve("h2"));
        roll(1, "-", "--yes --parallel 9 --resume --wait 1ms", "broker 2 of C/broker-b has not restarted");
        Files.createDirectory(folder.resolve("h5"));
        roll(0, "-", "--yes --parallel 9 --resume", "restart h3, h6 now");
    }

    @Test
    void aStepWaitsForTheNewLeaderThatItsFirstDrainHasCaused() {
        leader.addGroup("broker-b", "h4", "h5", "h6");
        AtomicInteger forecasts = new AtomicInteger();
        beforeRequest = request -> {
            leader.alsoSelected.clear();
            if (request.getOperator().getDrainForecast().getMachine().equals("h5")
                    && forecasts.incrementAndGet() == 2) {
                leader.alsoSelected.getStopBuilder().addObstaclesBuilder().setCode("LIVENESS_UNKNOWN");
            }
        };
        roll(0, "-", "--yes --parallel 2", "restart h2, h5 now");
        assertEquals(3, forecasts.get(), "before the roll, undecided, and accepted");
    }

    @Test
    void allowedDowntimeDoesNotJoinMachinesThatConflict() {
        roll(0, "-", "--yes --parallel 3 --allow-downtime", "restart h2 now");
        assertEquals(
                1,
                group.getReplicasList().stream()
                        .filter(ReplicaStatus::getDrained)
                        .count());
    }

    @Test
    void allowedDowntimeDoesNotCoverMachinesThatConflictLater() {
        leader.addGroup("broker-b", "h4", "h5", "h6");
        beforeRequest = _ -> {
            if (leader.requests.size() == 2) {
                leader.alsoSelected.getStopBuilder().addObstaclesBuilder().setText("the quorum would be lost");
            }
        };
        roll(1, "-", "--yes --parallel 2 --allow-downtime --wait 1ms", "stopped at h2, h5", "the quorum would be lost");
        assertFalse(ctl.errors().contains("accepts this"), ctl.errors());
    }

    @Test
    void aMachineThatNeedsDowntimeIsAStepOfItsOwn() {
        leader.addGroup("pair", "h1", "h0");
        roll(0, "-", "--yes --parallel 2 --allow-downtime", "restart h0 now");
    }

    @Test
    void aResumedRollDoesNotOverlookPendingRestartsThatANewLeaderHasNotHeardOf() throws IOException {
        Files.writeString(folder.resolve("progress"), "h2=done");
        group.getReplicasBuilder(2).setSilentMs(-1);
        roll(
                1,
                "-",
                "--yes --pending-restart --resume --wait 1ms --state " + folder.resolve("progress"),
                "broker 3 of C/broker-a has not reported the newest settings");
    }

    @Test
    void aDrainThatAnotherOneHasOvertakenLeavesNothingToResume() {
        beforeRequest = request -> {
            if (request.hasDrain()) {
                group.getReplicasBuilder(2).setDrained(true);
            }
        };
        roll(1, mkdir(), "--yes --wait 1ms", "h2 may not stop", "nothing was changed");
        assertEquals(List.of(), undrained);
        roll(4, mkdir(), "--yes --resume", "no unfinished roll");
    }

    @Test
    void waitsForASlaveThatLagsAtTheStart() {
        group.getReplicasBuilder(2).setConnectedToMaster(false);
        roll(1, mkdir(), "--yes --wait 1ms", "replica 3 is not connected", "nothing was changed");
        assertEquals(List.of(), leader.requests);
    }

    @Test
    void sparesOnlyTheControllersAndNameServersWhoseStopNothingSurvives() {
        leader.machines
                .addMachinesBuilder()
                .setName("h1")
                .addControllersBuilder()
                .setVotes(true);
        leader.machines.addMachinesBuilder().setName("h2").addNameServersBuilder();
        roll(0, mkdir(), "--yes --no-balance");
        assertEquals(
                Set.of("h1", "h2"),
                leader.requests.stream()
                        .filter(DrainRequest::getBrokersOnly)
                        .map(DrainRequest::getMachine)
                        .collect(Collectors.toSet()));
    }

    @Test
    void restartsOnlyWhereASettingWaitsAndLetsTheCommandSpareOtherBrokers() throws IOException {
        GroupStatus.Builder other = leader.addGroup("broker-b", "h1", "h2", "h3");
        roll(0, mkdir(), "--yes --pending-restart", "no replica waits for a restart");
        other.getReplicasBuilder(2).getSettingsBuilder().setState("APPLYING");
        roll(1, mkdir(), "--yes --pending-restart --wait 1ms", "has not reported the newest settings");
        for (int i : List.of(1, 2)) {
            other.getReplicasBuilder(i)
                    .getSettingsBuilder()
                    .setState("PENDING_RESTART")
                    .addPendingRestart("key");
        }
        roll(0, "echo {group} {id}", "--dry-run --pending-restart", "echo broker-b 2\n", "echo broker-b 3\n");
        assertFalse(ctl.output().contains("broker-a"), ctl.output());
        roll(0, "-", "--yes --pending-restart", "restart h2 now");
        assertTrue(group.getReplicas(1).getDrained(), "the command may restart the whole machine");
        roll(1, "-", "--yes --pending-restart --resume --wait 1ms", "broker 2 of C/broker-b has not restarted");
        Files.createDirectory(folder.resolve("h2-broker-b"));
        roll(0, mkdir(), "--yes --pending-restart --resume --no-balance", "[1/2] h2: done", "[2/2] h3: done");
        assertEquals(List.of("h2", "h3"), undrained);
    }

    @Test
    void resumesTheProgressFileOf070() throws IOException {
        Path file = Files.writeString(folder.resolve("old"), "#Progress of mqctl roll\nh2=done\nh3=begun\n");
        group.getReplicasBuilder(2).setDrained(true);
        roll(0, mkdir(), "--yes --resume --state " + file, "[2/3] h3: running");
        assertEquals(List.of("h3", "h1"), undrained);
    }

    @Test
    void aLeaderOf070GetsOneMachineAtATimeAndTheChecksOfThatRelease() {
        leader.runs070 = true;
        leader.addGroup("broker-b", "h4", "h5", "h6");
        group.getReplicasBuilder(0).getDurabilityBuilder().setMinInSyncReplicas(3);
        roll(4, mkdir(), "--yes", "needs 3 in-sync replicas, and would have 2", "--allow-downtime");
        group.getReplicasBuilder(0).clearDurability();
        roll(0, mkdir(), "--yes --no-balance --parallel 2", "[1/6] h2: done", "[6/6] h4: done");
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
        leader.masterIsStuck = true;
        roll(0, mkdir(), "--yes --no-balance --wait 2s", "[3/3] h1: done");
        assertEquals(List.of("h2", "h3", "h1"), undrained);
    }

    @Test
    void theLastWritableReplicaIsRestartedOnlyIfThatIsKnownToStopWrites() {
        group.getReplicasBuilderList().stream().skip(1).forEach(this::forbidWrites);
        leader.masterIsStuck = true;
        roll(4, mkdir(), "--yes --wait 2s", "broker-a would reject writes", "--allow-downtime");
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
        for (int id : List.of(2, 3)) {
            leader.events
                    .addEventsBuilder()
                    .setKind(EventKind.MASTER_CHANGED)
                    .setGroup(GroupFixtures.GROUP)
                    .setMasterBefore(id)
                    .setAtWallMs(FakeLeader.NOW_MS - (id == 2 ? 60_000 : 0));
        }
        roll(0, mkdir(), "--yes", "h3: waiting 1 ms for clients", "h1: waiting 1 ms for clients");
        assertFalse(ctl.errors().contains("h2: waiting 1 ms"), ctl.errors());
    }

    @Test
    void waitsForClientsIfTheHistoryIsUnknown() {
        leader.historyFails = true;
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
        leader.masterIsStuck = true;
        roll(1, mkdir(), "--yes --machine h1 --wait 1ms", "is still master");
        leader.masterIsStuck = false;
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
        leader.addGroup("pair", "h3", "h4");
        roll(4, mkdir(), "--yes", "h4 may not stop: pair would reject writes (--allow-downtime");
        assertEquals(List.of(), leader.requests);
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
        roll(2, "echo {}", "--dry-run --parallel 0", "at least 1");
        roll(2, "echo {}", "--dry-run --controllers --parallel 2", "only to brokers");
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
