package io.mqcontroller.agent.clients.retries;

import io.mqcontroller.agent.log.LogRanges;
import io.mqcontroller.agent.log.LogRecord;
import io.mqcontroller.agent.log.MessageHeader;
import io.mqcontroller.agent.log.MessageSearch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.common.message.MessageExtBatch;
import org.apache.rocketmq.remoting.protocol.EpochEntry;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.SelectMappedBufferResult;
import org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAService;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Finds what the lost attempt of a {@link RepeatedSend} has stored. It reads only what the commit log has gained since that attempt began.
 *
 * <p>A copy has the request's connection, time, destination and content, and {@link IdenticalSends} rules out a second such request. Any
 * other record with its time and id leaves the outcome unknown.
 */
@NullMarked
final class CopySearch {
    /** Only the headers in this range are read, and it is in the page cache. */
    static final long MAX_SEARCHED_BYTES = 64 << 20;

    private static final int BORN_POSITION = MessageHeader.BYTES + Integer.BYTES;

    /** A broker adds, changes or removes these properties on the way into the log. */
    private static final Set<String> OF_BROKER =
            Set.of("CLUSTER", "MSG_REGION", "TRACE_ON", "WAIT", "INNER_BASE", "INNER_MULTI_QUEUE_OFFSET", "__CRC32#");

    /** It adds these when it moves a timed or delayed message to the topic in which it waits. */
    private static final Set<String> OF_DELAY = Set.of("REAL_TOPIC", "REAL_QID", "TIMER_OUT_MS");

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

    /**
     * @param bornHosts the addresses that the client's connection has had on its ways here, as a record holds them
     * @param before was read before the lost attempt began
     */
    Result find(MessageExt send, List<ByteBuffer> bornHosts, LogTip before) {
        List<Message> parts = send instanceof MessageExtBatch batch && !batch.isInnerBatch()
                ? partsOfBatch(send.getBody())
                : List.of(send);
        Set<String> ids = Stream.concat(Stream.of(send), parts.stream())
                .map(message -> Objects.requireNonNullElse(message.getProperty("UNIQ_KEY"), ""))
                .collect(Collectors.toSet());
        List<LogRecord> found = new ArrayList<>();
        AtomicBoolean hasItsId = new AtomicBoolean();
        long end = log.end();
        long offset = startOf(before, end);
        long limit = Math.min(end, offset + maxBytes);
        while (offset >= 0 && offset < limit && found.size() < parts.size()) {
            offset = searchFile(offset, limit, send.getBornTimestamp(), record -> {
                if (ids.contains(record.properties().getOrDefault("UNIQ_KEY", ""))) {
                    hasItsId.set(true);
                    if (bornHosts.contains(record.bornHost()) && isCopy(record, send, parts.get(found.size()))) {
                        found.add(record);
                    }
                }
                return found.size() < parts.size();
            });
        }
        return new Result(found, !found.isEmpty() && found.size() == parts.size(), !hasItsId.get() && offset >= end);
    }

    /** Empty for a malformed batch. */
    static List<Message> partsOfBatch(byte[] body) {
        try {
            return MessageDecoder.decodeMessages(ByteBuffer.wrap(body));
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
        // A half message is in its own topic already, and has its destination among its properties.
        boolean sameDestination = record.isHalf()
                ? record.storedTopic().equals(send.getTopic())
                : record.topic().equals(send.getTopic()) && record.queueId() == send.getQueueId();
        return sameDestination
                && record.flag() == part.getFlag()
                && record.body().equals(ByteBuffer.wrap(Objects.requireNonNullElse(part.getBody(), new byte[0])))
                && hasPropertiesOf(record, send, part);
    }

    private static boolean hasPropertiesOf(LogRecord record, MessageExt send, Message part) {
        boolean delayed = !record.storedTopic().equals(send.getTopic());
        Map<String, String> stored = ofClient(record.properties(), delayed);
        Map<String, String> sent = ofClient(part.getProperties(), delayed);
        if (stored.equals(sent)) {
            return true;
        }
        // RocketMQ 5.3.0 appends the properties of a batch to those of each part.
        sent.putAll(ofClient(send.getProperties(), delayed));
        return stored.equals(sent);
    }

    private static Map<String, String> ofClient(@Nullable Map<String, String> properties, boolean delayed) {
        Map<String, String> kept = new HashMap<>(Objects.requireNonNullElse(properties, Map.of()));
        kept.keySet().removeIf(name -> OF_BROKER.contains(name) || (delayed && OF_DELAY.contains(name)));
        // RocketMQ's decoder skips empty values.
        kept.values().removeIf(String::isEmpty);
        return kept;
    }
}
