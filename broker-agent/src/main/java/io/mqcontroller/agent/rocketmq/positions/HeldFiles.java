package io.mqcontroller.agent.rocketmq.positions;

import org.jspecify.annotations.NullMarked;

/**
 * Describes the files of the commit log that are past their retention, and are kept for a pending message.
 *
 * @param cause the oldest such message, as a phrase: "a timed message"
 * @param untilWallMs when that message is due, or is stored again; a later one can hold the files longer
 */
@NullMarked
public record HeldFiles(String cause, long bytes, long untilWallMs) {}
