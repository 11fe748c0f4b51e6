package io.mqcontroller.agent.queues;

import io.mqcontroller.agent.compat.FileQueueStore;
import io.mqcontroller.agent.compat.QueueStorage;
import io.mqcontroller.agent.compat.QuietQueue;
import io.mqcontroller.agent.compat.StoreInternals;
import io.mqcontroller.agent.jobs.Wait;
import io.mqcontroller.agent.store.Deletions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.common.attribute.CQType;
import org.apache.rocketmq.common.message.MessageConst;
import org.apache.rocketmq.common.sysflag.MessageSysFlag;
import org.apache.rocketmq.common.topic.TopicValidator;
import org.apache.rocketmq.common.utils.QueueTypeUtils;
import org.apache.rocketmq.store.ConsumeQueue;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.DispatchRequest;
import org.apache.rocketmq.store.logfile.MappedFile;
import org.apache.rocketmq.store.queue.ConsumeQueueInterface;
import org.apache.rocketmq.store.queue.CqUnit;

/** Reads and writes the consume queues of a store, in files or in RocksDB. Writing needs the dispatcher's thread, or a paused dispatcher. */
public final class StoreQueues {
    /** The topic of an entry that exists only until RocksDB has written it. */
    private static final QueueId MARKER = new QueueId("rmq_sys_mqagent_marker", 0);

    private static final long WRITE_TIMEOUT_MS = 5_000;

    private final DefaultMessageStore store;
    private final QueueStorage storage;
    private final Deletions deletions;
    private final QueueEnds ends = new QueueEnds();
    private volatile boolean loaded;
    private volatile long unscannedBytes;

    public StoreQueues(DefaultMessageStore store, Deletions deletions) {
        this.deletions = deletions;
        this.store = store;
        storage = new QueueStorage(store);
    }

    public Deletions deletions() {
        return deletions;
    }

    /** The queue's messages before this position are deleted. */
    public long deletedBefore(QueueId id) {
        return deletions.position(id.subject());
    }

    public List<QueueId> all() {
        return store.getConsumeQueueTable().values().stream()
                .flatMap(topic -> topic.values().stream())
                .map(QueueId::of)
                .toList();
    }

    /** Null: the store's table lacks the queue. */
    public ConsumeQueueInterface listed(QueueId id) {
        Map<Integer, ConsumeQueueInterface> topic = store.getConsumeQueueTable().get(id.topic());
        return topic == null ? null : topic.get(id.number());
    }

    /** Null: the queue does not exist. A store in RocksDB enters it into its table, where the {@link QueueScanner} looks. */
    ConsumeQueueInterface find(QueueId id) {
        return store.getConsumeQueue(id.topic(), id.number());
    }

    /** False after a failed write. RocketMQ then skips entries, and the queues say nothing about the log. */
    public boolean areWritable() {
        return store.getRunningFlags().isCQWriteable();
    }

    static boolean isBatch(ConsumeQueueInterface queue) {
        return queue != null && queue.getCQType() == CQType.BatchCQ;
    }

    /** Whether a new queue of this topic would be a batch queue. */
    public boolean createsBatchQueues(String topic) {
        return !storage.isRocksDb() && QueueTypeUtils.getCQType(store.getTopicConfig(topic)) == CQType.BatchCQ;
    }

    /** Removes an empty queue of the wrong type from the store's table, so that its next use creates it again. For any thread. */
    void forgetIfUnusedAndMistyped(QueueId id) {
        Map<Integer, ConsumeQueueInterface> topic = store.getConsumeQueueTable().get(id.topic());
        ConsumeQueueInterface queue = topic == null ? null : topic.get(id.number());
        if (queue != null && end(queue) == 0 && isBatch(queue) != createsBatchQueues(id.topic())) {
            topic.remove(id.number(), queue);
        }
    }

    public static long end(ConsumeQueueInterface queue) {
        return queue == null ? 0 : queue.getMaxOffsetInQueue();
    }

    public QueueState state(QueueId id) {
        long version = ends.version();
        ConsumeQueueInterface queue = listed(id);
        long end = end(queue);
        if (end == 0) {
            return QueueState.ABSENT;
        }
        Optional<QueueEntry> last = entry(queue, end - 1);
        if (last.isEmpty()) {
            CqUnit unit = queue.get(end - 1);
            if (queue.getMinOffsetInQueue() < end && (unit == null || unit.getSize() <= 0)) {
                return QueueState.UNKNOWN;
            }
            return QueueState.expired(isBatch(queue), end);
        }
        QueueEntry first = entry(queue, firstUnexpired(queue, 0, end - 1)).orElse(last.get());
        if (queue instanceof ConsumeQueue && loaded) {
            ends.put(queue, first, last.get(), version);
        }
        return new QueueState(
                isBatch(queue),
                first.offset(),
                first.position(),
                end,
                last.get().position());
    }

    /** Whether a torn file has left only the padding before a queue's first entry. RocketMQ would skip or misplace the next messages. */
    public boolean hasOnlyPadding(QueueId id) {
        return listed(id) instanceof ConsumeQueue queue
                && queue.getMaxPhysicOffset() == Integer.MAX_VALUE
                && entry(queue, end(queue) - 1).isEmpty();
    }

    /** Whether a file is missing between a queue's first and last one. */
    public boolean lacksFile(QueueId id) {
        List<MappedFile> files = Optional.ofNullable(listed(id))
                .flatMap(StoreInternals::filesOf)
                .map(queue -> List.copyOf(queue.getMappedFiles()))
                .orElse(List.of());
        return IntStream.range(1, files.size())
                .anyMatch(
                        i -> files.get(i).getFileFromOffset() - files.get(i - 1).getFileFromOffset()
                                != files.get(i).getFileSize());
    }

    public QueueComparison.Own view(QueueId id) {
        ConsumeQueueInterface queue = listed(id);
        return new QueueComparison.Own(
                isBatch(queue),
                end(queue),
                offset -> entry(queue, offset)
                        .map(QueueEntry::position)
                        // A recovery can leave an entry behind the end of the log, which is no newer message.
                        .filter(position -> position < store.getMaxPhyOffset())
                        .orElse(QueueState.NO_POSITION));
    }

    /** Consecutive entries, from the first unexpired one at or behind this offset. */
    public List<QueueEntry> entries(QueueId id, long from, int maxEntries) {
        ConsumeQueueInterface queue = listed(id);
        long end = end(queue);
        List<QueueEntry> entries = new ArrayList<>();
        if (from < end) {
            Optional<QueueEntry> next = entry(queue, firstUnexpired(queue, from, end));
            while (next.isPresent() && entries.size() < maxEntries) {
                entries.add(next.get());
                next = entry(queue, next.get().nextOffset());
            }
        }
        return entries;
    }

    /** Searches, because RocketMQ moves the minimum offset of a queue some time after a file has expired. */
    private long firstUnexpired(ConsumeQueueInterface queue, long from, long until) {
        long low = Math.max(from, queue.getMinOffsetInQueue());
        long high = entry(queue, low).isPresent() ? low : until;
        while (low < high) {
            long middle = (low + high) >>> 1;
            if (entry(queue, middle).isPresent()) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }

    /** Empty unless the entry points to a message that the commit log still has. */
    private Optional<QueueEntry> entry(ConsumeQueueInterface queue, long offset) {
        if (offset >= end(queue) || offset < queue.getMinOffsetInQueue()) {
            return Optional.empty();
        }
        return ends.get(queue, offset)
                .or(() -> read(queue, offset))
                .filter(entry -> entry.position() >= store.getMinPhyOffset());
    }

    private Optional<QueueEntry> read(ConsumeQueueInterface queue, long offset) {
        CqUnit unit = queue.get(offset);
        if (unit == null || !isMessageSize(unit.getSize())) {
            return Optional.empty();
        }
        // Only batch queues fill in the offset in every release.
        long first = isBatch(queue) ? unit.getQueueOffset() : offset;
        return Optional.of(
                new QueueEntry(first, unit.getBatchNum(), unit.getPos(), unit.getSize(), unit.getTagsCode()));
    }

    /** The entries that a message gets, apart from those in queues that were deleted after it. */
    public Map<QueueId, QueueEntry> entriesOf(DispatchRequest message) {
        Map<QueueId, QueueEntry> entries = originalEntriesOf(message);
        if (message.getCommitLogOffset() < deletions.highestPosition()) {
            entries = new HashMap<>(entries);
            entries.keySet().removeIf(id -> message.getCommitLogOffset() < deletedBefore(id));
        }
        return entries;
    }

    /** The entry that the message at this position gets in this queue. */
    public Optional<QueueEntry> derivedAt(QueueId id, long position) {
        return position < Math.max(0, store.getMinPhyOffset())
                ? Optional.empty()
                : new LogMessages(store)
                        .at(position)
                        .map(message -> originalEntriesOf(message).get(id));
    }

    /** Whether this replica should have the master's entry, and has another. */
    public boolean differs(QueueId id, QueueEntry master) {
        ConsumeQueueInterface queue = listed(id);
        return master.position() >= store.getMinPhyOffset()
                && master.offset() < end(queue)
                && !read(queue, master.offset()).equals(Optional.of(master));
    }

    /** One entry in the message's own queue, and one in each light message queue that it names. */
    Map<QueueId, QueueEntry> originalEntriesOf(DispatchRequest message) {
        int transaction = MessageSysFlag.getTransactionValue(message.getSysFlag());
        if (transaction != MessageSysFlag.TRANSACTION_NOT_TYPE
                && transaction != MessageSysFlag.TRANSACTION_COMMIT_TYPE) {
            return Map.of();
        }
        QueueId own = new QueueId(message.getTopic(), message.getQueueId());
        QueueEntry entry = entryOf(message, message.getConsumeQueueOffset(), message.getBatchSize());
        Map<String, String> properties = message.getPropertiesMap();
        if (properties == null
                || !store.getMessageStoreConfig().isEnableMultiDispatch()
                || isRelay(message.getTopic())) {
            return Map.of(own, entry);
        }
        Map<QueueId, QueueEntry> entries = new HashMap<>(Map.of(own, entry));
        String names = properties.getOrDefault(MessageConst.PROPERTY_INNER_MULTI_DISPATCH, "");
        String offsets = properties.getOrDefault(MessageConst.PROPERTY_INNER_MULTI_QUEUE_OFFSET, "");
        String[] queues = names.split(",", -1);
        String[] numbers = offsets.split(",", -1);
        for (int i = 0; i < queues.length && queues.length == numbers.length; i++) {
            if (store.getMessageStoreConfig().isEnableLmq()
                    && MixAll.isLmq(queues[i])
                    && numbers[i].matches("\\d{1,18}")) {
                entries.put(new QueueId(queues[i], 0), entryOf(message, Long.parseLong(numbers[i]), (short) 1));
            }
        }
        return entries;
    }

    /** A message keeps its properties while it waits in one of these topics, but gets into no light message queue from there. */
    private static boolean isRelay(String topic) {
        return topic.startsWith(MixAll.RETRY_GROUP_TOPIC_PREFIX) || TopicValidator.isSystemTopic(topic);
    }

    private static QueueEntry entryOf(DispatchRequest message, long offset, short count) {
        return new QueueEntry(offset, count, message.getCommitLogOffset(), message.getMsgSize(), message.getTagsCode());
    }

    /** Whether the queue holds nothing from this entry's position on. Recovery dispatches messages a second time. */
    static boolean endsBefore(ConsumeQueueInterface queue, QueueEntry entry) {
        // A simple queue in files reports the end of its last message, the others its start.
        return queue.getMaxPhysicOffset() < entry.position() + (queue instanceof ConsumeQueue ? entry.size() : 0);
    }

    public void delete(QueueId id) throws IOException {
        storage.delete(id.topic(), id.number());
    }

    /** Nothing is cached before this call, because RocketMQ's recovery truncates queues unannounced. */
    public void onLoaded() {
        loaded = true;
    }

    /** How many queues with files RocketMQ's recovery has not read yet. Does not block. */
    public long unloaded() {
        return loaded
                ? 0
                : QueueFiles.allOf(store).stream()
                        .filter(files -> files.queue().getMaxPhysicOffset() < 0
                                && !files.files().getMappedFiles().isEmpty())
                        .count();
    }

    /** Visits the messages in this range to restore their entries, which can take long. One scan runs at a time. */
    public void scan(long from, long end, LogMessages.Visitor visitor) throws IOException {
        try {
            new LogMessages(store).forEach(from, end, message -> {
                unscannedBytes = end - message.getCommitLogOffset();
                visitor.visit(message);
            });
        } finally {
            unscannedBytes = 0;
        }
    }

    /** The same up to the dispatcher's position. */
    public void scanDispatched(long from, LogMessages.Visitor visitor) throws IOException {
        scan(from, store.getReputFromOffset(), visitor);
    }

    public long unscannedBytes() {
        return unscannedBytes;
    }

    /** To be called when the commit log is truncated at this position, and before it grows again. */
    public void onTruncation(long position) {
        ends.onTruncation(position);
    }

    void onOverwritten(ConsumeQueueInterface queue) {
        ends.forget(queue);
    }

    /**
     * The last entries that a truncation at this position must keep, of the queues in which it may remove too many. In RocksDB, RocketMQ
     * ends its binary search for the new end as soon as it meets the first truncated message.
     */
    public Map<QueueId, QueueEntry> endsAtRisk(long position) {
        Map<QueueId, QueueEntry> last = new HashMap<>();
        if (storage.isRocksDb()) {
            new LogMessages(store)
                    .at(position)
                    .map(this::entriesOf)
                    .orElse(Map.of())
                    .forEach(
                            (id, first) -> entry(find(id), first.offset() - 1).ifPresent(entry -> last.put(id, entry)));
        }
        return last;
    }

    /** A truncation in RocksDB only moves a queue's end, so the last entry brings back those before it. */
    public void restoreEnds(Map<QueueId, QueueEntry> last) throws IOException {
        for (Map.Entry<QueueId, QueueEntry> queue : last.entrySet()) {
            QueueEntry entry = queue.getValue();
            if (end(find(queue.getKey())) <= entry.offset()) {
                append(
                        queue.getKey(),
                        entry,
                        store.getCommitLog().pickupStoreTimestamp(entry.position(), entry.size()));
                finishAppended();
            }
        }
    }

    /** Deletes the queues that have lost all their messages to a truncation at this position, and that RocketMQ leaves unusable. */
    public void deleteEmptied(long position) throws IOException {
        List<QueueId> emptied = store.getConsumeQueueTable().values().stream()
                .flatMap(topic -> topic.values().stream())
                .filter(queue -> isEmptied(queue, position))
                .map(QueueId::of)
                .toList();
        for (QueueId id : emptied) {
            delete(id);
        }
    }

    private boolean isEmptied(ConsumeQueueInterface queue, long position) {
        if (storage.isRocksDb()) {
            // The first entry is never truncated, and would point to the next message of any topic.
            // If the queue was read while it was empty, RocketMQ reports the start of the log as that entry's position.
            return (queue.getMaxPhysicOffset() >= position || end(queue) == 1)
                    && state(QueueId.of(queue)).firstPosition() >= position;
        }
        // Older releases keep the minimum offset, and consumers would skip the next messages up to it.
        return end(queue) == 0 && queue.getMinOffsetInQueue() > 0;
    }

    /** Gives a quiet queue its file, before its next entry. A reader sees the same offsets throughout. */
    void awaken(QueueId id, QueueEntry next) throws IOException {
        ConsumeQueueInterface queue = listed(id);
        if (!QuietQueue.isQuiet(queue)) {
            return;
        }
        if (next.offset() < end(queue)) {
            // This log has older messages than the master's.
            delete(id);
        }
        if (mayBeginBefore(next.position())) {
            beginAt(id, next.offset());
        }
    }

    public void append(QueueId id, QueueEntry entry, long storedAtWallMs) throws IOException {
        DispatchRequest request = new DispatchRequest(
                id.topic(),
                id.number(),
                entry.position(),
                entry.size(),
                entry.tagsCode(),
                storedAtWallMs,
                entry.offset(),
                "",
                null,
                0,
                0,
                new HashMap<>());
        request.setMsgBaseOffset(entry.offset());
        request.setBatchSize(entry.count());
        storage.put(request);
        find(id);
    }

    /**
     * Makes an empty queue continue at this offset, by an entry that every release takes for an expired one. The entry points to the
     * start of the log and is longer than a file, so it can never be read as a message.
     */
    void beginAt(QueueId id, long offset) throws IOException {
        QueueEntry expired = new QueueEntry(offset - 1, (short) 1, 0, logFileBytes() + 1, 0);
        // RocketMQ copies the time of each entry into its checkpoint.
        append(id, expired, store.getStoreCheckpoint().getPhysicMsgTimestamp());
        if (!storage.isRocksDb()) {
            find(id).correctMinOffset(Math.max(1, store.getMinPhyOffset()));
        }
    }

    /** As {@link #beginAt}, for a queue that does not exist and gets no entry now. It needs no file until it gets one. */
    void beginQuietlyAt(QueueId id, long offset) throws IOException {
        if (!(store.getQueueStore() instanceof FileQueueStore files
                && !createsBatchQueues(id.topic())
                && files.beginQuietly(id.topic(), id.number(), offset))) {
            beginAt(id, offset);
        }
    }

    /** Whether {@link #beginAt} may precede an entry. RocketMQ would skip an entry in the log's first file as a repetition. */
    boolean mayBeginBefore(long position) {
        return position >= logFileBytes();
    }

    /** False for the size in a corrupt entry, in padding, and in the entry of {@link #beginAt}. */
    public boolean isMessageSize(int size) {
        return size > 0 && size <= logFileBytes();
    }

    private int logFileBytes() {
        return store.getMessageStoreConfig().getMappedFileSizeCommitLog();
    }

    /** Waits until the entries up to this position can be read; RocksDB takes them in the background. For any thread. */
    public void awaitReadable(long position) throws IOException {
        if (storage.isRocksDb()) {
            await(() -> storage.writtenUntil() >= position);
            long written = storage.writtenUntil();
            // Under load some write is always under way, but the next one proves that this one is over.
            await(() -> !storage.isWriting() || storage.writtenUntil() != written);
        }
    }

    /** As {@link #awaitReadable}, for the writing thread. */
    void finishDispatched(long position) throws IOException {
        storage.submitBuffered();
        awaitReadable(position);
    }

    /**
     * Waits until appended entries can be read. RocksDB takes the position of the latest entry for the progress of all queues, and
     * would skip the next truncation after an old entry. So the latest entry is a marker at the dispatcher's position.
     */
    public void finishAppended() throws IOException {
        if (storage.isRocksDb()) {
            delete(MARKER);
            append(MARKER, new QueueEntry(0, (short) 1, Math.max(0, store.getReputFromOffset() - 1), 1, 0), 0);
            storage.submitBuffered();
            await(() -> end(find(MARKER)) > 0 && !storage.isWriting());
            delete(MARKER);
        }
    }

    public void sync(Collection<QueueId> ids) throws IOException {
        storage.sync(ids.stream().map(this::listed).filter(Objects::nonNull).toList());
    }

    private static void await(BooleanSupplier written) throws IOException {
        if (!Wait.until(written::getAsBoolean, WRITE_TIMEOUT_MS)) {
            throw new IOException("RocksDB has not written the latest queue entries; check the disk");
        }
    }
}
