package io.mqcontroller.agent.clients.fencing;

import io.mqcontroller.agent.compat.StoreInternals;
import io.mqcontroller.agent.runtime.WritePermit;
import io.mqcontroller.agent.services.ServicePositions;
import io.mqcontroller.agent.services.SyncedServices;
import java.util.function.Consumer;
import org.apache.rocketmq.broker.BrokerController;
import org.jspecify.annotations.NullMarked;

/** Wires what decides whether a broker may write: its permit, the writes in progress, and the services that write on a master. */
@NullMarked
public record Fencing(
        WritePermit permit, WritesInProgress writes, ServicePositions positions, MasterServices services) {
    /**
     * To be called before the store is loaded.
     *
     * @param toggleServices starts or stops RocketMQ's services
     */
    public static Fencing of(BrokerController broker, WritePermit permit, Consumer<Boolean> toggleServices) {
        SyncedServices.addTo(broker);
        WritesInProgress writes = new WritesInProgress(permit);
        ServicePositions positions = new ServicePositions(broker, StoreInternals.innermost(broker.getMessageStore()));
        return new Fencing(permit, writes, positions, new MasterServices(broker, toggleServices, writes, positions));
    }
}
