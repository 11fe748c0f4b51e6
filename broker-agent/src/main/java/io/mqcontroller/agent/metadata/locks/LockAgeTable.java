package io.mqcontroller.agent.metadata.locks;

import io.mqcontroller.agent.compat.LockInternals;
import java.util.Collection;
import org.apache.rocketmq.broker.client.rebalance.RebalanceLockManager;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Maps each locked queue to the time since its last renewal, so that a promotion does not renew a dead consumer's lock. It is apart from
 * the {@link QueueLockTable}, whose values are client ids alone.
 *
 * <p>An age is rounded down, and does not grow on a slave. A lock can thus expire late, but never early.
 */
@NullMarked
public final class LockAgeTable extends StandbyTable {
    /** Each step of each lock is a change to replicate. */
    static final long STEP_MS = 2_000;

    private final RebalanceLockManager locks;
    private final QueueLockTable holders;

    public LockAgeTable(RebalanceLockManager locks, QueueLockTable holders) {
        super("queueLockAges");
        this.locks = locks;
        this.holders = holders;
    }

    @Override
    public Collection<String> liveKeys() {
        return holders.liveKeys();
    }

    @Override
    public @Nullable String liveValue(String key) {
        String[] parts = key.split(SEPARATOR, 4);
        String holder = holders.liveValue(key);
        return LockInternals.ageMs(locks, parts[3], QueueLockTable.queueOf(parts))
                .filter(ageMs -> holder != null)
                .map(ageMs -> Math.max(0, ageMs - ageMs % STEP_MS) + SEPARATOR + holder)
                .orElse(null);
    }

    /** Needs the holders to be installed. */
    @Override
    public void install(String key, String value) {
        String[] parts = key.split(SEPARATOR, 4);
        String[] ageAndHolder = value.split(SEPARATOR, 2);
        if (ageAndHolder[1].equals(holders.liveValue(key))) {
            LockInternals.setAge(locks, parts[3], QueueLockTable.queueOf(parts), Long.parseLong(ageAndHolder[0]));
        }
    }

    @Override
    void moveFutureTimesBack() {
        LockInternals.locks(locks)
                .forEach((group, queues) -> queues.keySet().forEach(queue -> {
                    if (LockInternals.ageMs(locks, group, queue).orElse(0L) < -STEP_MS) {
                        LockInternals.setAge(locks, group, queue, 0);
                    }
                }));
    }

    @Override
    public void clearLive() {
        // The ages vanish with the holders.
    }
}
