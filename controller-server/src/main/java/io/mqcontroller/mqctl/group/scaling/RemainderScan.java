package io.mqcontroller.mqctl.group.scaling;

import io.mqcontroller.mqctl.admin.BrokerMetadata;
import io.mqcontroller.mqctl.admin.QueueProbe;
import io.mqcontroller.mqctl.admin.Topic;
import io.mqcontroller.mqctl.group.scaling.Remainder.Kind;
import io.mqcontroller.wire.client.CallException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Finds the messages that a broker has yet to deliver. The scan is not atomic, and messages move between its kinds. So only two empty
 * scans with the same {@link #written} prove that nothing remains.
 */
final class RemainderScan {
    private static final String HALF_TOPIC = "RMQ_SYS_TRANS_HALF_TOPIC";

    private final QueueProbe broker;
    private final BrokerMetadata metadata;
    private final List<Remainder> found = new ArrayList<>();
    private long written;

    /** @param consumers by topic; also those that have an offset only in other groups */
    RemainderScan(QueueProbe broker, BrokerMetadata metadata, Map<String, Set<String>> consumers) throws CallException {
        this.broker = broker;
        this.metadata = metadata;
        for (Topic topic : metadata.topics().values()) {
            // The queues of a static topic span groups.
            if (!topic.isStatic()) {
                scan(topic, consumers.getOrDefault(topic.name(), Set.of()));
            }
        }
        add(Kind.DELAYED, "", "", delayed());
        end("rmq_sys_wheel_timer", 0);
        add(Kind.TIMED, "", "", broker.pendingTimers());
        add(
                Kind.HALF,
                "",
                "",
                range(HALF_TOPIC, 0)
                        .after(metadata.offsetsOf(HALF_TOPIC, "CID_RMQ_SYS_TRANS")
                                .getOrDefault(0, 0L)));
        add(Kind.POPPED, "", "", popped());
    }

    List<Remainder> found() {
        return found;
    }

    /** The sum of the ends of all queues. */
    long written() {
        return written;
    }

    private void scan(Topic topic, Set<String> groups) throws CallException {
        List<Range> queues = new ArrayList<>();
        for (int queue = 0; queue < topic.queues(); queue++) {
            queues.add(range(topic.name(), queue));
        }
        Kind kind = topic.isDeadLetter()
                ? Kind.DEAD_LETTERS
                : topic.isRetry() ? Kind.RETRIES : groups.isEmpty() ? Kind.UNREAD : Kind.BACKLOG;
        for (String group : groups.isEmpty() ? Set.of("") : groups) {
            Map<Integer, Long> offsets = metadata.offsetsOf(topic.name(), group);
            add(
                    kind,
                    topic.name(),
                    group,
                    IntStream.range(0, queues.size())
                            .mapToLong(queue -> queues.get(queue).after(offsets.getOrDefault(queue, 0L)))
                            .sum());
        }
    }

    private long delayed() throws CallException {
        Map<Integer, Long> offsets = broker.delayOffsets();
        long count = 0;
        for (int level = broker.setting("messageDelayLevel").split(" ").length; level > 0; level--) {
            count += range("SCHEDULE_TOPIC_XXXX", level - 1).after(offsets.getOrDefault(level, 0L));
        }
        return count;
    }

    /** The revival's offset names the last checkpoint that it has finished, and never passes the acknowledgements after that. */
    private long popped() throws CallException {
        String topic = "rmq_sys_REVIVE_LOG_" + broker.setting("brokerClusterName");
        Map<Integer, Long> offsets = metadata.offsetsOf(topic, "CID_RMQ_SYS_REVIVE_GROUP");
        String queues = broker.setting("reviveQueueNum");
        long count = 0;
        for (int queue = 0; !queues.isEmpty() && queue < Integer.parseInt(queues); queue++) {
            Range range = range(topic, queue);
            long records = range.after(offsets.getOrDefault(queue, -1L) + 1);
            if (records > 0 && broker.hasTag(topic, queue, range.end - records, "ck")) {
                count += records;
            }
        }
        return count;
    }

    private record Range(long start, long end) {
        long after(long offset) {
            return Math.max(0, end - Math.max(start, offset));
        }
    }

    private Range range(String topic, int queue) throws CallException {
        long end = end(topic, queue);
        return new Range(end > 0 ? broker.start(topic, queue) : 0, end);
    }

    private long end(String topic, int queue) throws CallException {
        long end = broker.end(topic, queue);
        written += end;
        return end;
    }

    private void add(Kind kind, String topic, String group, long messages) {
        if (messages > 0) {
            found.add(new Remainder(kind, topic, group, messages));
        }
    }
}
