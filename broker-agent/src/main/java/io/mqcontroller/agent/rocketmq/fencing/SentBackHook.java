package io.mqcontroller.agent.rocketmq.fencing;

import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.store.PutMessageResult;
import org.apache.rocketmq.store.hook.PutMessageHook;

/**
 * Has a message that a consumer sends back wait for replicas like any that is sent. RocketMQ confirms it at once, and the consumer
 * commits its offset behind it, also at a next master that never got it.
 */
public record SentBackHook(WritesInProgress writes) implements PutMessageHook {
    @Override
    public String hookName() {
        return "sent back";
    }

    @Override
    public PutMessageResult executeBeforePutMessage(MessageExt message) {
        String topic = message.getTopic();
        boolean retried =
                topic.startsWith(MixAll.RETRY_GROUP_TOPIC_PREFIX) || topic.startsWith(MixAll.DLQ_GROUP_TOPIC_PREFIX);
        if (retried && writes.hasBegunHere()) {
            message.setWaitStoreMsgOK(true);
        }
        return null;
    }
}
