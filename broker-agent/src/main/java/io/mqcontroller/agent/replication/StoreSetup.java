package io.mqcontroller.agent.replication;

import io.mqcontroller.agent.compat.DeletedQueueEnds;
import io.mqcontroller.agent.compat.DispatcherLoop;
import io.mqcontroller.agent.compat.Feature;
import io.mqcontroller.agent.compat.FileQueueStore;
import io.mqcontroller.agent.compat.QueueGrowth;
import io.mqcontroller.agent.compat.QueueWriteAhead;
import io.mqcontroller.agent.compat.StoreInternals;
import io.mqcontroller.agent.metadata.SharedLedger;
import io.mqcontroller.agent.queues.QueueHost;
import io.mqcontroller.agent.queues.compaction.CompactedTopics;
import io.mqcontroller.agent.queues.follow.ReplicatedQueues;
import org.apache.rocketmq.store.DefaultMessageStore;

/** Puts the agent's parts into a store that is not loaded yet. */
public final class StoreSetup {
    private StoreSetup() {}

    public static void apply(
            DefaultMessageStore store, ConfirmedHaService replication, QueueHost host, SharedLedger slaves) {
        StoreInternals.replaceReplication(store, replication);
        if (Feature.FLUSH_ON_DEMAND.isAvailable()) {
            LogFlusher.addTo(store);
        }
        FileQueueStore.addTo(store);
        DispatcherLoop.addTo(store);
        store.getPutMessageHookList().add(new FlushPositionRepair(store));
        QueueWriteAhead.addTo(store);
        if (Feature.QUEUES_IN_ROCKSDB.isAvailable()) {
            DeletedQueueEnds.addTo(store);
        }
        CompactedTopics.addTo(store, host);
        // Each goes to the front of the list, so the messages that a recovery skips reach the compaction logs in order.
        ReplicatedQueues.addTo(store, host, slaves);
        store.getDispatcherList().addFirst(new TornTailRepair(store));
        QueueGrowth.addTo(store);
    }
}
