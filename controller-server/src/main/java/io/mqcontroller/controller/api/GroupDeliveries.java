package io.mqcontroller.controller.api;

import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.proto.controller.HeldFiles;
import io.mqcontroller.proto.controller.OverdueAges;
import io.mqcontroller.proto.controller.PullCounts;
import io.mqcontroller.proto.controller.ReplicaHealth;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Sums up what a group's brokers measure of their deliveries.
 *
 * @param pulls of the last 10 s
 * @param held the largest retention hold of a replica
 */
@NullMarked
public record GroupDeliveries(GroupKey group, OverdueAges overdue, PullCounts pulls, long dropped, HeldFiles held) {
    /** The groups with drops first, because an alert depends on their series. */
    public static final Comparator<GroupDeliveries> BY_INTEREST = Comparator.comparingLong(GroupDeliveries::dropped)
            .thenComparingLong(deliveries -> deliveries.pulls().getRejected())
            .thenComparingLong(deliveries -> longestMs(deliveries.overdue()))
            .thenComparingLong(deliveries -> deliveries.held().getBytes())
            .thenComparingLong(deliveries -> deliveries.pulls().getServed())
            .reversed()
            .thenComparing(GroupDeliveries::group);

    /** Empty if the replica has nothing to report. */
    public static Optional<GroupDeliveries> of(GroupKey group, ReplicaHealth health) {
        return longestMs(health.getOverdue()) == 0
                        && health.getRecentPulls().getSerializedSize() == 0
                        && !health.hasDropped()
                        && !health.hasRetentionHold()
                ? Optional.empty()
                : Optional.of(new GroupDeliveries(
                        group,
                        health.getOverdue(),
                        health.getRecentPulls(),
                        health.getDropped().getCount(),
                        health.getRetentionHold()));
    }

    public GroupDeliveries plus(GroupDeliveries other) {
        return new GroupDeliveries(
                group,
                longestMs(overdue) >= longestMs(other.overdue) ? overdue : other.overdue,
                PullCounts.newBuilder()
                        .setServed(pulls.getServed() + other.pulls.getServed())
                        .setRejected(pulls.getRejected() + other.pulls.getRejected())
                        .setInvalid(pulls.getInvalid() + other.pulls.getInvalid())
                        .build(),
                dropped + other.dropped,
                held.getBytes() >= other.held.getBytes() ? held : other.held);
    }

    /** The ages in milliseconds, by the names that users see. */
    public static Map<String, Long> byKind(OverdueAges ages) {
        Map<String, Long> kinds = new LinkedHashMap<>();
        kinds.put("timed", ages.getTimedMs());
        kinds.put("delayed", ages.getDelayedMs());
        kinds.put("popped", ages.getPoppedMs());
        kinds.put("transactional", ages.getTransactionalMs());
        return kinds;
    }

    public static String mostOverdue(OverdueAges ages) {
        return Collections.max(byKind(ages).entrySet(), Map.Entry.comparingByValue())
                .getKey();
    }

    private static long longestMs(OverdueAges ages) {
        return Math.max(
                Math.max(ages.getTimedMs(), ages.getDelayedMs()),
                Math.max(ages.getPoppedMs(), ages.getTransactionalMs()));
    }
}
