package io.mqcontroller.agent.core.ledger;

import org.jspecify.annotations.NullMarked;

/**
 * Sums up what a connected slave has beside the commit log.
 *
 * @param mayJoin whether it may join the SyncStateSet, or stay in it
 * @param hasHandOver whether it has everything as of the last hand-over; true for an unmodified broker, which cannot tell
 * @param lagMs how long it has lacked a change of a table that a client has waited for; 0: it lacks none
 */
@NullMarked
public record Standing(boolean mayJoin, boolean hasHandOver, long lagMs) {}
