package io.mqcontroller.controller.state;

/**
 * Suspends automatic elections. It holds until a record ends it, which the leader writes at {@code untilWallMs}.
 *
 * @param by the operator who asked for it
 * @param reason the operator's note; may be empty
 */
public record ElectionPause(boolean allGroups, long sinceWallMs, long untilWallMs, String by, String reason) {
    /** A forgotten pause must end. */
    public static final long MAX_DURATION_MS = 7 * 24 * 3_600_000L;
}
