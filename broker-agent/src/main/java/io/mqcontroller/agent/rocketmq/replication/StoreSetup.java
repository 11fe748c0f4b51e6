package io.mqcontroller.agent.rocketmq.replication;

import io.mqcontroller.agent.rocketmq.compat.QueueWriteAhead;
import io.mqcontroller.agent.rocketmq.compat.StoreInternals;
import io.mqcontroller.agent.rocketmq.log.SkippedMessageDispatcher;
import org.apache.rocketmq.store.DefaultMessageStore;

/** Puts the agent's parts into a store that is not loaded yet. */
public final class StoreSetup {
    private StoreSetup() {}

    public static void apply(DefaultMessageStore store, ConfirmedHaService replication) {
        StoreInternals.replaceReplication(store, replication);
        QueueWriteAhead.addTo(store);
        SkippedMessageDispatcher.addTo(store);
    }
}
