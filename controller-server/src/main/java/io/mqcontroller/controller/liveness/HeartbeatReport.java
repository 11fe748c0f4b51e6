package io.mqcontroller.controller.liveness;

import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.Candidacy;
import io.mqcontroller.controller.state.Fitness;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.Origin;
import java.util.Objects;

/**
 * A heartbeat as a controller received it.
 *
 * @param epoch the newest entry of the broker's epoch file, or -1
 * @param timeoutMs the replica counts as dead this long after it was heard
 * @param connection over which it came to that controller
 * @param heardAtMs monotonic time here; for a relayed one, when the other controller heard it
 * @param fitness as master, as the replica reports it
 * @param haAddress from which slaves copy its log, or "" if not known
 * @param knownMasterEpoch the highest masterEpoch that the replica knows, or -1 if it does not report it
 * @param host from which the heartbeat came, or "" if not known
 * @param origin as the controller that received it saw it
 */
public record HeartbeatReport(
        GroupKey group,
        BrokerId id,
        String address,
        int epoch,
        long maxOffset,
        long confirmOffset,
        long timeoutMs,
        int priority,
        long connection,
        long heardAtMs,
        Fitness fitness,
        String haAddress,
        int knownMasterEpoch,
        String host,
        Candidacy candidacy,
        Origin origin) {
    public HeartbeatReport {
        Objects.requireNonNull(fitness, "fitness");
        Objects.requireNonNull(haAddress, "haAddress");
        Objects.requireNonNull(host, "host");
        Objects.requireNonNull(candidacy, "candidacy");
        Objects.requireNonNull(origin, "origin");
    }

    /** The same heartbeat of a replica whose epochs are not known. */
    public HeartbeatReport withoutEpochs() {
        return with(-1, -1, timeoutMs);
    }

    public HeartbeatReport withTimeout(long ms) {
        return with(epoch, knownMasterEpoch, ms);
    }

    private HeartbeatReport with(int newEpoch, int newKnownMasterEpoch, long newTimeoutMs) {
        return new HeartbeatReport(
                group,
                id,
                address,
                newEpoch,
                maxOffset,
                confirmOffset,
                newTimeoutMs,
                priority,
                connection,
                heardAtMs,
                fitness,
                haAddress,
                newKnownMasterEpoch,
                host,
                candidacy,
                origin);
    }
}
