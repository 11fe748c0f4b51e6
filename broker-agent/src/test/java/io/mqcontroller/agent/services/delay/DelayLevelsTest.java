package io.mqcontroller.agent.services.delay;

import static io.mqcontroller.agent.replication.StoreReplica.within;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.jobs.Activity;
import io.mqcontroller.agent.replication.StoreReplica;
import io.mqcontroller.agent.runtime.Clock;
import io.mqcontroller.agent.services.BrokerScenario;
import io.mqcontroller.agent.services.progress.ProgressSync;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.apache.rocketmq.common.message.MessageExtBrokerInner;
import org.apache.rocketmq.common.topic.TopicValidator;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs RocketMQ's delivery of delay levels on a message whose store time lies an hour ahead. */
@NullMarked
@Tag("stores")
class DelayLevelsTest extends BrokerScenario {
    private static final int LEVEL_OF_10_S = 3;

    private volatile long passedMs;
    private volatile long stepMs;

    @Test
    void aMessageFromTheFutureWaitsForItsDelaySinceTheLastStepBack() {
        MessageExtBrokerInner message =
                StoreReplica.message("m", Map.of("REAL_TOPIC", "t", "REAL_QID", "0", "DELAY", "3"));
        message.setTopic(TopicValidator.RMQ_SYS_SCHEDULE_TOPIC);
        message.setQueueId(LEVEL_OF_10_S - 1);
        message.setStoreTimestamp(System.currentTimeMillis() + 3_600_000);
        // In this mode the store keeps a message's store time.
        store.getMessageStoreConfig().setDuplicationEnable(true);
        assertTrue(store.putMessage(message).isOk());
        store.getMessageStoreConfig().setDuplicationEnable(false);
        awaitDispatch();
        DelayLevels levels = new DelayLevels(broker, new ProgressSync(store), () -> passedMs + stepMs, () -> passedMs);
        levels.start();
        try {
            assertStillPending(levels);
            passedMs = 9_000;
            stepMs = -1_000;
            assertStillPending(levels);
            passedMs = 18_000;
            assertStillPending(levels);
            assertEquals(10_001, levels.computeDeliverTimestamp(LEVEL_OF_10_S, 1));

            passedMs = 19_000;

            within("it is delivered").until(() -> store.findConsumeQueue("t", 0).getMaxOffsetInQueue() == 1);
        } finally {
            levels.shutdown();
        }
    }

    @Test
    void anEmptyLevelRestsUntilItsMessageComes() throws ReflectiveOperationException {
        addMetrics();
        DelayLevels levels =
                new DelayLevels(broker, new ProgressSync(store), System::currentTimeMillis, Clock::monotonicMs);
        ThreadGroup group = new ThreadGroup("levels");
        Thread.ofPlatform().group(group).start(levels::start);
        try {
            within("each level rests")
                    .until(() -> Thread.getAllStackTraces().keySet().stream()
                                    .filter(thread -> group.equals(thread.getThreadGroup())
                                            && LockSupport.getBlocker(thread) instanceof Activity)
                                    .count()
                            == 18);

            append(TopicValidator.RMQ_SYS_SCHEDULE_TOPIC, Map.of("REAL_TOPIC", "t", "REAL_QID", "0", "DELAY", "1"));

            within("it is delivered").until(() -> store.findConsumeQueue("t", 0).getMaxOffsetInQueue() == 1);
        } finally {
            levels.shutdown();
        }
    }

    /** The service notes its offset each time that it finds the message not due. The first time may precede this call. */
    private void assertStillPending(DelayLevels levels) {
        for (int look = 0; look < 2; look++) {
            levels.getOffsetTable().remove(LEVEL_OF_10_S);
            within("the service has looked").until(() -> levels.getOffsetTable().containsKey(LEVEL_OF_10_S));
            assertEquals(0, levels.getOffsetTable().get(LEVEL_OF_10_S));
        }
    }
}
