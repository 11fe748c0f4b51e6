package io.mqcontroller.controller.api;

import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.proto.controller.SendCounts;
import java.util.Comparator;
import org.jspecify.annotations.NullMarked;

/** Counts a group's sends of the last 10 s, over all its brokers. */
@NullMarked
public record GroupSends(GroupKey group, SendCounts counts) {
    public static final double SECONDS = 10;

    /** The groups with the most failures first, then the busiest. */
    public static final Comparator<GroupSends> BY_INTEREST = Comparator.comparingLong(
                    (GroupSends sends) -> failed(sends.counts()))
            .thenComparingLong(sends -> sends.counts().getAcknowledged())
            .reversed()
            .thenComparing(GroupSends::group);

    /** A client's own errors are no failures. */
    public static long failed(SendCounts counts) {
        return counts.getLate() + counts.getRejected() + counts.getAbandoned();
    }

    public static SendCounts sum(SendCounts a, SendCounts b) {
        return SendCounts.newBuilder()
                .setAcknowledged(a.getAcknowledged() + b.getAcknowledged())
                .setLate(a.getLate() + b.getLate())
                .setRejected(a.getRejected() + b.getRejected())
                .setAbandoned(a.getAbandoned() + b.getAbandoned())
                .setInvalid(a.getInvalid() + b.getInvalid())
                .build();
    }
}
