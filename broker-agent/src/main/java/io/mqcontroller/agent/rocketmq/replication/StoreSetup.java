package io.mqcontroller.agent.rocketmq.replication;

import io.mqcontroller.agent.rocketmq.compaction.CompactedTopics;
import io.mqcontroller.agent.rocketmq.compat.DeletedQueueEnds;
import io.mqcontroller.agent.rocketmq.compat.DispatcherLoop;
import io.mqcontroller.agent.rocketmq.compat.Feature;
import io.mqcontroller.agent.rocketmq.compat.FileQueueStore;
import io.mqcontroller.agent.rocketmq.compat.QueueWriteAhead;
import io.mqcontroller.agent.rocketmq.compat.StoreInternals;
import io.mqcontroller.agent.rocketmq.queues.QueueHost;
import io.mqcontroller.agent.rocketmq.queues.ReplicatedQueues;
import io.mqcontroller.agent.tables.SharedLedger;
import org.apache.rocketmq.store.DefaultMessageStore;

/** Puts the agent's parts into a store that is not loaded yet. */
public final class StoreSetup {
    private StoreSetup() {}

    public static void apply(
            DefaultMessageStore store, ConfirmedHaService replication, QueueHost host, SharedLedger slaves) {
        StoreInternals.replaceReplication(store, replication);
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
    }
}
