package io.mqcontroller.agent.simulation;

import io.mqcontroller.agent.core.AgentState;
import io.mqcontroller.agent.core.GroupView;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.raft.simulation.Chance;
import java.util.List;
import java.util.Optional;

/** Plays one incident in a group of three that has run without faults for some seconds. Its details are drawn from the seed. */
final class Incident {
    private static final long BEGIN_MS = 8_000;

    /** Just before the faults of {@link #plan} end. */
    private static final long END_MS = 24_900;

    /** The kinds of incidents. */
    enum Kind {
        CLONED_STORE,
        ROLLED_BACK_CONTROLLERS,
        SLOW_LINE,
        FALSE_EPOCHS,
        STALE_PUSH
    }

    private final Simulation simulation;
    private final Chance chance;

    /** A copy has restarted before its disk accepted the rejection, so a new leader may take it for a move. */
    private boolean rejectionForgotten;

    Incident(Simulation simulation, Chance chance) {
        this.simulation = simulation;
        this.chance = chance;
    }

    static Plan plan(Chance chance) {
        return Plan.quiet(chance.permille(700), 300);
    }

    void schedule(Kind kind) {
        at(
                BEGIN_MS,
                switch (kind) {
                    case CLONED_STORE -> this::cloneStore;
                    case ROLLED_BACK_CONTROLLERS -> this::rollBackControllers;
                    case SLOW_LINE -> this::slowDownLine;
                    case FALSE_EPOCHS -> this::claimEpochs;
                    case STALE_PUSH -> this::pushStaleView;
                });
    }

    /** A copy starts while its original runs, or while it is frozen. Later their id is elected, and the loser gets a new one. */
    private void cloneStore() {
        SimBroker original = chance.oneOf(simulation.brokers());
        SimBroker copy = simulation.addCopyOf(original, chance.split());
        boolean looksLikeAMove = chance.permille(500);
        long pausedAtMs = looksLikeAMove ? BEGIN_MS : 11_000;
        copy.start();
        at(pausedAtMs, original::pause);
        at(pausedAtMs + chance.between(4_500, 6_000), original::resume);
        if (!looksLikeAMove && chance.permille(500)) {
            at(12_000, () -> {
                leader().ifPresent(SimProcess::crash);
                rejectionForgotten = !copy.identity().orElseThrow().rejected();
                copy.crash();
                copy.start();
            });
        }
        at(21_000, () -> leader().ifPresent(leader -> leader.designate(original.group(), original.brokerId())));
        at(END_MS, () -> {
            boolean moved = looksLikeAMove || rejectionForgotten && (copy.isSlave() || copy.isMaster());
            SimBroker loser = moved ? original : copy;
            require(
                    loser.status().orElseThrow().state() == AgentState.REJECTED
                            && !loser.isSlave()
                            && !loser.isMaster(),
                    loser.name + " is rejected, and has no role");
            loser.crash();
            loser.forgetIdentity();
        });
    }

    /** All controllers return to a backup from before a switchover, or from before the SyncStateSet shrank. */
    private void rollBackControllers() {
        List<SimDisk> backups =
                simulation.controllers().stream().map(SimController::backUp).toList();
        boolean switchesOver = chance.permille(600);
        if (switchesOver) {
            SimBroker heir = chance.oneOf(slaves());
            leader().orElseThrow().switchOver(heir.group(), heir.brokerId(), 3_000, 1_000);
        }
        if (!switchesOver || chance.permille(500)) {
            at(11_000, () -> slaves().forEach(slave -> simulation.network().cut(master(), slave)));
        }
        at(16_500, () -> {
            for (int i = 0; i < backups.size(); i++) {
                simulation.controllers().get(i).restore(backups.get(i));
            }
            at(16_500 + chance.between(0, 8_000), master()::crash);
            simulation.controllers().forEach(SimProcess::start);
        });
    }

    /** The line between brokers and controllers gets slower in steps, up to 2 s each way. */
    private void slowDownLine() {
        requireNoElection();
        long delayMs = 0;
        for (long atMs = BEGIN_MS; atMs < 20_000; atMs += 4_000) {
            delayMs = Math.min(2_000, delayMs + chance.between(400, 1_200));
            long delayUs = delayMs * 1_000;
            at(
                    atMs,
                    () -> simulation
                            .brokers()
                            .forEach(broker -> simulation
                                    .controllers()
                                    .forEach(
                                            controller -> simulation.network().slowDown(broker, controller, delayUs))));
        }
    }

    /** A client of the brokers claims newer epochs in requests between agents. */
    private void claimEpochs() {
        requireNoElection();
        for (long atMs = BEGIN_MS; atMs < END_MS; atMs += chance.between(1, 500)) {
            at(
                    atMs,
                    () -> ((AgentControl) chance.oneOf(simulation.brokers()).control())
                            .claimEpoch(chance.oneOf(2, 50, 1_000_000, Integer.MAX_VALUE), chance.oneOf(0L, 2_000L)));
        }
    }

    /** A view from before a switchover arrives after it, as the protocol allows. */
    private void pushStaleView() {
        GroupView stale = WireConnection.view(group());
        SimBroker heir = chance.oneOf(slaves());
        leader().orElseThrow().switchOver(heir.group(), heir.brokerId(), 3_000, 1_000);
        at(chance.between(10_000, 14_000), () -> {
            require(heir.isMaster(), heir.name + " is master");
            simulation.brokers().forEach(broker -> ((AgentControl) broker.control()).receivePush(stale));
        });
    }

    private void requireNoElection() {
        BrokerGroup before = group();
        at(
                END_MS,
                () -> require(
                        group().masterEpoch() == before.masterEpoch()
                                && group().syncStateSet().equals(before.syncStateSet())
                                && master().control().takesWrites(),
                        "the master accepts writes under its epoch, with its slaves in sync"));
    }

    private static void require(boolean holds, String what) {
        if (!holds) {
            throw new MissedDeadline("not so at the end of the incident: " + what);
        }
    }

    private void at(long ms, Runnable action) {
        simulation.time().after(Math.max(0, ms * 1_000 - simulation.time().nowUs()), action);
    }

    private Optional<SimController> leader() {
        return simulation.controllers().stream()
                .filter(SimController::isReadyLeader)
                .findFirst();
    }

    private BrokerGroup group() {
        return leader().orElseThrow().group(simulation.brokers().get(0).group()).orElseThrow();
    }

    private SimBroker master() {
        return simulation.brokers().stream()
                .filter(SimBroker::isMaster)
                .findFirst()
                .orElseThrow();
    }

    private List<SimBroker> slaves() {
        return simulation.brokers().stream().filter(SimBroker::isSlave).toList();
    }
}
