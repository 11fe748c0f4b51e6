package io.mqcontroller.agent.core;

/**
 * Tells the leader how far this replica is with a master's role that is recorded for it.
 *
 * @param waiting it is master, but a promise to the previous master keeps it from accepting writes yet
 */
public record PromotionReport(boolean waiting) {
    public static final PromotionReport NONE = new PromotionReport(false);
}
