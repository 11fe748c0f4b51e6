package io.mqcontroller.agent.rocketmq.tables;

import io.mqcontroller.agent.runtime.BrokerAgent;
import io.mqcontroller.agent.tables.TableFeed;
import io.mqcontroller.agent.tables.TableReplica;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/**
 * Runs the replication of one table through the broker's roles. Its futures complete on the table's thread. They fail if the broker is not
 * master or loses the role, and after {@link TableFeed#CONFIRM_WITHIN_MS}. Slaves that do not know the table are not waited for.
 */
@NullMarked
public final class ReplicatedTable {
    private static final long STOP_WITHIN_MS = 5_000;

    private final TableReplica replica;
    private final TableFeed.Context context;
    private final ScheduledThreadPoolExecutor thread;
    private final Throttle flushes = new Throttle(1_000);
    private volatile Optional<TableFeed> feed = Optional.empty();

    ReplicatedTable(TableReplica replica, TableFeed.Context context) {
        this.replica = replica;
        this.context = context;
        thread = new ScheduledThreadPoolExecutor(
                1, BrokerAgent.daemons("mqagent-serve-" + name()), new ThreadPoolExecutor.DiscardPolicy());
        thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        // Otherwise the first promotion would wait for it.
        thread.prestartCoreThread();
    }

    /** Completes when the in-sync slaves have the table as it is now, with or without all-ack. Does not block. */
    public CompletableFuture<Void> replicated() {
        return asMaster(now -> now.replicated(TableFeed.CONFIRM_WITHIN_MS));
    }

    /** The same for these entries only, which saves the check of the whole table. */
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

    TableReplica replica() {
        return replica;
    }

    Optional<TableFeed> feed() {
        return feed;
    }

    void setMaster(boolean master) {
        feed.ifPresent(TableFeed::end);
        feed = master ? Optional.of(new TableFeed(replica, context, thread)) : Optional.empty();
    }

    synchronized void flushIfDue() throws Exception {
        if (!thread.isShutdown() && replica.needsFlush()) {
            flushes.run(false, replica::flush);
        }
    }

    /** Waits for all access to the table, because RocketMQ closes its databases next. */
    synchronized void close() throws IOException, InterruptedException {
        if (thread.isShutdown()) {
            return;
        }
        setMaster(false);
        thread.shutdown();
        thread.awaitTermination(STOP_WITHIN_MS, TimeUnit.MILLISECONDS);
        if (replica.needsFlush()) {
            replica.flush();
        }
    }
}
