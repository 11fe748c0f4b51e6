package io.mqcontroller.controller.api;

/**
 * Tells how far an agent is with a master's role that is recorded for its replica.
 *
 * @param waiting it is master, but a promise to the previous master keeps it from accepting writes yet
 */
public record PromotionReport(boolean waiting) {
    /** The report of an agent that has nothing to tell, or does not know this report. */
    public static final PromotionReport NONE = new PromotionReport(false);
}
