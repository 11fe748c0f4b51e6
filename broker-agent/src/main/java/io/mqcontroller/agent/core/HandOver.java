package io.mqcontroller.agent.core;

import io.mqcontroller.agent.core.AgentAction.Note.Kind;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Hands a master's role over to one replica, for a switchover or a graceful stop. The broker prepares while it still writes. Then
 * writes pause until the replica has the commit log and the broker metadata, so no write is lost under any rule for acknowledging.
 *
 * <p>A switchover that meets an obstacle or a time limit is given up, and the master continues. A stop cannot be given up: it pauses
 * unprepared, or leaves the rest to {@link Shutdown}. It also waits for every connected member, because the master cannot take the
 * role back if its successor fails.
 *
 * <table>
 * <caption>Phases</caption>
 * <tr><th>from</th><th>cause</th><th>to</th></tr>
 * <tr><td>NONE</td><td>an order, and the replica is close</td><td>PREPARING</td></tr>
 * <tr><td>NONE</td><td>a stop</td><td>CHOOSING</td></tr>
 * <tr><td>CHOOSING</td><td>the leader has responded, or is silent</td><td>PREPARING</td></tr>
 * <tr><td>PREPARING</td><td>the broker is prepared</td><td>APPROACHING</td></tr>
 * <tr><td>APPROACHING</td><td>the replica has the metadata of that moment, and is close</td><td>PAUSING</td></tr>
 * <tr><td>CHOOSING to APPROACHING</td><td>a stop cannot be prepared</td><td>PAUSING</td></tr>
 * <tr><td>PAUSING</td><td>no write can be appended any more</td><td>CATCHING_UP</td></tr>
 * <tr><td>CATCHING_UP</td><td>the replica has everything</td><td>ANSWERING</td></tr>
 * <tr><td>ANSWERING</td><td>clients have had a moment to be answered</td><td>GIVEN</td></tr>
 * <tr><td>CHOOSING to ANSWERING</td><td>the time is over, or the replica or the role is gone</td><td>NONE</td></tr>
 * <tr><td>GIVEN</td><td>a newer masterEpoch</td><td>NONE</td></tr>
 * </table>
 */
final class HandOver implements AgentTask {
    private static final long STOP_CHOOSE_MS = 500;
    private static final long STOP_PREPARE_MS = 3_000;
    private static final long STOP_PAUSE_MS = 1_000;
    private static final long POLL_MS = 10;
    private static final long PAUSED_POLL_MS = 1;
    /** A response needs the permit until it is in its socket. It waits for the commit log only, so the time counts from there. */
    private static final long ANSWER_MS = 5;

    private static final HandOverOrder NO_ORDER = stopOrder(0);

    private final SharedState shared;
    private final LeaderSearch search;
    private final SyncStateSetKeeper keeper;
    private final RoleSwitch roles;
    private final Heartbeats heartbeats;
    private Phase phase = Phase.NONE;
    private HandOverOrder order = NO_ORDER;
    /** Whether the target is the agent's own choice, which knows neither drains nor priorities. */
    private boolean guessed;

    private int epoch = SharedState.NO_EPOCH;
    private long deadlineMs;
    private long pausedAtMs;
    private long pollDueMs;
    private long answeredAtMs;

    private enum Phase {
        NONE,
        CHOOSING,
        PREPARING,
        APPROACHING,
        PAUSING,
        CATCHING_UP,
        ANSWERING,
        GIVEN
    }

    HandOver(
            SharedState shared,
            LeaderSearch search,
            SyncStateSetKeeper keeper,
            RoleSwitch roles,
            Heartbeats heartbeats) {
        this.shared = shared;
        this.search = search;
        this.keeper = keeper;
        this.roles = roles;
        this.heartbeats = heartbeats;
    }

    /** The numbers of a leader's orders are above 0. */
    private static HandOverOrder stopOrder(long to) {
        return new HandOverOrder(0, to, STOP_PAUSE_MS, Long.MAX_VALUE, STOP_PREPARE_MS);
    }

    boolean isUnderWay() {
        return phase != Phase.NONE && phase != Phase.GIVEN;
    }

    /** Whether the log has ended, and another member has all of it. */
    boolean isComplete() {
        return phase == Phase.GIVEN && keeper.somebodyElseHasAll();
    }

    private boolean isPreparing() {
        return phase == Phase.PREPARING || phase == Phase.APPROACHING;
    }

    private boolean isPaused() {
        return phase == Phase.PAUSING || phase == Phase.CATCHING_UP || phase == Phase.ANSWERING;
    }

    /** Takes a leader's order to the master that this replica is now. The order comes again until the outcome is reported. */
    void onOrder(HandOverOrder told) {
        if (phase != Phase.NONE || !shared.isMaster() || told.number() == shared.handOver.order()) {
            return;
        }
        epoch = shared.roleEpoch;
        prepare(told);
    }

    /** Begins the hand-over of a stopping master. A switchover that is under way continues, within the limits of a stop. */
    void onStop() {
        if (isUnderWay()) {
            deadlineMs = Math.min(deadlineMs, shared.nowMs + (isPaused() ? STOP_PAUSE_MS : STOP_PREPARE_MS));
            return;
        }
        phase = Phase.CHOOSING;
        order = NO_ORDER;
        epoch = shared.roleEpoch;
        deadlineMs = shared.nowMs + (search.isWithLeader() ? STOP_CHOOSE_MS : 0);
        heartbeats.soon();
    }

    /** @param chosen by the leader; empty if it is silent, or finds no successor */
    void onSuccessorChosen(Optional<Long> chosen) {
        if (phase != Phase.CHOOSING) {
            return;
        }
        guessed = chosen.isEmpty();
        chosen.or(this::likelyWinner).ifPresentOrElse(to -> prepare(stopOrder(to)), this::pause);
    }

    private Optional<Long> likelyWinner() {
        return connectedMembers()
                .min(Comparator.comparingLong(SlaveProgress::ackOffset)
                        .reversed()
                        .thenComparingLong(SlaveProgress::brokerId))
                .map(SlaveProgress::brokerId);
    }

    private Stream<SlaveProgress> connectedMembers() {
        return shared.report.slaves().stream()
                .filter(slave -> slave.connected() && keeper.acking().contains(slave.brokerId()));
    }

    private void prepare(HandOverOrder next) {
        order = next;
        Optional<String> obstacle = obstacle().or(this::tooFarBehind);
        if (obstacle.isPresent()) {
            fail(obstacle.get());
            return;
        }
        phase = Phase.PREPARING;
        deadlineMs = shared.nowMs + order.prepareMs();
        shared.actions.note(Kind.STATE, "prepares the switchover to replica " + order.to());
        shared.actions.add(new AgentAction.Prepare(
                order.number(),
                shared.replica(order.to()).map(ReplicaView::address).orElse("")));
    }

    void onPrepared(AgentEvent.Prepared prepared) {
        if (phase != Phase.PREPARING || prepared.number() != order.number()) {
            return;
        }
        if (prepared.failure().isEmpty()) {
            phase = Phase.APPROACHING;
            pollDueMs = shared.nowMs;
        } else {
            fail(notPrepared(prepared.failure()));
        }
    }

    private String notPrepared(String cause) {
        return "NOT_PREPARED: the switchover to replica " + order.to() + " could not be prepared: " + cause;
    }

    private void pause() {
        phase = Phase.PAUSING;
        pausedAtMs = shared.nowMs;
        deadlineMs = shared.nowMs + (shared.stopRequested ? STOP_PAUSE_MS : order.limitMs());
        shared.actions.add(new AgentAction.PauseWrites(order.number()));
        shared.actions.note(
                Kind.STATE,
                (shared.stopRequested ? "stops" : "switches over to replica " + order.to()) + ": writes pause");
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

    /** Why writes should not pause yet, although the broker is prepared. */
    private Optional<String> whyNotReady() {
        if (!hasTables()) {
            return Optional.of(notPrepared("it did not receive the broker metadata in time"));
        }
        // A master that resigns without a leader stops its group.
        return search.isWithLeader() || shared.stopRequested
                ? tooFarBehind()
                : Optional.of(notPrepared("the master lost its connection to the leader"));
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
            answeredAtMs = Long.MAX_VALUE;
            pollDueMs = shared.nowMs;
        }
    }

    /** To be called only with a report that was made after the last step, so after the last write. */
    void onReport() {
        if (!isUnderWay() || !isInOffice() || blocker().isPresent()) {
            return;
        }
        pollDueMs = shared.nowMs + (isPaused() ? PAUSED_POLL_MS : POLL_MS);
        if (phase == Phase.APPROACHING && whyNotReady().isEmpty()) {
            pause();
        } else if (phase == Phase.CATCHING_UP) {
            catchUp();
        }
        if (phase == Phase.ANSWERING && shared.nowMs >= deadlineMs) {
            give();
        }
    }

    private void catchUp() {
        boolean caughtUp = isCaughtUp();
        if (caughtUp || connectedMembers().allMatch(this::hasLog)) {
            answeredAtMs = Math.min(answeredAtMs, shared.nowMs + ANSWER_MS);
        }
        if (caughtUp) {
            phase = Phase.ANSWERING;
            deadlineMs = answeredAtMs;
        }
    }

    /** A stop depends on its target only while it prepares. */
    private Optional<String> blocker() {
        return shared.stopRequested && !isPreparing() ? Optional.empty() : obstacle();
    }

    private boolean isCaughtUp() {
        if (!shared.stopRequested) {
            return targetHasEverything();
        }
        return connectedMembers().allMatch(this::hasEverything)
                || (shared.nowMs >= deadlineMs && targetHasEverything());
    }

    private boolean targetHasEverything() {
        return target().filter(this::hasEverything).isPresent();
    }

    private boolean hasEverything(SlaveProgress slave) {
        return hasLog(slave) && slave.hasTables();
    }

    private boolean hasLog(SlaveProgress slave) {
        boolean inThisEpoch = slave.ackOffset() >= shared.report.epochStartOffset();
        return inThisEpoch && slave.ackOffset() >= shared.report.maxOffset();
    }

    private boolean hasTables() {
        return target().map(SlaveProgress::hasTables).orElse(false);
    }

    private boolean isInOffice() {
        return shared.isMaster() && shared.roleEpoch == epoch;
    }

    private void give() {
        phase = Phase.GIVEN;
        shared.heirEpoch = epoch;
        long pausedMs = Math.max(1, shared.nowMs - pausedAtMs);
        if (shared.stopRequested) {
            // Shutdown fences the broker in this step.
            boolean named = !guessed && obstacle().isEmpty() && targetHasEverything();
            shared.handOver = new HandOverReport(order.number(), 0, "", false, named ? order.to() : 0, pausedMs);
            return;
        }
        shared.resignedEpoch = epoch;
        shared.handOver = new HandOverReport(order.number(), order.to(), "", false, 0, pausedMs);
        roles.leaveRole("switches over to replica " + order.to() + ", which has everything");
        shared.actions.add(new AgentAction.ResumeWrites());
        heartbeats.soon();
    }

    @Override
    public long dueMs() {
        return switch (phase) {
            case NONE, GIVEN -> Long.MAX_VALUE;
            case CHOOSING, PREPARING, PAUSING, ANSWERING -> deadlineMs;
            case APPROACHING, CATCHING_UP -> Math.min(deadlineMs, pollDueMs);
        };
    }

    @Override
    public void advance() {
        if (!isUnderWay()) {
            if (shared.knownMasterEpoch > epoch) {
                phase = Phase.NONE;
            }
        } else if (!isInOffice()) {
            fail("OVERTAKEN: the master has lost its role");
        } else if (blocker().isPresent()) {
            fail(blocker().get());
        } else if (shared.nowMs >= deadlineMs) {
            onDeadline();
        }
    }

    private void onDeadline() {
        if (phase == Phase.CHOOSING) {
            onSuccessorChosen(Optional.empty());
        } else if (phase == Phase.PREPARING) {
            fail(notPrepared("it was not ready for the master's clients in time"));
        } else if (phase == Phase.APPROACHING) {
            fail(whyNotReady().orElse(notPrepared("it did not catch up in time")));
        } else if (phase != Phase.ANSWERING) {
            fail("NOT_EQUAL: replica " + order.to() + " lacked " + lagBytes() + " bytes"
                    + (hasTables() ? " " : " and the newest consumer offsets ")
                    + "at the end of the allowed write pause");
        }
    }

    private void fail(String why) {
        if (isPreparing()) {
            shared.actions.add(new AgentAction.CancelPreparation());
        }
        if (shared.stopRequested && isInOffice() && !isPaused()) {
            shared.actions.note(Kind.STATE, "stops without preparation: " + why);
            pause();
            return;
        }
        if (isPaused()) {
            shared.actions.add(new AgentAction.ResumeWrites());
        }
        phase = Phase.NONE;
        shared.handOver = new HandOverReport(order.number(), 0, why);
        shared.actions.note(Kind.STATE, "does not switch over to replica " + order.to() + ": " + why);
        heartbeats.soon();
    }
}
