package io.mqcontroller.agent.rocketmq.tables;

import io.mqcontroller.agent.rocketmq.compat.AgentRequestAuthorization;
import io.mqcontroller.agent.rocketmq.peers.FirstRetries;
import io.mqcontroller.agent.rocketmq.peers.FollowerLoop;
import io.mqcontroller.agent.rocketmq.peers.Peer;
import io.mqcontroller.agent.rocketmq.peers.SpareThreads;
import io.mqcontroller.agent.runtime.AgentRequest;
import io.mqcontroller.agent.runtime.Clock;
import io.mqcontroller.agent.tables.EntryProtocol;
import io.mqcontroller.agent.tables.RoleTerm;
import io.mqcontroller.agent.tables.Table;
import io.mqcontroller.agent.tables.TableCursor;
import io.mqcontroller.agent.tables.TableReplica;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.jspecify.annotations.NullMarked;

/** Replicates one table from one master, in a loop of its own. From an older agent or an unmodified broker it copies the whole table. */
@NullMarked
final class TableFollower {
    private static final long RETRY_MS = 200;
    private static final long WHOLE_TABLE_PERIOD_MS = 10_000;

    private final TableReplica replica;
    private final MasterClient master;
    private final List<String> followed;
    private final RoleTerm term = new RoleTerm();
    private final TableCursor cursor;
    private final FollowerLoop loop;
    private final SyncFailures failures;
    private final FirstRetries logChecks = new FirstRetries();
    private final Throttle reverts = new Throttle(WHOLE_TABLE_PERIOD_MS);
    private final Throttle copies = new Throttle(1_000);
    private final ConcurrentLinkedQueue<CompletableFuture<Void>> waiting = new ConcurrentLinkedQueue<>();
    private volatile CompletableFuture<RemotingCommand> poll = new CompletableFuture<>();
    private volatile boolean copiesWhole;
    private volatile boolean knownToMaster = true;
    private volatile boolean complete;
    private volatile long currentUntil = -1;

    TableFollower(TableReplica replica, MasterClient master, List<String> followed) {
        this.replica = replica;
        this.master = master;
        this.followed = followed;
        cursor = new TableCursor(replica, term);
        failures = new SyncFailures(master.address(), Clock.monotonicMs());
        String name = replica.table().name();
        loop = new FollowerLoop(
                "mqagent-copy-" + name, "the replication of " + name + " from " + master.address(), RETRY_MS);
    }

    void start() {
        loop.start(this::round, failures::onFailure);
    }

    /** Nothing is changed after the return. */
    void end() {
        loop.end();
        term.end();
        poll.cancel(false);
        for (CompletableFuture<Void> done : waiting) {
            done.cancel(false);
        }
    }

    /** Whether the table was once equal to this master's. */
    boolean complete() {
        return complete;
    }

    boolean copiesWhole() {
        return copiesWhole;
    }

    boolean isKnownToMaster() {
        return knownToMaster;
    }

    SyncFailures failures() {
        return failures;
    }

    /** The table is at least as new as the messages before this position of the commit log. */
    long currentUntil() {
        return currentUntil;
    }

    /** Whether the entry exists, and cannot have been deleted and created again while this slave was away. */
    boolean hasKept(String key) {
        return replica.isStored(key) && !cursor.hasMissed(key);
    }

    /** Completes when the table has what the master has recorded by now. */
    CompletableFuture<Void> refresh() {
        CompletableFuture<Void> done = new CompletableFuture<>();
        waiting.add(done);
        poll.cancel(false);
        loop.wake();
        if (loop.isEnded()) {
            done.cancel(false);
        }
        return done;
    }

    /** Makes a follower that copies whole tables do so soon. */
    void onMasterChanged() {
        if (copiesWhole) {
            loop.wake();
        }
    }

    void takeUnstamped(Map<String, String> entries) throws IOException {
        replica.takeUnstamped(entries.keySet(), entries, term);
    }

    private long round() throws Exception {
        if (cursor.hasNewer() && !master.isReplicating()) {
            // A store with another history must not give its entries to the group.
            return logChecks.nextPauseMs(RETRY_MS);
        }
        poll = new CompletableFuture<>();
        waiting.removeIf(CompletableFuture::isDone);
        List<CompletableFuture<Void>> served = List.copyOf(waiting);
        long logEnd = master.isReplicating() ? master.broker().getMessageStore().getMaxPhyOffset() : -1;
        RemotingCommand response;
        try {
            response =
                    call(cursor.request(master.broker().getBrokerConfig().getBrokerId(), followed, served.isEmpty()));
        } catch (CancellationException abandoned) {
            return 0;
        }
        copiesWhole = AgentRequestAuthorization.mayLackAgent(response.getCode());
        knownToMaster = !copiesWhole && response.getCode() != ResponseCode.QUERY_NOT_FOUND;
        long pauseMs = WHOLE_TABLE_PERIOD_MS;
        if (copiesWhole) {
            if (!copies.run(!served.isEmpty(), this::copyWhole)) {
                failures.onSuccess(Clock.monotonicMs() + copies.dueInMs());
                return copies.dueInMs();
            }
        } else if (knownToMaster) {
            if (!cursor.take(EntryProtocol.Page.parse(Peer.bodyOf(master.address(), response)))) {
                return 0;
            }
            if (complete) {
                reverts.run(false, () -> replica.revertLocalChanges(term));
            }
            pauseMs = 0;
        } else if (replica.table().storage() == Table.Storage.MEMORY) {
            copyWhole();
        }
        failures.onSuccess(Clock.monotonicMs() + pauseMs);
        currentUntil = logEnd;
        complete = true;
        served.forEach(done -> done.complete(null));
        return pauseMs;
    }

    private RemotingCommand call(EntryProtocol.Request request) throws Exception {
        term.requireCurrent();
        if (!request.waits()) {
            return master.call(AgentRequest.TABLE_ENTRIES, request.toBytes());
        }
        CompletableFuture<RemotingCommand> response = poll;
        // On another thread, so that this one can abandon the request.
        SpareThreads.runHereIfNeeded("mqagent-poll-table", () -> {
            try {
                response.complete(master.call(AgentRequest.TABLE_ENTRIES, request.toBytes()));
            } catch (IOException | InterruptedException | RuntimeException e) {
                response.completeExceptionally(e);
            }
        });
        return response.get();
    }

    private void copyWhole() throws Exception {
        if (replica.table() instanceof StockTable<?> table) {
            long asOf = replica.number();
            Optional<Map<String, String>> theirs = table.fetchEncoded(master);
            if (theirs.isPresent()) {
                replica.takeAllUnstamped(theirs.get(), asOf, term);
            }
        } else {
            // This master cannot report changes, so the entries of an earlier one would go stale.
            replica.takeAllUnstamped(Map.of(), replica.number(), term);
        }
    }
}
