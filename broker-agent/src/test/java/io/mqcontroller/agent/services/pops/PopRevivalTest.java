package io.mqcontroller.agent.services.pops;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.jobs.Activity;
import io.mqcontroller.agent.replication.StoreReplica;
import io.mqcontroller.agent.services.BrokerScenario;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import org.apache.rocketmq.broker.processor.PopMessageProcessor;
import org.apache.rocketmq.common.PopAckConstants;
import org.apache.rocketmq.common.message.MessageConst;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.common.message.MessageExtBrokerInner;
import org.apache.rocketmq.store.pop.AckMsg;
import org.apache.rocketmq.store.pop.PopCheckPoint;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@NullMarked
@Tag("stores")
class PopRevivalTest extends BrokerScenario {
    private static final long HOUR_MS = 3_600_000;
    private static final long INVISIBLE_MS = 20_000;

    private final long nowMs = System.currentTimeMillis();

    PopRevivalTest() {
        super("brokerIP1=127.0.0.1");
    }

    @BeforeEach
    void initialize() throws ReflectiveOperationException {
        addMetrics();
    }

    @Test
    void aCheckpointFromAClockThatWasAheadCountsFromItsArrival() {
        assertTrue(store.putMessage(checkpoint(nowMs + HOUR_MS)).isOk());

        MessageExt read = readAt(nowMs + 60_000);

        PopCheckPoint checkpoint = PopRecords.checkpointIn(read).orElseThrow();
        assertEquals(read.getStoreTimestamp(), read.getDeliverTimeMs());
        assertEquals(read.getStoreTimestamp() + PopAckConstants.ackTimeInterval, checkpoint.getReviveTime());
        assertEquals(
                List.of("t", "g", 7L, nowMs + HOUR_MS),
                List.of(
                        checkpoint.getTopic(),
                        checkpoint.getCId(),
                        checkpoint.getStartOffset(),
                        checkpoint.getPopTime()));
    }

    @Test
    void aCheckpointThatArrivedUnderTheWrongClockIsDue() {
        assertTrue(store.putMessage(checkpoint(nowMs - INVISIBLE_MS)).isOk());
        long correctedMs = nowMs - HOUR_MS;

        MessageExt read = readAt(correctedMs);

        assertTrue(read.getDeliverTimeMs() < correctedMs - 3_000);
        assertTrue(PopRecords.checkpointIn(read).orElseThrow().getReviveTime() < correctedMs - 2_000);
    }

    @Test
    void aCheckpointFromACorrectClockIsUnchanged() {
        MessageExtBrokerInner written = checkpoint(nowMs - INVISIBLE_MS);
        assertTrue(store.putMessage(written).isOk());

        MessageExt read = readAt(nowMs + 60_000);

        assertEquals(written.getDeliverTimeMs(), read.getDeliverTimeMs());
        assertEquals(
                new String(written.getBody(), StandardCharsets.UTF_8),
                new String(read.getBody(), StandardCharsets.UTF_8));
    }

    @Test
    void recordsOfAPopFromBeforeTheCorrectionAreScheduledFromNow() {
        MisdatedPopHook hook = new MisdatedPopHook(PopRecords.of(broker), () -> nowMs);
        MessageExtBrokerInner misdated = checkpoint(nowMs + HOUR_MS);
        MessageExtBrokerInner correct = checkpoint(nowMs);
        AckMsg ack = new AckMsg();
        ack.setPopTime(nowMs + HOUR_MS);
        MessageExtBrokerInner acknowledgement = StoreReplica.message(
                "",
                Map.of(MessageConst.PROPERTY_UNIQ_CLIENT_MESSAGE_ID_KEYIDX, PopMessageProcessor.genAckUniqueId(ack)));
        acknowledgement.setTopic(misdated.getTopic());
        acknowledgement.setDeliverTimeMs(nowMs + HOUR_MS + INVISIBLE_MS);

        List.of(misdated, correct, acknowledgement).forEach(record -> assertNull(hook.executeBeforePutMessage(record)));

        assertEquals(INVISIBLE_MS - PopAckConstants.ackTimeInterval, misdated.getDelayTimeMs());
        assertEquals(INVISIBLE_MS, acknowledgement.getDelayTimeMs());
        assertNull(correct.getProperty(MessageConst.PROPERTY_TIMER_DELAY_MS));
    }

    @Test
    void aMasterRestsUntilItsQueueHasARecord() {
        PopRevival revival = new PopRevival(broker, 0, System::currentTimeMillis);
        revival.setShouldRunPopRevive(true);
        Thread thread = Thread.ofPlatform().daemon().start(() -> {
            // RocketMQ pauses twice between two rounds.
            revival.waitForRunning(HOUR_MS);
            revival.waitForRunning(HOUR_MS);
        });
        StoreReplica.within("it rests").until(() -> LockSupport.getBlocker(thread) instanceof Activity);

        assertTrue(store.putMessage(checkpoint(nowMs - INVISIBLE_MS)).isOk());

        StoreReplica.within("it reads without a further pause").until(() -> !thread.isAlive());
    }

    @Test
    void aStoppedServiceDoesNotRest() {
        PopRevival revival = new PopRevival(broker, 0, System::currentTimeMillis);
        assertFalse(revival.hasWork());
        revival.start();

        revival.shutdown();

        assertTrue(revival.hasWork());
    }

    private MessageExtBrokerInner checkpoint(long popMs) {
        PopCheckPoint checkpoint = new PopCheckPoint();
        checkpoint.setTopic("t");
        checkpoint.setCId("g");
        checkpoint.setStartOffset(7);
        checkpoint.setNum((byte) 1);
        checkpoint.setPopTime(popMs);
        checkpoint.setInvisibleTime(INVISIBLE_MS);
        MessageExtBrokerInner message = broker.getPopMessageProcessor().buildCkMsg(checkpoint, 0);
        // An unstarted broker has no address.
        message.setBornHost(StoreReplica.message("", Map.of()).getBornHost());
        message.setStoreHost(message.getBornHost());
        return message;
    }

    private MessageExt readAt(long wallMs) {
        awaitDispatch();
        return Objects.requireNonNull(new PopRevival(broker, 0, () -> wallMs).getReviveMessage(0, 0))
                .get(0);
    }
}
