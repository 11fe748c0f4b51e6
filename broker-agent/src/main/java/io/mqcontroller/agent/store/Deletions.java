package io.mqcontroller.agent.store;

import io.mqcontroller.agent.store.Deletion.Subject;
import io.mqcontroller.agent.store.DeletionJournal.Block;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps the latest deletion of each consume queue, which tells a deleted queue from one that a damaged replica lacks. Slaves get the
 * records with the states of the master's queues.
 *
 * <p>A change survives a kill on return, and a power cut after {@link #sync}. For any thread; lookups do not block.
 */
@NullMarked
public final class Deletions {
    private static final int MAX_RECORDS = 100_000;

    private final DeletionJournal journal;
    private final LongSupplier logEnd;
    private final int maxRecords;
    private final Map<Subject, Numbered> records = new ConcurrentHashMap<>();
    private final NavigableMap<Long, Deletion> changes = new TreeMap<>();
    private long lastNumber;
    private long appended;
    private boolean unsynced;
    /** Whether the files may end in a torn block, or lack a change. */
    private boolean needsRewrite = true;

    private volatile long completeFrom = Long.MAX_VALUE;
    private volatile long highestPosition;

    private record Numbered(long number, long position) {}

    /**
     * Carries records to a slave.
     *
     * @param cursor the argument of {@link #since} for the next page
     * @param last whether no later change exists
     */
    public record Page(long cursor, boolean last, long completeFrom, List<Deletion> records) {}

    /** Reads the records in a store's directory. Nothing is written before the first {@link #sync}. */
    public Deletions(Path store, LongSupplier logEnd) throws IOException {
        this(store, logEnd, MAX_RECORDS);
    }

    Deletions(Path store, LongSupplier logEnd, int maxRecords) throws IOException {
        this.logEnd = logEnd;
        this.maxRecords = maxRecords;
        journal = new DeletionJournal(store);
        for (Block block : journal.read()) {
            block.records().forEach(this::apply);
            completeFrom = block.completeFrom();
        }
    }

    /** Records a deletion at the current end of the commit log. */
    public void record(Subject subject) {
        putAll(List.of(new Deletion(subject, logEnd.getAsLong())));
    }

    /** Withdraws the record of a deletion that was undone. */
    public void revoke(Subject subject) {
        putAll(List.of(new Deletion(subject, Deletion.NONE)));
    }

    public boolean isDeleted(Subject subject) {
        return position(subject) != Deletion.NONE;
    }

    /** The position of the latest deletion, or {@link Deletion#NONE}. */
    public long position(Subject subject) {
        Numbered found = records.get(subject);
        return found == null ? Deletion.NONE : found.position();
    }

    /** No record has a higher position. */
    public long highestPosition() {
        return highestPosition;
    }

    /**
     * Every deletion after this position has a record. Earlier ones may have happened under an older release or an unmodified master,
     * or their records may have made room for newer ones.
     */
    public long completeFrom() {
        return completeFrom;
    }

    public synchronized void setCompleteFrom(long position) {
        if (position != completeFrom) {
            completeFrom = position;
            append(List.of());
        }
    }

    /** Replaces the records of these subjects. */
    public synchronized void putAll(Collection<Deletion> deletions) {
        List<Deletion> changed = deletions.stream()
                .filter(deletion -> deletion.position() != position(deletion.subject()))
                .toList();
        if (!changed.isEmpty()) {
            changed.forEach(this::apply);
            append(changed);
        }
    }

    /** Moves all positions back to the end of a shortened commit log, or they would cover the next messages. */
    public synchronized void limitTo(long end) {
        if (highestPosition > end) {
            putAll(changes.values().stream()
                    .filter(deletion -> deletion.position() > end)
                    .map(deletion -> new Deletion(deletion.subject(), end))
                    .toList());
            highestPosition = end;
        }
        setCompleteFrom(Math.min(completeFrom, end));
    }

    /** @param cursor 0, or that of an earlier page of this object */
    public synchronized Page since(long cursor, int pageSize) {
        List<Deletion> page = new ArrayList<>();
        for (Map.Entry<Long, Deletion> change : changes.tailMap(cursor, false).entrySet()) {
            if (page.size() == pageSize) {
                return new Page(change.getKey() - 1, false, completeFrom, page);
            }
            page.add(change.getValue());
        }
        return new Page(lastNumber, true, completeFrom, page);
    }

    /** Blocks until all changes so far would survive a power cut. */
    public synchronized void sync() throws IOException {
        if (needsRewrite || appended > maxRecords) {
            needsRewrite = true;
            journal.replaceBy(new Block(completeFrom, changes.values()));
            appended = 0;
        } else if (unsynced) {
            needsRewrite = true;
            journal.sync();
        }
        needsRewrite = false;
        unsynced = false;
    }

    private void apply(Deletion deletion) {
        highestPosition = Math.max(highestPosition, deletion.position());
        Numbered before = records.put(deletion.subject(), new Numbered(++lastNumber, deletion.position()));
        if (before != null) {
            changes.remove(before.number());
        }
        changes.put(lastNumber, deletion);
        if (changes.size() > maxRecords) {
            Deletion oldest = changes.pollFirstEntry().getValue();
            completeFrom = Math.max(completeFrom, oldest.position());
            records.remove(oldest.subject());
        }
    }

    private void append(List<Deletion> changed) {
        try {
            if (!needsRewrite) {
                journal.append(new Block(completeFrom, changed));
                appended += Math.max(1, changed.size());
                unsynced = true;
            }
        } catch (IOException e) {
            // The deletion itself has happened. The next sync writes everything again, or reports the failure.
            needsRewrite = true;
        }
    }
}
