package io.mqcontroller.agent.simulation;

import io.mqcontroller.raft.simulation.Chance;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Disturbs the controllers' leadership three times, while all brokers are healthy and connect as slowly as with TLS. */
@NullMarked
final class LeaderChanges {
    private static final long BEGIN_MS = 12_000;
    private static final long ROUND_MS = 4_000;
    private static final int ROUNDS = 3;
    private static final long CHECK_INTERVAL_MS = 10;

    /** What happens in each round. */
    enum Kind {
        TRANSFER,
        TRANSFER_AND_BACK,
        TRANSFER_FAILS,
        LEADER_STOPS,
        LEADER_IS_KILLED,
        LEADER_IS_FROZEN,
        FOLLOWER_STOPS
    }

    private final Simulation simulation;
    private final Chance chance;

    LeaderChanges(Simulation simulation, Chance chance) {
        this.simulation = simulation;
        this.chance = chance;
    }

    static Plan plan(Chance chance) {
        return Plan.quiet(chance.permille(700), 1_000).with(new Mixture(chance.oneOf(0, 0, 500), 0, false));
    }

    void schedule(Kind kind) {
        after(BEGIN_MS, () -> {
            simulation.network().slowDownHandshakes(chance.between(60_000, 600_000));
            simulation.invariants().onBrokersHealthy();
            checkLiveness();
            for (int round = 0; round < ROUNDS; round++) {
                after(
                        round * ROUND_MS + chance.between(0, 500),
                        () -> leader().ifPresent(leader -> play(kind, leader)));
            }
        });
    }

    private void play(Kind kind, SimController leader) {
        SimController follower = chance.oneOf(simulation.controllers().stream()
                .filter(other -> other != leader)
                .toList());
        switch (kind) {
            case TRANSFER -> leader.transferLeadership(follower);
            case TRANSFER_AND_BACK -> {
                // With this latency, an agent can leave the first leader after it has regained leadership.
                simulation.brokers().forEach(broker -> simulation.network().slowDown(broker, leader, 100_000));
                leader.transferLeadership(follower);
                after(chance.between(50, 400), () -> follower.transferLeadership(leader));
            }
            case TRANSFER_FAILS -> {
                restart(follower);
                leader.transferLeadership(follower);
            }
            case LEADER_STOPS -> {
                leader.transferLeadership(follower);
                after(chance.between(30, 600), () -> restart(leader));
            }
            case LEADER_IS_KILLED -> restart(leader);
            case LEADER_IS_FROZEN -> {
                leader.pause();
                after(chance.between(1_000, 3_000), leader::resume);
            }
            case FOLLOWER_STOPS -> restart(follower);
        }
    }

    /** A graceful stop ends Raft before it closes the brokers' connections, so the other controllers see it as a crash. */
    private void restart(SimController controller) {
        controller.crash();
        after(1_200, controller::start);
    }

    private void checkLiveness() {
        leader().ifPresent(leader -> simulation.brokers().stream()
                .filter(leader::considersDead)
                .forEach(broker -> simulation.invariants().onConsideredDead(leader.name, broker)));
        after(CHECK_INTERVAL_MS, this::checkLiveness);
    }

    private Optional<SimController> leader() {
        return simulation.controllers().stream()
                .filter(SimController::isReadyLeader)
                .findFirst();
    }

    private void after(long delayMs, Runnable action) {
        simulation.time().after(delayMs * 1_000, action);
    }
}
