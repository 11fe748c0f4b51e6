package io.mqcontroller.aged;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/**
 * Describes the store of a broker that has run for months, and was stopped gracefully. Equal descriptions and file sizes give equal
 * logs, so each replica of a group writes its own copy. Each topic has a consumer group that has read everything.
 *
 * @param messageBytes from 256 to 65,536
 * @param expiredEntries how many entries of expired messages begin a queue's first file, if that has RocketMQ's default size
 * @param nowMs the time of the store's last write
 */
@NullMarked
public record AgedStore(Set<Trait> traits, int queues, int messages, int messageBytes, int expiredEntries, long nowMs) {
    /** RocketMQ's default for {@code mappedFileSizeCommitLog}. */
    public static final int LOG_FILE_BYTES = 1 << 30;

    public static final int QUEUES_PER_TOPIC = 10;
    public static final String QUIET_TOPIC = "aged-quiet";
    public static final String PRODUCER_GROUP = "aged-producers";

    /** The last retried, timed and popped messages are due so long after the last write. It is the longest delay level. */
    public static final Duration PENDING = Duration.ofHours(2);

    private static final int LAST_EPOCH = 40;
    private static final int FEW_MESSAGES = 300;

    /** The entry of a message in its queue. */
    public record Entry(String topic, int queue, long offset, long position, int size) {}

    public AgedStore {
        traits = Set.copyOf(traits);
    }

    /** A store with all traits, whose log is a little longer than a file of this size, or than 16 MiB. */
    public static AgedStore small(int logFileBytes, long nowMs) {
        int messageBytes = Math.max(256, Math.min(1 << 16, logFileBytes / 256));
        return new AgedStore(EnumSet.allOf(Trait.class), QUEUES_PER_TOPIC, FEW_MESSAGES, messageBytes, 101, nowMs);
    }

    /** A small store with the traits of this seed. */
    public static AgedStore draw(long seed, int logFileBytes, long nowMs) {
        // Neighbouring seeds would begin with nearly the same number.
        return small(logFileBytes, nowMs).with(Trait.draw(new Random(new Random(seed).nextLong())));
    }

    public AgedStore with(Set<Trait> only) {
        return new AgedStore(only, queues, messages, messageBytes, expiredEntries, nowMs);
    }

    public AgedStore without(Trait... absent) {
        Set<Trait> rest = EnumSet.allOf(Trait.class);
        rest.retainAll(traits);
        List.of(absent).forEach(rest::remove);
        return with(rest);
    }

    /** Has no pending message, which would count as a backlog for hours. */
    public AgedStore settled() {
        return without(Trait.RETRIED, Trait.TIMED, Trait.POPPED, Trait.TRANSACTIONAL);
    }

    public boolean has(Trait trait) {
        return traits.contains(trait) && (trait != Trait.QUIET_QUEUES || has(Trait.TRIMMED_LOG));
    }

    public static String topic(int number) {
        return "aged-" + number;
    }

    public static String readersOf(String topic) {
        return topic + "-readers";
    }

    /** 0 without an epoch file. */
    public int lastEpoch() {
        return has(Trait.MANY_EPOCHS) ? LAST_EPOCH : 0;
    }

    /** @param keys the configuration of a broker that has not started yet */
    public void writeTo(Map<?, ?> keys) {
        writeTo(keys, entry -> {});
    }

    /** @param entries gets the entry of each message in the log, and the last entry of each quiet queue */
    public void writeTo(Map<?, ?> keys, Consumer<Entry> entries) {
        try {
            new History(this, new StoreLayout(keys), entries).write();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
