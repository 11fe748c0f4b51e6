package io.mqcontroller.agent.services.timer;

import io.mqcontroller.agent.services.timer.TimerFiles.Entry;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.apache.rocketmq.store.timer.TimerMessageStore;
import org.apache.rocketmq.store.timer.TimerMetrics;
import org.jspecify.annotations.NullMarked;

/** Counts the pending timed messages of each topic again. RocketMQ saves these counts independently of the timer's other files. */
@NullMarked
final class MetricsDraft {
    private final TimerMetrics metrics;
    private final TimerQueue queue;

    /** An entry has only the hash of its topic. A message is read if its hash is new, or belongs to several known topics. */
    private final Map<Integer, String> topics = new HashMap<>();

    private final Set<Integer> ambiguous = new HashSet<>();
    private final Map<String, Long> counts = new HashMap<>();

    MetricsDraft(TimerMessageStore timer, TimerQueue queue) {
        this.queue = queue;
        metrics = timer.getTimerMetrics();
        for (String topic : metrics.getTimingCount().keySet()) {
            int hash = timer.hashTopicForMetrics(topic);
            if (topics.put(hash, topic) != null) {
                ambiguous.add(hash);
            }
            counts.put(topic, 0L);
        }
    }

    void add(Entry entry, long weight) {
        String topic = ambiguous.contains(entry.topicHash())
                ? readTopic(entry)
                : topics.computeIfAbsent(entry.topicHash(), hash -> readTopic(entry));
        if (!topic.isEmpty()) {
            counts.merge(topic, weight, Long::sum);
        }
    }

    private String readTopic(Entry entry) {
        return queue.readAt(entry.logPosition(), entry.messageBytes())
                .map(TimerFiles::topicOf)
                .orElse("");
    }

    void replaceMetrics() {
        counts.forEach((topic, count) -> metrics.getTopicPair(topic).getCount().set(count));
        // A slave takes its master's counts only if the versions differ.
        metrics.getDataVersion().nextVersion();
    }
}
