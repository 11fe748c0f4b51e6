package io.mqcontroller.raft.core;

import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Changes the members of the cluster (§6, thesis §4), one change at a time. Learners are added and removed in one step,
 * for they do not count. Voters change through a joint configuration, which a leader ends as soon as it is committed,
 * even if a predecessor began it. No change is begun before the leader has committed an entry of its own term: until
 * then a predecessor's configuration, which this leader does not know or may still lose, could decide beside its own.
 */
final class Membership {
    private final Member member;
    private final LeadershipTransfer transfer;
    private Configuration announced;

    Membership(Member member, LeadershipTransfer transfer) {
        this.member = member;
        this.transfer = transfer;
    }

    void onRequested(Event.ChangeMembership request) {
        MembershipChange change = request.change();
        Optional<MembershipRejection> rejection = reasonToReject(change);
        if (rejection.isPresent()) {
            member.effects.add(
                    new Effect.MembershipChangeRejected(request.changeId(), rejection.get(), member.knownLeader()));
            return;
        }
        Role.Leader leader = (Role.Leader) member.role;
        leader.changeId = Optional.of(request.changeId());
        enter(leader, firstStepOf(change));
    }

    private Optional<MembershipRejection> reasonToReject(MembershipChange change) {
        if (!(member.role instanceof Role.Leader leader)) {
            return Optional.of(MembershipRejection.NOT_LEADER);
        } else if (leader.handover.isPresent()) {
            return Optional.of(MembershipRejection.TRANSFERRING);
        } else if (member.commitIndex < leader.startIndex) {
            return Optional.of(MembershipRejection.NOT_READY);
        } else if (member.configuration().isJoint() || !isCommitted()) {
            return Optional.of(MembershipRejection.CHANGE_UNDER_WAY);
        } else if (!member.isVoter()) {
            // Its transfer has timed out, but it leads until the end of this batch.
            return Optional.of(MembershipRejection.TRANSFERRING);
        }
        return reasonAgainst(change, leader).or(() -> riskOf(firstStepOf(change), leader));
    }

    /**
     * The risk that the voters of {@code next} can't commit anything, if there is one. A member that is down may come
     * back; but a member that recovers its store counts only after an entry was committed, so waiting for it would have
     * no end. A new leader learns from a member's first answer whether that one is recovering.
     */
    private Optional<MembershipRejection> riskOf(Configuration next, Role.Leader leader) {
        long timeoutMs = member.settings.electionTimeoutMs();
        if (isMajority(next, leader, follower -> follower.answeredWithin(member.nowMs, timeoutMs))) {
            return Optional.empty();
        }
        boolean mayStillAnswer = isMajority(next, leader, follower -> follower.wasHeardWithin(member.nowMs, timeoutMs));
        return Optional.of(mayStillAnswer ? MembershipRejection.NOT_READY : MembershipRejection.MAJORITY_AT_RISK);
    }

    private boolean isMajority(Configuration next, Role.Leader leader, Predicate<Progress> counts) {
        return next.isMajority(id ->
                id.equals(member.self()) || leader.followers.containsKey(id) && counts.test(leader.followers.get(id)));
    }

    private boolean isCommitted() {
        return member.commitIndex >= member.configurations.currentIndex();
    }

    private Optional<MembershipRejection> reasonAgainst(MembershipChange change, Role.Leader leader) {
        return switch (change) {
            case MembershipChange.AddLearner add -> reasonNotToAdd(add.member().id());
            case MembershipChange.Promote promote -> reasonNotToPromote(promote.learner(), leader);
            case MembershipChange.Remove remove -> reasonNotToRemove(remove.member());
            case MembershipChange.Replace replace -> {
                Configuration now = member.configuration();
                if (now.isMember(replace.voter()) && !now.isVoter(replace.voter())) {
                    yield Optional.of(MembershipRejection.NOT_A_VOTER);
                } else if (!now.isMember(replace.voter())) {
                    yield Optional.of(MembershipRejection.UNKNOWN_MEMBER);
                }
                yield reasonNotToPromote(replace.learner(), leader);
            }
        };
    }

    private Optional<MembershipRejection> reasonNotToAdd(NodeId id) {
        if (member.configuration().removed().contains(id)) {
            return Optional.of(MembershipRejection.ID_WAS_USED);
        }
        return member.configuration().isMember(id) ? Optional.of(MembershipRejection.ALREADY_MEMBER) : Optional.empty();
    }

    private Optional<MembershipRejection> reasonNotToPromote(NodeId id, Role.Leader leader) {
        if (!member.configuration().isMember(id)) {
            return Optional.of(MembershipRejection.UNKNOWN_MEMBER);
        } else if (member.configuration().isVoter(id)) {
            return Optional.of(MembershipRejection.ALREADY_VOTER);
        }
        return hasCaughtUp(leader.followers.get(id))
                ? Optional.empty()
                : Optional.of(MembershipRejection.NOT_CAUGHT_UP);
    }

    private Optional<MembershipRejection> reasonNotToRemove(NodeId id) {
        if (!member.configuration().isMember(id)) {
            return Optional.of(MembershipRejection.UNKNOWN_MEMBER);
        }
        SortedSet<NodeId> voters = member.configuration().voters();
        return voters.contains(id) && voters.size() == 1
                ? Optional.of(MembershipRejection.LAST_VOTER)
                : Optional.empty();
    }

    /**
     * Whether a learner has caught up enough to vote (thesis §4.2.1): a voter that is far behind would hold up commits.
     * It may lack as much as one message brings. But it must hold the configuration that names it: before it does, it
     * has no vote to give, and if the leader is gone no other member can tell it.
     */
    private boolean hasCaughtUp(Progress learner) {
        return learner.mode() == Progress.Mode.REPLICATE
                && learner.wasHeardWithin(member.nowMs, member.settings.electionTimeoutMs())
                && member.log.lastIndex() - learner.matchIndex() <= member.settings.maxEntriesPerAppend()
                && learner.matchIndex() >= member.configurations.currentIndex();
    }

    private Configuration firstStepOf(MembershipChange change) {
        Configuration now = member.configuration();
        SortedSet<NodeId> voters = new TreeSet<>(now.voters());
        return switch (change) {
            case MembershipChange.AddLearner add -> now.withLearner(add.member());
            case MembershipChange.Promote promote -> {
                voters.add(promote.learner());
                yield now.jointWith(voters);
            }
            case MembershipChange.Remove remove ->
                voters.remove(remove.member()) ? now.jointWith(voters) : now.withoutLearner(remove.member());
            case MembershipChange.Replace replace -> {
                voters.remove(replace.voter());
                voters.add(replace.learner());
                yield now.jointWith(voters);
            }
        };
    }

    private void enter(Role.Leader leader, Configuration next) {
        member.append(leader, EntryKind.CONFIGURATION, ProposalId.NONE, ConfigurationFormat.write(next));
    }

    /** Takes the leader's next step of a change, when the one before is committed. */
    void advance(Role.Leader leader) {
        if (!isCommitted() || member.commitIndex < leader.startIndex) {
            return;
        }
        Configuration now = member.configuration();
        if (now.isJoint()) {
            if (leader.handover.isEmpty()) {
                enter(leader, now.withoutOutgoing());
            }
            return;
        }
        leader.changeId.ifPresent(id -> member.effects.add(new Effect.MembershipChanged(id, now)));
        leader.changeId = Optional.empty();
        if (!member.isVoter()) {
            transfer.handOverForGood(leader);
        }
    }

    /** Tells the driver when another configuration is in force, so that it keeps links to the right members. */
    void announce() {
        Configuration now = member.configuration();
        if (!now.equals(announced)) {
            announced = now;
            member.effects.add(new Effect.ConfigurationChanged(now, member.configurations.currentIndex()));
        }
    }
}
