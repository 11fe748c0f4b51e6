package io.mqcontroller.agent.queues.compaction;

import io.mqcontroller.agent.compat.CompactionInternals;
import io.mqcontroller.agent.queues.QueueId;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.jspecify.annotations.NullMarked;

/** Runs a compaction on the test's thread, in a store whose schedule never does. */
@NullMarked
public final class Compactions {
    private Compactions() {}

    public static void runOnce(DefaultMessageStore store, QueueId id) {
        ((AgentCompactionStore) CompactionInternals.storeOf(store)).queue(id).compact();
    }
}
