package io.mqcontroller.agent.compat;

import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Identifies a release of RocketMQ. Holds the supported range, and every decision that the agent takes by the version. */
public record RocketMqRelease(int major, int minor, int patch) implements Comparable<RocketMqRelease> {
    public static final RocketMqRelease OLDEST_SUPPORTED = new RocketMqRelease(5, 3, 0);
    public static final RocketMqRelease NEWEST_TESTED = new RocketMqRelease(5, 5, 1);

    private static final Pattern NAME = Pattern.compile("V(\\d+)_(\\d+)_(\\d+)(_SNAPSHOT)?");
    private static final Comparator<RocketMqRelease> ORDER = Comparator.comparingInt(RocketMqRelease::major)
            .thenComparingInt(RocketMqRelease::minor)
            .thenComparingInt(RocketMqRelease::patch);

    /** Names a behaviour that only some releases have. */
    public enum Trait {
        /** A consume queue grows by zeros when the disk does not take an entry. */
        QUEUE_GROWS_BY_FAILED_ENTRY(Span.BEFORE, 5, 4, 0),
        /** The thread that saves the metrics of transactions polls the wall clock. */
        BUSY_TRANSACTION_METRICS(Span.BEFORE, 5, 5, 1),
        /** With {@code serverNettyWorkerGroupEnable=false}, the handlers of TLS and PROXY headers leave the codec threads too. */
        OPTIONAL_CODEC_THREADS(Span.FROM, 5, 5, 0),
        ACL_1(Span.BEFORE, 5, 3, 3),
        DELETES_TOPIC_LISTS(Span.FROM, 5, 5, 1),
        ASYNCHRONOUS_POP_CHECKPOINTS(Span.FROM, 5, 3, 3),
        RECALLS_MESSAGES(Span.FROM, 5, 3, 2),
        LITE_TOPICS(Span.FROM, 5, 5, 0),
        LITE_NOTIFICATIONS(Span.FROM, 5, 5, 1),
        POP_PROGRESS_IN_ROCKSDB(Span.FROM, 5, 3, 2),
        QUEUES_WRITTEN_TWICE(Span.FROM, 5, 3, 2),
        QUEUE_ENDS_IN_CONCURRENT_MAP(Span.FROM, 5, 3, 3),
        TIMERS_AND_TRANSACTIONS_IN_ROCKSDB(Span.FROM, 5, 4, 0);

        private enum Span {
            BEFORE,
            FROM
        }

        private final Span span;
        private final RocketMqRelease boundary;

        Trait(Span span, int major, int minor, int patch) {
            this.span = span;
            boundary = new RocketMqRelease(major, minor, patch);
        }
    }

    private static final class Running {
        static final RocketMqRelease RELEASE =
                find(RocketMqRelease.class.getClassLoader()).orElseThrow();
    }

    /** The release in this process. */
    public static RocketMqRelease running() {
        return Running.RELEASE;
    }

    /** The release that this loader has; empty: none that tells its version. By reflection, so that any release can be named. */
    public static Optional<RocketMqRelease> find(ClassLoader loader) {
        try {
            Class<?> versions = Class.forName("org.apache.rocketmq.common.MQVersion", true, loader);
            Object current = versions.getField("CURRENT_VERSION").get(null);
            Matcher name = NAME.matcher(String.valueOf(
                    versions.getMethod("getVersionDesc", int.class).invoke(null, current)));
            if (!name.matches()) {
                return Optional.empty();
            }
            return Optional.of(new RocketMqRelease(
                    Integer.parseInt(name.group(1)), Integer.parseInt(name.group(2)), Integer.parseInt(name.group(3))));
        } catch (ReflectiveOperationException | LinkageError noRocketMq) {
            return Optional.empty();
        }
    }

    /** The supported range, for messages. */
    public static String supported() {
        return OLDEST_SUPPORTED + " to " + NEWEST_TESTED;
    }

    public boolean has(Trait trait) {
        return (compareTo(trait.boundary) < 0) == (trait.span == Trait.Span.BEFORE);
    }

    public boolean isTooOld() {
        return compareTo(OLDEST_SUPPORTED) < 0;
    }

    /** The warning for a release that is newer than all tested ones. */
    public Optional<String> warning() {
        if (compareTo(NEWEST_TESTED) <= 0) {
            return Optional.empty();
        }
        return Optional.of("RocketMQ " + this + " is newer than " + NEWEST_TESTED
                + ", the newest release that the agent was tested with; test a failover before you rely on it");
    }

    @Override
    public int compareTo(RocketMqRelease other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return major + "." + minor + "." + patch;
    }
}
