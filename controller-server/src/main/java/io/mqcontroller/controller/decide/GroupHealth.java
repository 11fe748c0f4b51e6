package io.mqcontroller.controller.decide;

import io.mqcontroller.controller.decide.GroupAssessment.Finding;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.GroupProblem.Reason;
import io.mqcontroller.controller.state.Replica;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Judges by what the agents measure whether a group's sends and deliveries succeed, and which slaves would fail as master. */
@NullMarked
public record GroupHealth(BrokerGroup group, Function<BrokerId, HealthFacts> facts) {
    /** On equal disks a master waits up to twice as long, because a write may arrive during a sync. */
    private static final int MUCH_SLOWER = 4;

    /** A single replica that cannot reach the master may be partitioned itself. */
    private static final int MIN_WITNESSES = 2;

    /** Far above what synchronized clocks and an uncorrected network delay differ by. */
    public static final long MAX_CLOCK_SKEW_MS = 5_000;

    /** Why the slave would fail as master. Only members count as witnesses: another replica may be partitioned itself. */
    public Optional<String> whyUnready(BrokerId id) {
        HealthFacts own = facts.apply(id);
        if (group.isMaster(id)) {
            return Optional.empty();
        } else if (isReadOnlySlave(id)) {
            return Optional.of(readOnly(id));
        } else if (own.deliveries().writeOnly()
                && !members().allMatch(other -> facts.apply(other).deliveries().writeOnly())) {
            return Optional.of(writeOnly(id));
        } else if (clockSkewMs(id).isPresent()
                && members().anyMatch(other -> clockSkewMs(other).isEmpty())) {
            return wrongClock(id);
        } else if (own.slowDisk() && members().anyMatch(other -> isMuchFaster(other, id))) {
            return Optional.of(slowDisk(id));
        } else if (own.noRoute()
                && members().map(facts).anyMatch(other -> !other.noRoute() && !other.equals(HealthFacts.UNKNOWN))) {
            return failures(id, Optional.empty()).findFirst();
        }
        return members().flatMap(witness -> failures(witness, Optional.of(id))).findFirst();
    }

    /** Whether the slave would reject sends as master, unlike another member. */
    boolean isReadOnlySlave(BrokerId id) {
        return facts.apply(id).readOnly() && !members().map(facts).allMatch(HealthFacts::readOnly);
    }

    /** Whether the first replica is known to sync its commit log much faster than the second. */
    public boolean isMuchFaster(BrokerId id, BrokerId than) {
        return facts.apply(id).syncWaitMs().orElse(Long.MAX_VALUE)
                < facts.apply(than).syncWaitMs().orElse(0) / MUCH_SLOWER;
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
        return drops(Reason.MESSAGES_DELETED, HealthFacts.Deliveries::deleted)
                .or(() -> drops(Reason.MESSAGES_DROPPED, HealthFacts.Deliveries::dropped));
    }

    private Optional<Finding> drops(Reason reason, Function<HealthFacts.Deliveries, Optional<String>> kind) {
        List<BrokerId> dropping = replicas()
                .filter(id -> kind.apply(facts.apply(id).deliveries()).isPresent())
                .toList();
        return dropping.stream()
                .flatMap(id -> kind.apply(facts.apply(id).deliveries()).stream())
                .findFirst()
                .map(detail -> new Finding(reason, dropping, detail));
    }

    private void addDeliveryProblems(List<Finding> found, BrokerId master) {
        HealthFacts.Deliveries own = facts.apply(master).deliveries();
        // Consumers stop pulling once the routes show the permission, so there may be no rejections to count.
        (own.writeOnly() ? Optional.of(writeOnly(master)) : own.pullFailure())
                .ifPresent(detail -> found.add(new Finding(Reason.PULLS_FAIL, List.of(master), detail)));
        own.overdue().ifPresent(detail -> found.add(new Finding(Reason.DELIVERIES_OVERDUE, List.of(master), detail)));
    }

    List<Finding> problems() {
        List<Finding> found = new ArrayList<>();
        group.master().ifPresent(master -> addDeliveryProblems(found, master));
        replicas()
                .filter(this::failsMostSends)
                .findFirst()
                .ifPresent(id -> found.add(new Finding(
                        Reason.SENDS_FAIL, List.of(id), facts.apply(id).sends().lastFailure())));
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
        HealthFacts own = facts.apply(master.id());
        if (own.noRoute()) {
            return Optional.of(
                    failures(master.id(), Optional.empty()).findFirst().orElse(""));
        }
        List<String> reports = replicas()
                .flatMap(witness -> facts.apply(witness).failedChecks().stream()
                        .filter(check -> check.address().equals(master.address()))
                        .map(check -> check.text(witness)))
                .toList();
        return reports.size() >= MIN_WITNESSES
                        && !own.equals(HealthFacts.UNKNOWN)
                        && own.sends().acknowledged() == 0
                ? Optional.of(reports.get(0))
                : Optional.empty();
    }

    /** The failed checks of the replica's agent. */
    private List<String> warnings(BrokerId id) {
        HealthFacts own = facts.apply(id);
        return Stream.of(
                        own.failedChecks().stream().map(check -> check.text(id)),
                        Stream.of(slowDisk(id)).filter(any -> own.slowDisk()),
                        wrongClock(id).stream())
                .flatMap(texts -> texts)
                .toList();
    }

    /** Why the replica cannot replicate, if that is the master's address. Its other reports are then only consequences. */
    public Optional<String> whyMasterIsUnreachable(BrokerId id) {
        return group.master()
                .flatMap(master -> failures(id, Optional.of(master)).findFirst());
    }

    /** A slave rightly rejects a client that ignores the routes, so its failures must clearly outnumber the successes. */
    private boolean failsMostSends(BrokerId id) {
        HealthFacts.Sends own = facts.apply(id).sends();
        return own.failing()
                && (group.isMaster(id)
                        || own.failed() / 2
                                > replicas()
                                        .map(other -> facts.apply(other).sends())
                                        .filter(sends -> !sends.failing())
                                        .mapToLong(HealthFacts.Sends::acknowledged)
                                        .sum());
    }

    private Stream<String> failures(BrokerId witness, Optional<BrokerId> target) {
        return facts.apply(witness).failedChecks().stream()
                .filter(check -> check.replica().equals(target))
                .map(check -> check.text(witness));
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
