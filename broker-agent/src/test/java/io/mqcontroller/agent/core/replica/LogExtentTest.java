package io.mqcontroller.agent.core.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.log.Backlog;
import io.mqcontroller.agent.log.LogExtentWatch;
import io.mqcontroller.agent.replication.StoreReplica;
import io.mqcontroller.agent.replication.StoreScenario;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.queue.ConsumeQueueInterface;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests what a real store reports of its log for elections. */
@Tag("stores")
class LogExtentTest extends StoreScenario implements Backlog.Progress {
    private final Map<String, Map<Integer, Long>> consumers = new HashMap<>();
    private long heldFrom = Long.MAX_VALUE;

    @Override
    public Map<String, Map<Integer, Long>> consumers() {
        return consumers;
    }

    @Override
    public Map<Integer, Long> delayLevels() {
        return Map.of();
    }

    @Override
    public long heldFrom() {
        return heldFrom;
    }

    @Test
    void theBacklogMovesWithTheSlowestGroupAndWithExpiryAndARestartKeepsWhatWasDurable() throws Exception {
        StoreReplica replica = new StoreReplica(folder, 1, replicas).open();
        replica.lead(1, Set.of(1L));
        DefaultMessageStore store = replica.store();
        long fileBytes = store.getMessageStoreConfig().getMappedFileSizeCommitLog();
        LogExtentWatch watch = new LogExtentWatch(store, this);
        assertFalse(watch.extent().tailKept(), "the marker of a running broker is there");
        replica.write("x".repeat((int) fileBytes / 10), 30);
        replica.awaitAllReadable();
        long lastFile = store.getMaxPhyOffset() / fileBytes * fileBytes;
        assertTrue(lastFile >= 3 * fileBytes);

        long nowMs = System.currentTimeMillis();
        assertEquals(0, backlogAt(watch, nowMs), "no group has consumed anything");
        commit(store, "fast", Long.MAX_VALUE);
        assertEquals(lastFile, backlogAt(watch, nowMs));
        commit(store, "slow", 2 * fileBytes);
        assertEquals(2 * fileBytes, backlogAt(watch, nowMs));
        assertEquals(lastFile, backlogAt(watch, nowMs + TimeUnit.HOURS.toMillis(73)));
        heldFrom = 2 * fileBytes;
        assertEquals(2 * fileBytes, backlogAt(watch, nowMs + TimeUnit.HOURS.toMillis(73)));

        StoreReplica.within("all is durable").until(() -> {
            store.flush();
            return watch.extent().durableOffset() == store.getMaxPhyOffset();
        });
        long durable = watch.extent().durableOffset();
        replica.restart(true);
        assertEquals(durable, replica.store().getMaxPhyOffset());
    }

    private static long backlogAt(LogExtentWatch watch, long nowMs) {
        watch.scan(nowMs);
        return watch.extent().backlogOffset();
    }

    /** The group has consumed all messages before this offset of the commit log. */
    private void commit(DefaultMessageStore store, String group, long before) {
        store.getConsumeQueueTable().forEach((topic, queues) -> {
            for (ConsumeQueueInterface queue : queues.values()) {
                long next = 0;
                while (next < queue.getMaxOffsetInQueue() && queue.get(next).getPos() < before) {
                    next++;
                }
                consumers
                        .computeIfAbsent(topic + "@" + group, key -> new HashMap<>())
                        .put(queue.getQueueId(), next);
            }
        });
    }
}
