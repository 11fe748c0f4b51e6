package io.mqcontroller.agent.runtime;

import io.mqcontroller.agent.core.BrokerRelease;
import io.mqcontroller.agent.core.replica.Durability;
import io.mqcontroller.agent.core.replica.LogExtent;
import io.mqcontroller.agent.core.replica.StoreCondition;
import io.mqcontroller.agent.core.reports.LogComparison;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Describes brokers for the heartbeats of tests. */
@NullMarked
final class DescribedBroker {
    static final List<String> FLAGS =
            List.of("allAck", "syncFlush", "cleanForcibly", "resendTruncated", "aclEnabled", "tailKept");
    static final BrokerRelease RELEASE = new BrokerRelease("5.5.1", "");

    private DescribedBroker() {}

    /** Describes a healthy broker that has nothing else to report. */
    static ReplicaDescription plain(BrokerRelease release, Durability durability, LogExtent log) {
        return new ReplicaDescription(
                release,
                durability,
                Map.of(),
                "",
                Optional.empty(),
                StoreCondition.HEALTHY,
                log,
                true,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of());
    }

    /**
     * Describes a broker whose numbers and texts are all distinct.
     *
     * @param flag the only boolean that is true, if it is one of {@link #FLAGS}
     */
    static ReplicaDescription with(String flag, LogComparison.State log) {
        return new ReplicaDescription(
                new BrokerRelease("5.5.1", "a release warning"),
                new Durability(
                        flag.equals("allAck"),
                        flag.equals("syncFlush"),
                        45,
                        46,
                        flag.equals("cleanForcibly"),
                        47,
                        flag.equals("resendTruncated"),
                        flag.equals("aclEnabled"),
                        List.of("a durability warning"),
                        List.of()),
                Map.of(),
                "",
                Optional.of(Instant.ofEpochMilli(44)),
                StoreCondition.HEALTHY,
                new LogExtent(41, 42, 43, flag.equals("tailKept")),
                false,
                Optional.empty(),
                Optional.of(
                        new LogComparison(log, 51, 52, Optional.of(53L), 54, 55, Optional.of(56L), "the damage", 57)),
                Optional.of("the saved tail"),
                Optional.empty(),
                List.of(),
                List.of());
    }
}
