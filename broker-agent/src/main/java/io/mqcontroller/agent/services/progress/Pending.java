package io.mqcontroller.agent.services.progress;

import java.util.concurrent.TimeUnit;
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

    /**
     * Names the oldest timed or delayed messages.
     *
     * @param timely is less than three days overdue
     * @param overdue is more overdue than that; it may be missing if it does not lie before the other
     */
    public record Oldest(Pending timely, Pending overdue) {
        /** A message that cannot be delivered must not fill the disk. */
        public static final long MAX_OVERDUE_MS = TimeUnit.DAYS.toMillis(3);

        public static final Oldest NONE = new Oldest(Pending.NONE, Pending.NONE);

        public Oldest orEarlier(Oldest other) {
            return new Oldest(timely.orEarlier(other.timely), overdue.orEarlier(other.overdue));
        }
    }

    public static Pending timed(long logPosition, long untilWallMs) {
        return new Pending(logPosition, "a timed message", untilWallMs);
    }

    public static Pending undispatched(DefaultMessageStore store) {
        return new Pending(store.getReputFromOffset(), "a message that is not in its queue yet", 0);
    }

    public Pending orEarlier(Pending other) {
        return other.logPosition < logPosition ? other : this;
    }
}
