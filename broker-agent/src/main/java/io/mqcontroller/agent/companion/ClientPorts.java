package io.mqcontroller.agent.companion;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Holds the client ports of a broker that has exited, for as long as its clients gain from that. One thread. */
@NullMarked
public final class ClientPorts implements AutoCloseable {
    private final List<InetSocketAddress> addresses;
    private final List<InetSocketAddress> missing = new ArrayList<>();
    private Optional<PortForwarder> forwarder = Optional.empty();
    private Optional<InetSocketAddress> master = Optional.empty();

    public ClientPorts(InetSocketAddress listenAddress) {
        addresses = addressesOf(listenAddress);
        missing.addAll(addresses);
    }

    /** RocketMQ serves the clients with {@code vipChannelEnabled} two ports below {@code listenPort}. */
    static List<InetSocketAddress> addressesOf(InetSocketAddress listenAddress) {
        return listenAddress.getPort() > 2
                ? List.of(listenAddress, new InetSocketAddress(listenAddress.getAddress(), listenAddress.getPort() - 2))
                : List.of(listenAddress);
    }

    /** Takes the ports that are free, and returns whether it has all. */
    public boolean take() {
        missing.removeIf(this::listensAt);
        return missing.isEmpty();
    }

    /** The first port that was taken. */
    SocketAddress address() throws IOException {
        return forwarder.orElseThrow(() -> new IOException("no port was free")).address();
    }

    private boolean listensAt(InetSocketAddress address) {
        try {
            if (forwarder.isPresent()) {
                forwarder.get().listenAt(address);
            } else {
                forwarder = Optional.of(PortForwarder.open(address));
                if (master.isPresent()) {
                    forwarder.get().passTo(master.get());
                }
            }
            return true;
        } catch (IOException inUse) {
            return false;
        }
    }

    /** The master's {@code listenPort} serves all that its VIP port does. */
    public void forwardTo(InetSocketAddress address) throws IOException {
        master = Optional.of(address);
        if (forwarder.isPresent()) {
            forwarder.get().passTo(address);
        }
    }

    /** Forwards, or only waits, for this long. */
    public void work(long ms) throws IOException, InterruptedException {
        if (forwarder.isPresent()) {
            forwarder.get().work(ms);
        } else {
            Thread.sleep(ms);
        }
    }

    /** See {@link PortForwarder#drain}. */
    public void drain(long ms) throws IOException {
        if (forwarder.isPresent()) {
            forwarder.get().drain(ms);
        }
    }

    /** Makes the kernel refuse connections, which sends producers to other groups immediately. The ports can be taken again. */
    @Override
    public void close() throws IOException {
        if (forwarder.isPresent()) {
            forwarder.get().close();
        }
        forwarder = Optional.empty();
        master = Optional.empty();
        missing.clear();
        missing.addAll(addresses);
    }
}
