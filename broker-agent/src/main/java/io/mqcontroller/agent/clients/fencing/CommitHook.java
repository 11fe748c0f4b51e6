package io.mqcontroller.agent.clients.fencing;

import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.store.MessageStore;
import org.apache.rocketmq.store.PutMessageResult;
import org.apache.rocketmq.store.PutMessageStatus;
import org.apache.rocketmq.store.config.BrokerRole;
import org.apache.rocketmq.store.config.MessageStoreConfig;
import org.apache.rocketmq.store.hook.PutMessageHook;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Makes a client's write wait for the commit rule, or rejects it. RocketMQ acknowledges without that rule if the message asks for it, if
 * the role is not {@code SYNC_MASTER}, or with {@code duplicationEnable}.
 */
@NullMarked
public record CommitHook(WritesInProgress writes, MessageStore store) implements PutMessageHook {
    @Override
    public String hookName() {
        return "commit rule";
    }

    @Override
    public @Nullable PutMessageResult executeBeforePutMessage(MessageExt message) {
        if (!writes.hasBegunHere()) {
            return null;
        }
        MessageStoreConfig config = store.getMessageStoreConfig();
        if (config.getBrokerRole() != BrokerRole.SYNC_MASTER || config.isDuplicationEnable()) {
            return new PutMessageResult(PutMessageStatus.SERVICE_NOT_AVAILABLE, null);
        }
        boolean mustWait = isSentBack(message) || (writes.acceptsHere() && config.isAllAckInSyncStateSet());
        if (mustWait && !message.isWaitStoreMsgOK()) {
            message.setWaitStoreMsgOK(true);
        }
        return null;
    }

    /** RocketMQ never waits for these. The consumer then commits its offset past the original, also at a master that lacks the copy. */
    private static boolean isSentBack(MessageExt message) {
        String topic = message.getTopic();
        return topic.startsWith(MixAll.RETRY_GROUP_TOPIC_PREFIX) || topic.startsWith(MixAll.DLQ_GROUP_TOPIC_PREFIX);
    }
}
