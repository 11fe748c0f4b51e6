package io.mqcontroller.raft.core;

import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** Runs elections: timeouts, PreVote (thesis §9.6), votes (§5.2, §5.4.1), and every change of role. */
final class Election {
    private final Member member;
    private final ReadIndex reads;
    /**
     * This learner was asked for its vote by a member with an older log, which holds a promotion that a later leader never
     * had. That member may need the vote, and all other voters that member's: then only this one can win. It hands over
     * as soon as a majority has its log.
     */
    private boolean learnerIsNeeded;

    Election(Member member, ReadIndex reads) {
        this.member = member;
        this.reads = reads;
    }

    /** Starts this member as a follower. */
    void start() {
        member.leaderHeardMs = member.nowMs;
        member.role = new Role.Follower(Optional.empty(), member.randomElectionDeadlineMs(), member.nowMs);
        member.roleChanged("started");
    }

    void onTick() {
        if (member.role instanceof Role.Leader leader) {
            checkQuorum(leader);
        } else if (member.hard.isRecovering()) {
            // A recovering member may have voted in any term, and its log lacks entries that it acknowledged.
            return;
        } else if ((member.mayCampaign() || learnerIsNeeded) && isDue()) {
            campaign();
        } else {
            askAgain();
            probeSilentLeader();
        }
    }

    /** The election timeout allows for a leader that is paused or starved. A lost machine need not be waited for that long. */
    private void probeSilentLeader() {
        long slackMs = Math.max(1, member.settings.electionTimeoutMs() / 10);
        if (member.role instanceof Role.Follower follower
                && follower.leader.isPresent()
                && member.nowMs >= follower.nextProbeMs
                && member.nowMs - follower.heardMs >= member.settings.heartbeatIntervalMs() + slackMs) {
            // The transport drops a probe while it is busy with another, and a paused leader may be lost later.
            follower.nextProbeMs = member.nowMs + 3 * slackMs;
            member.effects.add(new Effect.ProbePeer(follower.leader.get(), slackMs));
        }
    }

    /**
     * Stands for election soon if it is the leader that has gone; the other followers notice it as well, and grant their
     * pre-votes. A leader that lives after all is heard before that. One after the other, so that they don't split the votes.
     */
    void onPeerGone(NodeId peer) {
        if (member.role instanceof Role.Follower follower && follower.leader.equals(Optional.of(peer))) {
            long waitMs = (1 + votersBefore(peer)) * member.settings.heartbeatIntervalMs();
            follower.leaderGone = true;
            follower.electionDeadlineMs = Math.min(follower.electionDeadlineMs, member.nowMs + waitMs);
        }
    }

    private long votersBefore(NodeId leader) {
        return member.configuration().members().keySet().stream()
                .filter(id -> member.configuration().isVoter(id) && !id.equals(leader))
                .takeWhile(id -> !id.equals(member.self()))
                .count();
    }

    private boolean isDue() {
        // A member that has just become the only voter still follows the leader that removed the others; it must not
        // stand for election before the hand-over.
        return isSoleVoter() && !hearsLeader()
                ? !(member.role instanceof Role.Candidate)
                : member.nowMs >= electionDeadlineMs() && !member.snapshotIsInstalling;
    }

    /**
     * Asks members again that have not granted their vote. A lost message must not cost a whole election timeout, nor
     * must a member that heard the old leader a moment later than this one.
     */
    private void askAgain() {
        switch (member.role) {
            case Role.PreCandidate candidate when member.nowMs >= candidate.askAgainMs -> askForPreVotes(candidate);
            case Role.Candidate candidate
            when candidate.grantedBy.contains(member.self()) && member.nowMs >= candidate.askAgainMs ->
                askForVotes(candidate);
            default -> {}
        }
    }

    private void askForPreVotes(Role.PreCandidate candidate) {
        candidate.askAgainMs = member.nowMs + member.settings.heartbeatIntervalMs();
        sendToOthersThan(candidate.grantedBy, new Message.PreVote(member.term() + 1, member.log.last()));
    }

    private void askForVotes(Role.Candidate candidate) {
        candidate.askAgainMs = member.nowMs + member.settings.heartbeatIntervalMs();
        sendToOthersThan(
                candidate.grantedBy,
                new Message.RequestVote(member.term(), member.log.last(), candidate.leadershipTransfer));
    }

    private void sendToOthersThan(SortedSet<NodeId> granted, Message message) {
        for (NodeId id : member.configuration().members().keySet()) {
            if (member.configuration().isVoter(id) && !granted.contains(id) && !id.equals(member.self())) {
                member.effects.send(id, message);
            }
        }
    }

    /**
     * CheckQuorum (thesis §6.2): a leader that has lost the majority must step down, not go on looking like a leader.
     */
    private void checkQuorum(Role.Leader leader) {
        long timeoutMs = member.settings.electionTimeoutMs();
        SortedSet<NodeId> heard = new TreeSet<>();
        heard.add(member.self());
        for (Progress follower : leader.followers.values()) {
            if (follower.wasHeardWithin(member.nowMs, timeoutMs)) {
                heard.add(follower.id());
            }
        }
        if (!member.configuration().isMajority(heard::contains)) {
            becomeFollower(
                    member.term(),
                    Optional.empty(),
                    "heard only " + heard + " of " + member.configuration() + " for " + timeoutMs + " ms");
        }
    }

    private boolean isSoleVoter() {
        return member.isVoter() && member.configuration().isMajority(member.self()::equals);
    }

    private long electionDeadlineMs() {
        return switch (member.role) {
            case Role.Follower follower -> follower.electionDeadlineMs;
            case Role.PreCandidate candidate -> candidate.electionDeadlineMs;
            case Role.Candidate candidate -> candidate.electionDeadlineMs;
            case Role.Leader _ -> throw new AssertionError("a leader has no election timeout");
        };
    }

    private void campaign() {
        String cause = isSoleVoter() ? "sole member" : causeOfTimeout();
        if (isSoleVoter()) {
            becomeCandidate(false, cause);
            return;
        }
        Role.PreCandidate candidate = new Role.PreCandidate(member.randomElectionDeadlineMs());
        candidate.grantedBy.add(member.self());
        member.role = candidate;
        member.roleChanged(cause);
        askForPreVotes(candidate);
    }

    private String causeOfTimeout() {
        return switch (member.role) {
            case Role.Follower follower
            when follower.leaderGone ->
                "no connection is accepted at the address of leader " + follower.leader.orElseThrow();
            case Role.Follower follower
            when follower.leader.isPresent() ->
                "no word from leader " + follower.leader.get() + " for " + (member.nowMs - follower.heardMs) + " ms";
            default -> "no leader in sight";
        };
    }

    void onPreVote(NodeId from, Message.PreVote request) {
        boolean isFree =
                request.term() > member.term() && !member.hard.isRecovering() && member.mayVote() && !hearsLeader();
        boolean granted = isFree && request.lastEntry().isAtLeastAsUpToDateAs(member.log.last());
        learnerIsNeeded |= isFree && !granted && member.isLearner();
        long term = granted ? request.term() : member.term();
        member.sendDurably(from, new Message.PreVoteReply(term, granted));
    }

    void onPreVoteReply(NodeId from, Message.PreVoteReply reply) {
        if (!(member.role instanceof Role.PreCandidate candidate)
                || !reply.granted()
                || reply.term() != member.term() + 1) {
            return;
        }
        candidate.grantedBy.add(from);
        if (member.configuration().isMajority(candidate.grantedBy::contains)) {
            becomeCandidate(false, "pre-votes of " + candidate.grantedBy);
        }
    }

    /** Answers a request for a vote (§5.2, §5.4.1). A candidate may ask again: the answer is the same. */
    void onRequestVote(NodeId from, Message.RequestVote request) {
        boolean granted = request.term() == member.term()
                && !member.hard.isRecovering()
                && member.mayVote()
                && member.hard.canVoteFor(from)
                && request.lastEntry().isAtLeastAsUpToDateAs(member.log.last());
        if (granted) {
            member.hard = member.hard.withVote(from);
            if (member.role instanceof Role.Follower follower) {
                follower.electionDeadlineMs = member.randomElectionDeadlineMs();
            }
        }
        // A vote forgotten in a crash can elect two leaders in one term.
        member.sendDurably(from, new Message.VoteReply(member.term(), granted));
    }

    /**
     * Whether a request for a vote is ignored (thesis §4.2.3): a member that was cut off, or removed, must not be able
     * to depose a working leader.
     */
    boolean ignores(NodeId from, Message message) {
        boolean asksForVote = message instanceof Message.RequestVote || message instanceof Message.PreVote;
        return asksForVote && member.configuration().removed().contains(from)
                || message instanceof Message.RequestVote vote && !vote.leadershipTransfer() && hearsLeader();
    }

    private boolean hearsLeader() {
        if (member.settings.readLeaseMs() > 0
                && member.nowMs - member.leaderHeardMs < member.settings.electionTimeoutMs()) {
            // True even if this member has restarted or seen a new term since: the leader's read lease relies on it.
            return true;
        }
        if (member.role instanceof Role.Follower follower) {
            long silenceMs =
                    follower.leaderGone ? member.settings.heartbeatIntervalMs() : member.settings.electionTimeoutMs();
            return follower.leader.isPresent() && member.nowMs - follower.heardMs < silenceMs;
        }
        // CheckQuorum makes sure that a leader is a working one.
        return member.role instanceof Role.Leader;
    }

    void onVoteReply(NodeId from, Message.VoteReply reply) {
        if (member.role instanceof Role.Candidate candidate && reply.granted() && reply.term() == member.term()) {
            candidate.grantedBy.add(from);
            maybeWin(candidate);
        }
    }

    /** Counts this member's own vote, and asks the others for theirs, as soon as the own vote is durable. */
    void onPersisted() {
        if (member.role instanceof Role.Candidate candidate
                && !candidate.grantedBy.contains(member.self())
                && member.disk.isDurable(member.disk.promiseSequence(member.hard))) {
            candidate.grantedBy.add(member.self());
            askForVotes(candidate);
            maybeWin(candidate);
        }
    }

    void onTimeoutNow(NodeId from) {
        if (member.role instanceof Role.Follower follower
                && follower.leader.equals(Optional.of(from))
                && !member.hard.isRecovering()
                && member.mayCampaign()
                && !member.snapshotIsInstalling) {
            becomeCandidate(true, "leader " + from + " hands over");
        }
    }

    /** Follows the leader of the current term, from which a message has come. */
    Role.Follower followLeader(NodeId leader) {
        if (member.role instanceof Role.Leader) {
            throw new LogDamagedException("two members lead term " + member.term() + ": this one and " + leader);
        }
        if (!(member.role instanceof Role.Follower)) {
            becomeFollower(member.term(), Optional.of(leader), "leader " + leader + " of this term speaks");
        }
        Role.Follower follower = (Role.Follower) member.role;
        if (follower.leader.isEmpty()) {
            follower.leader = Optional.of(leader);
            member.roleChanged("leader " + leader + " of this term speaks");
        }
        follower.heardMs = member.nowMs;
        follower.leaderGone = false;
        learnerIsNeeded = false;
        member.leaderHeardMs = member.nowMs;
        follower.electionDeadlineMs = member.randomElectionDeadlineMs();
        return follower;
    }

    void becomeFollower(long term, Optional<NodeId> leader, String cause) {
        if (member.role instanceof Role.Leader oldLeader) {
            reads.rejectAll(oldLeader, leader);
        }
        // A timeout that is under way goes on: candidates that cannot win must not keep this member from trying.
        long deadlineMs = member.role instanceof Role.Follower follower
                ? follower.electionDeadlineMs
                : member.randomElectionDeadlineMs();
        if (term > member.term()) {
            member.hard = member.hard.withTerm(term);
        }
        member.role = new Role.Follower(leader, deadlineMs, member.nowMs);
        member.roleChanged(cause);
    }

    private void becomeCandidate(boolean leadershipTransfer, String cause) {
        member.hard = member.hard.withTerm(member.term() + 1).withVote(member.self());
        member.role = new Role.Candidate(member.randomElectionDeadlineMs(), leadershipTransfer);
        member.roleChanged(cause);
    }

    private void maybeWin(Role.Candidate candidate) {
        if (candidate.grantedBy.contains(member.self())
                && member.configuration().isMajority(candidate.grantedBy::contains)) {
            becomeLeader("votes of " + candidate.grantedBy);
        }
    }

    private void becomeLeader(String cause) {
        Role.Leader leader = new Role.Leader(member.log.lastIndex() + 1);
        leader.follow(member.configuration(), member.self(), member.log.lastIndex(), member.nowMs);
        for (long index = member.commitIndex + 1; index <= member.log.lastIndex(); index++) {
            leader.uncommittedBytes += RaftLog.sizeOf(member.log.entryAt(index));
        }
        member.role = leader;
        learnerIsNeeded = false;
        member.roleChanged(cause);
        // §8: only an entry of its own tells a new leader what is committed.
        member.append(leader, EntryKind.LEADER_START, ProposalId.NONE, Bytes.EMPTY);
    }
}
