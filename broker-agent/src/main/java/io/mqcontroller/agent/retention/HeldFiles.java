package io.mqcontroller.agent.retention;

/**
 * Describes the files of the commit log that are past their retention, and are kept for a pending or unconsumed message.
 *
 * @param cause the oldest such message, as a phrase: "a timed message"
 * @param untilWallMs when that message is due, or is stored again; a later one can hold the files longer. 0: not known
 */
public record HeldFiles(String cause, long bytes, long untilWallMs) {}
