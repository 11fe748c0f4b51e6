package io.mqcontroller.controller.decide;

import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.Fitness;
import io.mqcontroller.controller.state.LivenessView;
import io.mqcontroller.controller.state.Outlook;
import io.mqcontroller.controller.state.Survival.Obstacle;
import io.mqcontroller.controller.state.Survival.Verdict;
import io.mqcontroller.proto.controller.DurabilitySettings;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * Decides whether a group would keep its acknowledged messages, and whether it would keep accepting writes, if some replicas and
 * controllers failed now. See "What a group survives" in {@code docs/design/elections.md}.
 */
@NullMarked
public final class SurvivalRules {
    private final GroupAssessment assessment;
    private final BrokerGroup group;
    private final LivenessView live;
    private final Function<BrokerId, Optional<DurabilitySettings>> settings;
    private final Quorum quorum;
    private final boolean acceptsWrites;
    private final List<BrokerId> nonLearners;
    private final List<String> unreplicatedFeatures;

    /** The live members of the SyncStateSet, with the master. */
    private final List<Member> members;

    /** Says what happens to the failed processes. */
    public enum Damage {
        /** They stop and do not return, but their stores stay intact. */
        STOPPED,
        /** They lose what they have not flushed, and start again. */
        POWER_CUT,
        /** They are gone, with their stores. */
        DESTROYED
    }

    /** Lists what fails at the same moment. */
    public record Outage(List<BrokerId> replicas, Damage damage, Quorum.Hit controllers) {}

    /** Holds the two answers for an outage. */
    public record Answers(Outlook messages, Outlook writes) {
        public static final Answers YES = new Answers(Outlook.YES, Outlook.YES);

        /** The worse answers of two outages. */
        public Answers and(Answers other) {
            return new Answers(messages.and(other.messages), writes.and(other.writes));
        }

        public Answers forZone() {
            return new Answers(messages.forZone(), writes.forZone());
        }
    }

    /** @param clean whether it has every message that it has confirmed */
    private record Member(BrokerId id, boolean clean, boolean lacksBacklog, boolean canTakeOver) {}

    public SurvivalRules(
            GroupAssessment assessment, Function<BrokerId, Optional<DurabilitySettings>> settings, Quorum quorum) {
        this.assessment = assessment;
        this.settings = settings;
        this.quorum = quorum;
        group = assessment.group();
        live = assessment.live();
        acceptsWrites = assessment.acceptsWrites();
        nonLearners = group.replicas().keySet().stream()
                .filter(id -> live.of(id).fitness() != Fitness.LEARNER)
                .toList();
        unreplicatedFeatures = nonLearners.stream()
                .flatMap(id -> settings.apply(id).stream())
                .<List<String>>map(DurabilitySettings::getUnreplicatedFeaturesList)
                .flatMap(List::stream)
                .distinct()
                .toList();
        Candidates candidates = new Candidates(group, live);
        members = group.syncStateSet().members().stream()
                .filter(live::isAlive)
                .map(id -> new Member(
                        id,
                        group.isMaster(id) || candidates.isClean(id),
                        candidates.lacksBacklog(id),
                        group.isMaster(id) || assessment.canTakeOver(id)))
                .toList();
    }

    public Answers after(Outage outage) {
        return new Answers(messages(outage), writes(outage));
    }

    List<BrokerId> nonLearners() {
        return nonLearners;
    }

    /** Of every replica that can become master. */
    List<String> unreplicatedFeatures() {
        return unreplicatedFeatures;
    }

    Outlook messages(Outage outage) {
        if (!live.isMasterAlive(group)) {
            return Outlook.of(Obstacle.NO_MASTER);
        }
        List<Member> left =
                members(member -> member.clean() && !outage.replicas().contains(member.id()));
        Outlook found = Outlook.YES.andIf(
                !left.isEmpty()
                        && left.stream().allMatch(Member::lacksBacklog)
                        && !members.stream().allMatch(Member::lacksBacklog),
                Obstacle.BACKLOG_MISSING);
        return outage.replicas().contains(master()) ? found.and(messagesWithoutMaster(outage, left)) : found;
    }

    private Outlook messagesWithoutMaster(Outage outage, List<Member> left) {
        boolean destroyed = outage.damage() == Damage.DESTROYED;
        boolean needsReplication = destroyed || group.replicas().size() > 1;
        boolean successorIsClean =
                left.stream().anyMatch(member -> live.of(member.id()).mayBeMaster());
        Outlook found = bySettings(master(), own -> needsReplication ? acknowledgement(own) : Outlook.YES)
                .andIf(needsReplication && !unreplicatedFeatures.isEmpty(), Obstacle.UNREPLICATED_STATE)
                .andIf(!successorIsClean && electsOutsider(_ -> true), Obstacle.UNCLEAN_ELECTIONS);
        if (outage.damage() == Damage.POWER_CUT) {
            for (BrokerId id : group.syncStateSet().members()) {
                found = found.and(bySettings(id, own -> Outlook.YES.andIf(!own.getSyncFlush(), Obstacle.ASYNC_FLUSH)));
            }
        }
        return found.andIf(
                destroyed && left.isEmpty(),
                members(Member::clean).size() > 1 ? Obstacle.SAME_HOST : Obstacle.NO_SLAVE_IN_SYNC);
    }

    /** Without all-ack any connected replica counts as a copy, even a learner, and another one may be elected. */
    private Outlook acknowledgement(DurabilitySettings master) {
        if (master.getAllAck()) {
            return Outlook.YES;
        } else if (master.getInSyncReplicas() <= 1) {
            return Outlook.of(Obstacle.ASYNC_REPLICATION);
        }
        return Outlook.of(
                master.getInSyncReplicas() < group.replicas().size() ? Obstacle.PARTIAL_ACK : Obstacle.ACK_BY_COUNT);
    }

    private Outlook writes(Outage outage) {
        if (!acceptsWrites) {
            return Outlook.of(Obstacle.NO_WRITES_NOW);
        }
        boolean returns = outage.damage() == Damage.POWER_CUT;
        List<BrokerId> gone = returns ? List.of() : outage.replicas();
        Outlook majority = quorum.without(returns ? Quorum.Hit.NONE : outage.controllers());
        List<Member> left = members(member -> !gone.contains(member.id()));
        // A new leader presumes that replicas are alive until it has heard them.
        Outlook heard = Outlook.YES.andIf(
                left.stream().anyMatch(member -> live.of(member.id()).silentMs() < 0), Obstacle.NOT_REPORTED);
        if (outage.replicas().contains(master())) {
            return heard.and(majority).and(election(left, gone));
        }
        boolean setShrinks = left.size() < group.syncStateSet().members().size();
        // An unmodified master reports no minimum, and accepts writes for as long as nothing changes.
        boolean unaffected =
                !setShrinks && (gone.isEmpty() || settings.apply(master()).isEmpty());
        Outlook found = unaffected ? heard : heard.and(copiesFor(master(), left, gone));
        if (majority.isYes()) {
            return found;
        }
        Outlook alone = withoutControllers(setShrinks);
        return found.and(alone.isYes() || majority.verdict() == Verdict.NO ? alone : majority);
    }

    /** Whether a group that accepts writes would do so without these replicas, if the controllers keep their majority. */
    Outlook writesWithMajority(List<BrokerId> gone) {
        List<Member> left = members(member -> !gone.contains(member.id()));
        return gone.contains(master()) ? election(left, gone) : copiesFor(master(), left, gone);
    }

    /** Whether the replicas that are left get a master that accepts writes. */
    private Outlook election(List<Member> left, List<BrokerId> gone) {
        if (assessment.paused() && gone.contains(master())) {
            return Outlook.of(Obstacle.ELECTIONS_PAUSED);
        } else if (assessment.paused()) {
            // A restarted master is elected again, unless another member has a longer log.
            return copiesFor(master(), left, gone)
                    .and(bySettings(
                            master(), own -> Outlook.YES.andIf(!own.getSyncFlush(), Obstacle.PAUSED_WITHOUT_FLUSH)));
        }
        // An election does not look at minInSyncReplicas, so every possible winner must be able to write.
        return left.stream()
                .filter(Member::canTakeOver)
                .map(winner -> copiesFor(winner.id(), left, gone))
                .reduce(Outlook::and)
                .orElseGet(() -> lastResort(left, gone));
    }

    private Outlook lastResort(List<Member> left, List<BrokerId> gone) {
        if (electsOutsider(id -> live.isAlive(id) && !gone.contains(id))) {
            return Outlook.of(Obstacle.SUCCESSOR_UNFIT);
        }
        return left.stream()
                .map(winner -> Outlook.of(Obstacle.SUCCESSOR_UNFIT).and(copiesFor(winner.id(), left, gone)))
                .reduce(Outlook::and)
                .orElse(Outlook.of(Obstacle.NO_SUCCESSOR));
    }

    /** Whether enough replicas are left for this master to acknowledge a write. */
    private Outlook copiesFor(BrokerId master, List<Member> left, List<BrokerId> gone) {
        long running = group.replicas().keySet().stream()
                .filter(id -> live.isAlive(id) && !gone.contains(id))
                .count();
        return bySettings(
                master,
                own -> Outlook.YES
                        .andIf(left.size() < own.getMinInSyncReplicas(), Obstacle.BELOW_MINIMUM)
                        .andIf(!own.getAllAck() && running < own.getInSyncReplicas(), Obstacle.TOO_FEW_COPIES));
    }

    /** Whether the master continues although it gets no lease, and cannot remove an absent member from its SyncStateSet. */
    private Outlook withoutControllers(boolean memberIsAbsent) {
        if (!hasAgent(master())) {
            return Outlook.YES.andIf(memberIsAbsent, Obstacle.NOT_REPORTED);
        }
        Outlook found = bySettings(master(), own -> switch (own.getLeaseMode()) {
            case "safe" -> memberIsAbsent ? Outlook.of(Obstacle.NO_QUORUM) : peerConfirmation(own);
            case "available" -> Outlook.YES.andIf(memberIsAbsent && own.getAllAck(), Obstacle.NO_QUORUM);
            case "strict" -> Outlook.of(Obstacle.STRICT_LEASE);
            default -> Outlook.of(Obstacle.NOT_REPORTED);
        });
        return found.andIf(found.verdict() == Verdict.NO, Obstacle.NO_QUORUM)
                .andIf(assessment.switchingTo().isPresent(), Obstacle.SWITCHOVER_UNDER_WAY);
    }

    private Outlook peerConfirmation(DurabilitySettings master) {
        Outlook found = Outlook.YES;
        for (Member peer : members(member -> !group.isMaster(member.id()))) {
            found = found.and(
                    hasAgent(peer.id())
                            ? bySettings(peer.id(), own -> confirmation(master.getLeaseMs(), own.getLeaseMs()))
                            : Outlook.of(Obstacle.PEER_CANNOT_CONFIRM));
        }
        return found;
    }

    private static Outlook confirmation(long askedMs, long longestMs) {
        return askedMs == 0 || longestMs == 0
                ? Outlook.of(Obstacle.NOT_REPORTED)
                : Outlook.YES.andIf(longestMs < askedMs, Obstacle.PEER_CANNOT_CONFIRM);
    }

    /** Whether the policy would elect such a replica from outside the SyncStateSet, if no member could win. */
    private boolean electsOutsider(Predicate<BrokerId> such) {
        return assessment.policy() instanceof UncleanPolicy
                && nonLearners.stream().anyMatch(id -> !group.syncStateSet().contains(id) && such.test(id));
    }

    private Outlook bySettings(BrokerId id, Function<DurabilitySettings, Outlook> rule) {
        return settings.apply(id).map(rule).orElseGet(() -> Outlook.of(Obstacle.NOT_REPORTED));
    }

    private boolean hasAgent(BrokerId id) {
        return Objects.requireNonNull(group.replicas().get(id)).agent();
    }

    private BrokerId master() {
        return group.master().orElseThrow();
    }

    private List<Member> members(Predicate<Member> wanted) {
        return members.stream().filter(wanted).toList();
    }
}
