package io.mqcontroller.agent.truncated;

import io.mqcontroller.agent.log.LogRecord;
import java.io.IOException;
import java.util.List;

/**
 * The group's current master, as the receiver of truncated messages. Both methods block, and are safe to repeat.
 *
 * <p>A master stores a batch only within a bounded distance after the offset that the sender names. A sender that has recorded that
 * offset can therefore learn the outcome later, also from the next master.
 */
public interface ResendTarget {
    /** Instead of an offset: the batch was not sent before. */
    long NOT_SENT = -1;

    enum Outcome {
        /** The master lacks the message, and would accept it. */
        MISSING,
        STORED,
        PRESENT,
        /** A recall whose message is due already. */
        OBSOLETE,
        REJECTED
    }

    /**
     * @param logEnd where the master's commit log ended before it looked at the batch
     * @param outcomes one for each message
     * @param rejection the reason for one of the rejections; empty: there is none
     */
    record Receipt(long logEnd, List<Outcome> outcomes, String rejection) {}

    /** Changes nothing. */
    Receipt check(long masterOffset, List<LogRecord> batch) throws IOException, InterruptedException;

    /**
     * Stores the messages that the master lacks.
     *
     * @param masterOffset the {@link Receipt#logEnd} of a recent check
     * @throws IOException if the outcome is unknown
     */
    Receipt store(long masterOffset, List<LogRecord> batch) throws IOException, InterruptedException;
}
