package io.mqcontroller.agent.health.decide;

/**
 * Divides a process's file descriptors between its connections and a reserve for the store and the other replicas.
 *
 * @param others the descriptors in use, apart from accepted connections
 */
public record DescriptorBudget(long limit, long others) {
    private static final long MAX_RESERVE = 1_024;
    private static final int PART_OF_LIMIT = 8;

    public boolean admitsClient(long connections) {
        return others + connections + reserve() < limit;
    }

    public boolean admitsReplica(long connections) {
        return others + connections + reserve() / 2 < limit;
    }

    /** Clients keep half of what a store with very many files leaves. */
    private long reserve() {
        return Math.max(0, Math.min(Math.min(MAX_RESERVE, limit / PART_OF_LIMIT), (limit - others) / 2));
    }
}
