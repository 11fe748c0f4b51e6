package io.mqcontroller.agent.metadata.tables;

import io.mqcontroller.agent.jobs.Job;
import io.mqcontroller.agent.jobs.JobKind;
import io.mqcontroller.agent.metadata.CopyPace;
import io.mqcontroller.agent.runtime.Clock;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** Runs the replication of one table through the broker's roles. As master, it steps the table's feed in a job of its own. */
@NullMarked
public final class ReplicatedTable {
    private static final long STOP_WITHIN_MS = 5_000;

    /** A promotion ends this pause. */
    private static final long SLAVE_PAUSE_MS = 60_000;
    /** The first step reads the whole table, which a promotion does not need. A request or a change starts it sooner. */
    private static final long FIRST_STEP_MS = 250;

    private final TableReplica replica;
    private final TableFeed.Context context;
    private final Job job;
    private final CopyPace flushes = new CopyPace();
    private volatile Optional<TableFeed> feed = Optional.empty();

    ReplicatedTable(TableReplica replica, TableFeed.Context context) {
        this.replica = replica;
        this.context = context;
        job = new Job(isStored() ? JobKind.SERVE_STORED_TABLE : JobKind.SERVE_MEMORY_TABLE, "of " + name());
        job.start(this::serve);
    }

    private long serve() {
        Optional<TableFeed> now = feed;
        return now.isPresent() ? now.get().step() : SLAVE_PAUSE_MS;
    }

    /**
     * Completes when the in-sync slaves have these entries as they are now, with or without all-ack. Slaves that do not know the table are
     * not waited for. Fails if the broker is not master or loses the role, and after {@link TableFeed#CONFIRM_WITHIN_MS}. Does not block.
     */
    public CompletableFuture<Void> replicated(Collection<String> keys) {
        return asMaster(now -> now.replicated(List.copyOf(keys)));
    }

    <T> CompletableFuture<T> asMaster(Function<TableFeed, CompletableFuture<T>> call) {
        return feed.map(call)
                .orElseGet(() -> CompletableFuture.failedFuture(new IOException("this broker is not master")));
    }

    String name() {
        return replica.table().name();
    }

    /** Whether work on the table waits for the disk. */
    boolean isStored() {
        return replica.table().storage() != Table.Storage.MEMORY;
    }

    TableReplica replica() {
        return replica;
    }

    Optional<TableFeed> feed() {
        return feed;
    }

    void setMaster(boolean master) {
        feed.ifPresent(TableFeed::end);
        feed = master ? Optional.of(new TableFeed(replica, context, job::wake)) : Optional.empty();
        if (master) {
            job.wakeAfter(FIRST_STEP_MS);
        }
    }

    synchronized void flushIfDue() throws IOException {
        long beganMs = Clock.monotonicMs();
        if (!job.isEnded() && replica.needsFlush() && flushes.dueInMs(beganMs) == 0) {
            replica.flush();
            flushes.onCopied(beganMs, Clock.monotonicMs());
        }
    }

    /** Waits for all access to the table, because RocketMQ closes its databases next. */
    synchronized void close() throws IOException {
        if (job.isEnded()) {
            return;
        }
        setMaster(false);
        job.endAndWait(STOP_WITHIN_MS);
        if (replica.needsFlush()) {
            replica.flush();
        }
    }
}
