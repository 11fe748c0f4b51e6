package io.mqcontroller.agent.queues;

import java.util.Optional;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;

/**
 * Decides whether a slave's queue equals its master's, while both keep growing. The slave must have dispatched every message that the
 * master's state names.
 *
 * @param asOf the master had dispatched all messages before this position when it read its state
 * @param commonBegin the position from which on both commit logs have their messages
 */
public record QueueComparison(long asOf, long commonBegin) {
    /**
     * The slave's queue.
     *
     * @param positionAt the position of the message at an offset, or {@link QueueState#NO_POSITION}
     */
    public record Own(boolean batch, long end, LongUnaryOperator positionAt) {}

    /** Describes how the slave's queue differs; empty: it does not, apart from messages that are newer than the master's state. */
    public Optional<String> difference(QueueState master, Own own) {
        if (own.end() > 0 && isNewer(own, 0, master)) {
            // The whole queue is newer than the master's state: it was created, or created again, since.
            return Optional.empty();
        }
        if (own.end() > 0 && master.end() > 0 && own.batch() != master.batch()) {
            return Optional.of(
                    "is a " + type(own.batch()) + " queue here and a " + type(master.batch()) + " queue on the master");
        }
        if (own.end() < master.end() || (own.end() > master.end() && !isNewer(own, master.end(), master))) {
            return Optional.of("ends at offset " + own.end() + " here and at " + master.end() + " on the master");
        }
        if (master.end() > 0 && !isSame(own, master.end() - 1, master.lastPosition())) {
            return Optional.of("has another message than the master at offset " + (master.end() - 1));
        }
        if (master.first() < master.end() && !isSame(own, master.first(), master.firstPosition())) {
            return Optional.of("has another message than the master at offset " + master.first());
        }
        if (master.first() > 0 && !isSame(own, master.first() - 1, QueueState.NO_POSITION)) {
            return Optional.of("has messages before offset " + master.first() + ", where it begins on the master");
        }
        return Optional.empty();
    }

    /** Samples the positions of the slave's unexpired messages that lie before the master's first one, or after its last one. */
    public LongStream surplus(QueueState master, Own own) {
        return LongStream.of(master.first() - 1, master.end(), own.end() - 1)
                .filter(offset -> offset >= 0)
                .map(own.positionAt())
                .filter(position -> position >= Math.max(0, commonBegin) && position < asOf)
                .filter(position -> position < master.firstPosition() || position > master.lastPosition());
    }

    private boolean isNewer(Own own, long offset, QueueState master) {
        long position = own.positionAt().applyAsLong(offset);
        return position >= asOf && position > master.lastPosition();
    }

    /** Files expire at different times on each replica, so two messages before the common begin count as the same. */
    private boolean isSame(Own own, long offset, long masterPosition) {
        long position = own.positionAt().applyAsLong(offset);
        return position == masterPosition || (position < commonBegin && masterPosition < commonBegin);
    }

    private static String type(boolean batch) {
        return batch ? "batch" : "simple";
    }
}
