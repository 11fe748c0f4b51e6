package io.mqcontroller.controller.state;

import java.util.List;

/** Makes saved tails for tests. */
public final class Tails {
    private Tails() {}

    /** An open tail of 364 messages from masterEpoch 1. */
    public static Truncation open(String id) {
        return of(id, Truncation.Acknowledged.POSSIBLE, Truncation.State.OPEN, 0);
    }

    public static Truncation of(String id, Truncation.Acknowledged acknowledged, Truncation.State state, long resent) {
        return new Truncation(
                id,
                "/store/cut-off/" + id,
                5_000,
                1_000,
                1,
                1,
                364,
                5_900_000,
                2,
                0,
                3_000,
                4_000,
                List.of(new Truncation.Topic("orders", 364)),
                1,
                acknowledged,
                state,
                resent,
                "");
    }
}
