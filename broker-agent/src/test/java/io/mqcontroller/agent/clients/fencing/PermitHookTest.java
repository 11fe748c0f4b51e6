package io.mqcontroller.agent.clients.fencing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mqcontroller.agent.metadata.tables.UnstartedBroker;
import io.mqcontroller.agent.replication.ConfirmedHaService;
import io.mqcontroller.agent.replication.StoreHealth;
import io.mqcontroller.agent.replication.StoreReplica;
import io.mqcontroller.agent.replication.StoreScenario;
import io.mqcontroller.agent.runtime.WritePermit;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import java.lang.reflect.Field;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.function.BooleanSupplier;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.metrics.BrokerMetricsManager;
import org.apache.rocketmq.broker.processor.ChangeInvisibleTimeProcessor;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.apache.rocketmq.remoting.protocol.header.ExtraInfoUtil;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.PutMessageStatus;
import org.apache.rocketmq.store.config.BrokerRole;
import org.apache.rocketmq.store.timer.TimerCheckpoint;
import org.apache.rocketmq.store.timer.TimerMessageStore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("stores")
class PermitHookTest extends StoreScenario {
    private final WritePermit permit = new WritePermit();
    private final WritesInProgress writes = new WritesInProgress(permit);

    @Test
    void theTimerAloneWaitsForThePermit() throws Exception {
        StoreReplica master = fencedMaster(() -> {
            permit.grantWithoutEnd(1);
            return true;
        });

        assertEquals(PutMessageStatus.SERVICE_NOT_AVAILABLE, master.write("refused"));
        assertEquals(TimerMessageStore.PUT_OK, deliver(master.store()));
    }

    @Test
    void itFailsWhenTheRoleIsGone() throws Exception {
        StoreReplica master = fencedMaster(() -> false);

        assertThrows(OwnWrites.RoleLostError.class, () -> deliver(master.store()));
        assertEquals(0, master.ranges().end());
    }

    @Test
    void belowTheMinimumAServiceWritesButAClientGetsNoAcknowledgement() throws Exception {
        StoreReplica master = fencedMaster(() -> true);
        master.store().getMessageStoreConfig().setMinInSyncReplicas(2);
        master.store().getMessageStoreConfig().setAllAckInSyncStateSet(true);
        master.store().getMessageStoreConfig().setSlaveTimeout(1);
        master.store().getPutMessageHookList().add(new MinimumHook(writes, ((ConfirmedHaService)
                master.store().getHaService())::commitRule));
        permit.grantWithoutEnd(1);

        assertEquals(TimerMessageStore.PUT_OK, deliver(master.store()));
        assertEquals(
                PutMessageStatus.FLUSH_SLAVE_TIMEOUT,
                writes.run(false, _ -> master.write("admitted just before the last slave left")));
    }

    @Test
    void underAllAckOnlyTheCommitRuleAcknowledgesAClient() throws Exception {
        StoreReplica master = fencedMaster(() -> true);
        DefaultMessageStore store = master.store();
        store.getMessageStoreConfig().setAllAckInSyncStateSet(true);
        store.getMessageStoreConfig().setSlaveTimeout(1);
        store.getPutMessageHookList().add(new CommitHook(writes, store));
        ((ConfirmedHaService) store.getHaService()).setSyncStateSet(Set.of(1L, 2L));
        permit.grantWithoutEnd(1);

        assertEquals(
                PutMessageStatus.FLUSH_SLAVE_TIMEOUT,
                writes.run(
                                false,
                                _ -> store.putMessage(
                                        StoreReplica.message("does not ask to wait", Map.of("WAIT", "false"))))
                        .getPutMessageStatus());

        store.getMessageStoreConfig().setBrokerRole(BrokerRole.ASYNC_MASTER);
        assertEquals(
                PutMessageStatus.SERVICE_NOT_AVAILABLE,
                writes.run(false, _ -> master.write("the role skips the slaves")));
    }

    @Test
    void aWithholdingMasterShowsNoUnconfirmedMessageAndStoresNoneOfItsOwn() throws Exception {
        StoreReplica master = fencedMaster(() -> false);
        DefaultMessageStore store = master.store();
        ConfirmedHaService replication = (ConfirmedHaService) store.getHaService();
        store.getMessageStoreConfig().setAllAckInSyncStateSet(true);
        store.getMessageStoreConfig().setSlaveTimeout(1);
        store.getPutMessageHookList().add(new MinimumHook(writes, replication::commitRule));
        permit.grantWithoutEnd(1);
        replication.setSyncStateSet(Set.of(1L, 2L));
        assertEquals(PutMessageStatus.FLUSH_SLAVE_TIMEOUT, master.write("the slave lacks it"));

        replication.commitBy(replication.ruleFor(Set.of(1L), 1).withholding(true));
        assertEquals(0, store.getConfirmOffset());
        assertThrows(OwnWrites.RoleLostError.class, () -> deliver(store));

        replication.commitBy(replication.ruleFor(Set.of(1L), 1));
        assertEquals(store.getMaxPhyOffset(), store.getConfirmOffset());
        assertEquals(TimerMessageStore.PUT_OK, deliver(store));
    }

    /** Without the second append, which acknowledges the first pop, the message would return after both invisible times. */
    @Test
    void aChangeOfTheInvisibleTimeCompletesDuringAPause() throws Exception {
        StoreReplica master = fencedMaster(() -> true);
        DefaultMessageStore store = master.store();
        ConfirmedHaService replication = (ConfirmedHaService) store.getHaService();
        permit.grantWithoutEnd(1);
        master.write("popped", 1);
        master.awaitAllReadable();
        store.getMessageStoreConfig().setSlaveTimeout(60_000);
        store.getMessageStoreConfig().setAllAckInSyncStateSet(true);
        replication.setSyncStateSet(Set.of(1L, 2L));
        BrokerController broker = brokerOf(store);
        try {
            FutureTask<RemotingCommand> change = new FutureTask<>(() -> changeInvisibleTime(broker));
            Thread handler = new Thread(change);
            handler.start();
            StoreReplica.within("the new checkpoint waits for the slave")
                    .until(() -> stored(store) == 2 && handler.getState() == Thread.State.TIMED_WAITING);

            permit.pause();
            replication.setSyncStateSet(Set.of(1L));

            assertEquals(ResponseCode.SUCCESS, change.get().getCode());
            assertEquals(3, stored(store));
            assertEquals(PutMessageStatus.SERVICE_NOT_AVAILABLE, master.write("after the last request"));
        } finally {
            UnstartedBroker.stop(broker);
        }
    }

    private BrokerController brokerOf(DefaultMessageStore store) throws ReflectiveOperationException {
        BrokerController broker = UnstartedBroker.in(folder, "brokerIP1=127.0.0.1");
        broker.setMessageStore(store);
        broker.setStoreHost(new InetSocketAddress("127.0.0.1", 1));
        broker.getTopicConfigManager().getTopicConfigTable().put("t", new TopicConfig("t"));
        // Older releases have no setter.
        Field metrics = BrokerController.class.getDeclaredField("brokerMetricsManager");
        metrics.setAccessible(true);
        metrics.set(broker, new BrokerMetricsManager(broker));
        return broker;
    }

    private RemotingCommand changeInvisibleTime(BrokerController broker) throws Exception {
        RemotingCommand request = RemotingCommand.createRequestCommand(RequestCode.CHANGE_MESSAGE_INVISIBLETIME, null);
        Map.of("consumerGroup", "g", "topic", "t", "queueId", "0", "offset", "0", "invisibleTime", "10000")
                .forEach(request::addExtField);
        request.addExtField("extraInfo", ExtraInfoUtil.buildExtraInfo(0, 1, 60_000, 0, "t", "broker-a", 0, 0));
        EmbeddedChannel client = new EmbeddedChannel(new ChannelInboundHandlerAdapter());
        return writes.run(
                false,
                _ -> new ChangeInvisibleTimeProcessor(broker)
                        .processRequest(client.pipeline().firstContext(), request));
    }

    private static long stored(DefaultMessageStore store) {
        return store.getStoreStatsService().getPutMessageTimesTotal();
    }

    /** @param servicesRun asked while a write waits */
    private StoreReplica fencedMaster(BooleanSupplier servicesRun) throws Exception {
        StoreReplica master = new StoreReplica(folder, 1, replicas).open();
        master.lead(1, Set.of(1L));
        PermitHook permitted = new PermitHook(writes, StoreHealth.of(master.store()));
        master.store()
                .getPutMessageHookList()
                .addAll(
                        0,
                        List.of(
                                new OwnWrites(master.store(), writes, permitted::mayAppend, servicesRun, drop -> {}),
                                permitted));
        return master;
    }

    private static int deliver(DefaultMessageStore store) throws Exception {
        return new TimerMessageStore(store, store.getMessageStoreConfig(), new TimerCheckpoint(), null, null)
                .doPut(StoreReplica.message("due", Map.of()), false);
    }
}
