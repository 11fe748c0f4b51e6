package io.mqcontroller.agent.boot;

import io.mqcontroller.agent.core.AgentStatus;
import io.mqcontroller.agent.core.replica.MasterRole;
import io.mqcontroller.agent.core.replica.SlaveRole;
import io.mqcontroller.agent.role.StoreRoleSwitch;
import io.mqcontroller.agent.runtime.BrokerAgent;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.controller.ReplicasManager;
import org.apache.rocketmq.remoting.protocol.body.SyncStateSet;

/** Takes the place of Apache's replicas manager: ends the agent with the broker, and answers from the agent's state. */
final class AgentReplicasManager extends ReplicasManager {
    private final Supplier<String> ownAddress;
    private final BrokerAgent agent;
    private final StoreRoleSwitch roles;
    private final Runnable beforePortsOpen;
    private final Runnable stopAgent;

    AgentReplicasManager(
            BrokerController broker,
            Supplier<String> ownAddress,
            BrokerAgent agent,
            StoreRoleSwitch roles,
            Runnable beforePortsOpen,
            Runnable stopAgent) {
        super(broker);
        this.ownAddress = ownAddress;
        this.agent = agent;
        this.roles = roles;
        this.beforePortsOpen = beforePortsOpen;
        this.stopAgent = stopAgent;
    }

    /** RocketMQ opens the broker's ports right after this call. The broker starts the agent when they are open. */
    @Override
    public void start() {
        beforePortsOpen.run();
    }

    @Override
    public void shutdown() {
        stopAgent.run();
        super.shutdown();
    }

    /** Does nothing: the agent's connection tells the controllers everything. */
    @Override
    public void sendHeartbeatToController() {}

    /**
     * Only makes the agent look at its slaves soon. The call comes from a controller that takes this for an unmodified
     * broker; the agent hears of the same change on its own connection.
     */
    @Override
    @SuppressWarnings("UnsynchronizedOverridesSynchronized") // Touches nothing of the class that it overrides.
    public void changeBrokerRole(Long masterId, String address, Integer epoch, Integer setEpoch, Set<Long> set) {
        agent.lookSoon();
    }

    @Override
    public void changeToMaster(int epoch, int setEpoch, Set<Long> set) {
        throw new UnsupportedOperationException("only the agent changes roles");
    }

    @Override
    public void changeToSlave(String address, int epoch, Long masterId) {
        throw new UnsupportedOperationException("only the agent changes roles");
    }

    @Override
    public boolean isMasterState() {
        return roles.leading() != null;
    }

    @Override
    public int getMasterEpoch() {
        AgentStatus status = agent.status();
        return status == null ? 0 : status.roleEpoch();
    }

    @Override
    public String getMasterAddress() {
        SlaveRole following = roles.following();
        MasterRole leading = roles.leading();
        return leading != null ? ownAddress.get() : following == null ? "" : following.masterAddress();
    }

    @Override
    public Long getBrokerControllerId() {
        AgentStatus status = agent.status();
        return status == null || status.brokerId() == 0 ? null : status.brokerId();
    }

    @Override
    public SyncStateSet getSyncStateSet() {
        AgentStatus status = agent.status();
        return status == null || status.confirmed() == null
                ? new SyncStateSet(new TreeSet<>(), 0)
                : new SyncStateSet(
                        new TreeSet<>(status.confirmed().members()),
                        status.confirmed().epoch());
    }

    @Override
    public List<String> getAvailableControllerAddresses() {
        AgentStatus status = agent.status();
        return status == null || status.controller().isEmpty() ? List.of() : List.of(status.controller());
    }
}
