package io.mqcontroller.agent.clients;

import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.store.AppendMessageResult;
import org.apache.rocketmq.store.AppendMessageStatus;
import org.apache.rocketmq.store.CommitLog;
import org.apache.rocketmq.store.CommitLog.GroupCommitRequest;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.PutMessageStatus;
import org.apache.rocketmq.store.config.MessageStoreConfig;
import org.jspecify.annotations.NullMarked;

/** Waits for the disk and the replicas as a send does, for messages that the commit log has already. */
@NullMarked
public record Confirmations(DefaultMessageStore store) {
    /** See {@code RoutedBroker.confirm}. */
    public CompletableFuture<Boolean> of(OptionalLong logEnd) {
        CommitLog log = store.getCommitLog();
        // With the transient store pool, the store's own end lags behind its appends.
        long end = logEnd.orElseGet(() -> log.getMappedFileQueue().getMaxWrotePosition());
        CompletableFuture<PutMessageStatus> synced = log.getFlushManager()
                .handleDiskFlush(
                        new AppendMessageResult(AppendMessageStatus.PUT_OK, end, 0, "", 0, 0, 0), new MessageExt());
        return synced.thenCombine(
                replicated(end),
                (disk, slaves) -> disk == PutMessageStatus.PUT_OK && slaves == PutMessageStatus.PUT_OK);
    }

    private CompletableFuture<PutMessageStatus> replicated(long end) {
        MessageStoreConfig config = store.getMessageStoreConfig();
        if (!config.isAllAckInSyncStateSet() && config.getInSyncReplicas() <= 1) {
            return CompletableFuture.completedFuture(PutMessageStatus.PUT_OK);
        }
        int copies = config.isAllAckInSyncStateSet() ? MixAll.ALL_ACK_IN_SYNC_STATE_SET : config.getInSyncReplicas();
        GroupCommitRequest request = new GroupCommitRequest(end, config.getSlaveTimeout(), copies);
        store.getHaService().putRequest(request);
        return request.future();
    }
}
