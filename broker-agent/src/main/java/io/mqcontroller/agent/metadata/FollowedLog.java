package io.mqcontroller.agent.metadata;

import org.jspecify.annotations.NullMarked;

/** Tells a {@link Follower} how far the slave's commit log has got. No method blocks. */
@NullMarked
public interface FollowedLog {
    /** Whether the log of the followed master is arriving. Until then, the log here may hold what the master does not have. */
    boolean isReplicating();

    /** The last epoch that the master has named, in the handshake or with its log. A half-open connection misses later ones. */
    int newestKnownEpoch();

    long end();
}
