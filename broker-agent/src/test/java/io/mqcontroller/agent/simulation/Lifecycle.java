package io.mqcontroller.agent.simulation;

import io.mqcontroller.agent.core.GroupView;
import io.mqcontroller.controller.decide.Candidates;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.LivenessView;
import io.mqcontroller.raft.simulation.Chance;
import java.util.function.Consumer;

/**
 * Injects what happens to a group over months: files expire, a topic goes quiet or is deleted, a slave gets an empty store or another
 * group's, and the disk for truncated messages runs full. Every broker has the agent.
 */
final class Lifecycle {
    private static final long POLL_US = 200_000;

    private final Simulation simulation;
    private final FaultInjector faults;
    private final Chance chance;

    Lifecycle(Simulation simulation, Chance chance) {
        this.simulation = simulation;
        this.faults = simulation.faults();
        this.chance = chance;
    }

    static Plan plan(Chance chance) {
        return Plan.cornered(chance, chance.permille(700), 0).withSwitchOversEvery(2_000);
    }

    void begin() {
        simulation.quietTopic().send(5);
        faults.every(1_500, faults::expire);
        faults.every(6_000, () -> simulation.quietTopic().send(3));
        faults.every(chance.oneOf(0L, 8_000L), this::deleteTopic);
        faults.every(5_000, () -> replaceStore(BrokerLog::wipe));
        faults.every(10_000, () -> replaceStore(BrokerLog::replaceByAnotherGroups));
        faults.every(5_000, this::fillDisk);
    }

    /** As {@code mqadmin} does: on masters only. */
    private void deleteTopic() {
        for (SimBroker broker : simulation.brokers()) {
            if (broker.isRunning() && broker.isMaster()) {
                simulation.note(broker.name, "deletes its topic");
                broker.log().queue().delete();
                simulation.invariants().onTopicDeleted(broker);
            }
        }
    }

    private void fillDisk() {
        SimBroker broker = chance.oneOf(simulation.brokers());
        broker.log().saved().setFull(true);
        simulation
                .time()
                .after(
                        chance.between(500_000, 3_000_000),
                        () -> broker.log().saved().setFull(false));
    }

    private void replaceStore(Consumer<BrokerLog> replacement) {
        SimBroker broker = chance.oneOf(simulation.brokers());
        if (broker.isRunning() && broker.isSlave()) {
            broker.crash();
            replaceWhenOutOfSync(broker, broker.life(), replacement);
        }
    }

    private void replaceWhenOutOfSync(SimBroker broker, int life, Consumer<BrokerLog> replacement) {
        if (broker.isRunning() || broker.life() != life) {
            return;
        }
        if (!isOutOfSync(broker)) {
            simulation.time().after(POLL_US, () -> replaceWhenOutOfSync(broker, life, replacement));
            return;
        }
        broker.atNextRegistration(group -> checkStoreOfMember(broker, group));
        startWithAnotherStore(broker, replacement);
    }

    /**
     * Models {@code StoreParts}, which lets no broker start on another group's log. Other replicas skip that check here, so that
     * alignment and the gate for joining must reject their logs. But a slave can join just after its crash, and an election does not
     * compare the content of a member's log.
     */
    private void checkStoreOfMember(SimBroker broker, GroupView group) {
        if (broker.log().isForeign() && group.syncStateSet().members().contains(broker.brokerId())) {
            simulation.note(broker.name, "rejects its foreign log");
            broker.crash();
            startWithAnotherStore(broker, BrokerLog::wipe);
        }
    }

    private void startWithAnotherStore(SimBroker broker, Consumer<BrokerLog> replacement) {
        simulation.note(broker.name, "gets another store");
        replacement.accept(broker.log());
        simulation.invariants().onStoreReplaced(broker);
        broker.start();
    }

    /** A former member is still electable, so it counts as in sync. */
    private boolean isOutOfSync(SimBroker broker) {
        BrokerId id = new BrokerId(broker.brokerId());
        return simulation.controllers().stream()
                .allMatch(controller -> controller.isRunning()
                        && controller
                                .group(broker.group())
                                .filter(group -> !new Candidates(group, LivenessView.EMPTY)
                                        .members()
                                        .contains(id))
                                .isPresent());
    }
}
