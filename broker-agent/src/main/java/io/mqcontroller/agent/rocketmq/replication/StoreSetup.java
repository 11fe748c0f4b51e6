package io.mqcontroller.agent.rocketmq.replication;

import io.mqcontroller.agent.rocketmq.compat.QueueWriteAhead;
import io.mqcontroller.agent.rocketmq.compat.StoreInternals;
import io.mqcontroller.agent.rocketmq.log.SkippedMessageDispatcher;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.MessageStore;

/** Puts the agent's parts into a store that is not loaded yet. */
public final class StoreSetup {
    private StoreSetup() {}

    public static void apply(MessageStore store, ConfirmedHaService replication) {
        StoreInternals.replaceReplication(store, replication);
        DefaultMessageStore innermost = StoreInternals.innermost(store);
        QueueWriteAhead.addTo(innermost);
        SkippedMessageDispatcher.addTo(innermost);
    }
}
