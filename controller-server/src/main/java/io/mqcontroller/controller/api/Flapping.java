package io.mqcontroller.controller.api;

/**
 * Says how often a group has lost its master recently.
 *
 * @param elections unplanned ones within {@link #WINDOW_MS}
 * @param backoffMs how much longer than its timeout a late master is waited for
 */
public record Flapping(int elections, long backoffMs) {
    public static final long WINDOW_MS = 600_000;
    public static final int THRESHOLD = 3;
    public static final Flapping NONE = new Flapping(0, 0);

    public boolean isFlapping() {
        return elections >= THRESHOLD;
    }
}
