package io.mqcontroller.agent.core;

/** The lease that the controllers have granted to this replica as master under its present epoch. */
final class ControllerLease {
    private final SharedState shared;
    private long untilMs = WriteFencing.FENCED;
    private long askedMs = WriteFencing.FENCED;
    private int epoch = SharedState.NO_EPOCH;

    ControllerLease(SharedState shared) {
        this.shared = shared;
    }

    void onGranted(long grantAskedMs, long spanMs) {
        if (epoch != shared.roleEpoch) {
            untilMs = WriteFencing.FENCED;
            askedMs = WriteFencing.FENCED;
            epoch = shared.roleEpoch;
        }
        untilMs = Math.max(untilMs, SafetyRules.grantedUntilMs(grantAskedMs, spanMs, shared.settings.driftMs(spanMs)));
        askedMs = Math.max(askedMs, grantAskedMs);
    }

    /** Whether there has been one under the present epoch, even if it has run out. */
    boolean wasGranted() {
        return epoch == shared.roleEpoch;
    }

    /** {@link WriteFencing#FENCED}: there is none. */
    long untilMs() {
        return epoch == shared.roleEpoch ? untilMs : WriteFencing.FENCED;
    }

    /** When the lease will be so old that peers should be asked; in the past without one. */
    long staleMs() {
        return epoch == shared.roleEpoch && askedMs != WriteFencing.FENCED
                ? askedMs + shared.settings.leaseMs() / 2
                : WriteFencing.FENCED;
    }
}
