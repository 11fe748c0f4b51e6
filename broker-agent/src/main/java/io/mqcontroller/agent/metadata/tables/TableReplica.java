package io.mqcontroller.agent.metadata.tables;

import io.mqcontroller.agent.metadata.RoleTerm;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps one table of a broker, its ledger and its journal in agreement, as master and as slave. For any thread.
 *
 * <p>A table can lose entries only while its broker is down. So a replica is <em>unverified</em> from its start until it has been compared
 * with another. An unverified master takes the entries for which a slave has a higher stamp. A verified master takes none: they would be
 * unconfirmed changes of an earlier master.
 */
@NullMarked
public final class TableReplica {
    private final Table<?> table;
    private final TableWatch<?> watch;
    private final Journal journal;
    private final TableLedger ledger = new TableLedger();
    private final Set<String> unjournaled = new HashSet<>();
    /** The changes that the table's file may lack. */
    private final Map<String, TableEntry> unflushed = new HashMap<>();
    /** The keys that the journal had at the start, and the table lacked. */
    private final Set<String> lost = new HashSet<>();

    private final Set<String> stored = ConcurrentHashMap.newKeySet();
    private volatile boolean verified;

    /** Reads the journal in this directory, and applies the changes that the loaded table lacks. */
    public TableReplica(Table<?> table, Path directory) throws IOException {
        this(table, new TableJournal(directory.resolve(table.name() + ".journal")));
    }

    public TableReplica(Table<?> table, Journal journal) throws IOException {
        this.table = table;
        watch = new TableWatch<>(table);
        this.journal = journal;
        verified = table.storage() == Table.Storage.MEMORY;
        if (!verified) {
            Map<String, Journal.Line> lines = journal.read();
            for (String key : watch.checkAll()) {
                stored.add(key);
                if (!lines.containsKey(key)) {
                    ledger.put(new TableEntry(key, watch.value(key), TableEntry.UNSTAMPED));
                }
            }
            lines.values().forEach(this::recover);
        }
    }

    private void recover(Journal.Line line) {
        String key = line.entry().key();
        String value = watch.value(key);
        if (line.redo()) {
            apply(line.entry());
        } else if (TableEntry.hash(value) == line.hash()) {
            ledger.put(new TableEntry(key, value, line.entry().stamp()));
        } else if (value == null) {
            lost.add(key);
        } else {
            // The file is stale, or was changed without the agent. A replica that still has the recorded version wins.
            ledger.put(new TableEntry(
                    key, value, Math.max(TableEntry.UNSTAMPED, line.entry().stamp() - 1)));
        }
    }

    public Table<?> table() {
        return table;
    }

    /** Whether the table would have this key after a power cut. Does not block. */
    public boolean isStored(String key) {
        return stored.contains(key);
    }

    public boolean isVerified() {
        return verified;
    }

    void markVerified() {
        verified = true;
    }

    public synchronized long number() {
        return ledger.number();
    }

    /** Stamps the entries that a new master has found, so that its slaves can give them back. */
    synchronized void inherit() {
        ledger.all().stream()
                .filter(entry -> entry.stamp() == TableEntry.UNSTAMPED)
                .toList()
                .forEach(entry -> note(new TableEntry(entry.key(), entry.value(), TableEntry.INHERITED)));
    }

    /** @param deliberate whether an operator made the changes; a lost entry that a client creates again has only default values */
    synchronized void recordAll(long epoch, boolean deliberate) {
        watch.checkAll().forEach(key -> stamp(key, epoch, deliberate));
        unjournaled.addAll(ledger.prune());
    }

    synchronized void record(String key, long epoch) {
        if (watch.check(key)) {
            stamp(key, epoch, false);
        }
    }

    private void stamp(String key, long epoch, boolean deliberate) {
        boolean substitute = lost.remove(key) && !deliberate && !verified;
        note(new TableEntry(key, watch.value(key), substitute ? TableEntry.INHERITED : ledger.nextStamp(epoch)));
    }

    synchronized EntryProtocol.Page page(long history, EntryProtocol.Request request) {
        return ledger.page(history, request, !verified);
    }

    /** Takes a slave's newer entries into an unverified master's table, and returns how many. */
    synchronized int restore(List<TableEntry> offered, RoleTerm term) {
        long prunedStamp = ledger.prunedStamp();
        int restored = 0;
        for (TableEntry entry : offered) {
            long own = ledger.get(entry.key()).stamp();
            boolean unknown = own == TableEntry.UNSTAMPED && !lost.contains(entry.key());
            if (!verified && entry.stamp() > (unknown ? prunedStamp : own)) {
                term.change(() -> apply(entry));
                restored++;
            }
        }
        return restored;
    }

    synchronized List<Long> digests() {
        return ledger.digests();
    }

    /** The entries that a page sets or drops. */
    synchronized Collection<TableEntry> changesOf(EntryProtocol.Page page) {
        Map<String, TableEntry> changes = new LinkedHashMap<>();
        page.entries().forEach(entry -> changes.put(entry.key(), entry));
        for (int bucket : page.buckets()) {
            ledger.inBucket(bucket).forEach(own -> changes.putIfAbsent(own.key(), TableLedger.unknown(own.key())));
        }
        changes.values().removeIf(entry -> entry.equals(ledger.get(entry.key())));
        return changes.values();
    }

    synchronized TableEntry entry(String key) {
        return ledger.get(key);
    }

    /** Applies a master's changes. Durable on return. */
    synchronized void take(Collection<TableEntry> changes, RoleTerm term) throws IOException {
        changes.forEach(entry -> term.change(() -> apply(entry)));
        sync();
    }

    /**
     * Applies the whole table of a master that has no stamps. Durable on return.
     *
     * @param asOf the {@link #number} before the table was requested; entries that were taken since then stay
     */
    public synchronized void takeAllUnstamped(Map<String, String> theirs, long asOf, RoleTerm term) throws IOException {
        Set<String> keys = new LinkedHashSet<>(theirs.keySet());
        ledger.all().forEach(own -> keys.add(own.key()));
        ledger.after(asOf).forEach(newer -> keys.remove(newer.key()));
        unjournaled.addAll(ledger.prune());
        takeUnstamped(keys, theirs, term);
        revertLocalChanges(term);
        verified = true;
    }

    /** Applies these keys of a master that has no stamps. Durable on return. */
    public synchronized void takeUnstamped(Set<String> keys, Map<String, String> theirs, RoleTerm term)
            throws IOException {
        take(
                keys.stream()
                        .map(ledger::get)
                        .filter(own -> !Objects.equals(own.value(), theirs.get(own.key())))
                        .map(own -> new TableEntry(
                                own.key(),
                                theirs.get(own.key()),
                                own.stamp() == TableEntry.UNSTAMPED ? TableEntry.UNSTAMPED : own.stamp() + 1))
                        .toList(),
                term);
    }

    /** Undoes what was changed on a slave directly. */
    public synchronized void revertLocalChanges(RoleTerm term) throws IOException {
        term.requireCurrent();
        List<String> changed = watch.checkAll();
        try {
            take(changed.stream().map(ledger::get).toList(), term);
        } catch (RuntimeException e) {
            // After a promotion these are the master's changes, which the next check has to find again.
            changed.forEach(watch::invalidate);
            throw e;
        }
    }

    private void apply(TableEntry entry) {
        watch.check(entry.key());
        String value = entry.value();
        if (!Objects.equals(value, watch.value(entry.key()))) {
            if (value == null) {
                table.remove(entry.key());
            } else {
                table.put(entry.key(), value);
            }
            watch.check(entry.key());
        }
        lost.remove(entry.key());
        note(entry);
    }

    private void note(TableEntry entry) {
        ledger.put(entry);
        stored.remove(entry.key());
        unjournaled.add(entry.key());
        if (table.storage() == Table.Storage.FILE) {
            unflushed.put(entry.key(), entry);
        }
    }

    /** Returns when all recorded changes would survive a power cut. */
    synchronized void sync() throws IOException {
        if (table.storage() != Table.Storage.MEMORY && !unjournaled.isEmpty()) {
            if (journal.needsRewrite(ledger.all().size())) {
                journal.rewrite(Stream.concat(ledger.all().stream().map(TableEntry::key), unflushed.keySet().stream())
                        .distinct()
                        .map(this::lineOf)
                        .toList());
            } else {
                journal.append(unjournaled.stream().map(this::lineOf).toList());
            }
            unjournaled.stream().filter(key -> watch.value(key) != null).forEach(stored::add);
        }
        unjournaled.clear();
    }

    private Journal.Line lineOf(String key) {
        TableEntry entry = ledger.get(key);
        boolean redo = unflushed.containsKey(key);
        return new Journal.Line(
                redo ? entry : new TableEntry(key, null, entry.stamp()), TableEntry.hash(watch.value(key)), redo);
    }

    public synchronized boolean needsFlush() {
        return !unflushed.isEmpty();
    }

    /** Rewrites the table's own file. Replication continues meanwhile. */
    public void flush() throws IOException {
        List<TableEntry> written;
        synchronized (this) {
            written = List.copyOf(unflushed.values());
        }
        table.flush();
        synchronized (this) {
            for (TableEntry entry : written) {
                if (unflushed.remove(entry.key(), entry)) {
                    unjournaled.add(entry.key());
                }
            }
            sync();
        }
    }
}
