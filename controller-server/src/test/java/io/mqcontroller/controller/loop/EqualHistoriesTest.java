package io.mqcontroller.controller.loop;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.controller.api.LeaseAnswer;
import io.mqcontroller.controller.history.EventCause;
import io.mqcontroller.controller.loop.Agents.Agent;
import io.mqcontroller.controller.replication.DecidedBatch;
import io.mqcontroller.controller.replication.RecordCodec;
import io.mqcontroller.controller.replication.ReplicatedState;
import io.mqcontroller.controller.replication.StateDigest;
import io.mqcontroller.proto.controller.Event;
import io.mqcontroller.proto.controller.EventKind;
import io.mqcontroller.proto.controller.Notes;
import io.mqcontroller.proto.controller.RecordNote;
import io.mqcontroller.raft.core.Configuration;
import io.mqcontroller.raft.core.ConfiguredMember;
import io.mqcontroller.raft.core.Entry;
import io.mqcontroller.raft.core.LogPosition;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.raft.core.RaftStatus;
import io.mqcontroller.raft.core.Rejection;
import io.mqcontroller.raft.core.RoleName;
import io.mqcontroller.raft.core.StoreHealth;
import io.mqcontroller.raft.node.ReadResult;
import io.mqcontroller.raft.node.StateMachine;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;

/** Tests that the history is a function of the Raft log, and that its notes delay nothing. Time is virtual. */
class EqualHistoriesTest {
    private static final Event CONFIG = EventCause.OPERATOR
            .event(EventKind.CONFIG_CHANGED)
            .setController("n1")
            .setKey("k")
            .build();

    private final CoreHarness h = CoreHarness.leading();
    private final Agents agents = new Agents(h);
    private final List<Agent> replicas = agents.group("g", 2);

    private void failOver() {
        agents.pass(1_000);
        replicas.getFirst().kill();
        replicas.getFirst().ended(1);
        agents.pass(2_000);
        assertTrue(h.events(EventKind.MASTER_CHANGED).getFirst().hasWritesPausedMs());
    }

    /** A member whose clock differs from the leader's. */
    private static CoreHarness member() {
        CoreHarness member = new CoreHarness();
        member.nowMs += 3_600_000;
        return member;
    }

    private static byte[] snapshotOf(CoreHarness member) throws IOException {
        List<StateMachine.SnapshotWriter> captured = new ArrayList<>();
        member.deliver(new ControllerEvent.Capture(captured::add));
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        captured.getFirst().writeTo(bytes);
        return bytes.toByteArray();
    }

    @Test
    void aFollowerAndARestartedMemberHaveTheLeadersEvents() {
        failOver();
        CoreHarness follower = member();
        follower.follow(CoreHarness.OTHER);
        CoreHarness restarted = member();
        for (CoreHarness member : List.of(follower, restarted)) {
            member.deliver(new ControllerEvent.Committed(h.raft.log));
            assertEquals(h.history.all(), member.history.all());
        }
        assertEquals(EventKind.LEADER_CHANGED, h.history.all().getFirst().getKind());
        assertTrue(h.history.all().stream().allMatch(event -> event.getAtWallMs() > 0));
    }

    @Test
    void aSnapshotCarriesTheEventsOutsideTheStateAndTheirAmendmentsFollow() throws IOException {
        agents.pass(1_000);
        replicas.getFirst().kill();
        replicas.getFirst().ended(1);
        byte[] snapshot = snapshotOf(h);
        ReplicatedState captured = h.core.state();
        int covered = h.raft.log.size();
        agents.pass(2_000);

        CoreHarness joined = member();
        joined.deliver(new ControllerEvent.Restore(new ByteArrayInputStream(snapshot), Assertions::assertNull));
        assertArrayEquals(StateDigest.sha256(captured), StateDigest.sha256(joined.core.state()));
        joined.deliver(new ControllerEvent.Committed(h.raft.log.subList(covered, h.raft.log.size())));
        assertEquals(h.history.all(), joined.history.all());
        assertTrue(joined.events(EventKind.MASTER_CHANGED).getFirst().hasWritesPausedMs());
    }

    @Test
    void aMemberThatIgnoresNotesHasTheSameState() {
        failOver();
        ReplicatedState state = ReplicatedState.EMPTY;
        int ignored = 0;
        // The loop of 0.7.0, whose parser skips the field.
        for (Entry entry : h.raft.log) {
            DecidedBatch read = RecordCodec.decode(entry.command());
            DecidedBatch batch = new DecidedBatch(read.decidedTerm(), read.sequence(), read.records());
            if (state.accepts(entry.term(), batch)) {
                state = state.replay(batch);
            } else {
                ignored++;
            }
        }
        assertTrue(ignored > 0, "some entries have only notes");
        assertArrayEquals(StateDigest.sha256(h.core.state()), StateDigest.sha256(state));
    }

    @Test
    void theRecordsOfALeaderWithoutNotesGetThisMembersTimeUnlessTheyAreReadBack() {
        FakeConsensus old = new FakeConsensus(CoreHarness.OTHER);
        h.raft.log.stream()
                .map(entry -> RecordCodec.decode(entry.command()))
                .forEach(batch ->
                        old.append(RecordCodec.encode(new DecidedBatch(1, batch.sequence(), batch.records()))));
        CoreHarness follower = member();
        follower.follow(CoreHarness.OTHER);
        follower.deliver(new ControllerEvent.Committed(old.log));
        CoreHarness restarted = member();
        restarted.deliver(new ControllerEvent.Committed(old.log));
        assertEquals(
                follower.nowMs,
                follower.events(EventKind.MASTER_CHANGED).getFirst().getAtWallMs());
        assertEquals(0, restarted.events(EventKind.MASTER_CHANGED).getFirst().getAtWallMs());
    }

    @Test
    void neitherALeaseNorAnElectionWaitsForNotesOrFailsWithThem() {
        agents.pass(5_000);
        h.commits = false;
        h.deliver(new ControllerEvent.Told(CONFIG));
        h.pass(200);
        assertEquals(1, h.raft.proposals.size());

        CoreHarness.Answer<LeaseAnswer> lease = replicas.getFirst().beat();
        h.deliver(h.raft.readNext(new ReadResult.Ready(0)));
        assertTrue(lease.isThere());

        replicas.getFirst().ended(1);
        assertEquals(2, h.raft.proposals.size(), "the election is proposed beside the notes");
        h.deliver(h.raft.rejectNext(Rejection.OVERLOADED));
        h.commits = true;
        h.settle();
        assertEquals(2, h.master("g"));

        agents.pass(1_500);
        assertEquals(1, h.events(EventKind.CONFIG_CHANGED).size(), "the outbox has sent it again");
    }

    @Test
    void aFollowersEventWaitsForALeaderAndIsRecordedOnce() {
        CoreHarness follower = member();
        follower.deliver(new ControllerEvent.Told(CONFIG));
        long toldAtMs = follower.nowMs;
        follower.pass(3_000);
        assertEquals(List.of(), follower.raft.sent);

        follower.follow(CoreHarness.OTHER);
        follower.pass(2_500);
        assertEquals(2, follower.raft.sent.size());
        follower.raft.sent.forEach(sent -> h.deliver(new ControllerEvent.Relayed(CoreHarness.OTHER, sent.payload())));
        h.pass(200);
        follower.deliver(new ControllerEvent.Committed(h.raft.log));
        follower.pass(3_000);

        assertEquals(2, follower.raft.sent.size(), "it is in the history now");
        assertEquals(
                List.of(toldAtMs),
                h.events(EventKind.CONFIG_CHANGED).stream()
                        .map(Event::getAtWallMs)
                        .toList());
        assertEquals(h.history.all(), follower.history.all());
    }

    @Test
    void aFollowerThatAppliesNothingDoesNotMakeTheLogGrow() {
        CoreHarness stalled = member();
        stalled.follow(CoreHarness.OTHER);
        stalled.deliver(new ControllerEvent.Told(CONFIG));
        stalled.pass(20_000);
        for (FakeConsensus.Sent sent : stalled.raft.sent) {
            h.deliver(new ControllerEvent.Relayed(CoreHarness.OTHER, sent.payload()));
            agents.pass(1_000);
        }
        assertEquals(
                1,
                h.raft.log.stream()
                        .flatMap(entry -> RecordCodec.decode(entry.command()).notes().getEventsList().stream())
                        .filter(event -> event.getKind() == EventKind.CONFIG_CHANGED)
                        .count());
    }

    @Test
    void aNoteThatFitsNoRecordStopsNoMember() {
        Notes stray = Notes.newBuilder()
                .addOfRecords(RecordNote.newBuilder().setFirst(1).setCount(1))
                .addOfRecords(RecordNote.newBuilder().setFirst(-1).setCount(-1))
                .build();
        FakeConsensus faulty = new FakeConsensus(CoreHarness.OTHER);
        h.raft.log.stream()
                .map(entry -> RecordCodec.decode(entry.command()))
                .forEach(batch -> faulty.append(
                        RecordCodec.encode(new DecidedBatch(1, batch.sequence(), batch.records(), stray))));
        CoreHarness follower = member();
        follower.deliver(new ControllerEvent.Committed(faulty.log));
        assertEquals(h.core.state(), follower.core.state());
    }

    @Test
    void anElectionIsAnnouncedBeforeItsEventIsMade() {
        agents.pass(1_000);
        List<Integer> electionsInHistory = new ArrayList<>();
        h.onPush =
                () -> electionsInHistory.add(h.events(EventKind.MASTER_CHANGED).size());
        replicas.getFirst().kill();
        replicas.getFirst().ended(1);
        assertEquals(2, h.events(EventKind.MASTER_CHANGED).size());
        assertEquals(1, electionsInHistory.getFirst());
    }

    private static Configuration members(
            List<String> voters, List<String> outgoing, List<String> learners, String... removed) {
        SortedMap<NodeId, ConfiguredMember> all = new TreeMap<>();
        Stream.of(voters, outgoing, learners)
                .flatMap(some -> ids(some).stream())
                .forEach(id -> all.put(id, ConfiguredMember.bootstrapped(id, "")));
        return new Configuration(all, ids(voters), ids(outgoing), ids(learners), ids(List.of(removed)));
    }

    private static SortedSet<NodeId> ids(List<String> names) {
        return new TreeSet<>(names.stream().map(NodeId::new).toList());
    }

    private void raftSays(Configuration members, long index, long commitIndex, RaftStatus.FollowerStatus... followers) {
        h.raft.status = Optional.of(new RaftStatus(
                CoreHarness.SELF,
                RoleName.LEADER,
                true,
                1,
                Optional.empty(),
                commitIndex,
                commitIndex,
                LogPosition.ZERO,
                0,
                LogPosition.ZERO,
                0,
                List.of(followers),
                StoreHealth.SOUND,
                members,
                index,
                true));
        h.pass(500);
    }

    private List<String> whats(EventKind kind) {
        return h.events(kind).reversed().stream().map(Event::getWhat).toList();
    }

    @Test
    void eachCommittedChangeOfTheMembersIsOneEventEvenIfOnlyTheNextLeaderCanWriteIt() {
        List<String> first = List.of("n0", "n1", "n2");
        List<String> last = List.of("n0", "n1", "n3");
        raftSays(Configuration.NONE, 0, 0);
        raftSays(members(first, List.of(), List.of()), 0, 5);
        raftSays(members(first, List.of(), List.of("never-committed")), 6, 5);
        raftSays(members(first, List.of(), List.of("n3")), 7, 7);
        raftSays(members(last, first, List.of()), 10, 10);
        h.follow(CoreHarness.OTHER);
        raftSays(members(last, List.of(), List.of(), "n2"), 11, 11);
        h.lead(2);
        h.pass(3_000);
        assertEquals(
                List.of(
                        "n3 joined as a learner: voters [n0, n1, n2], learners [n3]",
                        "n3 became a voter, n2 was removed: voters [n0, n1, n3]"),
                whats(EventKind.MEMBERS_CHANGED));
    }

    private void followerRespondedAt(long atMs, int halfSeconds) {
        for (int i = 0; i < halfSeconds; i++) {
            raftSays(
                    Configuration.NONE,
                    0,
                    0,
                    new RaftStatus.FollowerStatus(CoreHarness.OTHER, 0, 0, 0, atMs, 0, false));
        }
    }

    @Test
    void aControllerThatIsDownIsReportedOnceOverTwoTermsAndThenItsReturn() {
        followerRespondedAt(1, 10);
        assertEquals(
                "no response to the leader for 3.0 s",
                h.events(EventKind.CONTROLLER_DOWN).getFirst().getObserved().getText());
        h.follow(null);
        h.raft.status = Optional.empty();
        h.lead(2);
        followerRespondedAt(Long.MIN_VALUE, 10);
        assertEquals(List.of(), whats(EventKind.CONTROLLER_UP));
        followerRespondedAt(2, 3);
        assertEquals(List.of("controller n1 is down"), whats(EventKind.CONTROLLER_DOWN));
        assertEquals(List.of("controller n1 is up"), whats(EventKind.CONTROLLER_UP));
    }
}
