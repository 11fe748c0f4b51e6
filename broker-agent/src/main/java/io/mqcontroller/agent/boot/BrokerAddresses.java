package io.mqcontroller.agent.boot;

import io.mqcontroller.agent.addresses.VirtualIp;
import io.mqcontroller.agent.clients.forwarding.GroupMembers;
import io.mqcontroller.agent.clients.forwarding.RouteHandover;
import io.mqcontroller.agent.companion.BrokerCompanion;
import io.mqcontroller.agent.companion.OpenCalls;
import io.mqcontroller.agent.core.AgentKeys;
import io.mqcontroller.agent.core.replica.SlaveRole;
import io.mqcontroller.agent.jobs.logging.BrokerLog;
import io.mqcontroller.agent.role.StoreRoleSwitch;
import io.mqcontroller.agent.runtime.AgentConfig;
import io.mqcontroller.agent.runtime.BrokerAgent;
import io.mqcontroller.agent.runtime.ControllerAccess;
import io.mqcontroller.agent.runtime.WritePermit;
import io.mqcontroller.proto.controller.CompanionState;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.rocketmq.broker.BrokerController;
import org.jspecify.annotations.NullMarked;

/** Owns the ways by which clients reach a broker: its ports, its routes, the virtual IP, and the companion that outlives it there. */
@NullMarked
final class BrokerAddresses {
    private final BrokerController broker;
    private final Supplier<String> own;
    private final Runnable closeProbes;
    private final PortHandover ports;
    private final VirtualIp virtualIp;
    private final GroupMembers members;
    private final RouteHandover routes;
    private final CompanionState withoutCompanion;
    private boolean released;

    /** Empty until the broker runs, and if none is wanted. */
    private volatile Optional<BrokerCompanion> companion = Optional.empty();

    /** @param own reaches this broker whatever its role is */
    BrokerAddresses(
            BrokerController broker,
            Supplier<String> own,
            AgentConfig config,
            WritePermit permit,
            Runnable closeProbes) {
        this.broker = broker;
        this.own = own;
        this.closeProbes = closeProbes;
        withoutCompanion =
                config.get(AgentKeys.COMPANION) ? CompanionState.COMPANION_STARTING : CompanionState.COMPANION_OFF;
        ports = new PortHandover(broker, this::release);
        virtualIp = new VirtualIp(broker, own, config, permit);
        members = new GroupMembers(broker, own);
        routes = new RouteHandover(members::listThisBrokerAsMaster, RouteHandover.DEFAULT_TIMEOUT_MS);
    }

    PortHandover ports() {
        return ports;
    }

    VirtualIp virtualIp() {
        return virtualIp;
    }

    RouteHandover routes() {
        return routes;
    }

    /** Empty once the next process has taken the ports over. */
    String ownWhileHeld() {
        return ports.isHandedOver() ? "" : own.get();
    }

    /** Asks the name servers. */
    List<String> otherBrokers() {
        return members.others();
    }

    /** The master of this group, if it is another broker, or the next process at this address. */
    Optional<String> otherMaster(StoreRoleSwitch roles) {
        if (!virtualIp.isUsed()) {
            return members.otherMaster()
                    .or(() -> Optional.of(own.get())
                            .filter(address -> ports.isHandedOver() && members.listThisBrokerAsMaster()));
        }
        // Name servers know the master by the virtual IP, which may still be on this machine.
        return Optional.ofNullable(roles.following())
                .map(SlaveRole::masterAddress)
                .or(() -> companion.flatMap(BrokerCompanion::successor));
    }

    /** Returns whether clients may take this broker for the master, because the previous process or its companion held the ports. */
    boolean takePortsBack() {
        try {
            return ports.takeOver();
        } catch (IOException e) {
            new BrokerLog().warn("cannot take the ports over from the previous process on this store", e);
            return false;
        }
    }

    void startCompanion(BrokerAgent agent, ControllerAccess login, AgentConfig config) {
        companion = Optional.of(new BrokerCompanion(broker, own, virtualIp, agent, login, config));
    }

    CompanionState companionState() {
        return companion.map(BrokerCompanion::state).orElse(withoutCompanion);
    }

    /** Up to which masterEpoch the companion has revoked this broker's permits. Each write asks, so this allocates nothing. */
    long revokedEpoch() {
        Optional<BrokerCompanion> running = companion;
        return running.isPresent() ? running.get().revokedEpoch() : 0;
    }

    /** The table in which calls outlive this process; empty without a companion. */
    Optional<OpenCalls> openCalls() {
        return companion.flatMap(BrokerCompanion::calls);
    }

    Optional<String> tunnelTo(String nameServer) {
        return companion.flatMap(running -> running.tunnelTo(nameServer));
    }

    void beginStop() {
        ports.beginStop();
        companion.ifPresent(BrokerCompanion::brokerStops);
    }

    /** Releases what only one process can have. Acts once, because the next process may have the virtual IP later. */
    synchronized void release() {
        if (released) {
            return;
        }
        released = true;
        closeProbes.run();
        virtualIp.close();
        companion.ifPresent(BrokerCompanion::close);
    }
}
