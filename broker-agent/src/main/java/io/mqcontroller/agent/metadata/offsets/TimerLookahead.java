package io.mqcontroller.agent.metadata.offsets;

import java.util.Optional;
import org.apache.rocketmq.store.timer.TimerCheckpoint;
import org.jspecify.annotations.NullMarked;

/** Lets a slave's timer schedule messages as they arrive, while the master's progress waits for the rest of the commit log. */
@NullMarked
public interface TimerLookahead {
    /** @param master its checkpoint, which must not count as this slave's progress; empty when the progress is current. Does not block */
    void lookAhead(Optional<TimerCheckpoint> master);
}
