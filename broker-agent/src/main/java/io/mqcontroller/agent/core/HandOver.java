package io.mqcontroller.agent.core;

import io.mqcontroller.agent.core.AgentAction.Note.Kind;
import java.util.Optional;

/**
 * Hands a master's role over to one replica, by order of the controllers. No write is lost, whatever the rule for
 * acknowledging: no new write is taken; when those under way have ended and the replica has everything, the log and the
 * tables beside it, the broker is fenced and the lease given back with the replica's name. If that takes too long,
 * whichever of the two is missing, the master goes on as before.
 *
 * <table>
 * <caption>Phases</caption>
 * <tr><th>from</th><th>cause</th><th>to</th></tr>
 * <tr><td>NONE</td><td>an order, and the replica is close</td><td>PAUSING</td></tr>
 * <tr><td>PAUSING</td><td>no write can be appended any more</td><td>CATCHING_UP</td></tr>
 * <tr><td>CATCHING_UP</td><td>the replica has everything</td><td>ANSWERING</td></tr>
 * <tr><td>ANSWERING</td><td>clients have had a moment to be answered</td><td>GIVEN</td></tr>
 * <tr><td>PAUSING to ANSWERING</td><td>the time is over, or the replica or the role is gone</td><td>NONE</td></tr>
 * <tr><td>GIVEN</td><td>a newer masterEpoch</td><td>NONE</td></tr>
 * </table>
 */
final class HandOver implements AgentTask {
    private static final long LOOK_MS = 5;

    private final SharedState shared;
    private final SyncStateSetKeeper keeper;
    private final RoleSwitch roles;
    private final Heartbeats heartbeats;
    private Phase phase = Phase.NONE;
    private HandOverOrder order;
    private int epoch = SharedState.NO_EPOCH;
    private long beganMs;
    private long lookedMs;
    private long answeredDueMs;

    private enum Phase {
        NONE,
        PAUSING,
        CATCHING_UP,
        ANSWERING,
        GIVEN
    }

    HandOver(SharedState shared, SyncStateSetKeeper keeper, RoleSwitch roles, Heartbeats heartbeats) {
        this.shared = shared;
        this.keeper = keeper;
        this.roles = roles;
        this.heartbeats = heartbeats;
    }

    /**
     * Takes a leader's order to the master that this replica is now. The order comes again until the outcome is
     * reported.
     */
    void onOrder(HandOverOrder told) {
        if (phase != Phase.NONE || !shared.isMaster() || told.number() == shared.handOver.order()) {
            return;
        }
        order = told;
        epoch = shared.roleEpoch;
        beganMs = shared.nowMs;
        Optional<String> obstacle = obstacle().or(this::tooFarBehind);
        if (obstacle.isPresent()) {
            report(obstacle.get());
            return;
        }
        phase = Phase.PAUSING;
        shared.actions.note(Kind.STATE, "switches over to replica " + order.to() + ": writes pause");
        shared.actions.add(new AgentAction.PauseWrites(order.number()));
    }

    /** Why the hand-over is impossible, or has become so; empty: it is possible. */
    private Optional<String> obstacle() {
        if (order.to() == shared.brokerId || !keeper.confirmed().members().contains(order.to())) {
            return Optional.of(
                    "NOT_IN_SYNC: replica " + order.to() + " is not a slave in the SyncStateSet " + keeper.confirmed());
        }
        Optional<SlaveProgress> target = target();
        if (target.isEmpty() || !target.get().connected() || target.get().learner()) {
            return Optional.of("NOT_CONNECTED: replica " + order.to() + " is not replicating from the master");
        }
        return Optional.empty();
    }

    private Optional<String> tooFarBehind() {
        long lag = lagBytes();
        return lag > order.maxLagBytes()
                ? Optional.of("TOO_FAR_BEHIND: replica " + order.to() + " lacks " + lag + " bytes; at most "
                        + order.maxLagBytes() + " are allowed")
                : Optional.empty();
    }

    private Optional<SlaveProgress> target() {
        return shared.report.slaves().stream()
                .filter(slave -> slave.brokerId() == order.to())
                .findFirst();
    }

    private long lagBytes() {
        long acked = target().map(SlaveProgress::ackOffset).orElse(0L);
        return Math.max(0, shared.report.maxOffset() - Math.max(0, acked));
    }

    /** Writes are paused: from now on nothing is added to the log. */
    void onPaused(long number) {
        if (phase == Phase.PAUSING && order.number() == number) {
            phase = Phase.CATCHING_UP;
            lookedMs = shared.nowMs;
        }
    }

    /** To be called only with a report that was made after the last step, so after the last write. */
    void onReport() {
        lookedMs = shared.nowMs;
        if (phase == Phase.CATCHING_UP && hasEverything()) {
            phase = Phase.ANSWERING;
            answeredDueMs = shared.nowMs + LOOK_MS;
        } else if (phase == Phase.ANSWERING && shared.nowMs >= answeredDueMs && isInOffice()) {
            give();
        }
    }

    private boolean hasEverything() {
        long acked = target().map(SlaveProgress::ackOffset).orElse(-1L);
        boolean inThisEpoch = acked >= shared.report.epochStartOffset();
        boolean hasLog = inThisEpoch && acked >= shared.report.maxOffset();
        return hasLog && hasTables();
    }

    private boolean hasTables() {
        return target().map(SlaveProgress::hasTables).orElse(false);
    }

    private boolean isInOffice() {
        return shared.isMaster()
                && shared.roleEpoch == epoch
                && !shared.stopping
                && obstacle().isEmpty();
    }

    private void give() {
        phase = Phase.GIVEN;
        shared.resignedEpoch = epoch;
        shared.handOver = new HandOverReport(order.number(), order.to(), "");
        shared.heirEpoch = epoch;
        roles.leaveRole("switches over to replica " + order.to() + ", which has everything");
        shared.actions.add(new AgentAction.ResumeWrites());
        heartbeats.soon();
    }

    @Override
    public long dueMs() {
        return switch (phase) {
            case NONE, GIVEN -> Long.MAX_VALUE;
            case PAUSING -> beganMs + order.limitMs();
            case CATCHING_UP -> Math.min(beganMs + order.limitMs(), lookedMs + LOOK_MS);
            case ANSWERING -> answeredDueMs;
        };
    }

    @Override
    public void advance() {
        if (phase == Phase.GIVEN && shared.knownMasterEpoch > epoch) {
            phase = Phase.NONE;
        } else if (phase == Phase.PAUSING || phase == Phase.CATCHING_UP || phase == Phase.ANSWERING) {
            if (!shared.isMaster() || shared.roleEpoch != epoch || shared.stopping) {
                giveUp("OVERTAKEN: the master has lost its role or is stopping");
            } else if (obstacle().isPresent()) {
                giveUp(obstacle().get());
            } else if (phase != Phase.ANSWERING && shared.nowMs >= beganMs + order.limitMs()) {
                giveUp("NOT_EQUAL: replica " + order.to() + " lacked " + lagBytes() + " bytes"
                        + (hasTables() ? " " : " and the newest consumer offsets ") + (shared.nowMs - beganMs)
                        + " ms after writes were paused");
            }
        }
    }

    private void giveUp(String why) {
        phase = Phase.NONE;
        shared.actions.add(new AgentAction.ResumeWrites());
        report(why);
    }

    private void report(String why) {
        shared.handOver = new HandOverReport(order.number(), 0, why);
        shared.actions.note(Kind.STATE, "does not switch over to replica " + order.to() + ": " + why);
        heartbeats.soon();
    }
}
