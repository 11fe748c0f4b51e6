package io.mqcontroller.controller.decide;

import io.mqcontroller.controller.decide.GroupAssessment.Finding;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.GroupProblem.Reason;
import io.mqcontroller.controller.state.Replica;
import io.mqcontroller.proto.controller.DroppedMessages;
import io.mqcontroller.proto.controller.FailedAddress;
import io.mqcontroller.proto.controller.ReplicaHealth;
import io.mqcontroller.shared.broker.Measurements;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Judges by what the agents measure whether a group's sends and deliveries succeed, and which slaves would fail as master. */
@NullMarked
public record GroupHealth(BrokerGroup group, Function<BrokerId, AgentFacts> facts) {
    /** On equal disks a master waits up to twice as long, because a write may arrive during a sync. */
    private static final int MUCH_SLOWER = 4;

    /** A single replica that cannot reach the master may be partitioned itself. */
    private static final int MIN_WITNESSES = 2;

    /** The {@code broker_id} in the failed check of a name server. */
    private static final long NAME_SERVER = 0;

    /** Far above what synchronized clocks and an uncorrected network delay differ by. */
    public static final long MAX_CLOCK_SKEW_MS = 5_000;

    /** Why the slave would fail as master. Only members count as witnesses: another replica may be partitioned itself. */
    public Optional<String> whyUnready(BrokerId id) {
        ReplicaHealth own = health(id);
        if (group.isMaster(id)) {
            return Optional.empty();
        } else if (isReadOnlySlave(id)) {
            return Optional.of(readOnly(id));
        } else if (own.getWriteOnly() && !members().map(this::health).allMatch(ReplicaHealth::getWriteOnly)) {
            return Optional.of(writeOnly(id));
        } else if (clockSkewMs(id).isPresent()
                && members().anyMatch(other -> clockSkewMs(other).isEmpty())) {
            return wrongClock(id);
        } else if (own.getSlowDisk() && members().anyMatch(other -> isMuchFaster(other, id))) {
            return Optional.of(slowDisk(id));
        } else if (own.getNoRoute()
                && members()
                        .anyMatch(other -> isMeasured(other) && !health(other).getNoRoute())) {
            return failures(id, NAME_SERVER).findFirst();
        }
        return members().flatMap(witness -> failures(witness, id.value())).findFirst();
    }

    /** Whether the slave would reject sends as master, unlike another member. */
    boolean isReadOnlySlave(BrokerId id) {
        return health(id).getReadOnly() && !members().map(this::health).allMatch(ReplicaHealth::getReadOnly);
    }

    /** Whether the first replica is known to sync its commit log much faster than the second. */
    public boolean isMuchFaster(BrokerId id, BrokerId than) {
        return isMeasured(id) && health(id).getSyncWaitMs() < health(than).getSyncWaitMs() / MUCH_SLOWER;
    }

    /**
     * By how much the replica's clock is ahead of a replica's that is at least as credible; empty if none differs that much. The leader's
     * clock only adds a vote, which decides in a group of two. It accuses no replica, because it may be the wrong one.
     */
    public OptionalLong clockSkewMs(BrokerId id) {
        OptionalLong own = facts.apply(id).clockOffsetMs();
        if (own.isEmpty()) {
            return own;
        }
        long ownMs = own.getAsLong();
        long[] offsets = replicas()
                .flatMapToLong(other -> facts.apply(other).clockOffsetMs().stream())
                .toArray();
        return LongStream.of(offsets)
                .filter(otherMs -> !agree(ownMs, otherMs) && votes(otherMs, offsets) >= votes(ownMs, offsets))
                .map(otherMs -> ownMs - otherMs)
                .findFirst();
    }

    private static long votes(long offsetMs, long[] ofReplicas) {
        return LongStream.concat(LongStream.of(ofReplicas), LongStream.of(0))
                .filter(otherMs -> agree(offsetMs, otherMs))
                .count();
    }

    private static boolean agree(long offsetMs, long otherMs) {
        return Math.abs(offsetMs - otherMs) <= MAX_CLOCK_SKEW_MS;
    }

    private Optional<String> wrongClock(BrokerId id) {
        return clockSkewMs(id).stream()
                .mapToObj(skewMs ->
                        "the clock of replica " + id + " is " + (skewMs > 0 ? "ahead of" : "behind") + " the others'")
                .findFirst();
    }

    /** Counts also while the group has no master. */
    Optional<Finding> drops() {
        return drops(
                        Reason.MESSAGES_DELETED,
                        own -> !own.getDropped().getUnconsumed().isEmpty(),
                        DroppedMessages::getUnconsumed)
                .or(() -> drops(Reason.MESSAGES_DROPPED, ReplicaHealth::hasDropped, DroppedMessages::getLast));
    }

    private Optional<Finding> drops(
            Reason reason, Predicate<ReplicaHealth> applies, Function<DroppedMessages, String> detail) {
        List<BrokerId> dropping =
                replicas().filter(id -> applies.test(health(id))).toList();
        return dropping.stream()
                .findFirst()
                .map(first ->
                        new Finding(reason, dropping, detail.apply(health(first).getDropped())));
    }

    private void addDeliveryProblems(List<Finding> found, BrokerId master) {
        ReplicaHealth own = health(master);
        // Consumers stop pulling once the routes show the permission, so there may be no rejections to count.
        if (own.getWriteOnly() || own.getPullsFail()) {
            String detail = own.getWriteOnly() ? writeOnly(master) : own.getPullFailure();
            found.add(new Finding(Reason.PULLS_FAIL, List.of(master), detail));
        }
        if (own.getDeliveriesOverdue()) {
            // The text names no age, because a problem's words must not change while nothing happens.
            String kind = Measurements.mostOverdue(own.getOverdue()).getKey();
            found.add(new Finding(Reason.DELIVERIES_OVERDUE, List.of(master), "the oldest is a " + kind + " message"));
        }
    }

    List<Finding> problems() {
        List<Finding> found = new ArrayList<>();
        group.master().ifPresent(master -> addDeliveryProblems(found, master));
        replicas()
                .filter(this::failsMostSends)
                .findFirst()
                .ifPresent(id -> found.add(
                        new Finding(Reason.SENDS_FAIL, List.of(id), health(id).getSendFailure())));
        group.masterReplica()
                .ifPresent(master -> whyNoRouteTo(master)
                        .ifPresent(detail -> found.add(new Finding(Reason.NO_ROUTE, List.of(master.id()), detail))));
        List<BrokerId> reporting =
                replicas().filter(id -> !warnings(id).isEmpty()).toList();
        if (!reporting.isEmpty()) {
            found.add(new Finding(
                    Reason.CHECK_FAILED, reporting, warnings(reporting.get(0)).get(0)));
        }
        return found;
    }

    /** A master cannot count the sends that do not reach it, so the other replicas stand in for its clients. */
    private Optional<String> whyNoRouteTo(Replica master) {
        ReplicaHealth own = health(master.id());
        if (own.getNoRoute()) {
            return Optional.of(failures(master.id(), NAME_SERVER).findFirst().orElse(""));
        }
        List<String> reports = replicas()
                .flatMap(witness -> failedChecks(witness)
                        .filter(check -> check.getAddress().equals(master.address()))
                        .map(check -> describe(check, witness)))
                .toList();
        return reports.size() >= MIN_WITNESSES
                        && isMeasured(master.id())
                        && own.getRecentSends().getAcknowledged() == 0
                ? Optional.of(reports.get(0))
                : Optional.empty();
    }

    /** The failed checks of the replica's agent. */
    private List<String> warnings(BrokerId id) {
        return Stream.of(
                        failedChecks(id).map(check -> describe(check, id)),
                        Stream.of(slowDisk(id)).filter(any -> health(id).getSlowDisk()),
                        wrongClock(id).stream())
                .flatMap(texts -> texts)
                .toList();
    }

    /** Why the replica cannot replicate, if that is the master's address. Its other reports are then only consequences. */
    public Optional<String> whyMasterIsUnreachable(BrokerId id) {
        return group.master().flatMap(master -> failures(id, master.value()).findFirst());
    }

    /** A slave rightly rejects a client that ignores the routes, so its failures must clearly outnumber the successes. */
    private boolean failsMostSends(BrokerId id) {
        return sendsFail(id)
                && (group.isMaster(id)
                        || Measurements.failed(health(id).getRecentSends()) / 2
                                > replicas()
                                        .filter(other -> !sendsFail(other))
                                        .mapToLong(other ->
                                                health(other).getRecentSends().getAcknowledged())
                                        .sum());
    }

    private boolean sendsFail(BrokerId id) {
        return health(id).getSendsFail() && isCurrent(id);
    }

    private Stream<String> failures(BrokerId witness, long target) {
        return failedChecks(witness)
                .filter(check -> check.getBrokerId() == target)
                .map(check -> describe(check, witness));
    }

    private Stream<FailedAddress> failedChecks(BrokerId witness) {
        return health(witness).getFailedChecksList().stream()
                .filter(check -> check.getBrokerId() == NAME_SERVER || isCurrent(witness));
    }

    /** What an agent has found about its sends and about other replicas says nothing about a newer SyncStateSet. */
    private boolean isCurrent(BrokerId id) {
        return health(id).getSyncStateSetEpoch() == group.syncStateSet().epoch();
    }

    private boolean isMeasured(BrokerId id) {
        return facts.apply(id).status().hasHealth();
    }

    private ReplicaHealth health(BrokerId id) {
        return facts.apply(id).health();
    }

    private static String describe(FailedAddress check, BrokerId by) {
        String target =
                check.getBrokerId() == NAME_SERVER ? "the name server " : "replica " + check.getBrokerId() + " at ";
        return (check.getBrokerId() == by.value() ? "" : "replica " + by + " cannot use ") + target + check.getAddress()
                + ": " + check.getReason();
    }

    /** The obstacle of a slave that an operator has closed for writes. */
    private static String readOnly(BrokerId id) {
        return "the brokerPermission of replica " + id + " forbids writes";
    }

    private static String writeOnly(BrokerId id) {
        return "the brokerPermission of replica " + id + " forbids reads";
    }

    private static String slowDisk(BrokerId id) {
        return "the commit log of replica " + id + " waits seconds for its syncs";
    }

    private Stream<BrokerId> members() {
        return group.syncStateSet().members().stream();
    }

    private Stream<BrokerId> replicas() {
        return group.replicas().keySet().stream();
    }
}
