package io.mqcontroller.agent.metadata.tables;

import io.mqcontroller.agent.core.CommitRule;
import io.mqcontroller.agent.core.ledger.SlaveLedger;
import io.mqcontroller.agent.core.ledger.Standing;
import io.mqcontroller.agent.metadata.FollowedLog;
import io.mqcontroller.agent.metadata.SharedLedger;
import io.mqcontroller.agent.metadata.offsets.ChangesReply;
import io.mqcontroller.agent.metadata.offsets.ChangesRequest;
import io.mqcontroller.agent.metadata.offsets.OffsetChanges;
import io.mqcontroller.agent.metadata.offsets.OffsetFeed;
import io.mqcontroller.agent.metadata.offsets.Revision;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;

/**
 * Replicates a scratch table in memory. A broker runs only one side of that code until its role changes, and would link and interpret the
 * other while sends wait for a slave to join.
 */
@NullMarked
public final class TableWarmUp {
    /** Enough for the JVM to compile the loops over the digests. */
    private static final int JOINS = 20;

    private static final long SLAVE_ID = 2;
    private static final String NAME = "warmUp";

    private TableWarmUp() {}

    /** Returns whether the slave could join each time. */
    public static boolean run() throws IOException {
        Scratch table = new Scratch(new ConcurrentHashMap<>());
        // A table in memory never opens its journal.
        TableReplica master = new TableReplica(table, Path.of(NAME));
        TableReplica slave = new TableReplica(new Scratch(new ConcurrentHashMap<>()), Path.of(NAME));
        SharedLedger slaves = new SharedLedger(1, () -> new CommitRule(1, Set.of(1L), 1, 1), () -> 0, cause -> {});
        boolean joined = true;
        for (int i = 0; i < JOINS; i++) {
            table.put(NAME, Integer.toString(i));
            slaves.lead();
            TableFeed feed =
                    new TableFeed(master, new TableFeed.Context(slaves, () -> 1, () -> 1, text -> {}), () -> {});
            slaves.expect(Set.of(SLAVE_ID));
            slaves.settle();
            joined &= join(slaves, feed, slave) && slaves.mayWithhold();
            feed.end();
            slaves.resign();
        }
        OffsetFeed offsets = new OffsetFeed(() -> Map.of(NAME, Map.of(0, 1L)), () -> 1, slaves, () -> {});
        slaves.lead();
        CompletableFuture<OffsetChanges.Page> page =
                offsets.serve(new ChangesRequest(NAME, NAME, SLAVE_ID, Revision.NONE, 0, 0), OffsetFeed.Changes::page);
        offsets.step();
        ChangesReply.parse(new ChangesReply(page.join(), 0).toBytes());
        return joined;
    }

    /** The first request compares the tables, and the second confirms the result. */
    private static boolean join(SharedLedger slaves, TableFeed feed, TableReplica slave) throws IOException {
        feed.handOver(slaves.ask(SlaveLedger::beginHandOver));
        Loopback master = new Loopback(feed);
        TableFollower follower = new TableFollower(
                slave,
                master,
                new TableFollower.Slave(SLAVE_ID, List.of(NAME), master, () -> 0),
                () -> {},
                untilMs -> {});
        follower.step();
        feed.step();
        follower.step();
        follower.step();
        feed.step();
        follower.end();
        slaves.tell(ledger -> ledger.onOffsetsRequested(SLAVE_ID, ledger.handOver()));
        Standing standing = slaves.review(SLAVE_ID, slave, false);
        return standing.mayJoin() && standing.hasHandOver();
    }

    private record Loopback(TableFeed feed) implements TableFollower.Master, FollowedLog {
        @Override
        public CompletableFuture<TableFollower.Response> entries(EntryProtocol.Request request) {
            try {
                return feed.serve(EntryProtocol.Request.parse(request.toBytes()))
                        .thenApply(page -> new TableFollower.Response(TableFollower.Service.ENTRIES, page.toBytes()));
            } catch (IOException e) {
                return CompletableFuture.failedFuture(e);
            }
        }

        @Override
        public CompletableFuture<Optional<Map<String, String>>> wholeTable() {
            return CompletableFuture.completedFuture(Optional.empty());
        }

        @Override
        public int newestKnownEpoch() {
            return 0;
        }

        @Override
        public boolean isReplicating() {
            return true;
        }

        @Override
        public long end() {
            return 0;
        }
    }

    private record Scratch(Map<String, String> entries) implements Table<String> {
        @Override
        public String name() {
            return NAME;
        }

        @Override
        public Table.Storage storage() {
            return Table.Storage.MEMORY;
        }

        @Override
        public String encode(String value) {
            return value;
        }

        @Override
        public void put(String key, String value) {
            entries.put(key, value);
        }

        @Override
        public void remove(String key) {
            entries.remove(key);
        }
    }
}
