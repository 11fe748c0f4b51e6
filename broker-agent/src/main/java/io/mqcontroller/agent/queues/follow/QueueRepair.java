package io.mqcontroller.agent.queues.follow;

import io.mqcontroller.agent.queues.QueueComparison;
import io.mqcontroller.agent.queues.QueueHost;
import io.mqcontroller.agent.queues.QueueId;
import io.mqcontroller.agent.queues.QueueState;
import io.mqcontroller.agent.queues.RebuildPlan;
import io.mqcontroller.agent.queues.StoreQueues;
import io.mqcontroller.agent.queues.recover.QueueMaintenance;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.store.ConsumeQueue;
import org.apache.rocketmq.store.DefaultMessageStore;

/** Rebuilds a slave's queues from its master's, in batches: the dispatcher and a promotion wait for a batch that has begun. */
record QueueRepair(
        DefaultMessageStore store,
        StoreQueues queues,
        QueueMaintenance maintenance,
        QueueHost host,
        MasterDeletions deletions) {
    private static final int MAX_QUEUES_PER_BATCH = 64;
    /** A single queue may have more. */
    private static final long MAX_ENTRIES_PER_BATCH = 300_000;

    List<Map<QueueId, QueueState>> batches(Map<QueueId, QueueState> wanted) {
        int entriesPerFile =
                store.getMessageStoreConfig().getMappedFileSizeConsumeQueue() / ConsumeQueue.CQ_STORE_UNIT_SIZE;
        List<Map<QueueId, QueueState>> batches = new ArrayList<>();
        Map<QueueId, QueueState> batch = new HashMap<>();
        long entries = 0;
        for (Map.Entry<QueueId, QueueState> queue : wanted.entrySet()) {
            QueueState state = queue.getValue();
            // RocketMQ pads the first file up to the first entry. A queue without entries gets no file.
            long more = state.first() == state.end() ? 0 : state.end() - state.first() + state.first() % entriesPerFile;
            if (batches.isEmpty() || batch.size() == MAX_QUEUES_PER_BATCH || entries + more > MAX_ENTRIES_PER_BATCH) {
                batch = new HashMap<>();
                batches.add(batch);
                entries = 0;
            }
            batch.put(queue.getKey(), state);
            entries += more;
        }
        return batches;
    }

    /** Returns why a queue of this batch was not rebuilt. */
    Optional<String> rebuild(
            Map<QueueId, QueueState> batch,
            RebuildPlan.Source master,
            QueueComparison comparison,
            BooleanSupplier cancelled) {
        Map<QueueId, QueueState> possible = new HashMap<>(batch);
        possible.entrySet().removeIf(queue -> queue.getValue().end() > 0 && !hasType(queue.getKey(), queue.getValue()));
        try {
            possible.forEach((id, state) -> {
                // The master's offsets may arrive too late for a failover. It keeps those of a deleted light message
                // queue.
                if (state.end() == 0 && !MixAll.isLmq(id.topic()) && !cancelled.getAsBoolean()) {
                    host.rewindConsumers(id);
                }
            });
            if (!possible.isEmpty()) {
                maintenance.rebuild(
                        draft -> new RebuildPlan(store, master).write(draft, possible, comparison),
                        deletions.afterRebuild(possible, comparison, store.getMinPhyOffset()),
                        cancelled);
            }
        } catch (Exception e) {
            return Optional.of("the rebuild failed: " + e.getMessage());
        }
        return possible.size() == batch.size()
                ? Optional.empty()
                : Optional.of("the topic's queue.type or the broker's storeType differs from the master's");
    }

    private boolean hasType(QueueId id, QueueState state) {
        if (queues.createsBatchQueues(id.topic()) != state.batch()) {
            host.refreshTopic(id.topic(), Long.MAX_VALUE);
        }
        return queues.createsBatchQueues(id.topic()) == state.batch();
    }
}
