package io.mqcontroller.controller.state;

import java.util.Objects;

/**
 * Liveness and log of a replica at one moment; soft state, never replicated.
 *
 * @param alive whether it was heard within its timeout, and is not restarting
 * @param epoch newest entry of its epoch file by its newest heartbeat, or -1
 * @param highestEpoch the highest epoch that it has ever reported to this leader, or -1
 * @param maxOffset end of its log by its newest heartbeat, or -1
 * @param priority lower is preferred
 * @param silentMs time since its newest heartbeat, or -1 without one
 * @param fitness as master, as it reports it
 * @param waitLeftMs for how much longer an election waits for other members, if this replica may have lost the end of its log
 * @param overdue whether it is about to count as dead: half of its timeout has passed in silence, or its connections have closed
 */
public record ReplicaReport(
        boolean alive,
        int epoch,
        int highestEpoch,
        long maxOffset,
        int priority,
        long silentMs,
        Fitness fitness,
        Candidacy candidacy,
        long waitLeftMs,
        boolean overdue) {
    /** The report of a replica without a heartbeat. */
    public static final ReplicaReport NEVER_HEARD =
            new ReplicaReport(false, -1, -1, -1, Integer.MAX_VALUE, -1, Fitness.FIT, Candidacy.UNKNOWN, 0, false);

    public ReplicaReport {
        Objects.requireNonNull(fitness, "fitness");
        Objects.requireNonNull(candidacy, "candidacy");
    }

    /** Whether it is alive and may win an election at all. */
    public boolean mayBeMaster() {
        return alive && fitness.mayBeMaster();
    }

    /** Whether the replica reports stored messages. */
    public boolean holdsData() {
        return epoch > 0 || maxOffset > 0;
    }
}
