package io.mqcontroller.benchmark.datapath;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;

/** Names the kinds of broker that are compared. */
enum Side {
    UNMODIFIED,
    /** The agent of another build. */
    BESIDE,
    /** This agent with {@code replicationTls=off}. It differs only in a secured group. */
    PLAINTEXT,
    /** This agent with RocketMQ's defaults in every row: asynchronous replication and {@code ASYNC_FLUSH}. */
    ASYNCHRONOUS,
    AGENT;

    /** Reverses the order in every second round, so that a drift of the machine favours no side. */
    static <T> List<T> inTurn(List<T> sides, int round) {
        List<T> order = new ArrayList<>(sides);
        if (round % 2 == 0) {
            Collections.reverse(order);
        }
        return order;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
