package io.mqcontroller.controller.api;

import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.Durability;
import io.mqcontroller.controller.state.StoreCondition;
import io.mqcontroller.controller.state.Truncations;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Status that an agent reports with its heartbeats, for operators and metrics.
 *
 * @param leaseRemainingMs left of its lease when it sent the heartbeat; 0: none
 * @param fencings how often it has fenced its broker since it started
 * @param slaves of a master; empty for a slave
 * @param zone in which its broker stands, or ""
 * @param log how its log compares with its master's; empty: the agent does not compare logs
 * @param cutOff in words: what was cut off the log, and where it is kept; "" if nothing was
 * @param truncations and {@code durability}: empty if the agent does not report them
 * @param certificateExpiryMs wall-clock time at which the broker's TLS certificate expires; 0: unknown
 */
public record AgentStatus(
        long leaseRemainingMs,
        long fencings,
        List<Slave> slaves,
        String zone,
        Optional<LogComparison> log,
        String cutOff,
        BrokerRelease release,
        Optional<Truncations> truncations,
        Optional<Durability> durability,
        long certificateExpiryMs,
        StoreCondition store) {
    /** The status of an agent that reports neither truncations nor its settings. */
    public AgentStatus(
            long leaseRemainingMs,
            long fencings,
            List<Slave> slaves,
            String zone,
            Optional<LogComparison> log,
            String cutOff,
            BrokerRelease release) {
        this(
                leaseRemainingMs,
                fencings,
                slaves,
                zone,
                log,
                cutOff,
                release,
                Optional.empty(),
                Optional.empty(),
                0,
                StoreCondition.HEALTHY);
    }

    public AgentStatus {
        slaves = List.copyOf(slaves);
        Objects.requireNonNull(zone, "zone");
        Objects.requireNonNull(log, "log");
        Objects.requireNonNull(cutOff, "cutOff");
        Objects.requireNonNull(release, "release");
    }

    /**
     * A slave as its master's agent sees it.
     *
     * @param lagBytes of the master's log that the slave lacks
     * @param lagMs time since the slave had everything
     * @param lagMessages that the slave lacks; -1: not known
     */
    public record Slave(BrokerId id, long lagBytes, long lagMs, boolean connected, long lagMessages) {}
}
