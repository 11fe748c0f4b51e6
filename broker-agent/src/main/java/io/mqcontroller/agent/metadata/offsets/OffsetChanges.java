package io.mqcontroller.agent.metadata.offsets;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Tracks the order in which a broker's consumer offsets change, so that a slave can be sent the new ones and nothing
 * else. RocketMQ keeps no such order, and has many ways to change an offset; so the table is compared with what it was
 * at the last question.
 */
public final class OffsetChanges {
    private static final int QUEUE_BYTES = 8;

    private final Supplier<? extends Map<String, ? extends Map<Integer, Long>>> table;
    private final LongSupplier histories;
    private final int maxPageBytes;
    private final int maxGone;

    private final Map<String, Known> known = new HashMap<>();
    private final NavigableMap<Long, String> order = new TreeMap<>();
    private Revision newest;
    /** Pairs that are known and not in the table any more: their end is a change that slaves have to hear of. */
    private int gone;

    /**
     * A page of changes, in their order.
     *
     * @param changed topic@group to the offsets of all its queues; without queues: the pair is gone
     * @param complete whether these are all up to now
     */
    public record Page(Revision revision, Map<String, Map<Integer, Long>> changed, boolean complete) {}

    /**
     * The offsets of one pair; arrays, for there may be a million. In the order in which the table goes through them.
     */
    private record Known(int[] queues, long[] offsets, long revision) {
        static Known of(Map<Integer, Long> queues, long revision) {
            Map<Integer, Long> copy = new LinkedHashMap<>(queues);
            return new Known(
                    copy.keySet().stream().mapToInt(Integer::intValue).toArray(),
                    copy.values().stream().mapToLong(Long::longValue).toArray(),
                    revision);
        }

        boolean isGone() {
            return queues.length == 0;
        }

        Map<Integer, Long> toMap() {
            Map<Integer, Long> map = new HashMap<>();
            for (int i = 0; i < queues.length; i++) {
                map.put(queues[i], offsets[i]);
            }
            return map;
        }
    }

    /**
     * Compares a pair's offsets with the known ones. One object serves all pairs, as each look goes through all of
     * them.
     */
    private static final class Comparison implements BiConsumer<Integer, Long> {
        private Known known;
        private int at;
        private boolean same;

        boolean isSame(Known before, Map<Integer, Long> now) {
            known = before;
            at = 0;
            same = true;
            now.forEach(this);
            return same && at == before.queues().length;
        }

        @Override
        public void accept(Integer queue, Long offset) {
            same = same && at < known.queues().length && known.queues()[at] == queue && known.offsets()[at] == offset;
            at++;
        }
    }

    /**
     * @param table topic@group to offsets by queue; may be changed at any time
     * @param histories draws numbers that no other master has had
     * @param maxPageBytes limit of a page of changes
     * @param maxGone after so many pairs that are gone from the table a new history begins
     */
    public OffsetChanges(
            Supplier<? extends Map<String, ? extends Map<Integer, Long>>> table,
            LongSupplier histories,
            int maxPageBytes,
            int maxGone) {
        this.table = table;
        this.histories = histories;
        this.maxPageBytes = maxPageBytes;
        this.maxGone = maxGone;
        beginHistory();
    }

    /** Makes each slave fetch all offsets again. */
    synchronized void beginHistory() {
        known.clear();
        order.clear();
        gone = 0;
        long history;
        do {
            history = histories.getAsLong();
        } while (history == Revision.NONE.history());
        newest = new Revision(history, 0);
    }

    /** What has changed after that revision; everything if it is not of this history. */
    public synchronized Page since(Revision asked) {
        Page page = read(asked);
        if (!page.complete()) {
            return page;
        }
        // A slave that is told that this is all must get all that was committed before its question.
        look();
        return read(asked);
    }

    private Page read(Revision asked) {
        boolean ours = asked.history() == newest.history() && asked.number() <= newest.number();
        Map<String, Map<Integer, Long>> changed = new LinkedHashMap<>();
        long last = 0;
        int bytes = 0;
        for (Map.Entry<Long, String> change :
                order.tailMap(ours ? asked.number() : 0, false).entrySet()) {
            if (bytes >= maxPageBytes) {
                return new Page(new Revision(newest.history(), last), changed, false);
            }
            Map<Integer, Long> queues = known.get(change.getValue()).toMap();
            changed.put(change.getValue(), queues);
            bytes += change.getValue().length() + QUEUE_BYTES * queues.size();
            last = change.getKey();
        }
        return new Page(newest, changed, true);
    }

    private void look() {
        if (gone > maxGone) {
            beginHistory();
        }
        Map<String, ? extends Map<Integer, Long>> now = table.get();
        Comparison comparison = new Comparison();
        now.forEach((key, queues) -> {
            Known before = known.get(key);
            if (before == null ? !queues.isEmpty() : !comparison.isSame(before, queues)) {
                note(key, queues);
            }
        });
        List<String> ended = new ArrayList<>();
        known.forEach((key, before) -> {
            if (!before.isGone() && !now.containsKey(key)) {
                ended.add(key);
            }
        });
        ended.forEach(key -> note(key, Map.of()));
    }

    private void note(String key, Map<Integer, Long> queues) {
        newest = new Revision(newest.history(), newest.number() + 1);
        Known now = Known.of(queues, newest.number());
        Known before = known.put(key, now);
        if (before != null) {
            order.remove(before.revision());
            gone -= before.isGone() ? 1 : 0;
        }
        gone += now.isGone() ? 1 : 0;
        order.put(newest.number(), key);
    }
}
