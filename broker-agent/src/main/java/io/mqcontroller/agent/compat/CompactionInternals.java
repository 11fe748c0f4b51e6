package io.mqcontroller.agent.compat;

import io.mqcontroller.agent.compat.CompatibilityTable.Hidden;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.PutMessageLock;
import org.apache.rocketmq.store.kv.CompactionLog;
import org.apache.rocketmq.store.kv.CompactionStore;

/** Reaches the hidden members of RocketMQ's compaction logs. */
public final class CompactionInternals {
    private CompactionInternals() {}

    /** Before the store is loaded: RocketMQ's own table has no thread yet. */
    public static void replaceStore(DefaultMessageStore store, CompactionStore logs) {
        HiddenAccess.set(Hidden.COMPACTION_STORE, store, logs);
        HiddenAccess.set(Hidden.COMPACTION_STORE_OF_SERVICE, HiddenAccess.get(Hidden.COMPACTION_SERVICE, store), logs);
    }

    /** Null with {@code enableCompaction=false}. */
    public static CompactionStore storeOf(DefaultMessageStore store) {
        return (CompactionStore) HiddenAccess.get(Hidden.COMPACTION_STORE, store);
    }

    /** Loads a log as a master does. On a slave RocketMQ's own method would start to fetch an empty log. */
    @SuppressWarnings({"unchecked", "rawtypes"}) // The type of the state is not visible.
    public static void load(CompactionLog log) throws IOException {
        try {
            HiddenAccess.call(Hidden.LOAD_COMPACTION_LOG, log, true);
        } catch (IllegalStateException e) {
            throw new IOException(e.getMessage(), e);
        }
        AtomicReference<Enum> state = (AtomicReference<Enum>) HiddenAccess.get(Hidden.COMPACTION_STATE, log);
        state.set(Enum.valueOf(state.get().getDeclaringClass(), "NORMAL"));
    }

    /** For a log that is not yet in use. The action runs on the writer's thread, also for each message that a compaction keeps. */
    public static void beforeEachWrite(CompactionLog log, Runnable action) {
        PutMessageLock lock = (PutMessageLock) HiddenAccess.get(Hidden.COMPACTION_WRITE_LOCK, log);
        HiddenAccess.set(Hidden.COMPACTION_WRITE_LOCK, log, new PutMessageLock() {
            @Override
            public void lock() {
                action.run();
                lock.lock();
            }

            @Override
            public void unlock() {
                lock.unlock();
            }
        });
    }

    public static void compact(CompactionLog log) {
        HiddenAccess.call(Hidden.COMPACT, log);
    }
}
