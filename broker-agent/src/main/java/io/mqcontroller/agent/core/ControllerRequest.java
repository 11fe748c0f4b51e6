package io.mqcontroller.agent.core;

import java.util.List;
import java.util.Optional;
import java.util.SortedSet;

/**
 * A request of an agent to the leader of the controllers. There is one for each request of {@code controller.proto},
 * with the same meaning. Group, and the agent's own id and addresses, are the driver's to fill in where only they are
 * missing.
 */
public sealed interface ControllerRequest {
    /** Answered by {@link ControllerAnswer.BrokerIdOffered}. */
    record NextBrokerId() implements ControllerRequest {}

    /** Answered by {@link ControllerAnswer.BrokerIdTaken}. */
    record ApplyBrokerId(long brokerId, String checkCode) implements ControllerRequest {}

    /**
     * Answered by {@link ControllerAnswer.Group}.
     *
     * @param rejected the broker was rejected as a copy, and only shows that it still runs; the request is always refused
     */
    record Register(long brokerId, String address, String haAddress, boolean rejected) implements ControllerRequest {}

    /**
     * Answered by {@link ControllerAnswer.Heartbeat}.
     *
     * @param roleEpoch under which masterEpoch it has {@code role}; 0: none
     * @param resigns it takes no writes under {@code roleEpoch} any more, and wants to be replaced; or it
     *     declines elections after a failed promotion
     * @param registeredMs since the first registration of this process was answered
     * @param masterGone of a slave: its master's port is closed, or has long been unreachable since this leader was found
     * @param masterUnreachable of a slave: its master's machine does not answer probes now
     * @param known the newest view that the agent follows
     * @param writesBlocked of a master: its broker is fenced
     */
    record Heartbeat(
            long brokerId,
            String address,
            String haAddress,
            int lastEpoch,
            int knownMasterEpoch,
            long maxOffset,
            long confirmOffset,
            long timeoutMs,
            int priority,
            Role role,
            int roleEpoch,
            AckRule ackRule,
            boolean learner,
            boolean resigns,
            Optional<Unfitness> unfit,
            HeartbeatStatus status,
            HandOverReport handOver,
            long registeredMs,
            boolean masterGone,
            boolean masterUnreachable,
            GroupView known,
            boolean writesBlocked,
            Optional<ElectableOffer> electable)
            implements ControllerRequest {}

    /** Answered by {@link ControllerAnswer.Group}. */
    record AlterSyncStateSet(
            long brokerId,
            int masterEpoch,
            SortedSet<Long> newSet,
            int knownSetEpoch,
            Optional<ElectableOffer> electable)
            implements ControllerRequest {
        public AlterSyncStateSet(long brokerId, int masterEpoch, SortedSet<Long> newSet, int knownSetEpoch) {
            this(brokerId, masterEpoch, newSet, knownSetEpoch, Optional.empty());
        }
    }

    /**
     * Names the replicas outside the SyncStateSet that may stay electable.
     *
     * @param recorded whether it includes the recorded former members
     * @param vouched replicas that have everything that clients have seen
     * @param logEpoch so has a candidate whose commit log reaches {@code logEnd} under this epoch; 0 names none
     */
    record ElectableOffer(boolean recorded, List<Long> vouched, int logEpoch, long logEnd) {}

    /** Answered by {@link ControllerAnswer.Group}. */
    record ElectMaster(long brokerId) implements ControllerRequest {}

    /** Answered by {@link ControllerAnswer.Group}. */
    record GetGroup() implements ControllerRequest {}

    /** Answered by {@link ControllerAnswer.Members}. */
    record GetCluster() implements ControllerRequest {}

    /** The sender's role, as a heartbeat tells it. */
    enum Role {
        FENCED,
        MASTER,
        SLAVE
    }

    /** The part of a heartbeat that is for metrics: on the lease, and on each slave that the master knows. */
    record HeartbeatStatus(long leaseRemainingMs, long fencings, List<SlaveStatus> slaves) {
        public HeartbeatStatus {
            slaves = List.copyOf(slaves);
        }
    }

    /**
     * The replication lag of one slave.
     *
     * @param lagMs since the slave last had everything
     * @param lagMessages -1: not known
     */
    record SlaveStatus(long brokerId, long lagBytes, long lagMs, boolean connected, long lagMessages) {}
}
