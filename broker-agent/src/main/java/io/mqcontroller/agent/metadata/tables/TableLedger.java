package io.mqcontroller.agent.metadata.tables;

import io.mqcontroller.agent.metadata.Follower;
import io.mqcontroller.agent.metadata.offsets.Revision;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps the newest version of each entry of a table, in the order of their changes. It also keeps a digest for each bucket of keys, so a
 * slave and a new master exchange only the buckets in which they differ. For one thread.
 */
@NullMarked
final class TableLedger {
    static final int KEPT_DELETIONS = 20_000;
    private static final int BUCKETS = 512;

    private final List<Map<String, Numbered>> buckets = new ArrayList<>();
    private final long[] digests = new long[BUCKETS];
    private final NavigableMap<Long, TableEntry> order = new TreeMap<>();
    private long number;
    private long prunedThrough;
    private long highestStamp;
    private int deletions;

    private record Numbered(TableEntry entry, long number) {}

    TableLedger() {
        for (int i = 0; i < BUCKETS; i++) {
            buckets.add(new HashMap<>());
        }
    }

    private static int bucketOf(String key) {
        return Math.floorMod(key.hashCode(), BUCKETS);
    }

    /** Counts the changes. */
    long number() {
        return number;
    }

    long nextStamp(long epoch) {
        return Math.max(highestStamp + 1, TableEntry.firstStampOf(epoch));
    }

    /** An unknown key is an unstamped deletion. */
    TableEntry get(String key) {
        Numbered found = buckets.get(bucketOf(key)).get(key);
        return found == null ? unknown(key) : found.entry();
    }

    static TableEntry unknown(String key) {
        return new TableEntry(key, null, TableEntry.UNSTAMPED);
    }

    Collection<TableEntry> after(long known) {
        return order.tailMap(known, false).values();
    }

    Collection<TableEntry> all() {
        return order.values();
    }

    /** An unstamped deletion forgets the key. */
    void put(TableEntry entry) {
        int bucket = bucketOf(entry.key());
        Numbered before = buckets.get(bucket).remove(entry.key());
        if (before != null) {
            order.remove(before.number());
            digests[bucket] -= before.entry().digest();
            deletions -= before.entry().value() == null ? 1 : 0;
        }
        if (entry.value() != null || entry.stamp() != TableEntry.UNSTAMPED) {
            order.put(++number, entry);
            buckets.get(bucket).put(entry.key(), new Numbered(entry, number));
            digests[bucket] += entry.digest();
            deletions += entry.value() == null ? 1 : 0;
            highestStamp = Math.max(highestStamp, entry.stamp());
        }
    }

    /** Forgets the oldest deletions once there are too many, and returns their keys. */
    List<String> prune() {
        if (deletions < 2 * KEPT_DELETIONS) {
            return List.of();
        }
        List<String> keys = deletions()
                .sorted(Comparator.comparingLong(TableEntry::stamp))
                .limit((long) deletions - KEPT_DELETIONS)
                .map(TableEntry::key)
                .toList();
        keys.forEach(key -> put(unknown(key)));
        // Slaves compare their digests again, and so forget the same.
        prunedThrough = ++number;
        return keys;
    }

    /** An unknown key with a stamp up to this one may have been deleted and pruned. */
    long prunedStamp() {
        return deletions < KEPT_DELETIONS / 2
                ? TableEntry.UNSTAMPED
                : deletions().mapToLong(TableEntry::stamp).min().orElseThrow();
    }

    private Stream<TableEntry> deletions() {
        return all().stream().filter(entry -> entry.value() == null);
    }

    List<Long> digests() {
        return Arrays.stream(digests).boxed().toList();
    }

    List<TableEntry> inBucket(int bucket) {
        return buckets.get(bucket).values().stream().map(Numbered::entry).toList();
    }

    EntryProtocol.Page page(long history, EntryProtocol.Request request, boolean wantsNewer) {
        if (request.digests().size() == BUCKETS) {
            return differences(history, request.digests(), wantsNewer);
        }
        if (request.known().history() != history || request.known().number() < prunedThrough) {
            return new EntryProtocol.Page(Revision.NONE, List.of(), List.of(), false, false);
        }
        List<TableEntry> entries = new ArrayList<>();
        int bytes = 0;
        for (Map.Entry<Long, TableEntry> change :
                order.tailMap(request.known().number(), false).entrySet()) {
            if (bytes >= Follower.PAGE_BYTES) {
                return new EntryProtocol.Page(
                        new Revision(history, change.getKey() - 1), List.of(), entries, false, false);
            }
            entries.add(change.getValue());
            bytes += change.getValue().size();
        }
        return new EntryProtocol.Page(new Revision(history, number), List.of(), entries, true, false);
    }

    private EntryProtocol.Page differences(long history, List<Long> theirs, boolean wantsNewer) {
        List<Integer> different = new ArrayList<>();
        List<TableEntry> entries = new ArrayList<>();
        int bytes = 0;
        for (int bucket = 0; bucket < BUCKETS; bucket++) {
            if (digests[bucket] != theirs.get(bucket)) {
                if (bytes >= Follower.PAGE_BYTES) {
                    return new EntryProtocol.Page(Revision.NONE, different, entries, false, wantsNewer);
                }
                different.add(bucket);
                for (TableEntry entry : inBucket(bucket)) {
                    entries.add(entry);
                    bytes += entry.size();
                }
            }
        }
        return new EntryProtocol.Page(new Revision(history, number), different, entries, true, wantsNewer);
    }
}
