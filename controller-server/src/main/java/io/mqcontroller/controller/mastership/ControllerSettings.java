package io.mqcontroller.controller.mastership;

import io.mqcontroller.controller.decide.ControllerZones;
import io.mqcontroller.controller.liveness.LivenessSettings;
import java.util.Objects;

/**
 * Settings of the controller loop.
 *
 * @param lease of masters with an agent
 * @param mailboxCapacity requests and heartbeats that may wait for the loop; more are refused by name
 * @param maxTurnEvents that one turn takes in
 * @param maxInflightProposals batches on their way at once; only a full one does not wait for the one before
 * @param maxBatchRecords of one batch
 * @param maxWaitingAnswers answers that may wait for commits and reads; more requests are refused by name
 * @param relayIntervalMs between two messages of a follower about its brokers
 * @param firstElectionWaitMs a group whose replicas hold data from before waits this long for more of them before its
 *     first election; brokers look for the controller every 5 s
 * @param firstElectionWaitForOldLogMs the same while only one of them holds data, and from before controller mode: then
 *     another one is probably still to be started
 * @param heartbeatWaitMs a requested election waits this long for the first heartbeat of the replica that asks
 * @param settleIntervalMs a refused expansion of a SyncStateSet is settled with a new epoch at most this often per
 *     group
 * @param preferredMasterHoldMs a better replica takes over when it could for so long; 0: never
 * @param stallMs longest time between two turns that counts against brokers: a controller that was frozen did not hear
 *     them
 */
public record ControllerSettings(
        LivenessSettings liveness,
        LeaseSettings lease,
        int mailboxCapacity,
        int maxTurnEvents,
        int maxInflightProposals,
        int maxBatchRecords,
        int maxWaitingAnswers,
        long relayIntervalMs,
        long firstElectionWaitMs,
        long firstElectionWaitForOldLogMs,
        long heartbeatWaitMs,
        long settleIntervalMs,
        long preferredMasterHoldMs,
        long stallMs,
        ControllerZones zones) {
    public static final ControllerSettings DEFAULT = new ControllerSettings(
            LivenessSettings.DEFAULT,
            LeaseSettings.DEFAULT,
            65_536,
            4_096,
            2,
            2_048,
            65_536,
            50,
            6_000,
            30_000,
            500,
            2_000,
            0,
            1_000,
            ControllerZones.UNKNOWN);

    public ControllerSettings {
        Objects.requireNonNull(liveness, "liveness");
        Objects.requireNonNull(lease, "lease");
    }

    public ControllerSettings withLiveness(LivenessSettings other) {
        return with(other, lease, preferredMasterHoldMs, firstElectionWaitForOldLogMs, zones);
    }

    public ControllerSettings withLease(LeaseSettings other) {
        return with(liveness, other, preferredMasterHoldMs, firstElectionWaitForOldLogMs, zones);
    }

    public ControllerSettings withPreferredMasterHoldMs(long other) {
        return with(liveness, lease, other, firstElectionWaitForOldLogMs, zones);
    }

    public ControllerSettings withFirstElectionWaitForOldLogMs(long other) {
        return with(liveness, lease, preferredMasterHoldMs, other, zones);
    }

    public ControllerSettings withZones(ControllerZones other) {
        return with(liveness, lease, preferredMasterHoldMs, firstElectionWaitForOldLogMs, other);
    }

    private ControllerSettings with(
            LivenessSettings otherLiveness,
            LeaseSettings otherLease,
            long otherHoldMs,
            long otherWaitMs,
            ControllerZones otherZones) {
        return new ControllerSettings(
                otherLiveness,
                otherLease,
                mailboxCapacity,
                maxTurnEvents,
                maxInflightProposals,
                maxBatchRecords,
                maxWaitingAnswers,
                relayIntervalMs,
                firstElectionWaitMs,
                otherWaitMs,
                heartbeatWaitMs,
                settleIntervalMs,
                otherHoldMs,
                stallMs,
                otherZones);
    }
}
