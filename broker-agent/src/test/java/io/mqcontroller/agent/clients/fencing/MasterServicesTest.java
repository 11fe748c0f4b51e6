package io.mqcontroller.agent.clients.fencing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.compat.TransactionThreads;
import io.mqcontroller.agent.jobs.JobScope;
import io.mqcontroller.agent.replication.StoreHealth;
import io.mqcontroller.agent.replication.StoreReplica;
import io.mqcontroller.agent.runtime.WritePermit;
import io.mqcontroller.agent.services.BrokerScenario;
import io.mqcontroller.agent.services.ServicePositions;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.message.MessageExt;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("stores")
class MasterServicesTest extends BrokerScenario {
    private final WritePermit permit = new WritePermit();
    private final WritesInProgress writes = new WritesInProgress(permit);

    private MasterServices services;

    MasterServicesTest() {
        super("brokerIP1=127.0.0.1", "transactionOpBatchInterval=3600000");
    }

    @BeforeEach
    void lead() throws Exception {
        Method createTransactionService = BrokerController.class.getDeclaredMethod("initialTransaction");
        createTransactionService.setAccessible(true);
        createTransactionService.invoke(broker);
        TransactionThreads.replaceIn(broker);
        services = new MasterServices(
                broker, broker::changeSpecialServiceStatus, writes, new ServicePositions(broker, store));
        PermitHook permitted = new PermitHook(writes, StoreHealth.of(store));
        store.getPutMessageHookList()
                .addAll(
                        0,
                        List.of(
                                new OwnWrites(store, writes, permitted::mayAppend, services::areRunning, drop -> {}),
                                permitted));
        services.prepare();
        permit.grantWithoutEnd(1);
    }

    @Test
    void bufferedOutcomesAreStoredAlthoughWritesArePaused() {
        endTransaction(7);
        endTransaction(8);

        assertEquals("7,8,", outcomesAfterSwitchover());
        assertFalse(writes.mayAppend(), "the pause continues");
    }

    @Test
    void outcomesOfAnEarlierTimeAsMasterAreNotStored() {
        endTransaction(7);
        services.stop();
        services.prepare();
        endTransaction(8);

        assertEquals("8,", outcomesAfterSwitchover());
    }

    @Test
    void aStoppingBrokerEndsTheDeliveryOfDelayedMessages() {
        broker.changeScheduleServiceStatus(true);
        assertTrue(broker.getScheduleMessageService().isStarted());

        JobScope jobs = new JobScope();
        services.close(jobs);
        jobs.end();

        assertFalse(broker.getScheduleMessageService().isStarted());
    }

    @Test
    void servicesStartOnAMasterThatNeverBecomesWritable() {
        permit.pause();
        services.start();
        StoreReplica.within("the services run").until(broker::isSpecialServiceRunning);
        services.stop();
        assertFalse(broker.isSpecialServiceRunning());
    }

    @Test
    void aDemotionCancelsTheStartOfServices() throws Exception {
        services.start();
        services.stopAndAwaitWrites();
        StoreReplica.within("the services stay stopped for longer than a start is deferred")
                .during(Duration.ofSeconds(2))
                .until(() -> !broker.isSpecialServiceRunning());
    }

    private void endTransaction(long queueOffset) {
        MessageExt half = new MessageExt();
        half.setQueueOffset(queueOffset);
        assertTrue(broker.getTransactionalMessageService().deletePrepareMessage(half));
    }

    private String outcomesAfterSwitchover() {
        permit.pause();
        assertEquals(0, store.getMaxPhyOffset());
        // One flush has a time limit, which a busy machine can exceed.
        StoreReplica.within("the outcomes are stored").until(() -> {
            services.flush();
            return store.getMaxPhyOffset() > 0;
        });
        return new String(store.lookMessageByOffset(0).getBody(), StandardCharsets.UTF_8);
    }
}
