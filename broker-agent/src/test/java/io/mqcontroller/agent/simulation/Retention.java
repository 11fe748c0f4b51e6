package io.mqcontroller.agent.simulation;

/** Keeps the offset up to which messages of a group are so old that a replica may have removed them. */
final class Retention {
    private int expiredUntil;

    void expire(int until) {
        expiredUntil = Math.max(expiredUntil, until);
    }

    int expiredUntil() {
        return expiredUntil;
    }

    boolean hasExpired(int offset) {
        return offset < expiredUntil;
    }
}
