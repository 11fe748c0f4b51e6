package io.mqcontroller.agent.core.ledger;

import org.jspecify.annotations.NullMarked;

/** Ends the wait for a {@link Change}. Only {@link #CONFIRMED} means that the change survives a failover. */
@NullMarked
public enum Outcome {
    CONFIRMED,
    /** At the deadline, a member had not stored the change. */
    MEMBER_LAGS,
    /** At the deadline, the controllers could still elect a former member. */
    FORMER_MEMBER_ELECTABLE,
    /** The term in which the change was made has ended. */
    NOT_MASTER
}
