package io.mqcontroller.agent.queues.recover;

import io.mqcontroller.agent.log.LogRanges;
import io.mqcontroller.agent.queues.LogMessages;
import io.mqcontroller.agent.queues.QueueId;
import io.mqcontroller.agent.queues.QueueState;
import io.mqcontroller.agent.queues.RebuildPlan;
import io.mqcontroller.agent.queues.StoreQueues;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.apache.rocketmq.common.topic.TopicValidator;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the messages that a store hides after it has lost all its queues. RocketMQ deletes them when it starts without its commit log,
 * and the next start indexes only the log's last files, or none.
 *
 * <p>This is the step of {@link QueueRecovery} for a store without a checkpoint that proves its queues complete, and the messages lie
 * before any {@link RecoveryPoint}. A store can return to an unmodified broker at any time, so one check is not enough. Needs a paused
 * dispatcher.
 */
@NullMarked
record HiddenBacklog(DefaultMessageStore store, StoreQueues queues) {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");

    /** Returns the queues to rebuild. Of an intact store, at most one message of each file is read. */
    Map<QueueId, RebuildPlan.Replay> find() throws IOException {
        Map<QueueId, QueueState> states = queues.all().stream().collect(Collectors.toMap(id -> id, queues::state));
        long indexedFrom = states.values().stream()
                .mapToLong(QueueState::firstPosition)
                .filter(logPosition -> logPosition != QueueState.NO_POSITION)
                .min()
                .orElse(store.getReputFromOffset());
        if (!isLossEvident(indexedFrom, states)) {
            return Map.of();
        }
        Map<QueueId, RebuildPlan.Replay> hidden = new HashMap<>();
        Set<QueueId> restarted = new HashSet<>();
        queues.scan(0, indexedFrom, message -> {
            // A topic without a configuration was deleted.
            if (store.getTopicConfig(message.getTopic()).isPresent()
                    || TopicValidator.isSystemTopic(message.getTopic())) {
                queues.entriesOf(message).forEach((id, entry) -> {
                    QueueState state = states.getOrDefault(id, QueueState.ABSENT);
                    if (state.end() == 0 || entry.offset() < state.first()) {
                        hidden.putIfAbsent(id, new RebuildPlan.Replay(entry.position(), 0));
                    } else if (restarted.add(id)) {
                        LOG.warn(
                                "agent: {} has reused the offsets of its messages before position {}; unless its topic was"
                                        + " deleted, find those by their keys and send them again",
                                id,
                                indexedFrom);
                    }
                });
            }
        });
        if (!hidden.isEmpty()) {
            LOG.warn(
                    "agent: the messages before position {} are in no queue; restoring {} queues from the commit log."
                            + " Reset the offsets of consumers that have skipped them",
                    indexedFrom,
                    hidden.size());
        }
        return hidden;
    }

    /** A deletion without a record leaves messages without a queue too, but it ends anywhere, and the next queue begins at offset 0. */
    private boolean isLossEvident(long indexedFrom, Map<QueueId, QueueState> states) {
        LogRanges log = new LogRanges(store);
        // A start that indexes no file leaves no queue, and the records of deletions begin with it.
        return indexedFrom % log.fileSize() == 0
                || states.values().stream().allMatch(state -> state.end() == 0)
                || indexedFrom == queues.deletions().completeFrom()
                || LongStream.iterate(log.begin(), file -> file < indexedFrom, file -> file + log.fileSize())
                        .mapToObj(new LogMessages(store)::at)
                        .flatMap(Optional::stream)
                        .flatMap(message -> queues.entriesOf(message).entrySet().stream())
                        .anyMatch(entry -> entry.getValue().offset()
                                < states.getOrDefault(entry.getKey(), QueueState.ABSENT)
                                        .first());
    }
}
