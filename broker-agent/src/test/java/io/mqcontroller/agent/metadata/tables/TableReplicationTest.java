package io.mqcontroller.agent.metadata.tables;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.core.CommitRule;
import io.mqcontroller.agent.core.ledger.Outcome;
import io.mqcontroller.agent.core.ledger.SlaveLedger;
import io.mqcontroller.agent.core.ledger.Standing;
import io.mqcontroller.agent.metadata.RoleTerm;
import io.mqcontroller.agent.metadata.SharedLedger;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@NullMarked
class TableReplicationTest {
    private static final long PATIENCE_MS = 60_000;

    private final Path directory;
    private final Set<Long> members = ConcurrentHashMap.newKeySet();
    private long nowMs;
    private final SharedLedger slaves =
            new SharedLedger(1, () -> new CommitRule(1, members, members.size(), 1), () -> nowMs, cause -> {});
    private final Node a;
    private final Node b;
    private final Node c;
    private long epoch;

    /** Stands for a broker with one table. */
    private final class Node implements Table<String> {
        final long id;
        final Map<String, String> memory = new ConcurrentHashMap<>();
        Map<String, String> file = Map.of();
        Table.Storage storage = Table.Storage.FILE;
        TableReplica replica;
        TableCursor cursor;

        Node(long id) throws IOException {
            this.id = id;
            restart();
        }

        private void restart() throws IOException {
            memory.clear();
            memory.putAll(file);
            replica = new TableReplica(this, directory.resolve("" + id));
            cursor = new TableCursor(replica, new RoleTerm());
        }

        Path journal() {
            return directory.resolve(id + "/t.journal");
        }

        TableFeed lead() {
            long own = ++epoch;
            slaves.lead();
            return new TableFeed(replica, new TableFeed.Context(slaves, () -> own, () -> own, warning -> {}), () -> {});
        }

        EntryProtocol.Page request(TableFeed master) throws IOException {
            slaves.tell(ledger -> ledger.onTablesFollowed(id, List.of("t")));
            CompletableFuture<EntryProtocol.Page> page = master.serve(EntryProtocol.Request.parse(
                    cursor.request(id, List.of("t"), false).toBytes()));
            master.step();
            return EntryProtocol.Page.parse(page.join().toBytes());
        }

        /** Returns how many entries were sent. */
        int follow(TableFeed master) throws IOException {
            store(master);
            int sent = 0;
            for (int round = 0; round < 100; round++) {
                EntryProtocol.Page page = request(master);
                sent += page.entries().size();
                if (cursor.take(page)) {
                    request(master);
                    return sent;
                }
            }
            throw new AssertionError("the slave does not catch up");
        }

        @Override
        public String name() {
            return "t";
        }

        @Override
        public Map<String, String> entries() {
            return memory;
        }

        @Override
        public String encode(String value) {
            return value;
        }

        @Override
        public void put(String key, String encoded) {
            memory.put(key, encoded);
        }

        @Override
        public void remove(String key) {
            memory.remove(key);
        }

        @Override
        public Table.Storage storage() {
            return storage;
        }

        @Override
        public void flush() {
            file = Map.copyOf(memory);
        }
    }

    enum Harm {
        NONE,
        LOST,
        STALE,
        TORN
    }

    TableReplicationTest(@TempDir Path directory) throws IOException {
        this.directory = directory;
        a = new Node(1);
        b = new Node(2);
        c = new Node(3);
    }

    private static void store(TableFeed master) {
        CompletableFuture<Long> stored = master.store();
        master.step();
        stored.join();
    }

    private CompletableFuture<Outcome> confirm(TableFeed master) {
        CompletableFuture<Outcome> outcome = PendingChange.begin(slaves, () -> List.of(master), PATIENCE_MS)
                .confirm(true, SlaveLedger.NO_MARK, true);
        master.step();
        return outcome;
    }

    private Standing review(long slave) {
        return slaves.review(slave, this, false);
    }

    @Test
    void onlyChangesAreSentAlsoByANewMasterAndAfterARestart() throws IOException {
        IntStream.range(0, 3_000).forEach(i -> a.put("k" + i, "v".repeat(1_000)));
        TableFeed first = a.lead();
        assertEquals(3_000, b.follow(first));
        c.follow(first);
        a.put("k1", "changed");
        a.remove("k2");
        assertEquals(2, b.follow(first));
        first.end();

        TableFeed second = b.lead();
        assertTrue(c.follow(second) < 50);
        assertEquals(a.memory, c.memory);
        c.replica.flush();
        c.restart();
        assertEquals(0, c.follow(second));
    }

    @Test
    void aChangeIsConfirmedWhenEveryMemberWouldHaveItAfterAKill() throws IOException {
        TableFeed master = a.lead();
        b.follow(master);
        c.follow(master);
        members.addAll(Set.of(1L, 2L, 3L));
        a.put("k", "v");
        CompletableFuture<Outcome> confirmed = confirm(master);
        b.follow(master);
        c.request(master);
        store(master);
        assertFalse(confirmed.isDone());
        c.follow(master);
        assertEquals(Outcome.CONFIRMED, confirmed.getNow(Outcome.MEMBER_LAGS));
        master.end();
        for (Node node : List.of(a, b, c)) {
            node.restart();
            assertEquals(Map.of("k", "v"), node.memory);
        }
    }

    @Test
    void aSlaveLagsFromTheFirstAwaitedChangeThatItLacksUntilItHasIt() throws IOException {
        TableFeed master = a.lead();
        b.follow(master);
        c.follow(master);
        members.addAll(Set.of(1L, 2L, 3L));
        a.put("k", "v");
        CompletableFuture<Outcome> abandoned = confirm(master);
        b.follow(master);
        nowMs += PATIENCE_MS;
        store(master);

        assertEquals(Outcome.MEMBER_LAGS, abandoned.getNow(Outcome.CONFIRMED));
        assertEquals(PATIENCE_MS, review(3).lagMs());
        assertEquals(0, review(2).lagMs());

        c.follow(master);
        store(master);
        assertEquals(0, review(3).lagMs());
    }

    @Test
    void aRemovedSlaveIsNotWaitedForAndCannotJoinWithoutTheChange() throws IOException {
        TableFeed master = a.lead();
        b.follow(master);
        members.addAll(Set.of(1L, 2L));
        a.put("k", "v");
        CompletableFuture<Void> confirmed = master.replicated(List.of("k"));
        master.step();
        assertFalse(confirmed.isDone());
        members.remove(2L);
        slaves.settle();
        assertTrue(confirmed.isDone() && !confirmed.isCompletedExceptionally());
        master.handOver(slaves.ask(SlaveLedger::beginHandOver));
        master.step();
        assertFalse(review(2).mayJoin() || review(2).hasHandOver());
        b.follow(master);
        slaves.tell(ledger -> ledger.onOffsetsRequested(2, ledger.handOver()));
        assertTrue(review(2).mayJoin() && review(2).hasHandOver());
    }

    @Test
    void aDemotedMasterConfirmsNothingAndItsChangeDoesNotReturn() throws IOException {
        a.put("kept", "v");
        TableFeed first = a.lead();
        b.follow(first);
        members.add(2L);
        a.put("new", "v");
        a.remove("kept");
        CompletableFuture<Outcome> confirmed = confirm(first);
        store(first);
        first.end();
        slaves.resign();
        assertEquals(Outcome.NOT_MASTER, confirmed.join());

        a.follow(b.lead());
        assertEquals(Map.of("kept", "v"), a.memory);
    }

    @ParameterizedTest
    @CsvSource({
        "LOST,NONE",
        "STALE,NONE",
        "NONE,LOST",
        "NONE,STALE",
        "NONE,TORN",
        "LOST,LOST",
        "STALE,STALE",
        "STALE,LOST",
        "LOST,TORN"
    })
    void aRestartedMasterGetsBackWhatItLost(Harm file, Harm journal) throws IOException {
        a.file = Map.of("old", "1", "changed", "1", "deleted", "1");
        Map<String, String> staleFile = a.file;
        a.restart();
        TableFeed first = a.lead();
        b.follow(first);
        byte[] staleJournal = Files.readAllBytes(a.journal());
        a.put("changed", "2");
        a.put("new", "2");
        a.remove("deleted");
        b.follow(first);
        a.replica.flush();
        first.end();

        a.file = file == Harm.LOST ? Map.of() : file == Harm.STALE ? staleFile : a.file;
        switch (journal) {
            case LOST -> Files.delete(a.journal());
            case STALE -> Files.write(a.journal(), staleJournal);
            case TORN ->
                Files.write(a.journal(), Arrays.copyOf(Files.readAllBytes(a.journal()), staleJournal.length + 20));
            case NONE -> {}
        }
        a.restart();
        b.restart();
        b.follow(a.lead());
        assertEquals(Map.of("old", "1", "changed", "2", "new", "2"), a.memory);
        assertEquals(a.memory, b.memory);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2 * TableLedger.KEPT_DELETIONS})
    void aSlaveThatWasAwayBringsNoDeletedEntryBack(int entries) throws IOException {
        TableFeed first = a.lead();
        a.put("early", "v");
        b.follow(first);
        a.remove("early");
        store(first);
        first.end();
        IntStream.range(0, entries).forEach(i -> a.put("k" + i, "v"));
        a.replica.recordAll(epoch, true);
        a.memory.clear();
        a.replica.recordAll(epoch, true);
        a.replica.flush();

        a.restart();
        b.follow(a.lead());
        assertEquals(Map.of(), b.memory);
        assertTrue(b.cursor.hasMissed("early"));
    }

    @Test
    void changesThatWereMadeWithoutTheAgentStay() throws IOException {
        a.put("changed", "1");
        a.put("deleted", "1");
        TableFeed first = a.lead();
        b.follow(first);
        first.end();
        for (Node node : List.of(a, b)) {
            node.replica.flush();
            node.file = Map.of("changed", "2");
            node.restart();
        }
        b.follow(a.lead());
        assertEquals(Map.of("changed", "2"), b.memory);
    }

    @Test
    void aWholeTableDoesNotUndoAnEntryThatWasFetchedLater() throws IOException {
        b.put("local", "v");
        long asOf = b.replica.number();
        b.replica.takeUnstamped(Set.of("new"), Map.of("new", "v"), new RoleTerm());
        b.replica.takeAllUnstamped(Map.of("old", "v"), asOf, new RoleTerm());
        assertEquals(Set.of("old", "new"), b.memory.keySet());
    }

    @Test
    void theJournalOfADatabaseHoldsNoPasswords() throws IOException {
        a.storage = Table.Storage.DATABASE;
        a.put("alice", "secret");
        store(a.lead());
        String journal = Files.readString(a.journal(), StandardCharsets.ISO_8859_1);
        assertTrue(journal.contains("alice"));
        assertFalse(journal.contains("secret"));
    }

    @Test
    void aTruncatedRequestIsRejected() {
        byte[] request = a.cursor.request(1, List.of("t"), true).toBytes();
        for (int length = 0; length < request.length; length += 7) {
            byte[] part = Arrays.copyOf(request, length);
            assertThrows(IOException.class, () -> EntryProtocol.Request.parse(part));
        }
    }
}
