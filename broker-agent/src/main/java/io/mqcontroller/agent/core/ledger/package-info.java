/**
 * Records what each slave has of the state that a master keeps beside its commit log, and decides joins, confirmations and hand-overs
 * from that. {@link io.mqcontroller.agent.core.ledger.SlaveLedger} is the entry point.
 *
 * <p>Threads: none. The caller provides the time and the locking.
 */
@NullMarked
package io.mqcontroller.agent.core.ledger;

import org.jspecify.annotations.NullMarked;
