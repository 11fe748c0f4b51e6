package io.mqcontroller.server.access;

import io.mqcontroller.controller.config.AccessSettings.Demand;

/**
 * Tracks the grace period of {@code authenticationEnabled=true}, in which registered replicas are served without credentials, because
 * a rejected heartbeat is a dead broker. It ends at its deadline, when the leader has served no such replica for a while, or when
 * another controller reports its end. Only the leader can tell that it is quiet, because agents speak to the leader alone. It never
 * begins again. Pure; any thread.
 */
public final class Enforcement {
    /** Brokers send a heartbeat each second, and ask for the controllers every five. */
    static final long QUIET_MS = 15_000;

    /** From the start of the controller, whatever clients send. */
    static final long MAX_GRACE_MS = 30 * 60_000;

    private final Demand demand;
    private final long deadlineMs;
    private boolean leading;
    private long quietSinceMs;
    private volatile boolean inForce;

    /** @param graceEnded whether it had ended before this start */
    public Enforcement(Demand demand, boolean graceEnded, long nowMs) {
        this.demand = demand;
        deadlineMs = nowMs + MAX_GRACE_MS;
        inForce = demand == Demand.FORCE || demand == Demand.TRUE && graceEnded;
    }

    public Demand demand() {
        return demand;
    }

    /** Whether every host needs credentials, except for the replicas that the grace period excuses. */
    public boolean isEnabled() {
        return demand == Demand.TRUE || demand == Demand.FORCE;
    }

    /** Whether a trusted host needs no credentials, and others do. */
    public boolean isProtected() {
        return demand == Demand.PROTECTED;
    }

    /** Whether unauthorized requests are rejected without exception. */
    public boolean isInForce() {
        return inForce;
    }

    /** Whether a stranger is served as an operator, or can pose as a replica during the grace period. */
    public boolean isOpenToEverybody() {
        return !inForce && !isProtected();
    }

    /** Whether the grace period is running. */
    public boolean isWaiting() {
        return demand == Demand.TRUE && !inForce;
    }

    /** Ends the grace period, if there is one. */
    public void endGrace() {
        inForce = isEnabled();
    }

    /** Notes a replica that was served without credentials. */
    synchronized void heardUnproven(long nowMs) {
        quietSinceMs = nowMs;
    }

    /** Checks whether the grace period is over. Called about once a second. */
    public synchronized void tick(boolean leads, long nowMs) {
        if (leads && !leading) {
            quietSinceMs = nowMs;
        }
        leading = leads;
        if (nowMs - deadlineMs >= 0 || leads && nowMs - quietSinceMs >= QUIET_MS) {
            endGrace();
        }
    }
}
