package io.mqcontroller.controller.liveness;

/**
 * Timeouts by which replicas count as dead, in ms.
 *
 * @param connectionLossGraceMs from the close of a replica's last connection to its death; covers a reconnect
 * @param defaultTimeoutMs for a replica whose own timeout is not known
 * @param minTimeoutMs and {@code maxTimeoutMs}: bounds of what a broker may ask for
 * @param introductionGraceMs a replica that registered or asked for an election counts as alive this long before its
 *     first heartbeat; a master that restarts has this long to come back, and one with an agent to find a new leader
 * @param maxReplicas in the table, registered or not, so that unknown brokers can't fill the memory
 * @param restartWaitMs from the first heartbeat of a restarted replica, for how long an election waits for members with a
 *     longer log
 * @param maxFlappingBackoffMs how much longer than its timeout a late master of a flapping group is waited for, at most
 */
public record LivenessSettings(
        long connectionLossGraceMs,
        long defaultTimeoutMs,
        long minTimeoutMs,
        long maxTimeoutMs,
        long introductionGraceMs,
        int maxReplicas,
        long restartWaitMs,
        long maxFlappingBackoffMs) {
    public static final LivenessSettings DEFAULT =
            new LivenessSettings(50, 10_000, 1_000, 300_000, 3_000, 200_000, 20_000, 16_000);

    public LivenessSettings withConnectionLossGraceMs(long graceMs) {
        return new LivenessSettings(
                graceMs,
                defaultTimeoutMs,
                minTimeoutMs,
                maxTimeoutMs,
                introductionGraceMs,
                maxReplicas,
                restartWaitMs,
                maxFlappingBackoffMs);
    }

    public LivenessSettings withRestartWaitMs(long waitMs) {
        return new LivenessSettings(
                connectionLossGraceMs,
                defaultTimeoutMs,
                minTimeoutMs,
                maxTimeoutMs,
                introductionGraceMs,
                maxReplicas,
                waitMs,
                maxFlappingBackoffMs);
    }

    public LivenessSettings withMaxFlappingBackoffMs(long backoffMs) {
        return new LivenessSettings(
                connectionLossGraceMs,
                defaultTimeoutMs,
                minTimeoutMs,
                maxTimeoutMs,
                introductionGraceMs,
                maxReplicas,
                restartWaitMs,
                backoffMs);
    }
}
