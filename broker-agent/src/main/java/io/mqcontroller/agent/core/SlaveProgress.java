package io.mqcontroller.agent.core;

/**
 * A slave's progress in copying the log, as its master sees it. The report belongs to the master's present role: the
 * slave has cut its log to the master's since, so that everything below {@code ackOffset} is the master's data.
 *
 * @param connected whether its replication connection is open now
 * @param ackOffset the offset that it has confirmed over the newest connection; -1: none yet
 * @param learner it must never be in the SyncStateSet
 * @param hasTables whether it has what the master keeps beside the log, above all how far consumers have read, as it
 *     was at the last flush for a hand-over; true for a slave that can't tell
 * @param messagesBehind how many messages it has not confirmed; -1: they are not counted
 * @param metadataLagMs how long it has lacked a change of broker metadata that a client has waited for; 0: it lacks none
 */
public record SlaveProgress(
        long brokerId,
        boolean connected,
        long ackOffset,
        boolean learner,
        boolean hasTables,
        long messagesBehind,
        long metadataLagMs) {
    /** The progress on a broker whose clients never wait for metadata. */
    public SlaveProgress(
            long brokerId, boolean connected, long ackOffset, boolean learner, boolean hasTables, long messagesBehind) {
        this(brokerId, connected, ackOffset, learner, hasTables, messagesBehind, 0);
    }

    /** The progress on a broker that keeps nothing beside its log, and does not count messages. */
    public SlaveProgress(long brokerId, boolean connected, long ackOffset, boolean learner) {
        this(brokerId, connected, ackOffset, learner, true, -1);
    }
}
