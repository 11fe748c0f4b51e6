package io.mqcontroller.agent.runtime;

import io.mqcontroller.agent.core.replica.SlaveRole;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Takes one kind of broker state through role changes and truncations. {@code ReplicatedStates} calls all kinds in order.
 *
 * <p>Role changes come from one thread. A change that fails is repeated from its first step, or followed by another one, so each
 * step must be safe to repeat. A new epoch of the same master takes only {@link #beforeReelection} and {@link #afterLead}.
 */
@NullMarked
public interface ReplicatedState {

    /** For a kind that is switched off. */
    ReplicatedState NONE = new ReplicatedState() {};

    /** Begins each role change. Does not block. */
    default void leaveRole() {}

    /** Before the commit log stops following its master. */
    default void beforeLead() throws IOException {}

    /** When the whole commit log is dispatched, and before the first write. */
    default void lead() throws IOException {}

    /** After {@link #lead}. The election has kept these slaves in the SyncStateSet, so changes wait for them before they connect. */
    default void expect(Set<Long> keptSlaves) {}

    /** Before a master takes the SyncStateSet of its new epoch. Does not block. */
    default void beforeReelection() {}

    /** When the broker has the master's role, also under a new epoch. Does not block. */
    default void afterLead() {}

    /** When all writes have ended, and before the commit log follows this master. */
    default void beforeFollow(SlaveRole role) {}

    /** When the commit log follows this master. */
    default void follow(SlaveRole role) {}

    /** Ends the last role of this process. */
    default void leaveGroup() {
        leaveRole();
    }

    /** Runs a truncation of the commit log at this offset, with what this state needs before and after it. From any thread. */
    default void truncate(long end, Runnable truncation) {
        truncation.run();
    }

    /** Why consumers might miss something if this slave became master. */
    default Optional<String> problem() {
        return Optional.empty();
    }

    /** Why this master should be replaced. */
    default Optional<String> problemAsMaster() {
        return Optional.empty();
    }

    /** Begins a switchover, after the last write: slaves are to have the state as it is now. Does not block. */
    default void handOver() {}
}
