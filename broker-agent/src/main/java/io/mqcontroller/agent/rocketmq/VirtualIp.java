package io.mqcontroller.agent.rocketmq;

import io.mqcontroller.agent.runtime.MasterAddress;
import io.mqcontroller.agent.spi.MasterRole;
import io.mqcontroller.agent.spi.WritePermit;
import io.netty.channel.Channel;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.Supplier;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.BrokerConfig;

/** Moves the group's virtual IP ({@code masterAddress}) to this broker's machine and away from it, as the broker's role changes. Without one it does nothing. */
final class VirtualIp implements AutoCloseable {
    private final BrokerController broker;
    private final Supplier<String> ownAddress;
    /** Null: there is none. */
    private final MasterAddress address;

    /** @param address empty: there is none */
    VirtualIp(BrokerController broker, Supplier<String> ownAddress, String address, WritePermit permit) {
        this.broker = broker;
        this.ownAddress = ownAddress;
        this.address = address.isEmpty()
                ? null
                : new MasterAddress(
                        address,
                        broker.getBrokerConfig().getBrokerIP1(),
                        () -> permit.remainingMs() > 0,
                        this::closeConsumersOf,
                        text -> new BrokerLog().warn(text, null));
    }

    /** Whether masters of this group are known by such an address. */
    boolean isUsed() {
        return address != null;
    }

    void start() {
        if (address != null) {
            address.start();
        }
    }

    /** The broker's address without the virtual IP, which the next master shares. */
    String ownAddress() {
        return ownAddress.get();
    }

    /** Under which the broker registers. */
    String registeredAddress() {
        return address != null && address.isHeld()
                ? address.address() + ":" + broker.getNettyServerConfig().getListenPort()
                : ownAddress.get();
    }

    /** @param leading null: the broker is a slave */
    void follow(MasterRole leading) {
        if (address == null) {
            return;
        }
        if (leading == null) {
            address.letGo();
            return;
        }
        address.take();
        // Else clients would take the slave that this broker was for another one.
        BrokerConfig config = broker.getBrokerConfig();
        broker.getScheduledExecutorService().execute(() -> broker.getBrokerOuterAPI()
                .unregisterBrokerAll(
                        config.getBrokerClusterName(), ownAddress.get(), config.getBrokerName(), leading.brokerId()));
    }

    /** The broker has given its role back. */
    void letGo() {
        if (address != null) {
            address.letGo();
        }
    }

    /** What takes it off the interface, for a broker that was killed; empty if there is nothing to do. */
    List<String> letGoCommand() {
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
