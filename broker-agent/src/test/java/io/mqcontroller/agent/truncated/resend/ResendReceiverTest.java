package io.mqcontroller.agent.truncated.resend;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mqcontroller.agent.log.LogRecord;
import io.mqcontroller.agent.metadata.tables.UnstartedBroker;
import io.mqcontroller.agent.replication.StoreReplica;
import io.mqcontroller.agent.replication.StoreScenario;
import io.mqcontroller.agent.truncated.ResendTarget;
import io.mqcontroller.agent.truncated.ResendTarget.Outcome;
import io.mqcontroller.agent.truncated.TailBuilder;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.common.message.MessageExt;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests what a master with a real store does with resent messages. */
@Tag("stores")
class ResendReceiverTest extends StoreScenario {
    private final long nowWallMs = System.currentTimeMillis();
    private final TailBuilder tail = new TailBuilder(nowWallMs);
    private StoreReplica master;
    private BrokerController broker;
    private ResendReceiver receiver;

    @BeforeEach
    void startMaster() throws Exception {
        master = new StoreReplica(folder.resolve("1"), 1, replicas).open();
        master.lead(1, Set.of(1L));
        broker = UnstartedBroker.in(folder.resolve("broker"), "brokerIP1=127.0.0.1");
        broker.setMessageStore(master.store());
        broker.getScheduleMessageService().parseDelayLevel();
        broker.getTopicConfigManager().getTopicConfigTable().put("t", new TopicConfig("t", 2, 2));
        receiver = new ResendReceiver(broker);
    }

    @AfterEach
    void stopBroker() {
        UnstartedBroker.stop(broker);
    }

    @Test
    void aMessageIsStoredOnceWithItsContent() throws Exception {
        LogRecord first = tail.add("t", 3, 0, new byte[] {1, 2}, "UNIQ_KEY=A", "KEYS=k", "TAGS=g", "user=值");
        assertEquals(List.of(Outcome.STORED), receiver.store(0, List.of(first)).outcomes());
        MessageExt stored = master.store().lookMessageByOffset(0);
        assertArrayEquals(new byte[] {1, 2}, stored.getBody());
        assertEquals(first.properties(), stored.getProperties());
        assertEquals(
                List.of(1, 7, nowWallMs), List.of(stored.getQueueId(), stored.getFlag(), stored.getBornTimestamp()));
        StoreReplica.within("the index has it")
                .until(() -> receiver.check(ResendTarget.NOT_SENT, List.of(first))
                        .outcomes()
                        .contains(Outcome.PRESENT));

        master.store().getMessageStoreConfig().setMessageIndexEnable(false);
        long offset = master.ranges().end();
        master.write("x".repeat(10_000), 10);
        List<LogRecord> batch =
                List.of(tail.add("t", "no id"), tail.add("t", "no id"), tail.add("t", "reused id", "UNIQ_KEY=A"));
        receiver.store(offset, batch.subList(0, 1));
        assertEquals(
                List.of(Outcome.PRESENT, Outcome.STORED, Outcome.STORED),
                receiver.store(offset, batch).outcomes());
        for (long unfindable : List.of(ResendTarget.NOT_SENT, offset + 1, Long.MAX_VALUE)) {
            assertThrows(IOException.class, () -> receiver.store(unfindable, batch));
        }
    }

    @Test
    void eachKindKeepsItsMeaning() throws Exception {
        ResentMessages messages = new ResentMessages(broker);
        LogRecord minute = tail.add(LogRecord.SCHEDULE_TOPIC, 4, 0, new byte[1], "REAL_TOPIC=t", "DELAY=5");
        assertEquals(3, messages.of(minute, nowWallMs + 52_000).getDelayTimeLevel(), "10 s cover the remaining 8 s");
        assertEquals(0, messages.of(minute, nowWallMs + 60_000).getDelayTimeLevel());
        LogRecord timed = tail.add(
                "rmq_sys_wheel_timer", "b", "REAL_TOPIC=t", "UNIQ_KEY=T", "TIMER_DELAY_SEC=9", "TIMER_OUT_MS=9000");
        assertEquals(
                Map.of("UNIQ_KEY", "T", "TIMER_DELIVER_MS", "9001"),
                messages.of(timed, 8_000).getProperties());
        assertEquals(Map.of("UNIQ_KEY", "T"), messages.of(timed, 9_000).getProperties());

        ResendTarget.Receipt receipt = receiver.store(
                0,
                List.of(
                        tail.add("RMQ_SYS_TRANS_HALF_TOPIC", "h", "REAL_TOPIC=t", "UNIQ_KEY=H"),
                        tail.add(
                                "rmq_sys_wheel_timer", "0", "REAL_TOPIC=t", "TIMER_DEL_UNIQKEY=T", "TIMER_OUT_MS=9000"),
                        tail.add("RMQ_SYS_TRANS_OP_HALF_TOPIC", "0,"),
                        tail.add("deleted", "d")));
        assertEquals(List.of(Outcome.STORED, Outcome.OBSOLETE, Outcome.REJECTED, Outcome.REJECTED), receipt.outcomes());
        assertEquals(
                "RMQ_SYS_TRANS_HALF_TOPIC",
                master.store().lookMessageByOffset(0).getTopic());
        assertEquals(receipt, ResendProtocol.decodeReceipt(ResendProtocol.encode(receipt), 4));
        LogRecord commit = tail.add("t", 0, 8, new byte[] {'h'}, "UNIQ_KEY=H");
        assertEquals(List.of(Outcome.STORED), receiver.store(0, List.of(commit)).outcomes());
    }
}
