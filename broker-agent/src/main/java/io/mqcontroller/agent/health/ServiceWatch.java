package io.mqcontroller.agent.health;

import org.jspecify.annotations.NullMarked;

/**
 * Compares the position of one of a master's services with its queues. It never asks the service, so it also notices one that is
 * stopped or stuck. Each call reads a bounded number of entries. For one thread at a time.
 */
@NullMarked
interface ServiceWatch {
    /** Returns for how long the oldest due message has been waiting, or at most 0. Reports the messages that were given up. */
    long overdueMs(long nowWallMs);

    /** Is called instead while the broker is not master. */
    void follow(long nowWallMs);

    /** Remembers since when an entry has been the next one of its queue. A store time in the future must not hide its wait. */
    final class Head {
        private long position = -1;
        private long sinceMs;

        /** @param storedMs negative if it is not known */
        long sinceMs(long position, long storedMs, long nowMs) {
            sinceMs = position == this.position ? Math.min(sinceMs, nowMs) : nowMs;
            this.position = position;
            return storedMs < 0 ? sinceMs : Math.min(sinceMs, storedMs);
        }

        boolean isAt(long position) {
            return position == this.position;
        }

        void forget() {
            position = -1;
        }
    }
}
