package io.mqcontroller.agent.services.delay;

import io.mqcontroller.agent.compat.PollingInternals.LevelGate;
import io.mqcontroller.agent.compat.QueueGrowth;
import io.mqcontroller.agent.jobs.Activity;
import java.util.List;
import java.util.stream.Stream;
import org.apache.rocketmq.broker.schedule.ScheduleMessageService;
import org.apache.rocketmq.common.topic.TopicValidator;
import org.apache.rocketmq.store.MessageStore;
import org.apache.rocketmq.store.queue.ConsumeQueueInterface;
import org.jspecify.annotations.NullMarked;

/** Lets the thread of a delay level rest while that level has no message. RocketMQ reads each of the 18 levels every 100 ms. */
@NullMarked
final class RestingLevels implements LevelGate {
    private final MessageStore store;
    private final List<Activity> byQueue;

    RestingLevels(MessageStore store, int levels) {
        this.store = store;
        byQueue = Stream.generate(Activity::new).limit(levels).toList();
        for (int queue = 0; queue < levels; queue++) {
            QueueGrowth.announce(store, TopicValidator.RMQ_SYS_SCHEDULE_TOPIC, queue, byQueue.get(queue));
        }
    }

    @Override
    public void beforeRead(int level, long queueOffset) {
        int queue = ScheduleMessageService.delayLevel2QueueId(level);
        byQueue.get(queue).rest(() -> {
            ConsumeQueueInterface entries = store.getConsumeQueue(TopicValidator.RMQ_SYS_SCHEDULE_TOPIC, queue);
            return entries != null && entries.getMaxOffsetInQueue() != queueOffset;
        });
    }

    @Override
    public void onShutdown() {
        byQueue.forEach(Activity::end);
    }
}
