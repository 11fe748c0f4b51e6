package io.mqcontroller.agent.replication;

import io.mqcontroller.agent.core.replica.MasterRole;
import io.mqcontroller.agent.core.replica.SlaveRole;
import io.mqcontroller.agent.role.StoreRoleSwitch;
import io.mqcontroller.agent.runtime.ReplicatedState;
import io.mqcontroller.agent.services.ServicePositions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.rocketmq.store.DefaultMessageStore;

/** Records the steps of a role switch, each with the store's role and epoch at that moment, and fails one on request. */
final class RecordingBroker implements StoreRoleSwitch.Broker, ReplicatedState {
    private final DefaultMessageStore store;
    private final Supplier<Optional<ServicePositions>> positions;
    private final List<String> steps = new ArrayList<>();
    private Optional<String> failing = Optional.empty();

    RecordingBroker(DefaultMessageStore store, Supplier<Optional<ServicePositions>> positions) {
        this.positions = positions;
        this.store = store;
    }

    /** The steps since the last call. */
    List<String> takeSteps() {
        List<String> taken = List.copyOf(steps);
        steps.clear();
        return taken;
    }

    void failOnceAt(String step) {
        failing = Optional.of(step);
    }

    @Override
    public void stopWriting() {
        step("stop writing");
        positions.get().ifPresent(ServicePositions::stopTimer);
    }

    @Override
    public void leaveRole() {
        step("leave role");
    }

    @Override
    public void beforeLead() {
        step("before lead");
    }

    @Override
    public void lead() {
        step("lead");
    }

    @Override
    public void beforeFollow(SlaveRole role) {
        step("before follow");
    }

    @Override
    public void follow(SlaveRole role) {
        step("follow");
    }

    @Override
    public void leaveGroup() {
        step("leave group");
    }

    @Override
    public void prepareMasterServices() {
        step("prepare services");
        positions.get().ifPresent(ServicePositions::startTimer);
    }

    @Override
    public void startMasterServices() {
        step("start services");
    }

    @Override
    public void announce(int epoch, Optional<MasterRole> leading) {
        step("announce " + (leading.isPresent() ? "master" : "slave") + " " + epoch);
    }

    @Override
    public void withdraw() {
        step("withdraw");
    }

    private void step(String name) {
        if (failing.filter(name::equals).isPresent()) {
            failing = Optional.empty();
            throw new IllegalStateException(name + " failed");
        }
        steps.add(name + " as " + store.getMessageStoreConfig().getBrokerRole() + " " + store.getStateMachineVersion());
    }
}
