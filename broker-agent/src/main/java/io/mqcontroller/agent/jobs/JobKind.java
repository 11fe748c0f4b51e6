package io.mqcontroller.agent.jobs;

import static io.mqcontroller.agent.jobs.Lane.BULK;
import static io.mqcontroller.agent.jobs.Lane.DISK;
import static io.mqcontroller.agent.jobs.Lane.NETWORK;
import static io.mqcontroller.agent.jobs.Lane.URGENT;

import io.mqcontroller.agent.core.AddressPlacement;
import java.util.Locale;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;

/**
 * Lists all of the agent's background work, with its lane and its pace. A kind with a period is run by a {@link Job}. A kind without one
 * is a task that runs when it is needed: directly through {@link #execute}, or in order through a {@link TaskQueue}.
 */
public enum JobKind implements Executor {
    // The agent's runtime.
    /** More often than a disconnected slave is removed from the SyncStateSet, because the cause may be this store. */
    PROBE_STORE(DISK, 500, "the probe of the store"),
    RESOLVE_CONTROLLERS(NETWORK, 30_000, "the lookup of the controllers"),
    STORE_CONTROLLERS(DISK, 10_000, "the update of the file of controllers"),
    SAMPLE_PROGRESS(NETWORK, 1_000, "the report of long steps"),
    STORE_IDENTITY(DISK, "the update of the identity file"),
    APPLY_SETTINGS(DISK, 5_000, "the update of the central settings"),
    PROBE_MASTER_PORT(NETWORK, "the probe of the master's port"),
    ROLE_CHANGE_COMMAND(NETWORK, "the role change command"),
    SERVE_PROBES(NETWORK, "a response to a probe"),

    // Calls to other brokers.
    KEEP_ALIVE(URGENT, 3_000, "the keep-alive of other replicas"),
    CALL_DEADLINE(URGENT, "the deadline of a call"),
    LOOK_UP_HOST(NETWORK, "the lookup of a host name"),

    // Routes and addresses.
    PLACE_VIRTUAL_IP(NETWORK, AddressPlacement.LOOK_EVERY_MS, "the placement of the virtual IP"),
    UPDATE_SERVICE(NETWORK, 2_000, "the update of the master's Service"),
    HAND_OVER_ROUTE(NETWORK, 20, "the wait for the next master's route"),
    WATCH_COMPANION(DISK, 1_000, "the supervision of the companion"),
    ANNOUNCE_VIRTUAL_IP(NETWORK, "the announcement of the virtual IP"),
    CALL_NAME_SERVER(NETWORK, "a call to a name server"),
    UPDATE_ROUTES(NETWORK, "the registration after a change of settings"),
    HAND_OVER_PORTS(DISK, "the hand-over of the ports"),

    // Clients.
    START_SERVICES(DISK, 1_000, "the start of the master's services"),
    FORGET_POPS(URGENT, 1_000, "the release of buffered pops"),
    FOLLOW_CLOCK(DISK, 1_000, "the correction of locks for a changed clock"),
    REJECT_EXPIRED(NETWORK, 1_000, "the rejection of requests that have waited too long"),
    FORWARD(NETWORK, "the forwarding of requests"),
    FORWARD_AT_STOP(NETWORK, "the forwarding of a stopping broker's requests"),
    MOVE_CLIENTS(NETWORK, "the move of clients to the next master"),
    ANSWER_LOST_CALLS(URGENT, "the responses to a killed master's calls"),
    LOOK_UP_MASTER(NETWORK, "the lookup of the master"),
    NOTIFY_CONSUMERS(NETWORK, "a notice to consumers"),
    CLIENT_TIMER(URGENT, "a deferred step of a client's request"),

    // The commit log.
    CONNECT_TO_MASTER(NETWORK, 200, "the connection to the master"),
    DISCONNECT_SLAVES(NETWORK, 1_000, "the check of the slaves' connections"),
    PRELOAD_LOG(DISK, 100, "the preloading of the commit log"),
    RECORD_ACKNOWLEDGED(DISK, 100, "the record of acknowledged messages"),
    PROCESS_TRUNCATED(DISK, 500, "the processing of truncated messages"),
    CHECK_REBUILD(URGENT, 1_000, "the check of a rebuild"),
    COMPARE_LOGS(BULK, 1_000, "the comparison of commit logs"),
    FIND_BACKLOG(BULK, 2_000, 50, "the search for the backlog"),
    DATE_COPIED_FILES(BULK, 2_000, "the dating of copied files"),
    REMOVE_SAVED_RANGES(BULK, 3_600_000, "the removal of expired saved ranges"),
    ALIGN_LOG(DISK, "the alignment of the commit log"),
    SYNC_LOG(DISK, "the sync of the commit log for consumer offsets"),
    SERVE_LOG(DISK, "a request for the commit log"),
    SERVE_RESENDS(DISK, "a request to resend messages"),
    EXIT_FOR_REBUILD(DISK, "the exit for a rebuild"),

    // Queues and the positions in them.
    COMPARE_QUEUES(DISK, 250, "the comparison of queues"),
    COMPARE_COMPACTED(DISK, 500, "the comparison of compaction logs"),
    CHECKPOINT_QUEUES(DISK, 10_000, "the checkpoint of queues"),
    SAMPLE_POSITIONS(DISK, 100, "the record of the services' positions"),
    HOLD_FILES(DISK, 1_000, "the search for pending messages"),
    FIND_UNCONSUMED(BULK, 1_000, 20, "the search for unconsumed messages"),
    /** Its steps run on the thread of RocketMQ's cleaner. */
    RECLAIM_SPACE(DISK, 500, "the deletion of expired files from a full disk"),
    COMPARE_ENTRIES(BULK, 5_000, 20, "the comparison of queue entries"),
    /** Its steps run on RocketMQ's threads for compaction, whose number users configure. */
    COMPACT(BULK, 1_000, "the compaction"),
    INDEX_KEYS(BULK, 1_000, 1, "the indexing of keys"),
    SERVE_QUEUES(DISK, "a request for queues"),

    // Broker metadata.
    COPY_STORED_TABLE(DISK, 200, "the replication of a table"),
    COPY_MEMORY_TABLE(NETWORK, 200, "the replication of a table"),
    COPY_OFFSETS(DISK, 200, "the replication of consumer offsets"),
    COPY_TIMER_METRICS(DISK, 10_000, "the replication of timer metrics"),
    SERVE_STORED_TABLE(DISK, 250, "the check for changes"),
    SERVE_MEMORY_TABLE(NETWORK, 250, "the check for changes"),
    SERVE_OFFSETS(NETWORK, 250, "the search for changed consumer offsets"),
    FLUSH_TABLES(DISK, 250, "the flush of broker metadata"),
    DECODE_METADATA(NETWORK, "a response with broker metadata"),
    FETCH_TOPICS(DISK, "the fetch of single topics"),
    SERVE_PARKED(NETWORK, "a slave's request that has waited for the promotion"),
    RESTORE_OFFSETS(DISK, "a request to restore consumer offsets"),
    INSTALL_SUBSCRIPTIONS(NETWORK, "the installation of Lite subscriptions"),
    SYNC_SMALL_FILES(DISK, 1_000, "the backup of the store's metadata files"),

    // Health.
    SAMPLE_HEALTH(NETWORK, 250, "the health check"),
    SCAN_DELIVERIES(DISK, 1_000, "the check of deliveries"),
    CHECK_ADDRESS(NETWORK, "the check of an address"),
    COLLECT_DIAGNOSTICS(BULK, "the collection of a support bundle"),

    // The start.
    WARM_UP(BULK, "the warm-up"),
    MAKE_CERTIFICATE(BULK, "the creation of a TLS certificate");

    private final Lane lane;
    private final long periodMs;
    private final int restPerWork;
    private final String activity;
    private final String threadName =
            "mqagent-" + name().toLowerCase(Locale.ROOT).replace('_', '-');

    JobKind(Lane lane, String activity) {
        this(lane, 0, activity);
    }

    JobKind(Lane lane, long periodMs, String activity) {
        this(lane, periodMs, 0, activity);
    }

    /**
     * @param periodMs the pause between two rounds, unless the job chooses each one; also the longest pause after a failure
     * @param restPerWork a pause is at least this many times as long as the round before it
     * @param activity names the work in the log
     */
    JobKind(Lane lane, long periodMs, int restPerWork, String activity) {
        this.lane = lane;
        this.periodMs = periodMs;
        this.restPerWork = restPerWork;
        this.activity = activity;
    }

    public long periodMs() {
        return periodMs;
    }

    int restPerWork() {
        return restPerWork;
    }

    String activity() {
        return activity;
    }

    /** Runs the task once, concurrently with others of its kind, and logs its failure. Does not block. */
    @Override
    public void execute(Runnable task) {
        lane.run(threadName, () -> runLogged(task));
    }

    /** A cancellation of the result prevents the task, unless it is due already. */
    public Future<?> executeAfter(long delayMs, Runnable task) {
        return Scheduler.schedule(delayMs, () -> execute(task));
    }

    /** Runs each task this much later. */
    public Executor after(long delayMs) {
        return task -> executeAfter(delayMs, task);
    }

    /** See {@link Lane#runInTurn}. */
    void executeInTurn(Runnable round) {
        lane.runInTurn(threadName, () -> runLogged(round));
    }

    void runLogged(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error e) {
            Scheduler.log().warn(activity + " failed", e);
        }
    }
}
