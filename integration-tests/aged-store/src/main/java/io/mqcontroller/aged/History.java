package io.mqcontroller.aged;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.mqcontroller.aged.MessageFiles.Message;
import io.mqcontroller.aged.MessageFiles.Queue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** Writes what has happened to an {@link AgedStore}, in the order in which it happened. */
@NullMarked
final class History {
    private static final long LOG_BEGIN = 1L << 40;
    /** The first offset of a queue file of the default size. */
    private static final long QUEUE_BEGIN = 3_000_000;

    private static final long EXPIRED_AGE_MS = TimeUnit.HOURS.toMillis(80);
    private static final long SPAN_MS = TimeUnit.HOURS.toMillis(12);
    private static final int LONGEST_DELAY_LEVEL = 18;

    private static final Queue FIRST = new Queue(AgedStore.topic(0), 0);
    private static final Queue TIMER = new Queue("rmq_sys_wheel_timer", 0);
    private static final Queue DELAYED = new Queue("SCHEDULE_TOPIC_XXXX", LONGEST_DELAY_LEVEL - 1);
    private static final Queue HALF = new Queue("RMQ_SYS_TRANS_HALF_TOPIC", 0);
    private static final String READERS = AgedStore.readersOf(FIRST.topic());
    private static final String RETRY_TOPIC = "%RETRY%" + READERS;

    private final AgedStore store;
    private final StoreLayout layout;
    private final Consumer<AgedStore.Entry> entries;
    private final long logBegin;
    private final long firstOffset;
    private final MessageFiles files;
    private final Optional<ScheduledTimer> timer;
    private final Metadata metadata = new Metadata();
    private final List<Long> epochStarts = new ArrayList<>();

    History(AgedStore store, StoreLayout layout, Consumer<AgedStore.Entry> entries) throws IOException {
        this.store = store;
        this.layout = layout;
        this.entries = entries;
        boolean trimmed = store.has(Trait.TRIMMED_LOG);
        logBegin = trimmed ? LOG_BEGIN - LOG_BEGIN % layout.logFileBytes() : 0;
        firstOffset = trimmed ? QUEUE_BEGIN + store.expiredEntries() : 0;
        files = new MessageFiles(layout, logBegin, firstOffset);
        timer = layout.hasTimer() && (store.has(Trait.TIMED) || store.has(Trait.POPPED))
                ? Optional.of(new ScheduledTimer(layout, store.nowMs(), firstOffset))
                : Optional.empty();
    }

    void write() throws IOException {
        try (files) {
            sendAll();
            leavePending();
            if (store.has(Trait.QUIET_QUEUES)) {
                addQuietQueues();
            }
        }
        if (timer.isPresent()) {
            timer.get().close();
        }
        for (int number = 0; number < store.queues(); number++) {
            metadata.addRead(queue(number), files.end(queue(number)));
        }
        metadata.writeTo(layout.root().resolve("config"));
        long now = store.nowMs();
        long confirmed = store.has(Trait.STALE_CONFIRM_OFFSET) ? logBegin : files.logEnd();
        FileSeries.writeLongs(layout.root().resolve("checkpoint"), now, now, now, 0, confirmed, files.logEnd());
        if (store.has(Trait.MANY_EPOCHS)) {
            writeEpochs();
        }
        if (store.has(Trait.SAVED_RANGES)) {
            saveRange(now - EXPIRED_AGE_MS);
            saveRange(now - SPAN_MS);
        }
        if (store.has(Trait.EXPIRED_FIRST_FILE)) {
            setTime(layout.log().resolve("%020d".formatted(logBegin)), now - EXPIRED_AGE_MS + SPAN_MS / 2);
        }
    }

    private static Queue queue(int number) {
        return new Queue(AgedStore.topic(number / AgedStore.QUEUES_PER_TOPIC), number % AgedStore.QUEUES_PER_TOPIC);
    }

    private void sendAll() throws IOException {
        int queued = 0;
        for (int number = 0; number < store.messages(); number++) {
            if ((long) number * store.lastEpoch() >= (long) epochStarts.size() * store.messages()
                    && store.lastEpoch() > 0) {
                // The first epoch began in a file that is gone.
                epochStarts.add(number == 0 ? 0 : files.logEnd());
            }
            long storedMs = storedMs(number);
            if (number % 10 == 8 && store.has(Trait.TIMED)) {
                schedule(storedMs, TimeUnit.DAYS.toMillis(1), FIRST, Map.of(), "");
            } else if (number % 10 == 9 && store.has(Trait.POPPED)) {
                schedule(storedMs, TimeUnit.MINUTES.toMillis(1), revive(), Map.of(), "");
            } else {
                append(queue(queued++ % store.queues()), storedMs, Map.of(), "", 0);
            }
        }
    }

    /** The last of these messages came five minutes before the end. */
    private long storedMs(int number) {
        boolean expired = store.has(Trait.EXPIRED_FIRST_FILE)
                && files.logEnd() + store.messageBytes() < logBegin + layout.logFileBytes();
        long firstMs = store.nowMs() - (expired ? EXPIRED_AGE_MS + SPAN_MS : SPAN_MS + TimeUnit.MINUTES.toMillis(5));
        return firstMs + SPAN_MS * number / store.messages();
    }

    private void leavePending() throws IOException {
        long now = store.nowMs();
        long delayMs = AgedStore.PENDING.toMillis();
        if (store.has(Trait.RETRIED)) {
            Map<String, String> retry = bound(
                    new Queue(RETRY_TOPIC, 0),
                    Map.of("DELAY", Integer.toString(LONGEST_DELAY_LEVEL), "RETRY_TOPIC", FIRST.topic()));
            metadata.addDelayLevel(
                    LONGEST_DELAY_LEVEL,
                    append(DELAYED, now, retry, "", now + delayMs).offset());
            metadata.addTopic(RETRY_TOPIC, 1);
        }
        if (store.has(Trait.TIMED)) {
            schedule(now, delayMs, FIRST, Map.of(), "");
        }
        if (store.has(Trait.POPPED)) {
            String pop =
                    "{\"so\":%d,\"pt\":%d,\"it\":%d,\"bm\":0,\"n\":1,\"q\":0,\"t\":\"%s\",\"c\":\"%s\",\"ro\":0,\"d\":[0],\"bn\":\"%s\"}"
                            .formatted(files.end(FIRST) - 1, now, delayMs, FIRST.topic(), READERS, layout.group());
            schedule(now, delayMs, revive(), Map.of("TAGS", "ck"), pop);
        }
        if (store.has(Trait.TRANSACTIONAL)) {
            Map<String, String> half = bound(FIRST, Map.of("TRAN_MSG", "true", "PGROUP", AgedStore.PRODUCER_GROUP));
            metadata.addOffset(
                    "CID_RMQ_SYS_TRANS", HALF, append(HALF, now, half, "", 0).offset());
        }
    }

    private Queue revive() {
        return new Queue("rmq_sys_REVIVE_LOG_" + layout.cluster(), 0);
    }

    private static Map<String, String> bound(Queue destination, Map<String, String> properties) {
        Map<String, String> all = new HashMap<>(properties);
        all.put("REAL_TOPIC", destination.topic());
        all.put("REAL_QID", Integer.toString(destination.id()));
        return all;
    }

    private void schedule(long storedMs, long delayMs, Queue destination, Map<String, String> properties, String body)
            throws IOException {
        long dueMs = (storedMs + delayMs) / 1_000 * 1_000;
        Map<String, String> all = bound(destination, properties);
        all.put("TIMER_OUT_MS", Long.toString(dueMs));
        if (!body.isEmpty()) {
            all.put("TIMER_DELIVER_MS", Long.toString(dueMs));
        }
        AgedStore.Entry entry = append(
                TIMER, storedMs, all, body, properties.getOrDefault("TAGS", "").hashCode());
        if (timer.isPresent()) {
            timer.get().schedule(storedMs, dueMs, entry.position(), entry.size(), destination.topic());
        }
    }

    private AgedStore.Entry append(
            Queue queue, long storedMs, Map<String, String> properties, String body, long tagsCode) throws IOException {
        if (files.end(queue) == firstOffset && firstOffset > 0) {
            files.addExpired(queue, logBegin, store.messageBytes());
        }
        AgedStore.Entry entry =
                files.append(new Message(queue, storedMs, properties, body, store.messageBytes(), tagsCode));
        entries.accept(entry);
        return entry;
    }

    private void addQuietQueues() throws IOException {
        for (int id = 0; id < 2; id++) {
            Queue queue = new Queue(AgedStore.QUIET_TOPIC, id);
            files.addExpired(queue, logBegin, store.messageBytes());
            metadata.addRead(queue, firstOffset);
            entries.accept(new AgedStore.Entry(
                    queue.topic(), id, firstOffset - 1, logBegin - store.messageBytes(), store.messageBytes()));
        }
    }

    private void writeEpochs() throws IOException {
        String lines = IntStream.range(0, epochStarts.size())
                .mapToObj(index -> (index + 1) + "-" + epochStarts.get(index))
                .collect(Collectors.joining("\n", "", "\n"));
        Files.createDirectories(layout.epochFile().getParent());
        Files.writeString(
                layout.epochFile(),
                epochStarts.size() + "\n" + MessageFiles.crc(lines.getBytes(US_ASCII)) + "\n" + lines);
    }

    private void saveRange(long savedMs) throws IOException {
        String time = DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT)
                .withZone(ZoneOffset.UTC)
                .format(Instant.ofEpochMilli(savedMs));
        Path directory = Files.createDirectories(layout.root().resolve("cut-off/" + time + "-overwritten-" + logBegin));
        Files.write(directory.resolve("%020d".formatted(logBegin)), new byte[store.messageBytes()]);
        setTime(directory, savedMs);
    }

    private static void setTime(Path path, long wallMs) throws IOException {
        Files.setLastModifiedTime(path, FileTime.fromMillis(wallMs));
    }
}
