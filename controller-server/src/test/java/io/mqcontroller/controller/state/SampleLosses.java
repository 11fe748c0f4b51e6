package io.mqcontroller.controller.state;

import java.util.List;
import java.util.Optional;

/** Makes message losses of replica 1 for tests. */
public final class SampleLosses {
    private SampleLosses() {}

    public static BrokerGroup withCountedLoss(BrokerGroup group) {
        return group.with(List.of(counted(MessageLoss.State.OPEN)), group.pause());
    }

    /** An open loss of at least 500 bytes. */
    public static MessageLoss estimated() {
        return new MessageLoss(
                new BrokerId(1),
                MessageLoss.State.OPEN,
                2_000,
                Optional.of(new MessageLoss.Estimate(3, 500, false)),
                Optional.empty());
    }

    /** A tail of 364 messages and 6,000 bytes, of which 64 messages are resent. */
    public static MessageLoss counted(MessageLoss.State state) {
        Truncation tail = new Truncation(
                "tail",
                "/store/cut-off/tail",
                1_000,
                0,
                1,
                1,
                364,
                6_000,
                0,
                0,
                100,
                900,
                List.of(new Truncation.Topic("orders", 364)),
                1,
                Truncation.Acknowledged.POSSIBLE,
                Truncation.State.OPEN,
                64,
                "");
        return new MessageLoss(new BrokerId(1), state, 1_000, Optional.empty(), Optional.of(tail));
    }
}
