package io.mqcontroller.agent.services.transactions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.compat.TransactionThreads;
import io.mqcontroller.agent.replication.StoreReplica;
import io.mqcontroller.agent.services.BrokerScenario;
import io.netty.channel.embedded.EmbeddedChannel;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.client.ClientChannelInfo;
import org.apache.rocketmq.broker.transaction.AbstractTransactionalMessageCheckListener;
import org.apache.rocketmq.broker.transaction.queue.TransactionalMessageServiceImpl;
import org.apache.rocketmq.broker.transaction.queue.TransactionalMessageUtil;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.common.message.MessageConst;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.common.message.MessageExtBrokerInner;
import org.apache.rocketmq.remoting.protocol.LanguageCode;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the transactions of a real store by two simulated clocks, with RocketMQ's default interval and timeout. */
@NullMarked
@Tag("stores")
class TransactionCheckTest extends BrokerScenario {
    private static final int MAX_CHECKS = 3;
    private static final long INTERVAL_MS = 30_000;
    private static final long HOUR_MS = 3_600_000;

    private final List<String> asked = new ArrayList<>();
    private final List<String> discarded = new ArrayList<>();
    private final Map<String, MessageExt> lastAsked = new HashMap<>();
    private TransactionCheck check;
    private long nowMs;

    /** How far the master's clock is ahead of the one that dates the messages. At first they are past their timeout. */
    private long aheadMs = 10_000;

    TransactionCheckTest() {
        super("brokerIP1=127.0.0.1", "transactionCheckMax=" + MAX_CHECKS, "transactionOpBatchInterval=3600000");
    }

    @BeforeEach
    void lead() throws Exception {
        addMetrics();
        Method createTransactionService = BrokerController.class.getDeclaredMethod("initialTransaction");
        createTransactionService.setAccessible(true);
        createTransactionService.invoke(broker);
        TransactionThreads.replaceIn(broker);
        broker.setTransactionalMessageCheckListener(new AbstractTransactionalMessageCheckListener() {
            @Override
            public void resolveHalfMsg(MessageExt half) {
                asked.add(nameOf(half));
                lastAsked.put(nameOf(half), half);
            }

            @Override
            public void resolveDiscardMsg(MessageExt half) {
                discarded.add(nameOf(half));
            }
        });
        promote();
    }

    @Test
    void frequentChangesOfMasterNeitherStopTheChecksNorUseThemUp() {
        register();
        prepare("a", Map.of());
        for (int change = 1; change <= 3 * MAX_CHECKS; change++) {
            promote();
            pass(20_000);
            assertEquals(change, asked.size());
        }
        assertEquals(List.of(), discarded);
    }

    @Test
    void aTransactionIsDiscardedAfterItsCountedChecks() {
        register();
        prepare("a", Map.of());
        pass(CheckSchedule.FIRST_PASS_MS + MAX_CHECKS * INTERVAL_MS);
        assertEquals(1 + MAX_CHECKS, asked.size());
        assertEquals(List.of(), discarded);

        pass(3 * INTERVAL_MS);

        assertEquals(1 + MAX_CHECKS, asked.size());
        assertEquals(List.of("a"), discarded);
    }

    @Test
    void aProducerIsAskedSoonAfterItRegistersWithANewMaster() {
        prepare("a", Map.of());
        pass(10_000);
        asked.clear();

        register();
        pass(1_000);
        assertEquals(List.of("a"), asked);
        pass(INTERVAL_MS - 2_000);
        assertEquals(List.of("a"), asked);
    }

    @Test
    void checksWithoutAProducerCountOnlyAfterItHadTimeToRegister() {
        broker.getBrokerConfig().setTransactionCheckInterval(2_000);
        prepare("a", Map.of());
        pass(CheckSchedule.REGISTRATION_MS);
        assertEquals(List.of(), discarded);

        pass(20_000);

        assertEquals(List.of("a"), discarded);
    }

    @Test
    void aStopMakesNoLastPass() {
        prepare("a", Map.of());
        check.start();
        check.shutdown(true);
        nowMs += INTERVAL_MS;

        check.onWaitEnd();

        assertEquals(List.of(), asked);
    }

    @ParameterizedTest
    @ValueSource(longs = {-HOUR_MS, HOUR_MS, 1_000 * HOUR_MS})
    void aWrongClockNeitherStopsNorDiscards(long errorMs) {
        register();
        prepare("a", Map.of());
        prepare("b", Map.of());
        aheadMs = errorMs;

        pass(CheckSchedule.FIRST_PASS_MS + INTERVAL_MS);

        assertEquals(List.of("a", "b", "a", "b"), asked);
        assertEquals(List.of(), discarded);
    }

    @Test
    void aNewTransactionWaitsForItsTimeout() {
        broker.getBrokerConfig().setTransactionTimeOut(HOUR_MS);
        prepare("a", Map.of());
        pass(INTERVAL_MS);
        assertEquals(List.of(), asked);

        aheadMs = HOUR_MS;
        pass(INTERVAL_MS);

        assertEquals(List.of("a"), asked);
    }

    @Test
    void endedTransactionsAreNotAskedEvenIfTheirOutcomesWereBuffered() {
        register();
        end(prepare("a", Map.of()));
        prepare("b", Map.of());
        end(prepare("c", Map.of()));
        pass(CheckSchedule.FIRST_PASS_MS);
        assertEquals(List.of("b"), asked);

        end(lastAsked.getOrDefault("b", new MessageExt()));
        pass(INTERVAL_MS);

        assertEquals(List.of("b"), asked);
        assertAllPassed();
    }

    @Test
    void outcomesAreWrittenAfterTheClockWasSetBack() {
        MessageExt half = prepare("a", Map.of());
        end(half);
        ((TransactionalMessageServiceImpl) broker.getTransactionalMessageService())
                .getDeleteContext()
                .values()
                .forEach(buffer -> buffer.setLastWriteTimestamp(System.currentTimeMillis() + HOUR_MS));

        StoreReplica.within("the outcome is stored")
                .until(() -> store.getMaxOffsetInQueue(TransactionalMessageUtil.buildOpTopic(), 0) == 1);
    }

    @Test
    void anImmuneTransactionHoldsUpNoOtherAndEndsByItsOriginal() {
        register();
        Map<String, String> immune = Map.of(MessageConst.PROPERTY_CHECK_IMMUNITY_TIME_IN_SECONDS, "3600");
        MessageExt committed = prepare("committed", immune);
        prepare("open", immune);
        prepare("plain", Map.of());
        pass(CheckSchedule.FIRST_PASS_MS);
        assertEquals(List.of("plain"), asked);

        end(committed);
        aheadMs = 2 * HOUR_MS;
        pass(INTERVAL_MS);

        assertEquals(List.of("plain", "open", "plain"), asked);
    }

    @Test
    void aHalfMessageThatCannotBeCopiedIsAskedInPlaceAndBlocksNoOther() {
        register();
        MessageExt large = prepare("large", Map.of("p", "x".repeat(Short.MAX_VALUE - 90)));
        prepare("immune", Map.of(MessageConst.PROPERTY_CHECK_IMMUNITY_TIME_IN_SECONDS, "3600"));
        prepare("small", Map.of());
        pass(CheckSchedule.FIRST_PASS_MS + INTERVAL_MS);
        assertEquals(List.of("large", "small", "large", "small"), asked);
        assertEquals(
                large.getCommitLogOffset(),
                lastAsked.getOrDefault("large", new MessageExt()).getCommitLogOffset());

        lastAsked.values().forEach(this::end);
        asked.clear();
        aheadMs = 2 * HOUR_MS;
        pass(INTERVAL_MS);

        assertEquals(List.of("immune"), asked);
    }

    @Test
    void aHalfMessageAboveALoweredLimitIsStillAsked() {
        register();
        prepare("a".repeat(5_000), Map.of());
        prepare("b", Map.of());
        store.getMessageStoreConfig().setMaxMessageSize(1_000);

        pass(CheckSchedule.FIRST_PASS_MS + INTERVAL_MS);

        assertEquals(
                List.of(5_000, 1, 5_000, 1), asked.stream().map(String::length).toList());
    }

    private void assertAllPassed() {
        for (String topic :
                List.of(TransactionalMessageUtil.buildHalfTopic(), TransactionalMessageUtil.buildOpTopic())) {
            assertEquals(
                    store.getMaxOffsetInQueue(topic, 0),
                    broker.getConsumerOffsetManager().queryOffset(MixAll.CID_SYS_RMQ_TRANS, topic, 0));
        }
    }

    private void promote() {
        check = new TransactionCheck(broker, () -> true, () -> nowMs, () -> System.currentTimeMillis() + aheadMs);
    }

    /** Lets this time pass on the monotonic clock. */
    private void pass(long ms) {
        for (long untilMs = nowMs + ms; nowMs < untilMs; ) {
            nowMs += 1_000;
            // A pass waits only briefly for these, which a busy machine can exceed.
            if (store.getReputFromOffset() < store.getMaxPhyOffset()) {
                awaitDispatch();
            }
            check.onWaitEnd();
        }
    }

    private void register() {
        broker.getProducerManager()
                .registerProducer("p", new ClientChannelInfo(new EmbeddedChannel(), "c", LanguageCode.JAVA, 0));
    }

    private MessageExt prepare(String name, Map<String, String> properties) {
        MessageExtBrokerInner message = StoreReplica.message(name, properties);
        message.getProperties().put(MessageConst.PROPERTY_PRODUCER_GROUP, "p");
        message.setBornTimestamp(System.currentTimeMillis());
        long at = broker.getTransactionalMessageService()
                .prepareMessage(message)
                .getAppendMessageResult()
                .getWroteOffset();
        return store.lookMessageByOffset(at);
    }

    private void end(MessageExt half) {
        assertTrue(broker.getTransactionalMessageService().deletePrepareMessage(half));
    }

    private static String nameOf(MessageExt half) {
        return new String(half.getBody(), StandardCharsets.UTF_8);
    }
}
