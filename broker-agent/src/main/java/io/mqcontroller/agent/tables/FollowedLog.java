package io.mqcontroller.agent.tables;

import org.jspecify.annotations.NullMarked;

/** Tells a {@link Follower} how far the slave's commit log has got. No method blocks. */
@NullMarked
public interface FollowedLog {
    /** Whether the log of the followed master is arriving. Until then, the log here may hold what the master does not have. */
    boolean isReplicating();

    /** Whether the master has named this epoch, or a later one, in the handshake or with its log. A half-open connection has not. */
    boolean knowsEpoch(int epoch);

    long end();
}
