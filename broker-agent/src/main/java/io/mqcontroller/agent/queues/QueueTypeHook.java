package io.mqcontroller.agent.queues;

import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.store.PutMessageResult;
import org.apache.rocketmq.store.hook.PutMessageHook;

/**
 * Gives a master's queue the type of its topic before the first message gets an offset. A read creates an empty simple queue even for a
 * topic that does not exist yet. RocketMQ would keep it for a batch topic, and slaves would build another type.
 */
public record QueueTypeHook(StoreQueues queues) implements PutMessageHook {
    @Override
    public String hookName() {
        return "mqagentQueueType";
    }

    @Override
    public PutMessageResult executeBeforePutMessage(MessageExt message) {
        queues.forgetIfUnusedAndMistyped(new QueueId(message.getTopic(), message.getQueueId()));
        return null;
    }
}
