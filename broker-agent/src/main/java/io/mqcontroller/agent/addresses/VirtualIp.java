package io.mqcontroller.agent.addresses;

import io.mqcontroller.agent.compat.AbortiveClose;
import io.mqcontroller.agent.core.AgentKeys;
import io.mqcontroller.agent.core.replica.MasterRole;
import io.mqcontroller.agent.jobs.logging.BrokerLog;
import io.mqcontroller.agent.kubernetes.KubernetesApi;
import io.mqcontroller.agent.kubernetes.MasterService;
import io.mqcontroller.agent.runtime.AgentConfig;
import io.mqcontroller.agent.runtime.MovingAddress;
import io.mqcontroller.agent.runtime.WritePermit;
import io.netty.channel.Channel;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.MixAll;

/**
 * Moves the group's virtual IP ({@code masterAddress}) or its Kubernetes Service to this broker and away from it, as the broker's
 * role changes. Without either it does nothing.
 */
public final class VirtualIp implements AutoCloseable {
    private final BrokerController broker;
    private final Supplier<String> ownAddress;
    /** Null: there is none. */
    private final MovingAddress address;

    public VirtualIp(BrokerController broker, Supplier<String> ownAddress, AgentConfig config, WritePermit permit) {
        this.broker = broker;
        this.ownAddress = ownAddress;
        String ownIp = broker.getBrokerConfig().getBrokerIP1();
        if (config.masterService().isPresent()) {
            address = new MasterService(
                    KubernetesApi.ofThisPod(),
                    config.masterService().get(),
                    ownIp,
                    this::registerAgain,
                    new BrokerLog());
        } else if (!config.textOrEmpty(AgentKeys.MASTER_ADDRESS).isEmpty()) {
            address = new MasterAddress(
                    config.textOrEmpty(AgentKeys.MASTER_ADDRESS),
                    ownIp,
                    () -> permit.remainingMs() > 0,
                    this::closeConsumersOf,
                    text -> new BrokerLog().warn(text, null));
        } else {
            address = null;
        }
        if (address != null) {
            AbortiveClose.enable(broker.getBrokerOuterAPI().getRemotingClient());
        }
    }

    /** Whether masters of this group are known by such an address. */
    public boolean isUsed() {
        return address != null;
    }

    public void start() {
        if (address != null) {
            address.start();
        }
    }

    /** The broker's address without the virtual IP, which the next master shares. */
    public String ownAddress() {
        return ownAddress.get();
    }

    /** Under which the broker registers. */
    public String registeredAddress() {
        // A demoted master has its slave's id first. Under the shared address, that would remove its successor from the
        // routes.
        return address != null && address.isHeld() && broker.getBrokerConfig().getBrokerId() == MixAll.MASTER_ID
                ? address.address(broker.getNettyServerConfig().getListenPort())
                : ownAddress.get();
    }

    /** @param leading null: the broker is a slave */
    public void follow(MasterRole leading) {
        if (address == null) {
            return;
        }
        if (leading == null) {
            address.letGo();
            return;
        }
        address.take(leading.epoch());
    }

    /** The addresses that a registration under this one replaces, but that a name server would keep. */
    public List<String> replacedBy(String registered) {
        return address == null || registered.equals(ownAddress.get())
                ? List.of()
                : Stream.concat(Stream.of(ownAddress.get()), address.formerAddress().stream())
                        .filter(replaced -> !replaced.equals(registered))
                        .toList();
    }

    /** Registers with the name servers in the background, unless the broker has no role. */
    public void registerAgain() {
        if (!broker.isIsolated()) {
            broker.getReplicasManager().registerBrokerWhenRoleChange();
        }
    }

    /** The broker has given its role back. */
    public void letGo() {
        if (address != null) {
            address.letGo();
        }
    }

    /** What takes it off the interface, for a broker that was killed; empty if there is nothing to do. */
    public List<String> letGoCommand() {
        return address == null ? List.of() : address.letGoCommand();
    }

    /** Closes the connections that consumers have made to this address of the broker's. Producers speak, and so notice. */
    private void closeConsumersOf(String ip) {
        broker.getConsumerManager().getConsumerTable().values().stream()
                .flatMap(group -> group.getAllChannel().stream())
                .filter(channel -> channel.localAddress() instanceof InetSocketAddress local
                        && local.getAddress().getHostAddress().equals(ip))
                .forEach(Channel::close);
    }

    @Override
    public void close() {
        if (address != null) {
            address.close();
        }
    }
}
