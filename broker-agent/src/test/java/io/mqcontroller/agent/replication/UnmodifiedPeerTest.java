package io.mqcontroller.agent.replication;

import static io.mqcontroller.agent.replication.StoreReplica.within;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.log.LogRanges;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.rocketmq.common.BrokerConfig;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.PutMessageStatus;
import org.apache.rocketmq.store.config.BrokerRole;
import org.apache.rocketmq.store.config.MessageStoreConfig;
import org.apache.rocketmq.store.ha.HAConnectionState;
import org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAService;
import org.apache.rocketmq.store.stats.BrokerStatsManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs both ends of the agent's replication against RocketMQ's own. */
@Tag("stores")
class UnmodifiedPeerTest extends StoreScenario {
    /** Fills more than a file with a few dozen messages. */
    private static final String BODY = "m".repeat(3_000);

    private DefaultMessageStore stock;

    private AutoSwitchHAService openStock(BrokerRole role) throws Exception {
        Path root = Files.createDirectories(folder.resolve("stock"));
        Files.write(root.resolve("rocksdbstore"), new byte[0]);
        MessageStoreConfig config = new MessageStoreConfig();
        config.setStorePathRootDir(root.toString());
        config.setStorePathCommitLog(root.resolve("commitlog").toString());
        config.setStorePathEpochFile(root.resolve("epochs").toString());
        config.setMappedFileSizeCommitLog(StoreReplica.FILE_BYTES);
        config.setMappedFileSizeConsumeQueue(20_000);
        config.setMaxHashSlotNum(100);
        config.setMaxIndexNum(1_000);
        config.setTimerWheelEnable(false);
        config.setHaListenPort(0);
        config.setHaSendHeartbeatInterval(100);
        config.setBrokerRole(role);
        BrokerConfig identity = new BrokerConfig();
        identity.setEnableControllerMode(true);
        synchronized (StoreReplica.CONSTRUCTION) {
            stock = new DefaultMessageStore(
                    config,
                    new BrokerStatsManager("c", true),
                    (_, _, _, _, _, _, _) -> {},
                    identity,
                    new ConcurrentHashMap<>());
        }
        assertTrue(stock.load());
        stock.start();
        AutoSwitchHAService service = (AutoSwitchHAService) stock.getHaService();
        service.setLocalBrokerId(2L);
        service.setSyncStateSet(Set.of(2L));
        return service;
    }

    @AfterEach
    void closeStock() {
        // RocketMQ sleeps for 3 s before it closes anything, and continues when that sleep is interrupted.
        Thread.currentThread().interrupt();
        stock.shutdown();
        Thread.interrupted();
    }

    @Test
    void anUnmodifiedSlaveGetsEveryMessageAndEveryEpoch() throws Exception {
        StoreReplica master = new StoreReplica(folder.resolve("1"), 1, replicas).open();
        for (int epoch = 1; epoch <= 3; epoch++) {
            master.lead(epoch, Set.of(1L));
            master.write(BODY, 10);
        }
        AutoSwitchHAService slave = openStock(BrokerRole.SLAVE);
        slave.changeToSlave("master", 3, 2L);
        slave.updateHaMasterAddress(
                "127.0.0.1:" + master.store().getMessageStoreConfig().getHaListenPort());
        awaitEqualLogs(master);

        master.leadOn(4);
        master.write(BODY, 20);

        awaitEqualLogs(master);
        assertEquals(master.replication().getEpochEntries(), slave.getEpochEntries());
        within("the master has the confirmation")
                .until(() -> master.replication().getRuntimeInfo(stock.getMaxPhyOffset()).getHaConnectionInfo().stream()
                        .anyMatch(connection -> connection.getDiff() == 0));
    }

    @Test
    void aSlaveFollowsAnUnmodifiedMaster() throws Exception {
        AutoSwitchHAService master = openStock(BrokerRole.SYNC_MASTER);
        assertTrue(master.changeToMaster(1));
        writeToStock(30);
        // Responds to the alignment of an empty log in the master's place.
        StoreReplica standIn = new StoreReplica(folder.resolve("1"), 1, replicas).open();
        standIn.lead(1, Set.of(1L));
        StoreReplica slave = new StoreReplica(folder.resolve("3"), 3, replicas).open();
        slave.beInSyncStateSet(false);

        slave.follow(standIn, 1, stock.getMessageStoreConfig().getHaListenPort());

        awaitEqualLogs(slave);
        assertEquals(
                HAConnectionState.TRANSFER, slave.replication().getHAClient().getCurrentState());
        assertEquals(master.getEpochEntries(), slave.replication().getEpochEntries());
        within("the master has the confirmation")
                .until(() -> master.getPush2SlaveMaxOffset().get() == stock.getMaxPhyOffset());
    }

    private void writeToStock(int messages) {
        for (int i = 0; i < messages; i++) {
            assertEquals(
                    PutMessageStatus.PUT_OK,
                    stock.putMessage(StoreReplica.message(BODY, Map.of())).getPutMessageStatus());
        }
    }

    private void awaitEqualLogs(StoreReplica replica) {
        within("the logs end together")
                .until(() -> stock.getMaxPhyOffset() == replica.ranges().end());
        int bytes = (int) stock.getMaxPhyOffset();
        assertArrayEquals(new LogRanges(stock).read(0, bytes), replica.ranges().read(0, bytes));
    }
}
