package io.mqcontroller.it.recovery;

/** States what a change of master may cost an application that never backs off. Each requirement includes its recovery. */
public enum Requirement {
    SWITCHOVER,
    GRACEFUL_STOP,
    KILL_OR_HANG;

    /** The sends a second up to which two cores have headroom for a whole cluster, and the stricter requirements apply. */
    public static final int MODERATE_RATE = 100;

    private static final long FAILURES_END_WITHIN_MS = 5_000;

    public boolean holds(Disruption seen, int rate) {
        boolean moderate = rate <= MODERATE_RATE;
        return seen.recovered()
                && switch (this) {
                    case SWITCHOVER -> moderate ? seen.failedSends() == 0 : continues(seen, 0);
                    // The exit of a process closes its connections.
                    case GRACEFUL_STOP -> moderate ? seen.failedSends() == 0 : continues(seen, 1);
                    case KILL_OR_HANG -> !moderate || seen.lastFailureMs() <= FAILURES_END_WITHIN_MS;
                };
    }

    /** One new connection goes to the new master. */
    private static boolean continues(Disruption seen, int reconnections) {
        return seen.silentSeconds() == 0 && seen.closed() <= reconnections && seen.opened() <= reconnections + 1;
    }
}
