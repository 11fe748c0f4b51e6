package io.mqcontroller.agent.queues.recover;

import io.mqcontroller.agent.store.Segments;
import io.mqcontroller.shared.broker.StoreFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.store.config.MessageStoreConfig;
import org.jspecify.annotations.NullMarked;

/**
 * Deletes the files in front of a commit log that never got a message, because RocketMQ's recovery can take one for the end of the log.
 * Up to release 0.5.0, a slave kept its preallocated file when it restarted its replication.
 *
 * <p>Every start checks, because the proof is a {@link QueueCheckpoint} with messages, which the first start may not find. An intact log
 * costs one read.
 */
@NullMarked
public final class UnusedLogFiles {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");

    private UnusedLogFiles() {}

    /** For a store that is not loaded yet. */
    public static void delete(MessageStoreConfig config, Path checkpoint) throws IOException {
        Segments log =
                Segments.in(StoreFiles.of(MixAll.object2Properties(config)).commitLogs());
        for (Map.Entry<Long, Path> file : log.files().entrySet()) {
            long end = file.getKey() + config.getMappedFileSizeCommitLog();
            // A file that has lost its messages is empty too, and must not pass for an expired one.
            if (log.hasMessageAt(file.getKey())
                    || QueueCheckpoint.read(checkpoint)
                            .filter(queues -> queues.beginsAtOrAfter(end))
                            .isEmpty()) {
                return;
            }
            Files.delete(file.getValue());
            LOG.warn("agent: deleted {}, which lay in front of the commit log and had no messages", file.getValue());
        }
    }
}
