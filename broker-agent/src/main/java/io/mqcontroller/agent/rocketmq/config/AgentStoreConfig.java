package io.mqcontroller.agent.rocketmq.config;

import java.util.Optional;
import org.apache.rocketmq.store.config.MessageStoreConfig;

/**
 * The store's configuration, with the acknowledgement rule under the agent's control: the broker acknowledges by "all
 * in sync" until the agent has allowed less. The controllers elect at once where they count on that rule, so an
 * operator who weakens it while the broker runs must not be ahead of them.
 */
public final class AgentStoreConfig extends MessageStoreConfig {
    private volatile boolean weakerRuleAllowed;

    @Override
    public boolean isAllAckInSyncStateSet() {
        return super.isAllAckInSyncStateSet() || !weakerRuleAllowed;
    }

    /** After a cut of the log RocketMQ's threads for that count their batches anew, and queues miss messages from then on. */
    @Override
    public boolean isEnableBuildConsumeQueueConcurrently() {
        return false;
    }

    /** Tells people what the configuration asks for in vain. */
    Optional<String> overruled() {
        return super.isEnableBuildConsumeQueueConcurrently()
                ? Optional.of("enableBuildConsumeQueueConcurrently is treated as false, because queues would miss"
                        + " messages after a failover")
                : Optional.empty();
    }

    /** Whether the configuration asks for "all in sync", whichever rule is in force. */
    public boolean wantsAllInSync() {
        return super.isAllAckInSyncStateSet();
    }

    public void useAllInSync(boolean allInSync) {
        weakerRuleAllowed = !allInSync;
    }
}
