package io.mqcontroller.agent.metadata.tables;

import io.mqcontroller.agent.metadata.MasterRequests;
import io.mqcontroller.agent.store.SyncedCopies;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.apache.rocketmq.common.ConfigManager;
import org.apache.rocketmq.remoting.protocol.DataVersion;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Adapts a table that RocketMQ rewrites as one file. Changes are made in memory, and the file follows in the background. */
@NullMarked
abstract class ConfigTable<V> implements StockTable<V> {
    private final String name;
    private final ConfigManager manager;
    private final SyncedCopies files;

    /** Identifies a value that RocketMQ replaces at each change, except for a few flags. */
    record Instance(Object value, int flags) {
        @Override
        @SuppressWarnings("ReferenceEquality") // RocketMQ's equals omits fields.
        public boolean equals(@Nullable Object other) {
            return other instanceof Instance that && value == that.value && flags == that.flags;
        }

        @Override
        public int hashCode() {
            return System.identityHashCode(value);
        }
    }

    ConfigTable(String name, ConfigManager manager, SyncedCopies files) {
        this.name = name;
        this.manager = manager;
        this.files = files;
    }

    /** Name servers and unmodified slaves notice a change only by the version. */
    static void advance(DataVersion version) {
        version.nextVersion(version.getStateVersion());
    }

    /** For a table that always has RocketMQ's own entries. */
    Optional<Map<String, V>> requireSome(@Nullable Map<String, V> theirs, MasterRequests master) {
        if (theirs == null || theirs.isEmpty()) {
            throw new CompletionException(
                    new IOException(master.address() + " returned no " + name + "; the local ones are kept"));
        }
        return Optional.of(theirs);
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public Table.Storage storage() {
        return Table.Storage.FILE;
    }

    @Override
    public void flush() throws IOException {
        // RocketMQ rewrites the file under this lock.
        synchronized (manager) {
            manager.persist();
            files.sync(Path.of(manager.configFilePath()));
        }
    }
}
