package io.mqcontroller.agent.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.agent.replication.LifecycleGroup.Storage;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.MappedFileQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("stores")
class FlushPositionRepairTest {
    /** The positions lie before the log, behind its end in the last file, and behind that file. */
    @ParameterizedTest
    @ValueSource(ints = {100, 2 * StoreReplica.FILE_BYTES - 100, 5 * StoreReplica.FILE_BYTES + 100})
    void masterAndSlaveFlushAgainAfterAFlushHasStoredAStalePosition(int stale, @TempDir Path folder) throws Exception {
        try (LifecycleGroup group = new LifecycleGroup(folder, false, Set.of())) {
            group.begin(group.newReplica(Storage.FILES));
            StoreReplica slave = group.newReplica(Storage.FILES);
            group.join(slave, false);
            List<StoreReplica> replicas = List.of(group.master(), slave);
            group.expire(replicas);

            for (StoreReplica replica : replicas) {
                MappedFileQueue files = replica.store().getCommitLog().getMappedFileQueue();
                files.getLastMappedFile().setFlushedPosition(stale % StoreReplica.FILE_BYTES);
                files.setFlushedWhere(stale);
            }
            group.master().write("after the truncation", 2);
            slave.awaitAllOf(group.master());

            for (StoreReplica replica : replicas) {
                DefaultMessageStore store = replica.store();
                StoreReplica.within(replica + " has flushed its log")
                        .untilAsserted(() -> assertEquals(store.getMaxPhyOffset(), store.flush()));
            }
        }
    }
}
