package io.mqcontroller.agent.replication;

import static io.mqcontroller.agent.replication.StoreReplica.within;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.util.Set;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.store.AppendMessageResult;
import org.apache.rocketmq.store.AppendMessageStatus;
import org.apache.rocketmq.store.FlushManager;
import org.apache.rocketmq.store.PutMessageStatus;
import org.apache.rocketmq.store.config.FlushDiskType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("stores")
class LogFlusherTest extends StoreScenario {
    private StoreReplica syncing(long id) throws Exception {
        return new StoreReplica(folder.resolve(Long.toString(id)), id, replicas)
                .with(config -> {
                    config.setFlushDiskType(FlushDiskType.SYNC_FLUSH);
                    config.setSyncFlushTimeout(60_000);
                })
                .open();
    }

    private static FlushManager flusherOf(StoreReplica replica) {
        return assertInstanceOf(LogFlusher.class, replica.store().getCommitLog().getFlushManager());
    }

    @Test
    void aWriteIsAcknowledgedOnlyWhenItIsSyncedAndTimesOutOtherwise() throws Exception {
        StoreReplica master = syncing(1);
        master.lead(1, Set.of(1L));
        while (master.ranges().end() < 2 * StoreReplica.FILE_BYTES) {
            master.write("m".repeat(10_000), 1);
            assertEquals(master.ranges().end(), master.store().getFlushedWhere());
        }

        master.store().getMessageStoreConfig().setSyncFlushTimeout(1);
        AppendMessageResult neverSynced = new AppendMessageResult(
                AppendMessageStatus.PUT_OK, master.ranges().end(), 1, "", 0, 0, 0);
        assertEquals(
                PutMessageStatus.FLUSH_DISK_TIMEOUT,
                flusherOf(master).handleDiskFlush(neverSynced, new MessageExt()).join());
    }

    @Test
    void aSlavesOwnSyncsMoveItsFlushPosition() throws Exception {
        StoreReplica master = syncing(1);
        StoreReplica slave = syncing(2);
        flusherOf(slave).shutdown();
        master.lead(1, Set.of(1L));
        slave.follow(master, 1);

        master.write("m".repeat(10_000), 10);

        slave.awaitAllOf(master);
        within("the flush position moves")
                .until(() -> slave.store().getFlushedWhere() == master.ranges().end());
    }
}
