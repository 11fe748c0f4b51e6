package io.mqcontroller.agent.queues.follow;

import io.mqcontroller.agent.queues.QueueChanges;
import io.mqcontroller.agent.queues.QueueComparison;
import io.mqcontroller.agent.queues.QueueHost;
import io.mqcontroller.agent.queues.QueueId;
import io.mqcontroller.agent.queues.QueueState;
import io.mqcontroller.agent.queues.StoreQueues;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.common.topic.TopicValidator;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps a slave's queue from a rebuild that would remove unexpired messages, unless they were deleted. Where the master's records are
 * complete, only a record proves that. Deletions under older releases and unmodified masters are inferred. For one thread.
 */
@NullMarked
final class RemovalGuard {
    private static final int MAX_REPORTED = 10_000;

    private final DefaultMessageStore store;
    private final StoreQueues queues;
    private final QueueHost host;
    private final KnownStates known;
    private final MasterDeletions deletions;
    /** The position of a message that the master lacks, for each queue that is kept. */
    private final Map<QueueId, Long> kept = new HashMap<>();

    private OptionalLong comparedHistory = OptionalLong.empty();

    RemovalGuard(
            DefaultMessageStore store,
            StoreQueues queues,
            QueueHost host,
            KnownStates known,
            MasterDeletions deletions) {
        this.store = store;
        this.queues = queues;
        this.host = host;
        this.known = known;
        this.deletions = deletions;
    }

    /** Returns the master's states of those of these differing queues that may be rebuilt. */
    Map<QueueId, QueueState> replaceable(Set<QueueId> different, QueueComparison comparison) {
        Map<QueueId, QueueState> replaceable = new HashMap<>();
        for (QueueId id : different) {
            OptionalLong surplus = comparison
                    .surplus(known.stateOf(id), queues.view(id))
                    .filter(position -> belongsTo(id, position))
                    .max();
            if (surplus.isEmpty() || wasDeleted(id, surplus.getAsLong(), comparison)) {
                kept.remove(id);
                replaceable.put(id, known.stateOf(id));
            } else {
                kept.put(id, surplus.getAsLong());
            }
        }
        return replaceable;
    }

    /** To be called when all differing queues have been judged. */
    void onCompared(Set<QueueId> different) {
        kept.keySet().retainAll(different);
        comparedHistory = known.cursor().equals(QueueChanges.Cursor.NONE)
                ? OptionalLong.empty()
                : OptionalLong.of(known.cursor().history());
    }

    /** The kept queues that are certainly damaged on the master. */
    Map<QueueId, Long> lackingOnMaster() {
        return kept.entrySet().stream()
                .filter(queue -> queue.getValue() >= deletions.completeFrom())
                .limit(MAX_REPORTED)
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** Names a kept queue of which only an operator knows whether it was deleted. */
    Optional<String> doubt() {
        return kept.entrySet().stream()
                .filter(queue -> queue.getValue() < deletions.completeFrom())
                .findFirst()
                .map(queue -> queue.getKey()
                        + " has messages that the master lacks, and no deletion is recorded; if the topic was"
                        + " deleted and created again, send a message to that queue; otherwise stop the master");
    }

    /** False for a corrupt entry. */
    private boolean belongsTo(QueueId id, long position) {
        return queues.derivedAt(id, position).isPresent();
    }

    private boolean wasDeleted(QueueId id, long position, QueueComparison comparison) {
        long recorded = deletions.deletedBefore(id);
        // A send that overlaps a deletion still continues the old queue.
        boolean beganBeforeRecord = recorded > comparison.commonBegin()
                && queues.view(id).positionAt().applyAsLong(0) < recorded;
        return position < recorded
                || beganBeforeRecord
                || beginsAfter(known.stateOf(id), position)
                || (position < deletions.completeFrom() && isDeletionEvident(id, position));
    }

    private boolean isDeletionEvident(QueueId id, long position) {
        // A broker loses files only while it is down.
        if (!deletions.areRecorded()
                && !kept.containsKey(id)
                && comparedHistory.equals(OptionalLong.of(known.cursor().history()))) {
            return true;
        }
        if (known.stateOf(id).end() > 0 || TopicValidator.isSystemTopic(id.topic())) {
            return false;
        }
        Optional<TopicConfig> topic = store.getTopicConfig(id.topic());
        if (topic.isEmpty()) {
            return host.hasAllTopics();
        }
        List<QueueState> used = IntStream.range(0, topic.get().getWriteQueueNums())
                .mapToObj(number -> known.stateOf(new QueueId(id.topic(), number)))
                .filter(state -> state.end() != 0)
                .toList();
        return !used.isEmpty() && used.stream().allMatch(state -> beginsAfter(state, position));
    }

    private static boolean beginsAfter(QueueState state, long position) {
        return state.first() == 0 && state.firstPosition() > position;
    }
}
