package io.mqcontroller.agent.truncated.resend;

import io.mqcontroller.agent.compat.StoreInternals;
import io.mqcontroller.agent.log.LogRanges;
import io.mqcontroller.agent.log.LogRecord;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.rocketmq.store.DefaultMessageStore;

/**
 * Finds the messages of a batch in the master's commit log. The search in the window after the sender's offset is exact, and finds an
 * interrupted resend. The message index, which can be disabled or incomplete, also finds what another replica has resent, or a
 * producer has committed again.
 */
final class DuplicateSearch {
    private static final long WINDOW_BYTES = 128 << 20;
    private static final int MAX_INDEX_HITS = 32;

    private final DefaultMessageStore store;
    private final LogRanges log;
    private final ToIntFunction<LogRecord> queueOf;

    /** @param queueOf the queue that a message gets on this broker */
    DuplicateSearch(DefaultMessageStore store, ToIntFunction<LogRecord> queueOf) {
        this.store = store;
        this.queueOf = queueOf;
        log = new LogRanges(store);
    }

    /** Half of the window is left for what other producers append meanwhile. */
    boolean wouldFindNextAppend(long masterOffset) {
        long distance = log.end() - masterOffset;
        return distance == 0
                || (masterOffset >= 0 && distance > 0 && distance < WINDOW_BYTES / 2 && log.sizeAt(masterOffset) >= 0);
    }

    /** Maps each message that the log has to the end of its record there. */
    Map<LogRecord, Long> find(long masterOffset, List<LogRecord> batch) {
        Map<String, List<LogRecord>> byId = batch.stream().collect(Collectors.groupingBy(LogRecord::id));
        Map<LogRecord, Long> found = new HashMap<>();
        long end = masterOffset < 0 ? 0 : Math.min(log.end(), masterOffset + WINDOW_BYTES);
        long offset = Math.max(masterOffset, log.begin());
        // If no record begins at the offset, the log has diverged before the batch.
        while (offset < end && log.sizeAt(offset) >= 0) {
            long size = log.sizeAt(offset);
            match(offset, byId, found);
            offset += size > 0 ? size : log.fileSize() - offset % log.fileSize();
        }
        for (LogRecord wanted : batch) {
            Stream.of(wanted.topic(), wanted.storedTopic())
                    .distinct()
                    .flatMap(topic -> StoreInternals.index(store)
                            .queryOffset(topic, wanted.id(), MAX_INDEX_HITS, 0, Long.MAX_VALUE)
                            .getPhyOffsets()
                            .stream())
                    .forEach(hit -> match(hit, byId, found));
        }
        return found;
    }

    private void match(long offset, Map<String, List<LogRecord>> byId, Map<LogRecord, Long> found) {
        // The index keeps the entries of truncated messages.
        if (offset < log.begin() || offset >= log.end()) {
            return;
        }
        LogRecord.parse(log.messageAt(offset))
                .filter(stored -> stored.offset() == offset)
                .ifPresent(stored -> {
                    for (LogRecord wanted : byId.getOrDefault(stored.id(), List.of())) {
                        if (stored.isSameSendAs(wanted)
                                && queueOf.applyAsInt(stored) == queueOf.applyAsInt(wanted)
                                && (wanted.isHalf() || !stored.isHalf())) {
                            found.putIfAbsent(wanted, stored.end());
                        }
                    }
                });
    }
}
