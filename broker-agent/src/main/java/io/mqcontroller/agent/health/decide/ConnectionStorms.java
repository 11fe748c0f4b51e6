package io.mqcontroller.agent.health.decide;

import io.mqcontroller.proto.controller.ReplicaHealth;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Detects a client that keeps opening connections instead of sending. A starved producer times out, reconnects for each failed call, and
 * is starved further by the handshakes. The broker's counters miss that, because the sends never arrive, or arrive in time but are
 * acknowledged to a client that has given up.
 */
@NullMarked
public final class ConnectionStorms {
    static final long PERIOD_MS = 5_000;

    /** The burst after a failover touches at most two. */
    static final int PERIODS = 3;

    /** A storm comes in waves. */
    static final int CALM_PERIODS = 2;

    static final int MIN_PER_SECOND = 2;

    /** A broker that acknowledges more sends for each wasted connection serves its clients. */
    static final int MAX_SENDS_PER_CONNECTION = 10;

    private final Map<String, Integer> wasted = new HashMap<>();
    private Map<String, Integer> stormyPeriods = Map.of();
    private long calmPeriods;
    private long beganMs;
    private long acknowledgedBefore;
    private Optional<Storm> storm = Optional.empty();

    /** Describes the latest period of a storm. */
    private record Storm(String host, int connections, long seconds) {}

    public ConnectionStorms(long nowMs) {
        beganMs = nowMs;
    }

    /**
     * @param hosts the client's host, once for each further connection that has served no purpose
     * @param acknowledged all sends since the start
     */
    public void observe(List<String> hosts, long acknowledged, long nowMs) {
        hosts.forEach(host -> wasted.merge(host, 1, Integer::sum));
        if (nowMs - beganMs < PERIOD_MS) {
            return;
        }
        long seconds = (nowMs - beganMs) / 1_000;
        long minimum =
                Math.max(MIN_PER_SECOND * seconds, (acknowledged - acknowledgedBefore) / MAX_SENDS_PER_CONNECTION);
        wasted.values().removeIf(connections -> connections < minimum);
        Map<String, Integer> longer = new HashMap<>();
        wasted.keySet().forEach(host -> longer.put(host, stormyPeriods.getOrDefault(host, 0) + 1));
        stormyPeriods = longer;
        Optional<Storm> found = wasted.entrySet().stream()
                .filter(host -> longer.getOrDefault(host.getKey(), 0) >= PERIODS || isStorming(host.getKey()))
                .max(Map.Entry.<String, Integer>comparingByValue().thenComparing(Map.Entry.comparingByKey()))
                .map(worst -> new Storm(worst.getKey(), worst.getValue(), seconds));
        calmPeriods = found.isPresent() ? 0 : calmPeriods + 1;
        storm = found.isPresent() || calmPeriods >= CALM_PERIODS ? found : storm;
        wasted.clear();
        beganMs = nowMs;
        acknowledgedBefore = acknowledged;
    }

    private boolean isStorming(String host) {
        return storm.filter(known -> known.host().equals(host)).isPresent();
    }

    /** During a storm, the sends fail, and each recent connection stands for one that its client has abandoned. */
    public void applyTo(ReplicaHealth.Builder health) {
        storm.ifPresent(worst -> health.setSendsFail(true)
                .setSendFailure("the client at " + worst.host() + " keeps reconnecting: " + worst.connections()
                        + " new connections in " + worst.seconds()
                        + " s; its sends time out, so lower its load or give it and the brokers more CPU")
                .getRecentSendsBuilder()
                .setAbandoned(Math.max(health.getRecentSends().getAbandoned(), worst.connections())));
    }
}
