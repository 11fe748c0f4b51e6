package io.mqcontroller.agent.queues.compaction;

import io.mqcontroller.agent.compat.CompactionInternals;
import io.mqcontroller.agent.core.replica.SlaveRole;
import io.mqcontroller.agent.queues.QueueHost;
import io.mqcontroller.agent.queues.follow.ReplicatedQueues;
import io.mqcontroller.agent.runtime.ReplicatedState;
import java.io.IOException;
import java.util.Optional;
import org.apache.rocketmq.store.DefaultMessageStore;

/** Replicates the compacted topics of a store. Role changes come from one thread. */
public final class CompactedTopics implements ReplicatedState {
    private final DefaultMessageStore store;
    private final QueueHost host;
    private final AgentCompactionStore logs;
    /** Null unless the store is slave. */
    private volatile CompactionFollower follower;

    CompactedTopics(DefaultMessageStore store, QueueHost host, AgentCompactionStore logs) {
        this.store = store;
        this.host = host;
        this.logs = logs;
    }

    /** To be called before the store is loaded. */
    public static void addTo(DefaultMessageStore store, QueueHost host) {
        if (store.getMessageStoreConfig().isEnableCompaction()) {
            CompactionInternals.replaceStore(store, new AgentCompactionStore(store, host));
        }
    }

    /** Empty with {@code enableCompaction=false}: RocketMQ then serves a compacted topic like any other. */
    public static Optional<CompactedTopics> of(DefaultMessageStore store) {
        return store.getMessageStoreConfig().isEnableCompaction()
                        && CompactionInternals.storeOf(store) instanceof AgentCompactionStore logs
                ? Optional.of(logs.replication())
                : Optional.empty();
    }

    @Override
    public void leaveRole() {
        CompactionFollower before = follower;
        follower = null;
        if (before != null) {
            before.end();
        }
    }

    @Override
    public void lead() throws IOException {
        logs.truncateToQueues();
    }

    @Override
    public void follow(SlaveRole role) {
        ReplicatedQueues queues = ReplicatedQueues.of(store);
        follower = new CompactionFollower(
                logs,
                id -> new MasterPulls(store, host, role.masterAddress(), id),
                () -> host.hasAllTopics() && queues.problem().isEmpty(),
                store::isShutdown);
        follower.start();
    }

    @Override
    public Optional<String> problem() {
        return Optional.ofNullable(follower).flatMap(CompactionFollower::problem);
    }
}
