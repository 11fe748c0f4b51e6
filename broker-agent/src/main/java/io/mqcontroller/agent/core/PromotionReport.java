package io.mqcontroller.agent.core;

/**
 * Tells the leader how far this replica is with a master's role that is recorded for it.
 *
 * @param waiting it is master, but a promise to the previous master keeps it from accepting writes yet
 * @param noWritesSinceEpoch only with a resignation: it has accepted no write under this masterEpoch or a later one; 0: it
 *     may have
 */
public record PromotionReport(boolean waiting, int noWritesSinceEpoch) {
    public static final PromotionReport NONE = new PromotionReport(false, 0);
}
