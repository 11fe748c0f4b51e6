package io.mqcontroller.agent.replication;

import org.jspecify.annotations.NullMarked;

/** Counts the bytes of a connection by whole seconds, for {@code mqadmin haStatus} and for RocketMQ's flow control. For any thread. */
@NullMarked
final class TransferRate {
    private long second;
    private long present;
    private long previous;

    synchronized void add(long bytes, long nowMs) {
        moveTo(nowMs);
        present += bytes;
    }

    synchronized long inThisSecond(long nowMs) {
        moveTo(nowMs);
        return present;
    }

    synchronized long inLastSecond(long nowMs) {
        moveTo(nowMs);
        return previous;
    }

    private void moveTo(long nowMs) {
        long now = Math.floorDiv(nowMs, 1_000);
        if (now > second) {
            previous = now == second + 1 ? present : 0;
            present = 0;
            second = now;
        }
    }
}
