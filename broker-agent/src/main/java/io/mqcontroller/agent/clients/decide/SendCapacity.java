package io.mqcontroller.agent.clients.decide;

/**
 * Limits the unfinished sends of an overloaded master to those that it can finish in time. The limit is its recent throughput, so it holds
 * whatever is slow: the CPU, the disk or a slave. It applies only once a send has nearly missed its deadline, so a burst still queues.
 */
final class SendCapacity {
    /** Enough to notice that a stall has ended. */
    static final int MIN_UNFINISHED = 32;

    private long periodEndsMs = Long.MIN_VALUE;
    private long overloadedUntilMs = Long.MIN_VALUE;
    private int finishedBefore;
    private int finished;

    /**
     * @param tookMs without the time in which the master accepted no writes
     * @param ownBudgetMs the time that this send had, which exceeds {@code budgetMs} if its producer is known to wait longer
     */
    void onEnd(boolean served, long tookMs, long ownBudgetMs, long budgetMs, long nowMs) {
        advance(budgetMs, nowMs);
        finished += served ? 1 : 0;
        if (tookMs >= ownBudgetMs * 3 / 4) {
            overloadedUntilMs = nowMs + periodMs(budgetMs);
        }
    }

    boolean admits(int unfinished, long budgetMs, long nowMs) {
        advance(budgetMs, nowMs);
        if (nowMs >= overloadedUntilMs || unfinished < Math.max(MIN_UNFINISHED, Math.max(finished, finishedBefore))) {
            return true;
        }
        overloadedUntilMs = nowMs + periodMs(budgetMs);
        return false;
    }

    private void advance(long budgetMs, long nowMs) {
        if (nowMs >= periodEndsMs) {
            finishedBefore = nowMs < periodEndsMs + periodMs(budgetMs) ? finished : 0;
            finished = 0;
            periodEndsMs = nowMs + periodMs(budgetMs);
        }
    }

    /** An admitted send takes about this long, by Little's law. */
    private static long periodMs(long budgetMs) {
        return budgetMs / 2;
    }
}
