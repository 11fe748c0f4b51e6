package io.mqcontroller.agent.boot;

import io.mqcontroller.agent.addresses.VirtualIp;
import io.mqcontroller.agent.clients.fencing.MasterServices;
import io.mqcontroller.agent.clients.fencing.WritesInProgress;
import io.mqcontroller.agent.clients.forwarding.RouteHandover;
import io.mqcontroller.agent.core.replica.MasterRole;
import io.mqcontroller.agent.jobs.Job;
import io.mqcontroller.agent.jobs.JobKind;
import io.mqcontroller.agent.peers.NameServers;
import io.mqcontroller.agent.role.StoreRoleSwitch;
import java.util.Optional;
import org.apache.rocketmq.broker.BrokerController;

/** Carries out the broker's half of a role switch, in the order that {@link StoreRoleSwitch} gives. */
record BrokerRoleSteps(
        BrokerController broker,
        WritesInProgress writes,
        MasterServices services,
        VirtualIp virtualIp,
        RouteHandover routes,
        Job smallFileSync)
        implements StoreRoleSwitch.Broker {
    /** The join and the first writes get the disk and the CPU first. */
    private static final long FIRST_WRITES_MS = 300;

    @Override
    public void stopWriting() throws InterruptedException {
        services.stopAndAwaitWrites();
    }

    @Override
    public void prepareMasterServices() {
        services.prepare();
    }

    @Override
    public void startMasterServices() {
        services.start();
    }

    /** Until its first role a broker is fenced: it neither registers nor serves reads. */
    @Override
    public void announce(int epoch, Optional<MasterRole> leading) {
        // Name servers take the topics of a new master only under a version that is newer than the last master's.
        broker.getTopicConfigManager().getDataVersion().nextVersion(epoch);
        virtualIp.follow(leading.orElse(null));
        smallFileSync.wakeAfter(FIRST_WRITES_MS);
        boolean firstRole = broker.isIsolated();
        broker.getReplicasManager().setFenced(false);
        if (leading.isPresent()) {
            // RocketMQ's pool may start a thread for this, which the promotion must not wait for.
            JobKind.CALL_NAME_SERVER.execute(this::register);
        } else {
            routes.beginAfter(firstRole ? 0 : FIRST_WRITES_MS).thenRun(this::register);
        }
    }

    /** Registers the role that the broker has by now, unless it has withdrawn. */
    private void register() {
        if (!broker.isIsolated()) {
            broker.getReplicasManager().registerBrokerWhenRoleChange();
        }
    }

    @Override
    public void withdraw() {
        broker.getReplicasManager().setFenced(true);
        virtualIp.letGo();
        new NameServers(broker)
                .unregisterEverywhere(
                        virtualIp.ownAddress(), broker.getBrokerConfig().getBrokerId());
    }
}
