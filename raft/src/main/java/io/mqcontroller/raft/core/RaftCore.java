package io.mqcontroller.raft.core;

import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * One Raft member as a pure state machine: events in, effects out. This class only passes the events to its parts, in
 * order.
 */
public final class RaftCore {
    private final Member member;
    private final ReadIndex reads;
    private final Election election;
    private final Recovery recovery;
    private final SnapshotSender snapshotSender;
    private final SnapshotReceiver snapshotReceiver;
    private final Replication replication;
    private final LogReceiver logReceiver;
    private final LeadershipTransfer transfer;
    private final Membership membership;
    private final Applier applier;
    private final Invariants invariants;
    private boolean started;

    /**
     * Creates a member from its stored state, as a follower. The first step starts its election timer, restores the
     * snapshot if there is one, and applies what was known to be committed; a sole member leads at once.
     *
     * @param random the only source of chance; seeded by the caller
     * @throws LogDamagedException if the store's parts do not fit together
     */
    public RaftCore(RaftSettings settings, RecoveredState recovered, RandomGenerator random) {
        member = new Member(settings, recovered, random);
        reads = new ReadIndex(member);
        election = new Election(member, reads);
        recovery = new Recovery(member);
        snapshotSender = new SnapshotSender(member, recovery);
        snapshotReceiver = new SnapshotReceiver(member, election);
        replication = new Replication(member, snapshotSender, recovery);
        logReceiver = new LogReceiver(member, election);
        transfer = new LeadershipTransfer(member, election);
        membership = new Membership(member, transfer);
        applier = new Applier(member);
        invariants = new Invariants(member);
    }

    /** Takes in one event: a batch of one. */
    public List<Effect> step(long nowMs, Event event) {
        return step(nowMs, List.of(event));
    }

    /**
     * Takes in what has happened, in order. All of it together leads to one {@link Effect.Persist} at most, which comes
     * first, and to one AppendEntries per follower as long as its limits allow: so the more waits, the less each costs.
     *
     * @param nowMs monotonic time in ms, never less than at the call before
     * @return what must happen now, in this order
     * @throws LogDamagedException if something durable was lost or changed, here or on the leader: this member must
     *     stop
     * @throws IllegalStateException if an invariant is broken: this member must stop
     */
    public List<Effect> step(long nowMs, List<Event> batch) {
        member.nowMs = nowMs;
        if (!started) {
            started = true;
            applier.restoreAtStart();
            election.start();
        }
        for (Event event : batch) {
            onEvent(event);
        }
        finishBatch();
        invariants.check();
        Optional<Effect.Persist> write = member.disk.flush(member.hardStateNow());
        write.ifPresent(persist -> member.diskHealth.onHanded(persist.sequence(), nowMs));
        return member.effects.take(write);
    }

    private void onEvent(Event event) {
        switch (event) {
            case Event.Received received -> onReceived(received.from(), received.message());
            case Event.Proposed proposed -> replication.onProposed(proposed);
            case Event.ReadRequested read -> reads.onReadRequested(read.readId());
            case Event.Persisted persisted -> onPersisted(persisted);
            case Event.Tick _ -> election.onTick();
            case Event.PeerGone gone -> election.onPeerGone(gone.peer());
            case Event.TransferLeadership request -> transfer.onRequested(request);
            case Event.DiskFull _ -> member.diskHealth.onFull(true);
            case Event.DiskHasRoom _ -> member.diskHealth.onFull(false);
            case Event.ChangeMembership request -> membership.onRequested(request);
            case Event.SnapshotTaken taken -> applier.onSnapshotTaken(taken.snapshot());
            case Event.SnapshotFailed _ -> applier.onSnapshotFailed();
            case Event.SnapshotChunkRead read -> {
                if (member.role instanceof Role.Leader leader) {
                    snapshotSender.onChunkRead(leader, read);
                }
            }
            case Event.SnapshotChunkUnavailable unavailable -> {
                if (member.role instanceof Role.Leader leader) {
                    snapshotSender.onChunkUnavailable(leader, unavailable);
                }
            }
            case Event.SnapshotChunkWritten written -> snapshotReceiver.onChunkWritten(written);
            case Event.SnapshotInstalled installed -> snapshotReceiver.onInstalled(installed);
            case Event.SnapshotRefused refused -> snapshotReceiver.onRefused(refused);
        }
    }

    private void onPersisted(Event.Persisted persisted) {
        member.disk.onPersisted(persisted.sequence());
        member.diskHealth.onPersisted(persisted.sequence(), member.nowMs);
        member.disk.releaseHeld(member.term(), member.effects);
        election.onPersisted();
    }

    private void onReceived(NodeId from, Message message) {
        if (from.equals(member.self()) || isUnaskedAnswer(from, message) || election.ignores(from, message)) {
            return;
        }
        if (message.term() > member.term() && bindsToItsTerm(message)) {
            boolean fromLeader = message instanceof Message.AppendEntries || message instanceof Message.InstallSnapshot;
            Optional<NodeId> leader = fromLeader ? Optional.of(from) : Optional.empty();
            election.becomeFollower(message.term(), leader, "term " + message.term() + " seen from " + from);
        }
        if (message.term() < member.term() && !(message instanceof Message.PreVote)) {
            onOutdated(from, message);
        } else {
            onMessage(from, message);
        }
    }

    /**
     * Whether this is an answer from a node that is no member, and so was never asked. Requests are accepted from any
     * node: this member's log may lag behind the configuration that the sender belongs to (thesis §4.1).
     */
    private boolean isUnaskedAnswer(NodeId from, Message message) {
        boolean answers = message instanceof Message.AppendReply
                || message instanceof Message.InstallSnapshotReply
                || message instanceof Message.VoteReply
                || message instanceof Message.PreVoteReply;
        return answers && !member.configuration().isMember(from);
    }

    /**
     * Whether the message's term must be adopted if it is higher (§5.1). A PreVote and a granted PreVoteReply name a
     * term that has not begun: they bind no member.
     */
    private static boolean bindsToItsTerm(Message message) {
        return !(message instanceof Message.PreVote)
                && !(message instanceof Message.PreVoteReply reply && reply.granted());
    }

    /** Tells the sender of an outdated request the current term (§5.1). Outdated answers are dropped. */
    private void onOutdated(NodeId from, Message message) {
        switch (message) {
            case Message.AppendEntries _, Message.InstallSnapshot _ ->
                member.sendDurably(
                        from,
                        new Message.AppendReply(member.term(), false, 0, LogPosition.ZERO, 0, member.storeHealth()));
            case Message.RequestVote _ -> member.sendDurably(from, new Message.VoteReply(member.term(), false));
            default -> {}
        }
    }

    private void onMessage(NodeId from, Message message) {
        switch (message) {
            case Message.AppendEntries request -> logReceiver.onAppendEntries(from, request);
            case Message.AppendReply reply -> {
                if (member.role instanceof Role.Leader leader && isPossible(leader, from, reply)) {
                    replication.onAppendReply(leader, from, reply);
                }
            }
            case Message.PreVote request -> election.onPreVote(from, request);
            case Message.PreVoteReply reply -> election.onPreVoteReply(from, reply);
            case Message.RequestVote request -> election.onRequestVote(from, request);
            case Message.VoteReply reply -> election.onVoteReply(from, reply);
            case Message.TimeoutNow _ -> election.onTimeoutNow(from);
            case Message.RecoveryConfirmed confirmed -> recovery.onConfirmed(from, confirmed);
            case Message.InstallSnapshot request -> snapshotReceiver.onInstallSnapshot(from, request);
            case Message.InstallSnapshotReply reply -> {
                if (member.role instanceof Role.Leader leader && isPossible(leader, from, reply)) {
                    snapshotSender.onReply(leader, from, reply);
                }
            }
        }
    }

    private boolean isPossible(Role.Leader leader, NodeId from, Message reply) {
        Optional<String> wrong = ImpossibleReplies.find(reply, leader.round, member.log.lastIndex());
        wrong.ifPresent(reason -> member.effects.add(new Effect.PeerDistrusted(from, reason)));
        return wrong.isEmpty();
    }

    /** Completes a batch of events: first what other members wait for, then what the state machine may apply. */
    private void finishBatch() {
        if (member.role instanceof Role.Leader leader) {
            replication.advanceCommit(leader);
            membership.advance(leader);
        }
        membership.announce();
        if (member.role instanceof Role.Leader leader) {
            reads.advanceRounds(leader);
            replication.sendToFollowers(leader);
            transfer.maybeLeaveLeadership(leader);
            transfer.advance(leader);
        } else {
            logReceiver.reply();
        }
        applier.applyCommitted();
        if (member.role instanceof Role.Leader leader) {
            reads.serve(leader);
        }
        applier.maybeTakeSnapshot();
    }

    /** The current status of this member. */
    public RaftStatus status() {
        Optional<Role.Leader> leader =
                member.role instanceof Role.Leader leading ? Optional.of(leading) : Optional.empty();
        return new RaftStatus(
                member.self(),
                member.role.name(),
                leader.map(leading -> leading.ready).orElse(false),
                member.term(),
                member.knownLeader(),
                member.commitIndex,
                member.appliedIndex,
                member.log.last(),
                member.disk.durableIndex(),
                member.snapshot.map(SnapshotMetadata::last).orElse(LogPosition.ZERO),
                leader.map(leading -> leading.uncommittedBytes).orElse(0L),
                leader.map(leading -> leading.followers.values().stream()
                                .map(follower -> follower.status(member.log.lastIndex(), member.nowMs))
                                .toList())
                        .orElse(List.of()),
                member.storeHealth(),
                member.configuration(),
                member.configurations.currentIndex(),
                member.isCaughtUp());
    }
}
