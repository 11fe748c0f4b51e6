package io.mqcontroller.agent.replication;

import io.mqcontroller.agent.log.SavedRanges;
import io.mqcontroller.agent.log.TornTail;
import java.io.IOException;
import java.time.Instant;
import java.util.OptionalLong;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.store.CommitLogDispatcher;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.DispatchRequest;
import org.jspecify.annotations.NullMarked;

/** Truncates a {@link TornTail} at startup, before the broker reports its log or serves a consumer. */
@NullMarked
public final class TornTailRepair implements CommitLogDispatcher {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");
    private final DefaultMessageStore store;
    private long flushedWallMs = -1;

    TornTailRepair(DefaultMessageStore store) {
        this.store = store;
    }

    /** Reads the checkpoint before the recovery advances it, which it does with each message that it dispatches. */
    @Override
    public void dispatch(DispatchRequest message) {
        readCheckpoint();
    }

    private void readCheckpoint() {
        if (flushedWallMs < 0) {
            flushedWallMs = store.getStoreCheckpoint().getPhysicMsgTimestamp();
        }
    }

    static TornTailRepair of(DefaultMessageStore store) {
        return store.getDispatcherList().stream()
                .filter(TornTailRepair.class::isInstance)
                .map(TornTailRepair.class::cast)
                .findFirst()
                .orElseThrow();
    }

    void run(SavedRanges saved) throws IOException, InterruptedException {
        readCheckpoint();
        OptionalLong torn = new TornTail(store, flushedWallMs).find();
        if (torn.isPresent()) {
            truncate(store, saved, torn.getAsLong());
        }
    }

    /** The bytes are not saved as a tail, because a resend would deliver the torn message. */
    public static void truncate(DefaultMessageStore store, SavedRanges saved, long from) {
        LOG.warn(
                "agent: event=torn_tail the message at offset {} is incomplete; truncating the commit log there", from);
        try {
            LOG.info(
                    "agent: the torn tail is kept in {}",
                    saved.saveRange(from, store.getMaxPhyOffset(), Instant.now()));
        } catch (IOException | InternalError e) {
            // A full disk tears messages too, and leaves pages that cannot be read.
            LOG.warn("agent: cannot save the torn tail", e);
        }
        StoreTruncation.cut(store, from);
    }
}
