package io.mqcontroller.agent.health;

import io.mqcontroller.agent.retention.Retention;
import io.mqcontroller.proto.controller.DroppedMessages;
import io.mqcontroller.shared.text.Plural;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Counts the pending messages that the broker's services give up, and the unconsumed ones that it deletes. For any thread; never blocks. */
@NullMarked
public final class DropCounter implements Retention.Losses {
    /** Nothing can be resent, so the report ends by itself. The broker's log keeps the record. */
    private static final long REPORTED_FOR_MS = TimeUnit.HOURS.toMillis(1);

    /** A heartbeat has room for a short text. The broker's log names all groups. */
    private static final int NAMED_GROUPS = 3;

    private final LongSupplier nowMs;

    /** The part of {@link #recent} that each consumer group has lost. */
    private final Map<String, Long> unconsumed = new HashMap<>();

    private Optional<DroppedMessages> recent = Optional.empty();
    private String deleted = "";
    private long lastMs;

    /** @param nowMs a monotonic clock */
    public DropCounter(LongSupplier nowMs) {
        this.nowMs = nowMs;
    }

    /** @param what says for an operator which message was given up, and why */
    public void add(String what) {
        add(1, what);
    }

    @Override
    public synchronized void addUnconsumed(Map<String, Long> byConsumerGroup, String cause) {
        forgetIfEnded();
        byConsumerGroup.forEach((group, count) -> unconsumed.merge(group, count, Long::sum));
        List<Map.Entry<String, Long>> largest = unconsumed.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed().thenComparing(Map.Entry::getKey))
                .limit(NAMED_GROUPS)
                .toList();
        String groups = largest.stream()
                .map(group -> Plural.count(group.getValue(), "unconsumed message") + " of the consumer group "
                        + group.getKey())
                .collect(Collectors.joining(", ", "", unconsumed.size() > NAMED_GROUPS ? ", and more of others" : ""));
        deleted = groups + ", deleted " + cause;
        count(byConsumerGroup.values().stream().mapToLong(Long::longValue).sum(), deleted);
    }

    @Override
    public synchronized void add(long count, String what) {
        forgetIfEnded();
        count(count, what);
    }

    private void forgetIfEnded() {
        if (recent().isEmpty()) {
            unconsumed.clear();
            deleted = "";
        }
    }

    private void count(long count, String what) {
        if (count > 0) {
            long before = recent().map(DroppedMessages::getCount).orElse(0L);
            recent = Optional.of(DroppedMessages.newBuilder()
                    .setCount(before + count)
                    .setLast(what)
                    .setLastWallMs(System.currentTimeMillis())
                    .setUnconsumed(deleted)
                    .build());
            lastMs = nowMs.getAsLong();
        }
    }

    synchronized Optional<DroppedMessages> recent() {
        return recent.filter(any -> nowMs.getAsLong() - lastMs < REPORTED_FOR_MS);
    }
}
