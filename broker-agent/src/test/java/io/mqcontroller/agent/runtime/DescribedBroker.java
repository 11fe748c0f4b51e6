package io.mqcontroller.agent.runtime;

import io.mqcontroller.agent.core.replica.LogExtent;
import io.mqcontroller.proto.controller.AgentStatus;
import io.mqcontroller.proto.controller.DurabilitySettings;
import io.mqcontroller.proto.controller.LogComparison;
import io.mqcontroller.proto.controller.LogState;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Describes brokers for the heartbeats of tests. */
@NullMarked
final class DescribedBroker {
    static final List<String> FLAGS =
            List.of("allAck", "syncFlush", "cleanForcibly", "resendTruncated", "aclEnabled", "tailKept");

    private DescribedBroker() {}

    /** Describes a healthy broker that has nothing else to report. */
    static ReplicaDescription plain(String releaseWarning, DurabilitySettings durability, LogExtent log) {
        AgentStatus status = AgentStatus.newBuilder()
                .setBrokerVersion("5.5.1")
                .setBrokerVersionWarning(releaseWarning)
                .setDurability(durability)
                .build();
        return new ReplicaDescription(status, log, true, Optional.empty());
    }

    /**
     * Describes a broker whose numbers and texts are all distinct.
     *
     * @param flag the only boolean that is true, if it is one of {@link #FLAGS}
     */
    static ReplicaDescription with(String flag, LogState log) {
        AgentStatus status = AgentStatus.newBuilder()
                .setBrokerVersion("5.5.1")
                .setBrokerVersionWarning("a release warning")
                .setDurability(DurabilitySettings.newBuilder()
                        .setAllAck(flag.equals("allAck"))
                        .setSyncFlush(flag.equals("syncFlush"))
                        .setMinInSyncReplicas(45)
                        .setInSyncReplicas(46)
                        .setCleanForcibly(flag.equals("cleanForcibly"))
                        .setFileReservedHours(47)
                        .setResendTruncated(flag.equals("resendTruncated"))
                        .setAclEnabled(flag.equals("aclEnabled"))
                        .addWarnings("a durability warning"))
                .setCertificateExpiryMs(44)
                .setLogComparison(LogComparison.newBuilder()
                        .setState(log)
                        .setTotalBytes(51)
                        .setComparedBytes(52)
                        .setWholePassMsAgo(53)
                        .setDifferences(54)
                        .setRepairedBytes(55)
                        .setDifferenceMsAgo(56)
                        .setDamage("the damage")
                        .setOrder(57))
                .setCutOff("the saved tail")
                .build();
        return new ReplicaDescription(
                status, new LogExtent(41, 42, 43, flag.equals("tailKept")), false, Optional.empty());
    }
}
