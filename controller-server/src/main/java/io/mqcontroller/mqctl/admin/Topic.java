package io.mqcontroller.mqctl.admin;

import java.util.Set;
import tools.jackson.databind.JsonNode;

/** Holds the configuration of a topic in one broker group. */
public record Topic(JsonNode config, boolean isStatic) {
    private static final int WRITE = 2;
    private static final int READ = 4;
    private static final String PERMISSION = "perm";
    private static final String FLAGS = "topicSysFlag";

    /**
     * Says why {@code mqctl} has made a topic read-only. It is kept in bits of {@code topicSysFlag} that RocketMQ ignores, so every kind
     * of broker stores and replicates it together with the permission.
     */
    public enum Closure {
        ADDING(1 << 24),
        RETIRING(1 << 25);

        private final int bit;

        Closure(int bit) {
            this.bit = bit;
        }
    }

    public String name() {
        return config.path("topicName").asString();
    }

    public int queues() {
        return (int) Math.max(
                config.path("readQueueNums").asLong(),
                config.path("writeQueueNums").asLong());
    }

    public boolean isRetry() {
        return name().startsWith("%RETRY%");
    }

    /** Includes the topic of the transactions that no producer has decided. */
    public boolean isDeadLetter() {
        return name().startsWith("%DLQ%") || name().equals("TRANS_CHECK_MAX_TIME_TOPIC");
    }

    public boolean isForProducers() {
        return !isRetry() && !isDeadLetter();
    }

    public boolean isCompacted() {
        return config.path("attributes").path("cleanup.policy").asString().equals("COMPACTION");
    }

    /** Whether its configuration says that the messages of a key must stay in one queue. */
    public boolean isOrdered() {
        return config.path("order").asBoolean()
                || isCompacted()
                || Set.of("FIFO", "LITE")
                        .contains(config.path("attributes").path("message.type").asString());
    }

    public boolean isWritable() {
        return (config.path(PERMISSION).asLong() & WRITE) != 0
                && config.path("writeQueueNums").asLong() > 0;
    }

    /** Whether consumers can read all its queues. */
    public boolean isReadable() {
        return (config.path(PERMISSION).asLong() & READ) != 0
                && config.path("readQueueNums").asLong() == queues();
    }

    public boolean isClosedFor(Closure closure) {
        return (config.path(FLAGS).asLong() & closure.bit) != 0;
    }

    /** Unchanged if an operator has made it read-only. */
    public Topic closedFor(Closure closure) {
        Topic open = reopened();
        return open.isWritable()
                ? with(
                        config.path(PERMISSION).asLong() & ~WRITE,
                        open.config.path(FLAGS).asLong() | closure.bit)
                : this;
    }

    /** Unchanged if an operator has made it read-only. */
    public Topic reopened() {
        long flags = config.path(FLAGS).asLong() & ~(Closure.ADDING.bit | Closure.RETIRING.bit);
        return flags == config.path(FLAGS).asLong()
                ? this
                : with(config.path(PERMISSION).asLong() | WRITE, flags);
    }

    private Topic with(long permission, long flags) {
        return new Topic(
                config.deepCopy().asObject().put(PERMISSION, (int) permission).put(FLAGS, (int) flags), isStatic);
    }
}
