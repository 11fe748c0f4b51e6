package io.mqcontroller.agent.health;

import io.mqcontroller.proto.controller.SendCounts;
import org.jspecify.annotations.NullMarked;

/** Builds the counts that tests expect. */
@NullMarked
public final class Counts {
    private Counts() {}

    public static SendCounts sends(long acknowledged, long late, long rejected, long abandoned, long invalid) {
        return SendCounts.newBuilder()
                .setAcknowledged(acknowledged)
                .setLate(late)
                .setRejected(rejected)
                .setAbandoned(abandoned)
                .setInvalid(invalid)
                .build();
    }
}
