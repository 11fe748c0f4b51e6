package io.mqcontroller.controller.loop;

import static io.mqcontroller.controller.loop.CoreHarness.ids;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.controller.api.ConnectionId;
import io.mqcontroller.controller.api.ControllerService.AdmitHost;
import io.mqcontroller.controller.api.ControllerService.AgentHeartbeat;
import io.mqcontroller.controller.api.ControllerService.AlterSyncStateSet;
import io.mqcontroller.controller.api.ControllerService.ApplyBrokerId;
import io.mqcontroller.controller.api.ControllerService.BrokerEnded;
import io.mqcontroller.controller.api.ControllerService.BrokerStarting;
import io.mqcontroller.controller.api.ControllerService.ElectMaster;
import io.mqcontroller.controller.api.ControllerService.Heartbeat;
import io.mqcontroller.controller.api.ControllerService.Register;
import io.mqcontroller.controller.api.ControllerService.ReplicaRef;
import io.mqcontroller.controller.api.GroupRef;
import io.mqcontroller.controller.api.WaitingHost;
import io.mqcontroller.controller.config.AccessSettings.Demand;
import io.mqcontroller.controller.decide.GroupAssessment;
import io.mqcontroller.controller.decide.HostRules;
import io.mqcontroller.controller.decide.RestoreMetadata;
import io.mqcontroller.controller.liveness.WaitingHosts;
import io.mqcontroller.controller.loop.CoreHarness.Answer;
import io.mqcontroller.controller.replication.ReplicatedState;
import io.mqcontroller.controller.replication.SnapshotCodec;
import io.mqcontroller.controller.state.Admission;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.Observed;
import io.mqcontroller.controller.state.Origin;
import io.mqcontroller.controller.state.Origin.Trust;
import io.mqcontroller.controller.state.Refusal;
import io.mqcontroller.proto.controller.StartingBroker;
import io.mqcontroller.raft.core.Rejection;
import io.mqcontroller.server.access.AccessControl;
import io.mqcontroller.server.access.Caller;
import io.mqcontroller.server.access.ConnectionOrigin;
import io.mqcontroller.server.access.RemoteChannel;
import io.mqcontroller.server.messages.AgentAnswers;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which host may speak for which replica in protected mode. No host here is trusted unless a test says so. */
class AdmissionTest {
    private static final GroupKey GROUP = CoreHarness.key("g");
    private static final String STRANGER = "10.9.9.9";

    private CoreHarness h = CoreHarness.leading();
    private final List<Sender> running = new ArrayList<>();
    private long connections;

    private final Sender master = new Sender(1, "10.0.0.1");
    private final Sender slave = new Sender(2, "10.0.0.2");

    /** Sends requests in the name of a replica. */
    private final class Sender {
        final BrokerId id;
        GroupKey group = GROUP;
        final long number = ++connections;
        String address;
        Origin origin;
        boolean agent;
        int epoch = -1;
        long maxOffset;

        Sender(long id, String host) {
            this.id = new BrokerId(id);
            address = host + ":10911";
            origin = new Origin(host, Trust.RESTRICTED, "");
        }

        Sender at(String named) {
            address = named;
            return this;
        }

        Sender withSecret(String hash) {
            agent = true;
            origin = new Origin(origin.host(), Trust.RESTRICTED, hash);
            return this;
        }

        ConnectionId connection() {
            return new ConnectionId(number, origin.host(), origin);
        }

        GroupRef ref() {
            return new GroupRef(Optional.empty(), group.brokerName(), connection());
        }

        Answer<?> apply() {
            return h.ask(RequestHandler::applyBrokerId, new ApplyBrokerId(group, id, address + ";1", connection()));
        }

        Answer<?> register() {
            return h.ask(RequestHandler::register, new Register(group, id, address, "", agent, connection()));
        }

        Answer<?> elect() {
            return h.ask(RequestHandler::electMaster, new ElectMaster(ref(), Optional.of(id), false));
        }

        Answer<?> alter(long... members) {
            BrokerGroup now = h.group("g");
            return h.ask(
                    RequestHandler::alterSyncStateSet,
                    new AlterSyncStateSet(
                            ref(),
                            id,
                            now.masterEpoch(),
                            ids(members),
                            now.syncStateSet().epoch()));
        }

        void beat() {
            if (agent) {
                agentBeat();
            } else {
                beatAt(h);
            }
        }

        void beatAt(CoreHarness controller) {
            controller.deliver(new ControllerEvent.HeartbeatReceived(
                    new Heartbeat(group, id, address, epoch, maxOffset, maxOffset, 10_000, 1, connection())));
        }

        Answer<?> agentBeat() {
            AgentHeartbeat b = new Agents(h).unregistered("g", id.value()).heartbeat();
            return h.ask(
                    RequestHandler::agentHeartbeat,
                    new AgentHeartbeat(
                            GROUP,
                            id,
                            address,
                            "",
                            epoch,
                            0,
                            maxOffset,
                            maxOffset,
                            10_000,
                            1,
                            b.role(),
                            b.roleEpoch(),
                            b.ackRule(),
                            false,
                            false,
                            b.unfit(),
                            b.status(),
                            b.handOver(),
                            b.registeredMs(),
                            false,
                            false,
                            b.candidacy(),
                            b.known(),
                            connection()));
        }

        void join() {
            apply().value();
            register().value();
            beat();
            running.add(this);
        }

        void stop() {
            running.remove(this);
            h.close(number);
            pass(4_000);
        }
    }

    private void startPair() {
        master.join();
        master.elect().value();
        slave.join();
        master.alter(1, 2).value();
    }

    private void pass(long ms) {
        for (long passed = 0; passed < ms; passed += 1_000) {
            h.pass(1_000);
            running.forEach(Sender::beat);
        }
    }

    /** The loop takes the leap for a stall, so only the wall clock advances. */
    private void leap(long ms) {
        h.nowMs += ms;
        pass(1_000);
    }

    private void agedPair() {
        startPair();
        leap(Admission.FIRST_HOUR_MS);
    }

    /** As 0.7.0 has stored it, and still running. */
    private void pairFromBeforeTheUpgrade() {
        h.raft.commonFormat = 8;
        h.deliver();
        Origin ofMaster = master.origin;
        Origin ofSlave = slave.origin;
        master.origin = Origin.INTERNAL;
        slave.origin = Origin.INTERNAL;
        startPair();
        master.origin = ofMaster;
        slave.origin = ofSlave;
        h.follow(CoreHarness.OTHER);
        h.raft.commonFormat = 9;
        h.lead(2);
    }

    private Answer<Long> admit(String host) {
        return h.ask(RequestHandler::admitHost, new AdmitHost(CoreHarness.ref("g"), host));
    }

    private List<String> waiting() {
        pass(2_000);
        return h.core.view().waiting().stream().map(WaitingHost::host).toList();
    }

    private List<String> hostsOf(Sender replica) {
        return h.group("g").replicas().get(replica.id).binding().hosts();
    }

    private static void assertRejected(Answer<?> answer, String... parts) {
        assertEquals(Refusal.HOST_NOT_ADMITTED, answer.refusal());
        for (String part : parts) {
            assertTrue(answer.message().contains(part), answer.message());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {STRANGER, "10.0.0.2"})
    void noOtherHostActsForAReplicaEvenInTheFirstHour(String host) {
        startPair();
        BrokerGroup before = h.group("g");
        Sender other = new Sender(1, host).at(master.address);

        assertRejected(other.register(), host, "mqctl group admit C/g " + host, "trustedHosts");
        assertRejected(other.agentBeat());
        assertRejected(other.alter(1));
        assertRejected(other.elect());
        assertRejected(h.ask(RequestHandler::electMaster, new ElectMaster(other.ref(), Optional.empty(), false)), host);
        assertRejected(h.ask(
                RequestHandler::brokerEnded,
                new BrokerEnded(GROUP, other.id, 1, OptionalLong.empty(), Observed.EXITED, other.origin)));
        assertRejected(
                h.ask(RequestHandler::locateAgent, new ReplicaRef(other.ref(), slave.id, Optional.of(other.id))));
        assertRejected(h.ask(
                RequestHandler::register, new Register(GROUP, other.id, "copy:1", "", true, true, other.connection())));
        // The guessed check code of the application.
        other.apply().value();
        other.epoch = 50;
        other.beat();
        h.close(other.number);
        h.pass(500);

        assertEquals(before, h.group("g"));
        assertEquals(1, h.observer.heartbeatsRefused);
    }

    @Test
    void anotherHostKeepsNoDeadMasterAlive() {
        startPair();
        running.add(new Sender(1, STRANGER).at(master.address));
        master.stop();
        assertEquals(2, h.master("g"));
    }

    @Test
    void theAddressThatARegistrationNamesGivesNoRight() {
        master.at("10.0.0.7:10911");
        startPair();
        assertEquals(List.of("10.0.0.1"), hostsOf(master));
        assertRejected(new Sender(1, "10.0.0.7").register());
    }

    @Test
    void aStrangerReportsNoStart() {
        agedPair();
        for (Sender sender : List.of(new Sender(3, STRANGER), new Sender(3, "10.0.0.2").at("10.0.0.2:20911"))) {
            StartingBroker report =
                    StartingBroker.newBuilder().setAddress(sender.address).build();
            h.ask(RequestHandler::brokerStarting, new BrokerStarting(GROUP, report, sender.origin));
        }
        assertEquals(
                List.of("10.0.0.2:20911"),
                h.groups("g", GroupAssessment.Options.DEFAULT).getStartingList().stream()
                        .map(StartingBroker::getAddress)
                        .toList());
    }

    @Test
    void afterTheFirstHourAnUnknownHostWaitsUntilItIsAdmitted() {
        startPair();
        leap(Admission.FIRST_HOUR_MS - 10_000);
        new Sender(3, "10.0.0.3").join();
        leap(10_000);

        Sender late = new Sender(4, STRANGER);
        assertRejected(late.apply(), "host 10.9.9.9 is not admitted", "\"mqctl group admit C/g 10.9.9.9\"");
        assertRejected(late.register());
        assertEquals(4, h.group("g").nextBrokerId());
        assertEquals(List.of(STRANGER), waiting());

        admit(STRANGER).value();
        assertEquals(List.of(), waiting());
        late.join();
        leap(Admission.ADMITTED_MS);
        assertEquals(Admission.CLOSED, h.group("g").admission());
        late.register().value();
    }

    @Test
    void trustedHostsAndTheGroupsOwnAddReplicasAtAnyTime() {
        agedPair();
        new Sender(3, "10.0.0.2").at("10.0.0.2:20911").join();
        Sender trusted = new Sender(4, "10.0.0.4");
        trusted.origin = new Origin("10.0.0.4", Trust.TRUSTED, "");
        trusted.join();
        assertEquals(List.of("10.0.0.4"), hostsOf(trusted));
    }

    @Test
    void anApplicantLearnsThatItsIdIsTaken() {
        agedPair();
        assertEquals(Refusal.BROKER_ID_TAKEN, new Sender(2, STRANGER).apply().refusal());
    }

    @Test
    void anUnusedAdmissionExpires() {
        agedPair();
        admit(STRANGER).value();
        leap(Admission.ADMITTED_MS);
        assertRejected(new Sender(3, STRANGER).apply());
    }

    @Test
    void anAdmittedHostTakesOverOnlyAReplicaThatIsDown() {
        agedPair();
        Sender moved = new Sender(2, "10.0.0.5");
        admit("10.0.0.5").value();
        assertRejected(moved.register(), "still alive");

        slave.stop();
        moved.register().value();
        assertEquals(List.of("10.0.0.5"), hostsOf(moved));
        assertRejected(slave.register());
    }

    @Test
    void anAgentProvesAChangeOfHost() {
        slave.withSecret("right");
        agedPair();
        slave.stop();
        assertRejected(new Sender(2, STRANGER).withSecret("wrong").register());
        assertRejected(new Sender(2, STRANGER).withSecret("").register());
        assertRejected(new Sender(3, STRANGER).withSecret("right").apply());
        assertRejected(new Sender(1, STRANGER).withSecret("right").register());

        Sender moved = new Sender(2, "10.0.0.5").withSecret("right");
        moved.register().value();
        assertEquals(List.of("10.0.0.5"), hostsOf(moved));
    }

    @Test
    void anAgentWhoseSourceChangesWhileItRunsKeepsItsRole() {
        master.withSecret("right");
        agedPair();
        Sender rerouted = new Sender(1, "10.0.1.1").at(master.address).withSecret("right");
        rerouted.agentBeat().value();
        assertEquals(List.of("10.0.1.1", "10.0.0.1"), hostsOf(master));
        assertEquals(1, h.group("g").masterEpoch());
    }

    @Test
    void aCopyWithTheSecretIsNotRecorded() {
        slave.withSecret("right");
        agedPair();
        Sender copy = new Sender(2, "10.0.0.5").withSecret("right");
        copy.register().refusal();
        copy.agentBeat().refusal();
        assertEquals(List.of("10.0.0.2"), hostsOf(slave));
    }

    @Test
    void theHostOfARemovedReplicaIsUnknownAndARemovedGroupIsNew() {
        agedPair();
        slave.stop();
        h.clean("g", false, 2).value();
        assertRejected(slave.register());

        master.stop();
        h.clean("g", true).value();
        new Sender(3, STRANGER).join();
        new Sender(4, "10.0.0.4").join();
    }

    @Test
    void aClockThatJumpsOpensNoGroup() {
        agedPair();
        assertEquals(Admission.CLOSED, h.group("g").admission());

        long day = 24 * Admission.FIRST_HOUR_MS;
        Admission fresh = Admission.ofNewGroup(10 * day);
        assertTrue(fresh.isOpen(10 * day - 60_000), "the next leader's clock is a minute behind");
        assertFalse(fresh.isOpen(9 * day));
        assertFalse(fresh.withoutExpired(9 * day).isOpen(10 * day));
    }

    @Test
    void theWaitingListIsBoundedAndForgets() {
        agedPair();
        for (int i = 0; i < WaitingHosts.MAX_HOSTS + 50; i++) {
            new Sender(3, "10.8." + i / 250 + "." + i % 250).beat();
        }
        assertEquals(WaitingHosts.MAX_HOSTS, waiting().size());
        pass(WaitingHosts.FORGET_AFTER_MS);
        assertEquals(List.of(), waiting());
    }

    @Test
    void theCommandQuotesANameThatAShellWouldInterpret() {
        assertEquals(
                "mqctl group admit -- 'C/a'\\''; b' 10.9.9.9",
                new WaitingHost(CoreHarness.key("a'; b"), STRANGER, Optional.empty(), 1).command());
    }

    @Test
    void aFollowerRelaysNoForeignHeartbeat() {
        startPair();
        CoreHarness follower = new CoreHarness();
        follower.follow(CoreHarness.OTHER);
        Sender other = new Sender(1, STRANGER).at(master.address);
        other.beatAt(follower);
        follower.deliver(new ControllerEvent.Committed(List.copyOf(h.raft.log)));
        other.beatAt(follower);
        follower.pass(500);
        assertEquals(List.of(), follower.raft.sent);

        running.remove(master);
        h.close(master.number);
        for (int second = 0; second < 15; second++) {
            master.beatAt(follower);
            other.beatAt(follower);
            relay(follower);
            pass(1_000);
        }
        assertEquals(1, h.group("g").masterEpoch());
    }

    @Test
    void theLeaderChecksWhatALaggingFollowerRelays() {
        pairFromBeforeTheUpgrade();
        CoreHarness follower = new CoreHarness();
        follower.follow(CoreHarness.OTHER);
        follower.deliver(new ControllerEvent.Committed(List.copyOf(h.raft.log)));
        pass(1_000);

        new Sender(1, STRANGER).at(master.address).beatAt(follower);
        relay(follower);
        assertEquals(List.of("10.0.0.1"), hostsOf(master));
        assertEquals(List.of(STRANGER), waiting());
    }

    private void relay(CoreHarness follower) {
        follower.pass(200);
        follower.raft.sent.forEach(sent -> h.deliver(new ControllerEvent.Relayed(CoreHarness.OTHER, sent.payload())));
        follower.raft.sent.clear();
    }

    @ParameterizedTest
    @ValueSource(strings = {"10.0.0.1:10911", "192.168.0.1:10911", "broker-a-0:10911"})
    void aRunningMasterSurvivesTheUpgradeWhateverItsAddress(String address) {
        master.at(address);
        pairFromBeforeTheUpgrade();
        pass(1_000);
        assertRejected(new Sender(1, STRANGER).at(address).agentBeat());
        assertRejected(new Sender(3, STRANGER).apply(), "first hour is over");

        pass(2 * HostRules.TRANSITION_MS);
        assertEquals(1, h.group("g").masterEpoch());
        assertEquals(0, h.observer.heartbeatsRefused);
        master.alter(1).value();
    }

    @ParameterizedTest
    @ValueSource(strings = {"10.0.0.2", "broker-a-1"})
    void aReplicaThatIsDownAtTheUpgradeIsAdmittedAtItsRecordedHost(String recorded) {
        slave.at(recorded + ":10911");
        pairFromBeforeTheUpgrade();
        running.clear();
        h.deliver(new ControllerEvent.HostsResolved(Map.of("broker-a-1", List.of("10.0.0.2"))));
        h.pass(HostRules.TRANSITION_MS);

        Sender other = new Sender(2, STRANGER).at(slave.address);
        assertRejected(other.agentBeat());
        assertRejected(other.register());
        slave.register().value();
        assertEquals(List.of("10.0.0.2"), hostsOf(slave));
    }

    @Test
    void nothingIsRecordedOrCheckedWhileAControllerMayBeOlder() {
        h.raft.commonFormat = 8;
        agedPair();
        new Sender(3, STRANGER).join();
        assertEquals(Refusal.PRECONDITION_FAILED, admit(STRANGER).refusal());
        assertEquals(0, h.core.state().metadata().admissionsSinceWallMs());
        assertEquals(List.of(), hostsOf(master));
    }

    @Test
    void aClusterThatIsSecuredOrOpenRecordsNothingButTellsAgentsTheSources() {
        master.origin = new Origin("10.0.0.1", Trust.UNCHECKED, "");
        slave.at("192.168.0.2:10911").origin = new Origin("10.0.0.2", Trust.UNCHECKED, "");
        agedPair();
        assertEquals(0, h.core.state().metadata().admissionsSinceWallMs());
        assertEquals(
                List.of("10.0.0.2"),
                AgentAnswers.of(h.info("g").value()).getReplicas(1).getSourceHostsList());
    }

    @Test
    void admissionsContinueWhileAControllerIsDown() {
        agedPair();
        h.follow(CoreHarness.OTHER);
        h.raft.commonFormat = 8;
        h.lead(2);
        assertRejected(new Sender(3, STRANGER).apply());
        admit(STRANGER).value();
        new Sender(3, STRANGER).join();
    }

    @Test
    void aGroupThatIsCreatedBeforeTheLastControllerIsUpHasItsFirstHour() {
        h.raft.commonFormat = 8;
        master.join();
        h.raft.commonFormat = 9;
        pass(2 * HostRules.TRANSITION_MS);
        slave.join();
    }

    @Test
    void thatHourSurvivesALeadersLossOfItsMajority() {
        h.raft.commonFormat = 8;
        master.join();
        h.follow(CoreHarness.OTHER);
        h.raft.commonFormat = 9;
        h.lead(2);
        slave.join();
    }

    /** What a follower is sent at its start, or late, may be years old. */
    @ParameterizedTest
    @CsvSource({"0, false", "30000, true", "7200000, false"})
    void theNextLeaderGrantsThatHourIfItSawTheGroupBeingCreated(long learnedAfterMs, boolean granted) {
        h.raft.commonFormat = 8;
        master.join();
        CoreHarness next = new CoreHarness();
        next.follow(CoreHarness.OTHER);
        next.pass(Math.min(learnedAfterMs, 30_000));
        next.nowMs += Math.max(0, learnedAfterMs - 30_000);
        next.raft.log.addAll(h.raft.log);
        next.deliver(new ControllerEvent.Committed(List.copyOf(h.raft.log)));
        h = next;
        h.lead(2);

        if (granted) {
            slave.join();
        } else {
            assertRejected(slave.apply(), "first hour is over");
        }
    }

    @Test
    void fullDisksAreNotTriedWithEachHeartbeat() {
        pairFromBeforeTheUpgrade();
        h.commits = false;
        master.beat();
        h.deliver(h.raft.rejectNext(Rejection.DISK_FULL));
        h.commits = true;
        pass(5_000);
        assertEquals(0, h.core.state().metadata().admissionsSinceWallMs());

        pass(60_000);
        assertEquals(List.of("10.0.0.1"), hostsOf(master));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "10.0.0.1:10911",
                "10.0.0.1:010911",
                "[::ffff:10.0.0.1]:10911",
                "alias:10911",
                "new:10911",
                "127.0.0.1:10911"
            })
    void aStrangersGroupSendsNoRoleToAnotherGroupsBroker(String address) {
        startPair();
        h.deliver(new ControllerEvent.HostsResolved(Map.of("alias", List.of("10.0.0.1"))));
        h.notified.clear();

        Sender stranger = new Sender(1, STRANGER).at(address);
        stranger.group = CoreHarness.key("x");
        stranger.join();
        stranger.elect().value();

        assertEquals(List.of(), h.notified);
    }

    /** The stranger's claim of the address takes the notice away only from a broker that has nothing to show for its own. */
    @ParameterizedTest
    @CsvSource({
        "10.0.0.2:10911, RESTRICTED, true",
        "broker-a-1:10911, RESTRICTED, true",
        "192.168.0.2:10911, RESTRICTED, false",
        "behind-nat:10911, RESTRICTED, false",
        "192.168.0.2:10911, TRUSTED, true",
        "unresolved:10911, TRUSTED, true"
    })
    void anUnmodifiedBrokerIsToldOfItsRole(String address, Trust trust, boolean claimed) {
        slave.at(address).origin = new Origin("10.0.0.2", trust, "");
        startPair();
        h.deliver(new ControllerEvent.HostsResolved(
                Map.of("broker-a-1", List.of("10.0.0.2"), "behind-nat", List.of("192.168.0.2"))));
        Sender other = new Sender(1, STRANGER).at(claimed ? address : "192.168.0.2:20911");
        other.group = CoreHarness.key("x");
        other.join();
        h.notified.clear();

        master.stop();

        assertTrue(h.notified.stream().anyMatch(notice -> notice.startsWith(address)), h.notified::toString);
    }

    @Test
    void aReadersHostIsNotTakenForAReplicas() {
        agedPair();
        Answer<?> located = h.ask(RequestHandler::locateAgent, new ReplicaRef(new Sender(9, STRANGER).ref(), slave.id));
        assertTrue(located.message().contains("has no agent"), located.message());
        assertEquals(List.of(), waiting());
    }

    @Test
    void theGracePeriodBeginsNoAdmissions() {
        master.origin = inGracePeriod("10.0.0.1");
        slave.origin = inGracePeriod("10.0.0.2");
        startPair();
        CoreHarness follower = new CoreHarness();
        follower.follow(CoreHarness.OTHER);
        follower.deliver(new ControllerEvent.Committed(List.copyOf(h.raft.log)));
        master.beatAt(follower);
        relay(follower);

        assertEquals(0, h.core.state().metadata().admissionsSinceWallMs());
    }

    @Test
    void theGracePeriodKeepsRecordedHosts() {
        agedPair();
        Sender other = new Sender(1, STRANGER).at(master.address);
        other.origin = inGracePeriod(STRANGER);
        master.origin = inGracePeriod("10.0.0.1");

        assertRejected(other.alter(1));
        master.alter(1).value();
    }

    private static Origin inGracePeriod(String host) {
        AccessControl access = RemoteChannel.accessIn(Demand.TRUE);
        Caller caller = access.callerAt(new RemoteChannel(host));
        return new ConnectionOrigin(access, caller, "").of(caller);
    }

    @Test
    void strangersDelayTheFirstElectionAfterARestoreByTenMinutesAtMost() throws IOException {
        restoredPair();
        for (int round = 0; round < 30; round++) {
            assertEquals(0, h.master("g"));
            new Sender(7, "10.9.9." + round).beat();
            pass(19_000);
        }
        running.add(new Sender(7, STRANGER));
        pass(60_000);
        assertEquals(1, h.master("g"));
    }

    private void restoredPair() throws IOException {
        agedPair();
        ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
        SnapshotCodec.write(
                new ReplicatedState(RestoreMetadata.from(h.core.state().metadata()), 0, 0), snapshot);
        long nowMs = h.nowMs;
        h = new CoreHarness();
        h.nowMs = nowMs;
        h.deliver(new ControllerEvent.Restore(new ByteArrayInputStream(snapshot.toByteArray()), failure -> {}));
        h.lead(1);
    }

    @Test
    void afterARestoreTheFirstElectionWaitsForAReplicaThatIsNewerThanTheSnapshot() throws IOException {
        restoredPair();
        Sender newest = new Sender(3, "10.0.0.3");
        running.add(newest);
        running.forEach(sender -> {
            sender.epoch = 2;
            sender.maxOffset = 1_000 * sender.id.value();
        });

        pass(20_000);
        assertEquals(0, h.master("g"));
        String why = master.elect().message();
        assertTrue(why.contains("mqctl group admit C/g 10.0.0.3"), why);
        assertRejected(new Sender(4, STRANGER).apply());

        admit("10.0.0.3").value();
        pass(15_000);
        assertEquals(3, h.master("g"));
    }
}
