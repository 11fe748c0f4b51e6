package io.mqcontroller.agent.tables;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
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
    private static final long TIMEOUT_MS = 30_000;
    private static final String NAME = "warmUp";

    private TableWarmUp() {}

    /** Returns whether the slave could join each time. Blocks, and must not be called on {@code thread}. */
    public static boolean run(ScheduledExecutorService thread)
            throws IOException, InterruptedException, ExecutionException, TimeoutException {
        Scratch table = new Scratch(new ConcurrentHashMap<>());
        // A table in memory never opens its journal.
        TableReplica master = new TableReplica(table, Path.of(NAME));
        TableReplica slave = new TableReplica(new Scratch(new ConcurrentHashMap<>()), Path.of(NAME));
        SlaveRoster roster = new SlaveRoster(Set::of, () -> 0);
        roster.onRequest(SLAVE_ID, List.of(NAME));
        roster.onConnected(SLAVE_ID, slave);
        boolean joined = true;
        for (int i = 0; i < JOINS; i++) {
            table.put(NAME, Integer.toString(i));
            TableFeed feed = new TableFeed(master, new TableFeed.Context(roster, () -> 1, warning -> {}), thread);
            try {
                joined &= join(feed, new TableCursor(slave, new RoleTerm()));
            } finally {
                feed.end();
            }
        }
        OffsetChanges offsets =
                new OffsetChanges(() -> Map.of(NAME, Map.of(0, 1L)), () -> 1, TableLedger.PAGE_BYTES, 1);
        ChangesReply.parse(new ChangesReply(offsets.since(Revision.NONE), "", "", 0).toBytes());
        return joined;
    }

    /** The first request compares the tables, and the second confirms the result. */
    private static boolean join(TableFeed feed, TableCursor cursor)
            throws IOException, InterruptedException, ExecutionException, TimeoutException {
        feed.handOver();
        feed.recheck();
        for (int i = 0; i < 2; i++) {
            byte[] request = cursor.request(SLAVE_ID, List.of(NAME), false).toBytes();
            EntryProtocol.Page page =
                    feed.serve(EntryProtocol.Request.parse(request)).get(TIMEOUT_MS, TimeUnit.MILLISECONDS);
            cursor.take(EntryProtocol.Page.parse(page.toBytes()));
        }
        return feed.hasHandOver(SLAVE_ID);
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
