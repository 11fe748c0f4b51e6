package io.mqcontroller.agent.metadata.tables;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Finds the entries that the broker has changed in a table. RocketMQ has many ways to change one, and reports none. For one thread. */
@NullMarked
final class TableWatch<V> {
    private final Table<V> table;
    private final Map<String, Seen> seen = new HashMap<>();

    private record Seen(Object fingerprint, String encoded) {}

    TableWatch(Table<V> table) {
        this.table = table;
    }

    /** The serialized value at the last check; null: there was none. */
    @Nullable
    String value(String key) {
        Seen last = seen.get(key);
        return last == null ? null : last.encoded();
    }

    /** Returns the keys whose serialized values have changed since their last check. */
    List<String> checkAll() {
        List<String> changed = new ArrayList<>();
        Map<String, V> now = table.entries();
        now.forEach((key, value) -> {
            if (note(key, value)) {
                changed.add(key);
            }
        });
        seen.keySet().removeIf(key -> !now.containsKey(key) && changed.add(key));
        return changed;
    }

    boolean check(String key) {
        V value = table.get(key);
        return value == null ? seen.remove(key) != null : note(key, value);
    }

    /** Makes the next check report this key. */
    void invalidate(String key) {
        seen.put(key, new Seen(new Object(), ""));
    }

    private boolean note(String key, V value) {
        Seen before = seen.get(key);
        Object fingerprint = table.fingerprint(value);
        if (before != null && before.fingerprint().equals(fingerprint)) {
            return false;
        }
        String encoded = table.encode(value);
        seen.put(key, new Seen(fingerprint, encoded));
        return before == null || !before.encoded().equals(encoded);
    }
}
