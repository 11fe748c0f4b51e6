package io.mqcontroller.agent.truncated;

import io.mqcontroller.agent.log.LogRecord;
import io.mqcontroller.agent.log.MessageKind;
import io.mqcontroller.agent.log.TailOrigin;
import io.mqcontroller.proto.controller.SavedTailFile;
import io.mqcontroller.proto.controller.TruncatedTopic;
import io.mqcontroller.proto.controller.TruncationAck;
import io.mqcontroller.proto.controller.TruncationSummary;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.TreeMap;

/** Counts the messages of a saved tail. */
final class TailCount {
    private static final int REPORTED_TOPICS = 5;
    private static final int MAX_COUNTED_TOPICS = 50_000;

    private TailCount() {}

    static SavedTailFile of(Path directory) throws IOException {
        TailOrigin origin = TailOrigin.read(directory);
        TruncationSummary.Builder summary = TruncationSummary.newBuilder()
                .setFromOffset(origin.from())
                .setFirstEpoch(origin.firstEpoch())
                .setLastEpoch(origin.lastEpoch());
        Map<String, Long> topics = new TreeMap<>();
        LongSummaryStatistics stored = new LongSummaryStatistics();
        boolean acknowledged = false;
        long end = origin.from();
        TailReader reader = new TailReader(directory, origin.from(), origin.end());
        for (LogRecord record = reader.next(); record != null; record = reader.next()) {
            if (end == origin.from()) {
                summary.setFromOffset(record.offset());
            }
            end = record.end();
            if (record.kind() == MessageKind.INTERNAL) {
                summary.setInternalRecords(summary.getInternalRecords() + 1);
                continue;
            }
            acknowledged |= end <= origin.acknowledgedUntil();
            stored.accept(record.storedWallMs());
            summary.setBytes(summary.getBytes() + record.size());
            if (topics.size() < MAX_COUNTED_TOPICS || topics.containsKey(record.topic())) {
                topics.merge(record.topic(), 1L, Long::sum);
            }
        }
        if (stored.getCount() > 0) {
            summary.setMessages(stored.getCount())
                    .setFirstStoredWallMs(stored.getMin())
                    .setLastStoredWallMs(stored.getMax());
        }
        acknowledged |= reader.unreadableBytes() > 0 && origin.from() < origin.acknowledgedUntil();
        if (origin.acknowledgedUntil() != TailOrigin.UNKNOWN) {
            summary.setAcknowledged(
                    acknowledged ? TruncationAck.TRUNCATION_ACK_POSSIBLE : TruncationAck.TRUNCATION_ACK_NEVER);
        }
        summary.setUnreadableBytes(reader.unreadableBytes())
                .setTopicCount(topics.size())
                .addAllTopics(largest(topics));
        return SavedTailFile.newBuilder().setSummary(summary).setEndOffset(end).build();
    }

    private static List<TruncatedTopic> largest(Map<String, Long> topics) {
        return topics.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .limit(REPORTED_TOPICS)
                .map(topic -> TruncatedTopic.newBuilder()
                        .setTopic(SavedTail.shortened(topic.getKey()))
                        .setMessages(topic.getValue())
                        .build())
                .toList();
    }
}
