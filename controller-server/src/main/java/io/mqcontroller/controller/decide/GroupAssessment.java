package io.mqcontroller.controller.decide;

import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.Explanation;
import io.mqcontroller.controller.state.Fitness;
import io.mqcontroller.controller.state.GroupProblem;
import io.mqcontroller.controller.state.GroupProblem.Reason;
import io.mqcontroller.controller.state.LivenessView;
import io.mqcontroller.controller.state.Replica;
import io.mqcontroller.controller.state.Unfitness;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * Assesses a group at one moment: whether it accepts writes, which problems it has, and which replicas can take over.
 *
 * <p>The leader decides requests by these answers and sends the same answers to tools, so a dry run has no rules of its own.
 *
 * @param paused whether automatic elections are paused
 * @param switchingTo the target of a switchover that has not ended
 */
@NullMarked
public record GroupAssessment(
        BrokerGroup group,
        LivenessView live,
        Function<BrokerId, AgentFacts> agents,
        ElectionPolicy policy,
        boolean paused,
        Optional<BrokerId> switchingTo) {

    /** Names a problem, the replicas that cause it, and what their agents have measured, if anything. */
    public record Finding(Reason reason, List<BrokerId> replicas, String detail) {
        public Finding(Reason reason, List<BrokerId> replicas) {
            this(reason, replicas, "");
        }
    }

    /** Says what an operator allows in a change of the master. */
    public record Options(long maxLagBytes, boolean mayLose) {
        public static final Options DEFAULT = new Options(16L << 20, false);
    }

    public GroupHealth health() {
        return new GroupHealth(group, agents);
    }

    public boolean acceptsWrites() {
        return whyNoWrites().isEmpty();
    }

    /** Whether a switchover to the master is complete: it accepts writes, unless an operator has made it read-only. */
    public boolean isMasterEstablished() {
        return whyNoWrites()
                .filter(problem -> problem.reason() != Reason.MASTER_READ_ONLY)
                .isEmpty();
    }

    /** The problem that keeps the group from accepting writes, if there is one. */
    public Optional<Finding> whyNoWrites() {
        if (!live.isMasterAlive(group)) {
            return Optional.of(withoutMaster());
        }
        Replica master = group.masterReplica().orElseThrow();
        // An unmodified broker does not report its role. But if its log has a newer epoch than the record, the record
        // is outdated.
        if (master.agent()
                ? agents.apply(master.id()).deniesWrites()
                : live.of(master.id()).epoch() > group.masterEpoch()) {
            return Optional.of(new Finding(Reason.MASTER_NOT_CONFIRMED, List.of(master.id())));
        }
        if (!agents.apply(master.id()).status().getStoreRejection().isEmpty()) {
            return Optional.of(new Finding(Reason.STORE_REJECTS_WRITES, List.of(master.id())));
        }
        if (agents.apply(master.id()).health().getReadOnly()) {
            return Optional.of(new Finding(Reason.MASTER_READ_ONLY, List.of(master.id())));
        }
        return copies().inSync() < minInSyncReplicas(master.id())
                ? Optional.of(new Finding(Reason.TOO_FEW_IN_SYNC, slaves(id -> !holdsCopy(id))))
                : Optional.empty();
    }

    /** What would be left if these replicas were lost now. */
    public Survivors without(Collection<BrokerId> absent) {
        return new Survivors(those(id -> isLiveMember(id) && !absent.contains(id)).stream()
                .map(id -> new Survivors.Member(
                        group.isMaster(id),
                        group.isMaster(id) ? acceptsWrites() : !paused && canTakeOver(id),
                        minInSyncReplicas(id)))
                .toList());
    }

    private Finding withoutMaster() {
        if (!group.everElected()) {
            return new Finding(Reason.FIRST_ELECTION_WAITS, List.of());
        }
        if (paused) {
            return new Finding(Reason.FAILOVER_PAUSED, group.master().stream().toList());
        }
        // If no replica can be elected, that is recorded when the lease is over.
        return new Finding(group.master().isEmpty() ? Reason.NO_MASTER : Reason.ELECTION_WAITS, List.of());
    }

    /** How many replicas store a write now, and how many the master requires. */
    public GroupProblem.Copies copies() {
        return new GroupProblem.Copies(
                those(this::holdsCopy).size(),
                group.master().map(this::minInSyncReplicas).orElse(1));
    }

    /** A member that is partitioned only from the controllers still confirms writes. */
    private boolean holdsCopy(BrokerId id) {
        return group.syncStateSet().contains(id)
                && (live.isAlive(id) || agents.apply(id).lagBytes().isPresent());
    }

    /** The replica's setting. A replica that does not report it is assumed to have the master's. */
    public int minInSyncReplicas(BrokerId id) {
        int own = agents.apply(id).minInSyncReplicas();
        return own > 0
                ? own
                : Math.max(1, agents.apply(group.master().orElse(id)).minInSyncReplicas());
    }

    /**
     * All problems, the worst first.
     *
     * @param isCopied whether a second broker uses the identity of a replica
     */
    public List<Finding> problems(Predicate<BrokerId> isCopied) {
        List<Finding> found = new ArrayList<>();
        whyNoWrites().ifPresent(found::add);
        if (group.hasOpenLoss()) {
            found.add(new Finding(
                    Reason.MESSAGES_LOST,
                    those(id -> group.losses().stream()
                            .anyMatch(loss -> loss.isOpen() && loss.replica().equals(id)))));
        }
        health().drops().ifPresent(found::add);
        if (paused) {
            found.add(new Finding(Reason.ELECTIONS_PAUSED, List.of()));
        }
        addIfAny(
                found,
                Reason.LOG_DAMAGED,
                those(id -> live.isAlive(id) && agents.apply(id).logDamaged()));
        addIfAny(
                found,
                Reason.DISK_NEARLY_FULL,
                those(id -> live.isAlive(id) && agents.apply(id).status().getDiskNearlyFull()));
        addIfAny(found, Reason.IDENTITY_CONFLICT, those(isCopied));
        if (live.isMasterAlive(group)) {
            whyNoFailover().ifPresent(found::add);
            addIfAny(found, Reason.REPLICA_DEAD, those(id -> !live.isAlive(id)));
            addIfAny(found, Reason.REPLICA_NOT_IN_SYNC, slaves(id -> live.isAlive(id) && !isLiveMember(id)));
            addIfAny(found, Reason.REPLICA_UNFIT, those(this::isUnfitMember));
            found.replaceAll(this::withMeasuredCause);
            found.addAll(health().problems());
        }
        found.replaceAll(RejectedHistory.of(this)::blame);
        found.sort(Comparator.comparing(Finding::reason));
        return found;
    }

    private Finding withMeasuredCause(Finding finding) {
        Function<BrokerId, Optional<String>> cause = switch (finding.reason()) {
            case TOO_FEW_IN_SYNC, NO_OTHER_IN_SYNC, REPLICA_NOT_IN_SYNC, REPLICA_UNFIT -> this::measuredObstacle;
            default -> id -> Optional.empty();
        };
        return finding.replicas().stream()
                .flatMap(id -> cause.apply(id).stream())
                .findFirst()
                .map(detail -> new Finding(finding.reason(), finding.replicas(), detail))
                .orElse(finding);
    }

    /** Why the replica should not be master: what the agents' checks have found, or else what its own agent reports. */
    public Optional<Unfitness> unfitnessOf(BrokerId id) {
        return measuredObstacle(id)
                .map(text -> new Unfitness(
                        isSoundMember(id) && health().isReadOnlySlave(id)
                                ? Unfitness.Code.READ_ONLY
                                : Unfitness.Code.CHECK_FAILED,
                        text))
                .or(() -> RejectedHistory.of(this).causeOf(id));
    }

    /** What the agents' checks have found that keeps a fit member from taking over, or another replica from replicating. */
    private Optional<String> measuredObstacle(BrokerId id) {
        return isSoundMember(id) ? health().whyUnready(id) : health().whyMasterIsUnreachable(id);
    }

    private static void addIfAny(List<Finding> found, Reason reason, List<BrokerId> replicas) {
        if (!replicas.isEmpty()) {
            found.add(new Finding(reason, replicas));
        }
    }

    private Optional<Finding> whyNoFailover() {
        if (slaves(this::canTakeOver).isEmpty()) {
            List<BrokerId> all = slaves(id -> true);
            return Optional.of(new Finding(all.isEmpty() ? Reason.ONE_REPLICA : Reason.NO_OTHER_IN_SYNC, all));
        }
        return without(group.master().stream().toList()).hasMinimum()
                ? Optional.empty()
                : Optional.of(new Finding(Reason.TOO_FEW_AFTER_FAILOVER, slaves(id -> !isLiveMember(id))));
    }

    /** Whether the replica could replace a failed master, and would give consumers the same messages. */
    public boolean canTakeOver(BrokerId id) {
        return isSoundMember(id) && !lacksBacklog(id) && health().whyUnready(id).isEmpty();
    }

    /** Whether the replica is alive and in the SyncStateSet, but should not be master. */
    public boolean isUnfitMember(BrokerId id) {
        return isLiveMember(id) && (group.isMaster(id) ? live.of(id).fitness() == Fitness.UNFIT : !canTakeOver(id));
    }

    private boolean isSoundMember(BrokerId id) {
        return isLiveMember(id) && live.of(id).fitness() == Fitness.FIT && new Candidates(group, live).isClean(id);
    }

    private boolean isLiveMember(BrokerId id) {
        return group.syncStateSet().contains(id) && live.isAlive(id);
    }

    /** Whether the replica's log begins after unconsumed messages that another member has. */
    public boolean lacksBacklog(BrokerId id) {
        return new Candidates(group, live).lacksBacklog(id);
    }

    /** Why an operator cannot elect the replica now; {@link Explanation#NONE} if that is possible. */
    public Explanation whyNotElectable(BrokerId id) {
        if (policy.choose(group, live, ElectionPolicy.Ballot.only(id)).isEmpty()) {
            return explain(id);
        }
        return replica(id).drained()
                ? Explanation.of(Explanation.Why.DRAINED, "it is being drained")
                : Explanation.NONE;
    }

    private Explanation explain(BrokerId id) {
        return EligibilityReport.explain(
                group, live, id, Unfitness.textOf(RejectedHistory.of(this).causeOf(id)));
    }

    /** Whether the master's agent can pause writes until a slave has caught up. */
    public boolean masterHandsOver() {
        return group.masterReplica()
                .filter(master -> master.agent() && agents.apply(master.id()).handsOver())
                .isPresent();
    }

    /** Why a switchover to this registered replica is rejected, beginning with a stable code; empty if it is accepted. */
    public Optional<String> whyNoSwitchover(BrokerId to, Options options) {
        if (group.master().isEmpty()) {
            return Optional.of(
                    "NO_MASTER: " + group.key() + " has no master to switch over from; use \"mqctl group elect\"");
        }
        boolean stays = group.isMaster(to) && live.isAlive(to);
        if (switchingTo.filter(target -> !stays || target.equals(to)).isPresent()) {
            return Optional.of(underWay(group, switchingTo.get()));
        }
        if (stays) {
            return tooFewReplicas(to, copies().inSync());
        }
        return whyNoTarget(to, options)
                .or(() -> tooFewReplicas(to, those(this::isLiveMember).size()))
                .or(() -> whyNoCatchUp(to, options));
    }

    /** The rejection of a second switchover. */
    public static String underWay(BrokerGroup group, BrokerId to) {
        return "UNDER_WAY: a switchover of " + group.key() + " to replica " + to + " is still in progress";
    }

    private Optional<String> whyNoTarget(BrokerId to, Options options) {
        if (!group.syncStateSet().contains(to)) {
            return Optional.of("NOT_IN_SYNC: replica " + to + " is not in the SyncStateSet "
                    + group.syncStateSet().describeMembers() + " of " + group.key());
        }
        if (!isSoundMember(to)) {
            return Optional.of("NOT_ELIGIBLE: " + name(to) + ": " + explain(to).text());
        }
        Optional<String> unready = health().whyUnready(to);
        if (unready.isPresent()) {
            return Optional.of("NOT_ELIGIBLE: " + name(to) + " would fail as master: " + unready.get());
        }
        if (replica(to).drained()) {
            return Optional.of("DRAINED: " + name(to) + " is being drained; undrain it first");
        }
        return !options.mayLose() && lacksBacklog(to)
                ? Optional.of(EligibilityReport.lacksBacklog(group, live, to))
                : Optional.empty();
    }

    private Optional<String> tooFewReplicas(BrokerId to, int inSync) {
        return inSync >= minInSyncReplicas(to)
                ? Optional.empty()
                : Optional.of("TOO_FEW_REPLICAS: " + name(to) + " would reject sends as master, with "
                        + new GroupProblem.Copies(inSync, minInSyncReplicas(to)).text()
                        + "; start the other replicas, or lower minInSyncReplicas");
    }

    private Optional<String> whyNoCatchUp(BrokerId to, Options options) {
        if (!masterHandsOver()) {
            return options.mayLose()
                    ? Optional.empty()
                    : Optional.of("NEEDS_AGENT: the master of " + group.key()
                            + " has no agent, so a switchover would lose the acknowledged messages that replica " + to
                            + " lacks; the request must allow that loss");
        }
        OptionalLong lagBytes = agents.apply(to).lagBytes();
        if (lagBytes.isEmpty()) {
            return Optional.of("NOT_CONNECTED: " + name(to) + " is not replicating from the master "
                    + group.master().orElseThrow());
        }
        return lagBytes.getAsLong() > options.maxLagBytes()
                ? Optional.of("TOO_FAR_BEHIND: " + name(to) + " lacks " + lagBytes.getAsLong() + " bytes; at most "
                        + options.maxLagBytes() + " are allowed")
                : Optional.empty();
    }

    /**
     * The slaves to which a switchover is accepted, the best first. An unmodified broker could not switch over again without a
     * loss. The target catches up in any case, so its priority counts before its lag.
     */
    public List<BrokerId> successors(Options options) {
        return slaves(id -> whyNoSwitchover(id, options).isEmpty()).stream()
                .sorted(Comparator.comparing(this::lacksBacklog)
                        .thenComparing(id -> !replica(id).agent())
                        .thenComparingInt(id -> live.of(id).priority())
                        .thenComparingLong(id -> agents.apply(id).lagBytes().orElse(Long.MAX_VALUE)))
                .toList();
    }

    /** The replica for an operator's unclean election; empty if the master is alive, or no replica can be elected. */
    public Optional<BrokerId> uncleanSuccessor() {
        return live.isMasterAlive(group) ? Optional.empty() : UncleanPolicy.leastLoss(group, live);
    }

    /** The matching replicas other than the master and learners. */
    private List<BrokerId> slaves(Predicate<BrokerId> wanted) {
        return those(id -> !group.isMaster(id) && live.of(id).fitness() != Fitness.LEARNER && wanted.test(id));
    }

    private List<BrokerId> those(Predicate<BrokerId> wanted) {
        return group.replicas().keySet().stream().filter(wanted).toList();
    }

    private Replica replica(BrokerId id) {
        return Objects.requireNonNull(group.replicas().get(id));
    }

    private String name(BrokerId id) {
        return "replica " + id + " of " + group.key();
    }
}
