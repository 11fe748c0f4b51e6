package io.mqcontroller.agent.log;

import io.mqcontroller.agent.config.AgentStoreConfig;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.topic.TopicValidator;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.queue.ConsumeQueueInterface;
import org.apache.rocketmq.store.queue.CqUnit;

/**
 * Finds the file of the commit log in which the oldest message lies that is neither consumed nor expired. A replica whose log
 * begins later would make consumers skip messages. A topic without a consumer group counts as unconsumed.
 */
public final class Backlog {
    /** Enough of a message to hold its store time, with IPv6 addresses too. */
    private static final int HEADER_BYTES = 80;

    private final DefaultMessageStore store;
    private final Progress progress;

    /** How far the messages have been consumed. */
    public interface Progress {
        /** The next offset to consume by {@code topic@group} and queue. */
        Map<String, ? extends Map<Integer, Long>> consumers();

        /** The next offset to deliver by delay level, which is the id of its queue plus 1. */
        Map<Integer, Long> delayLevels();

        /** From this offset on, the commit log does not expire, because its messages may be pending or unconsumed. */
        long heldFrom();

        static Progress of(BrokerController broker, LongSupplier heldFrom) {
            return new Progress() {
                @Override
                public long heldFrom() {
                    return heldFrom.getAsLong();
                }

                @Override
                public Map<String, ? extends Map<Integer, Long>> consumers() {
                    return broker.getConsumerOffsetManager().getOffsetTable();
                }

                @Override
                public Map<Integer, Long> delayLevels() {
                    return broker.getScheduleMessageService().getOffsetTable();
                }
            };
        }
    }

    public Backlog(DefaultMessageStore store, Progress progress) {
        this.store = store;
        this.progress = progress;
    }

    /** Returns the offset at which that file begins. Reads one entry of each queue with a backlog, so it may take long. */
    long find(long nowWallMs) {
        long fileBytes = store.getMessageStoreConfig().getMappedFileSizeCommitLog();
        long lastFile = store.getMaxPhyOffset() / fileBytes * fileBytes;
        long unexpired = firstUnexpiredFile(fileBytes, lastFile, nowWallMs);
        if (unexpired >= lastFile) {
            return unexpired;
        }
        Map<String, List<Map<Integer, Long>>> groupsByTopic = groupsByTopic();
        long oldest = lastFile;
        for (Map<Integer, ConsumeQueueInterface> topic :
                store.getConsumeQueueTable().values()) {
            for (ConsumeQueueInterface queue : topic.values()) {
                oldest = Math.min(oldest, oldestUnconsumed(queue, groupsByTopic, unexpired));
                if (oldest < unexpired + fileBytes) {
                    return unexpired;
                }
            }
        }
        return oldest / fileBytes * fileBytes;
    }

    /** Replicas delete expired files at different times, so what has expired must not count as missing. */
    private long firstUnexpiredFile(long fileBytes, long lastFile, long nowWallMs) {
        long expiredBeforeMs = nowWallMs - AgentStoreConfig.retentionOf(store).toMillis();
        long file = Math.max(0, store.getMinPhyOffset());
        while (file < lastFile && file + fileBytes <= progress.heldFrom()) {
            long nextBeganMs = store.getCommitLog().pickupStoreTimestamp(file + fileBytes, HEADER_BYTES);
            if (nextBeganMs < 0 || nextBeganMs >= expiredBeforeMs) {
                break;
            }
            file += fileBytes;
        }
        return file;
    }

    private Map<String, List<Map<Integer, Long>>> groupsByTopic() {
        Map<String, List<Map<Integer, Long>>> groups = new HashMap<>();
        progress.consumers()
                .forEach((key, offsets) -> groups.computeIfAbsent(
                                key.substring(0, Math.max(0, key.indexOf('@'))), topic -> new ArrayList<>(1))
                        .add(offsets));
        return groups;
    }

    /** The offset in the commit log, not before {@code unexpired}; {@code Long.MAX_VALUE} if nothing there is unconsumed. */
    private long oldestUnconsumed(
            ConsumeQueueInterface queue, Map<String, List<Map<Integer, Long>>> groupsByTopic, long unexpired) {
        long low = Math.max(queue.getMinOffsetInQueue(), consumed(queue, groupsByTopic));
        long high = queue.getMaxOffsetInQueue();
        long oldest = Long.MAX_VALUE;
        // The first probe is the usual answer; only a backlog that reaches into expired files is searched.
        for (long probe = low; low < high; probe = (low + high) >>> 1) {
            CqUnit entry = queue.get(probe);
            if (entry == null || entry.getPos() < unexpired) {
                low = probe + 1;
            } else {
                oldest = entry.getPos();
                high = probe;
            }
        }
        return oldest;
    }

    private long consumed(ConsumeQueueInterface queue, Map<String, List<Map<Integer, Long>>> groupsByTopic) {
        if (queue.getTopic().equals(TopicValidator.RMQ_SYS_SCHEDULE_TOPIC)) {
            return progress.delayLevels().getOrDefault(queue.getQueueId() + 1, 0L);
        }
        return groupsByTopic.getOrDefault(queue.getTopic(), List.of()).stream()
                .mapToLong(offsets -> offsets.getOrDefault(queue.getQueueId(), 0L))
                .min()
                .orElse(0);
    }
}
