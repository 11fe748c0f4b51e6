package io.mqcontroller.aged;

import java.util.EnumSet;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Names the marks that time leaves on a store. */
@NullMarked
public enum Trait {
    /** The first file of the commit log is older than RocketMQ's default retention, and waits for the daily deletion. */
    EXPIRED_FIRST_FILE,
    /** Neither the log nor a queue begins at 0, and each queue's first file has entries of expired messages. */
    TRIMMED_LOG,
    /** Without it the store has no epoch file, as that of a broker outside controller mode. */
    MANY_EPOCHS,
    /** An unmodified broker has used it last, and has not moved the stored confirm offset since the log's first file. */
    STALE_CONFIRM_OFFSET,
    /** {@code cut-off} has two overwritten ranges, of which one has expired. */
    SAVED_RANGES,
    /** All messages of some queues have expired. Needs {@link #TRIMMED_LOG}. */
    QUIET_QUEUES,
    /** A push consumer's retry is pending. */
    RETRIED,
    /** A tenth of the messages are timed ones. */
    TIMED,
    /** A tenth of the messages are the records of pops, and one popped message is not acknowledged. */
    POPPED,
    /** A transaction is open. A master appends its half message again at every check. */
    TRANSACTIONAL;

    /** Each trait has a chance of three in four, because faults need several together. */
    public static Set<Trait> draw(Random random) {
        Set<Trait> traits = EnumSet.allOf(Trait.class);
        traits.removeIf(any -> random.nextInt(4) == 0);
        return traits;
    }
}
