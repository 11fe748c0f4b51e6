package io.mqcontroller.agent.queues.compaction;

import io.mqcontroller.agent.queues.QueueId;
import java.io.IOException;
import java.nio.file.Path;
import org.apache.rocketmq.common.UtilAll;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.kv.CompactionStore;

/** Builds a compaction log beside the one that it will replace. RocketMQ can neither truncate a log nor add to its start. */
final class DraftLog implements AutoCloseable {
    private final Path directory;
    private final CompactionStore home;
    private final OpenLog log;

    DraftLog(DefaultMessageStore store, Path directory, QueueId id) throws IOException {
        this.directory = directory;
        // It is never loaded, and starts no thread.
        home = new CompactionStore(store) {
            @Override
            public String getCompactionLogPath() {
                return directory.resolve("log").toString();
            }

            @Override
            public String getCompactionCqPath() {
                return directory.resolve("index").toString();
            }
        };
        log = new OpenLog(store, home, id);
    }

    OpenLog log() {
        return log;
    }

    CompactionStore home() {
        return home;
    }

    @Override
    public void close() {
        log.destroy();
        UtilAll.deleteFile(directory.toFile());
    }
}
