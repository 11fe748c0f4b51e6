package io.mqcontroller.agent.queues.follow;

import io.mqcontroller.agent.queues.QueueId;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.store.PutMessageResult;
import org.apache.rocketmq.store.PutMessageStatus;
import org.apache.rocketmq.store.hook.PutMessageHook;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Collects the queues in which slaves have messages that this master lacks. The master rejects sends to them, because it would assign
 * used offsets. It also reports itself unfit, so that a slave takes over and repairs it. For any thread.
 */
@NullMarked
final class LackingQueues implements PutMessageHook {
    /** RocketMQ destroys a queue before its deletion is recorded, and a slave may notice in between. */
    static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final ToLongFunction<QueueId> deletedBefore;
    private final LongSupplier logBegin;
    private final LongSupplier nanoTime;
    /** A report outlasts its slave's connection: the offsets stay used. */
    private final Map<Long, Report> reports = new ConcurrentHashMap<>();

    private record Report(Map<QueueId, Long> positions, long sinceNanos) {}

    LackingQueues(ToLongFunction<QueueId> deletedBefore, LongSupplier logBegin, LongSupplier nanoTime) {
        this.deletedBefore = deletedBefore;
        this.logBegin = logBegin;
        this.nanoTime = nanoTime;
    }

    void onReport(long slaveId, Map<QueueId, Long> positions) {

        if (positions.isEmpty()) {
            reports.remove(slaveId);
        } else {
            long sinceNanos = Optional.ofNullable(reports.get(slaveId))
                    .filter(before -> !Collections.disjoint(before.positions().keySet(), positions.keySet()))
                    .map(Report::sinceNanos)
                    .orElse(nanoTime.getAsLong());
            reports.put(slaveId, new Report(positions, sinceNanos));
        }
    }

    void clear() {
        reports.clear();
    }

    Optional<String> problem() {
        return reports.entrySet().stream()
                .filter(slave -> nanoTime.getAsLong() - slave.getValue().sinceNanos() >= GRACE_NANOS)
                .flatMap(slave -> slave.getValue().positions().keySet().stream()
                        .filter(this::lacks)
                        .map(id -> id + " lacks messages that replica " + slave.getKey()
                                + " has; it rejects sends until a switchover to that replica"))
                .findFirst();
    }

    private boolean lacks(QueueId id) {
        long liveFrom = Math.max(deletedBefore.applyAsLong(id), logBegin.getAsLong());
        return reports.values().stream()
                .anyMatch(report -> report.positions().getOrDefault(id, Long.MIN_VALUE) >= liveFrom);
    }

    @Override
    public String hookName() {
        return "mqagentLackingQueues";
    }

    @Override
    public @Nullable PutMessageResult executeBeforePutMessage(MessageExt message) {
        return !reports.isEmpty() && lacks(new QueueId(message.getTopic(), message.getQueueId()))
                ? new PutMessageResult(PutMessageStatus.SERVICE_NOT_AVAILABLE, null)
                : null;
    }
}
