package io.mqcontroller.agent.rocketmq.forwarding;

import io.mqcontroller.agent.rocketmq.log.LogRanges;
import io.mqcontroller.agent.rocketmq.log.MessageHeader;
import io.mqcontroller.agent.rocketmq.log.MessageSearch;
import io.mqcontroller.agent.truncation.LogRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageConst;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.common.message.MessageExtBatch;
import org.apache.rocketmq.remoting.protocol.EpochEntry;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.SelectMappedBufferResult;
import org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAService;
import org.jspecify.annotations.NullMarked;

/** Finds what an earlier attempt of a send has stored. It reads only what the commit log has gained since that attempt began. */
@NullMarked
final class CopySearch {
    /** Only the headers in this range are read, and it is in the page cache. */
    static final long MAX_SEARCHED_BYTES = 64 << 20;

    private static final int BORN_POSITION = MessageHeader.BYTES + Integer.BYTES;

    /** The application sets these among RocketMQ's own properties, most of which change on the way into the log. */
    private static final Set<String> COMPARED = Set.of("UNIQ_KEY", "KEYS", "TAGS", "TIMER_DELIVER_MS");

    /** RocketMQ's proxy sets this for each attempt. */
    private static final String BORN_PROPERTY = "BORN_TIMESTAMP";

    private final DefaultMessageStore store;
    private final LogRanges log;
    private final long maxBytes;

    /**
     * @param records those of the send that the log has, in their order
     * @param whole whether they are all
     * @param provenAbsent whether the log has nothing of the attempt
     */
    record Result(List<LogRecord> records, boolean whole, boolean provenAbsent) {}

    CopySearch(DefaultMessageStore store, long maxBytes) {
        this.store = store;
        this.maxBytes = maxBytes;
        log = new LogRanges(store);
    }

    Result find(MessageExt send, EarlierAttempt attempt) {
        List<Message> parts = partsOf(send);
        List<LogRecord> found = new ArrayList<>();
        long end = log.end();
        long offset = startOf(attempt.before(), end);
        long limit = Math.min(end, offset + maxBytes);
        while (offset >= 0 && offset < limit && found.size() < parts.size()) {
            offset = searchFile(offset, limit, attempt.bornWallMs(), record -> {
                if (isCopy(record, send, parts.get(found.size()))) {
                    found.add(record);
                }
                return found.size() < parts.size();
            });
        }
        return new Result(found, !found.isEmpty() && found.size() == parts.size(), found.isEmpty() && offset >= end);
    }

    /** Empty for a malformed batch. */
    private static List<Message> partsOf(MessageExt send) {
        if (!(send instanceof MessageExtBatch batch) || batch.isInnerBatch()) {
            return List.of(send);
        }
        try {
            return MessageDecoder.decodeMessages(ByteBuffer.wrap(send.getBody()));
        } catch (Exception malformed) {
            return List.of();
        }
    }

    /** The beginning of a message that is not behind the attempt's copy; negative if the log has none. */
    private long startOf(LogTip before, long end) {
        long offset = before.end();
        // The broker that read the tip may have had messages that this log lacks.
        for (EpochEntry epoch : ((AutoSwitchHAService) store.getHaService()).getEpochEntries()) {
            if (epoch.getEpoch() > before.epoch()) {
                offset = Math.min(offset, epoch.getStartOffset());
            }
        }
        if (offset >= end) {
            return end;
        } else if (offset < log.begin()) {
            return -1;
        } else if (new MessageHeader(ByteBuffer.wrap(log.read(offset, MessageHeader.BYTES))).isMessageAt(offset)) {
            return offset;
        }
        try {
            // A slave's log can end within a message.
            return MessageSearch.lastBeginning(log::read, Math.max(log.begin(), offset - maxBytes), offset)
                    .orElse(-1);
        } catch (IOException | InterruptedException e) {
            throw new AssertionError("a local read throws neither", e);
        }
    }

    /** Shows the visitor each record with this time of birth until it returns false. Returns where to continue; -1 if that is unknown. */
    private long searchFile(long from, long limit, long bornWallMs, Predicate<LogRecord> visitor) {
        SelectMappedBufferResult file = store.getCommitLog().getData(from, false);
        if (file == null) {
            return -1;
        }
        try {
            ByteBuffer bytes = file.getByteBuffer().slice();
            int at = 0;
            do {
                MessageHeader header = new MessageHeader(bytes.position(at));
                if (header.isRestOfFile()) {
                    return from - from % log.fileSize() + log.fileSize();
                } else if (!header.isMessageAt(from + at)
                        || header.size() < BORN_POSITION + Long.BYTES
                        || header.size() > bytes.remaining()) {
                    return -1;
                }
                if (bytes.getLong(at + BORN_POSITION) == bornWallMs
                        && !LogRecord.parse(log.read(from + at, header.size()))
                                .map(visitor::test)
                                .orElse(true)) {
                    return from + at + header.size();
                }
                at += header.size();
            } while (at < bytes.limit() && from + at < limit);
            return from + at;
        } finally {
            file.release();
        }
    }

    private static boolean isCopy(LogRecord record, MessageExt send, Message part) {
        boolean sameTopic = record.isHalf()
                ? record.storedTopic().equals(send.getTopic()) && record.topic().equals(send.getProperty("REAL_TOPIC"))
                : record.topic().equals(send.getTopic());
        return sameTopic
                && record.body().equals(ByteBuffer.wrap(Objects.requireNonNullElse(part.getBody(), new byte[0])))
                && record.properties().entrySet().containsAll(contentOf(part).entrySet());
    }

    private static Map<String, String> contentOf(Message message) {
        Map<String, String> content = new HashMap<>(Objects.requireNonNullElse(message.getProperties(), Map.of()));
        content.keySet().removeIf(name -> MessageConst.STRING_HASH_SET.contains(name) && !COMPARED.contains(name));
        content.remove(BORN_PROPERTY);
        return content;
    }
}
