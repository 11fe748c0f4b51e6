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
        long metadataLagMs) {}
