package io.mqcontroller.agent.metadata.tables;

import java.io.IOException;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Adapts one of a broker's tables for replication. Entries are copied and compared in their serialized form. The broker may change the
 * table at any time. Calls of {@link #put} and {@link #remove} do not overlap; they must be quick, because a promotion waits for one.
 */
@NullMarked
public interface Table<V> {
    /** Says how a change survives a restart. */
    enum Storage {
        /** It does not, and the table has no journal. */
        MEMORY,
        /** The table syncs each change itself. Its journal holds no values. */
        DATABASE,
        /** The journal holds the change until {@link Table#flush} has rewritten the table's file. */
        FILE
    }

    /** Identifies the table between brokers and names its journal, so it never changes. */
    String name();

    /** The entries now; a live view will do. */
    Map<String, V> entries();

    /** To be overridden if {@link #entries} makes a copy. */
    default @Nullable V get(String key) {
        return entries().get(key);
    }

    String encode(V value);

    /** Adds or replaces an entry. */
    void put(String key, String encoded);

    /** May keep an entry that this broker needs for itself. */
    void remove(String key);

    /** Returns an object that equals an earlier one only if the value is unchanged. A large table avoids serialization here. */
    default Object fingerprint(V value) {
        return encode(value);
    }

    default Storage storage() {
        return Storage.MEMORY;
    }

    /** Writes and syncs the whole table. Runs in the background, concurrently with changes. */
    default void flush() throws IOException {}

    /** Called on a master that has taken back entries from a slave. */
    default void onRestored() {}
}
