package io.mqcontroller.agent.clients.fencing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.metadata.tables.UnstartedBroker;
import io.mqcontroller.agent.replication.ConfirmedHaService;
import io.mqcontroller.agent.replication.StoreReplica;
import io.mqcontroller.agent.replication.StoreScenario;
import io.mqcontroller.agent.runtime.WritePermit;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.processor.PopReviveService;
import org.apache.rocketmq.broker.transaction.TransactionalMessageCheckService;
import org.apache.rocketmq.broker.transaction.TransactionalMessageService;
import org.apache.rocketmq.broker.transaction.queue.TransactionalMessageBridge;
import org.apache.rocketmq.broker.transaction.queue.TransactionalMessageServiceImpl;
import org.apache.rocketmq.broker.transaction.queue.TransactionalOpBatchService;
import org.apache.rocketmq.common.Pair;
import org.apache.rocketmq.common.ServiceThread;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.common.message.MessageExtBrokerInner;
import org.apache.rocketmq.common.topic.TopicValidator;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.PutMessageResult;
import org.apache.rocketmq.store.PutMessageStatus;
import org.apache.rocketmq.store.hook.PutMessageHook;
import org.apache.rocketmq.store.pop.PopCheckPoint;
import org.apache.rocketmq.store.timer.TimerCheckpoint;
import org.apache.rocketmq.store.timer.TimerMessageStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Injects every status into each of RocketMQ's services that write for themselves. */
@Tag("stores")
class OwnWritesTest extends StoreScenario {
    /** More than any service attempts. */
    private static final int REJECTIONS = 4;

    private final WritePermit permit = new WritePermit();
    private final WritesInProgress writes = new WritesInProgress(permit);
    private final AtomicInteger rejectionsLeft = new AtomicInteger();
    private volatile Function<MessageExt, PutMessageResult> rejection = message -> null;
    private final List<String> drops = new CopyOnWriteArrayList<>();
    private StoreReplica replica;
    private DefaultMessageStore store;
    private BrokerController broker;

    enum Service {
        TIMER,
        DELAY_LEVELS,
        POP_REVIVAL,
        TRANSACTION_CHECK,
        TRANSACTION_OUTCOMES
    }

    @BeforeEach
    void lead() throws Exception {
        replica = new StoreReplica(folder, 1, replicas).open();
        replica.lead(1, Set.of(1L));
        store = replica.store();
        broker = UnstartedBroker.in(folder, "brokerIP1=127.0.0.1", "transactionOpBatchInterval=0");
        broker.setMessageStore(store);
        broker.setStoreHost(new InetSocketAddress("127.0.0.1", 1));
        permit.grantWithoutEnd(1);
        store.getPutMessageHookList().add(0, new OwnWrites(store, writes, () -> true, () -> true, drops::add));
        store.getPutMessageHookList().add(new PutMessageHook() {
            @Override
            public String hookName() {
                return "rejections";
            }

            @Override
            public PutMessageResult executeBeforePutMessage(MessageExt message) {
                return !writes.hasBegunHere() && rejectionsLeft.getAndDecrement() > 0 ? rejection.apply(message) : null;
            }
        });
    }

    @AfterEach
    void stop() {
        UnstartedBroker.stop(broker);
    }

    @ParameterizedTest
    @EnumSource
    void aServiceStoresItsMessageOnceAfterAnyTemporaryFailure(Service service) throws Exception {
        for (PutMessageStatus status : PutMessageStatus.values()) {
            if (status != PutMessageStatus.PUT_OK && !OwnWrites.PERMANENT.contains(status)) {
                assertStoredOnce(service, status.name(), message -> new PutMessageResult(status, null));
            }
        }
        assertStoredOnce(service, "an exception", message -> {
            throw new IllegalStateException("injected");
        });
    }

    @Test
    void aMessageThatCanNeverBeStoredBlocksNoOther() throws Exception {
        for (PutMessageStatus status : OwnWrites.PERMANENT) {
            rejection = message -> new PutMessageResult(status, null);
            rejectionsLeft.set(REJECTIONS);

            deliverTimed();
            assertEquals(REJECTIONS - 1, rejectionsLeft.get());
            assertTrue(drops.remove(0).endsWith("for t as " + status));
        }
    }

    @Test
    void aDelayLevelContinuesBehindAMessageThatCanNeverBeStored() {
        rejection = message -> drops.isEmpty() ? new PutMessageResult(PutMessageStatus.MESSAGE_ILLEGAL, null) : null;
        rejectionsLeft.set(Integer.MAX_VALUE);
        sendDelayed();
        sendDelayed();

        StoreReplica.within("the second is delivered").until(() -> stored() == 3);
        assertEquals(1, drops.size());
    }

    @Test
    void aRetryUndoesWhatTheHooksHaveChanged() throws Exception {
        assertStoredOnce(Service.TIMER, "a changed topic", message -> {
            message.setTopic("changed");
            return new PutMessageResult(PutMessageStatus.OS_PAGE_CACHE_BUSY, null);
        });

        assertEquals("t", store.lookMessageByOffset(0).getTopic());
    }

    @Test
    void aRoleSwitchWaitsForAnAppendInProgress() throws Exception {
        List<Boolean> noneRunning = new ArrayList<>();
        rejection = message -> {
            noneRunning.add(writes.awaitNone(0));
            return null;
        };
        rejectionsLeft.set(1);

        deliverTimed();

        assertEquals(List.of(false), noneRunning);
        assertTrue(writes.awaitNone(0));
    }

    @Test
    void aWriteThatBelongsToNoServiceWaitsForNoSlave() {
        store.getMessageStoreConfig().setSlaveTimeout(60_000);
        store.getMessageStoreConfig().setAllAckInSyncStateSet(true);
        ((ConfirmedHaService) store.getHaService()).setSyncStateSet(Set.of(1L, 2L));

        assertFalse(store.asyncPutMessage(StoreReplica.message("acknowledgement", Map.of()))
                .isDone());
    }

    private void assertStoredOnce(Service service, String cause, Function<MessageExt, PutMessageResult> failure)
            throws Exception {
        long expected = stored() + (service == Service.DELAY_LEVELS ? 2 : 1);
        rejection = failure;
        rejectionsLeft.set(REJECTIONS);

        write(service);

        StoreReplica.within("the message is stored after " + cause).until(() -> stored() >= expected);
        assertEquals(expected, stored(), cause);
        assertEquals(-1, rejectionsLeft.get(), cause);
    }

    private long stored() {
        return store.getStoreStatsService().getPutMessageTimesTotal();
    }

    private void write(Service service) throws Exception {
        switch (service) {
            case TIMER -> assertEquals(TimerMessageStore.PUT_OK, deliverTimed());
            case DELAY_LEVELS -> sendDelayed();
            case POP_REVIVAL -> revive();
            case TRANSACTION_CHECK -> checkTransactions();
            case TRANSACTION_OUTCOMES -> endTransaction();
        }
    }

    private int deliverTimed() throws Exception {
        return new TimerMessageStore(store, store.getMessageStoreConfig(), new TimerCheckpoint(), null, null)
                .doPut(StoreReplica.message("due", Map.of()), false);
    }

    private void sendDelayed() {
        MessageExtBrokerInner due = StoreReplica.message("due", Map.of("REAL_TOPIC", "t", "REAL_QID", "0"));
        due.setTopic(TopicValidator.RMQ_SYS_SCHEDULE_TOPIC);
        broker.getScheduleMessageService().start();
        assertTrue(writes.run(false, _ -> store.putMessage(due)).isOk());
    }

    private void revive() throws ReflectiveOperationException {
        PopCheckPoint popped = new PopCheckPoint();
        popped.setTopic("t");
        popped.setCId("g");
        popped.setPopTime(System.currentTimeMillis());
        Method writeAgain = PopReviveService.class.getDeclaredMethod("rePutCK", PopCheckPoint.class, Pair.class);
        writeAgain.setAccessible(true);
        writeAgain.invoke(new PopReviveService(broker, "revive", 0), popped, new Pair<>(0L, false));
    }

    private void checkTransactions() throws ReflectiveOperationException {
        broker.setTransactionalMessageService((TransactionalMessageService) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {TransactionalMessageService.class},
                (proxy, method, arguments) -> method.getName().equals("check")
                        ? store.putMessage(StoreReplica.message("half", Map.of()))
                        : null));
        runOneRound(new TransactionalMessageCheckService(broker));
    }

    private void endTransaction() throws ReflectiveOperationException {
        TransactionalMessageServiceImpl transactions =
                new TransactionalMessageServiceImpl(new TransactionalMessageBridge(broker, store));
        // Its own thread would race with this one.
        Field thread = TransactionalMessageServiceImpl.class.getDeclaredField("transactionalOpBatchService");
        thread.setAccessible(true);
        ((ServiceThread) thread.get(transactions)).shutdown();
        assertTrue(transactions.deletePrepareMessage(new MessageExt()));
        runOneRound(new TransactionalOpBatchService(broker, transactions));
    }

    private static void runOneRound(ServiceThread service) throws ReflectiveOperationException {
        Method round = service.getClass().getDeclaredMethod("onWaitEnd");
        round.setAccessible(true);
        round.invoke(service);
    }
}
