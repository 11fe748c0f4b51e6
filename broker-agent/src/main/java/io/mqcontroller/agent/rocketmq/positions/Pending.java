package io.mqcontroller.agent.rocketmq.positions;

import org.apache.rocketmq.store.DefaultMessageStore;
import org.jspecify.annotations.NullMarked;

/**
 * Names the first position of the commit log that a service or a consumer still needs.
 *
 * @param cause the message there, as a phrase
 * @param untilWallMs when the service will act on it; 0: as soon as it can
 */
@NullMarked
public record Pending(long logPosition, String cause, long untilWallMs) {
    public static final Pending NONE = new Pending(Long.MAX_VALUE, "nothing", 0);

    static Pending timed(long logPosition, long untilWallMs) {
        return new Pending(logPosition, "a timed message", untilWallMs);
    }

    public static Pending undispatched(DefaultMessageStore store) {
        return new Pending(store.getReputFromOffset(), "a message that is not in its queue yet", 0);
    }

    public Pending orEarlier(Pending other) {
        return other.logPosition < logPosition ? other : this;
    }
}
