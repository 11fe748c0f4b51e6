package io.mqcontroller.agent.rocketmq.forwarding;

import io.mqcontroller.agent.rocketmq.fencing.WriteHolder;
import io.mqcontroller.agent.runtime.BrokerAgent;
import io.netty.channel.ChannelHandlerContext;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.rocketmq.remoting.RemotingServer;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;

/**
 * Decides when the requests of clients are held and forwarded, and to which broker. There are two occasions: a switchover, after
 * which this broker keeps running, and its graceful stop.
 */
public final class ClientForwarding implements WriteHolder {
    private final Forwarder forwarder;
    private final Masters masters;
    private final long relayMs;
    private final SendRelay atStop;
    private final HeldOffsetQueries offsetQueries;
    private volatile Optional<SendRelay> atSwitchover = Optional.empty();
    /** Belongs to the thread that stops the broker. */
    private Optional<Thread> relayingAtStop = Optional.empty();

    /**
     * Finds the master of the group.
     *
     * @param isThisBroker whether this broker accepts writes now
     * @param other the master, if it is another broker; may block
     */
    public record Masters(BooleanSupplier isThisBroker, Supplier<String> ownAddress, Supplier<Optional<String>> other) {
        /** A switchover that is called off leaves the role here. */
        Optional<String> current() {
            return isThisBroker.getAsBoolean() ? Optional.of(ownAddress.get()) : other.get();
        }
    }

    /** @param relayMs how long sends are forwarded; 0: never */
    public ClientForwarding(Forwarder forwarder, Masters masters, long relayMs) {
        this.forwarder = forwarder;
        this.masters = masters;
        this.relayMs = relayMs;
        atStop = new SendRelay(forwarder, masters.other(), SendRelay.Limits.DEFAULT);
        offsetQueries = new HeldOffsetQueries(
                forwarder, masters::current, () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
    }

    public Forwarder forwarder() {
        return forwarder;
    }

    public HeldOffsetQueries offsetQueries() {
        return offsetQueries;
    }

    @Override
    public boolean take(ChannelHandlerContext ctx, RemotingCommand request) {
        Optional<SendRelay> relay = atSwitchover;
        return atStop.take(ctx, request) || (relay.isPresent() && relay.get().take(ctx, request));
    }

    /** Holds sends from now on, and forwards them as soon as a master accepts writes. Does not wait. */
    public void beginSwitchover() {
        if (relayMs <= 0 || atStop.isOpen()) {
            return;
        }
        // This broker keeps running, so the relay can wait for clients that send seldom.
        SendRelay.Limits usual = SendRelay.Limits.DEFAULT;
        SendRelay relay = new SendRelay(
                forwarder, masters::current, new SendRelay.Limits(relayMs, usual.keptMs(), usual.maxKept()));
        relay.open();
        atSwitchover = Optional.of(relay);
        relay.start(relayMs);
    }

    /** Holds sends while this master resigns, and then forwards them to the next one. */
    public void holdSendsDuring(Runnable resignation) {
        if (relayMs <= 0) {
            resignation.run();
            return;
        }
        atStop.open();
        try {
            resignation.run();
        } finally {
            relayingAtStop = Optional.of(atStop.start(relayMs));
        }
    }

    /**
     * Closes the store without waiting for the ports: the process may be killed soon. If this broker was master, the ports stay
     * open until its clients have found the next one.
     */
    public void closeStoreThenPorts(Runnable closeStore, List<RemotingServer> ports) {
        Runnable closePorts = () -> ports.forEach(RemotingServer::shutdown);
        if (relayingAtStop.isEmpty()) {
            BrokerAgent.daemons("mqagent-ports").newThread(closePorts).start();
            closeStore.run();
            return;
        }
        ExecutorService forwarding =
                ClientRequests.forwardAll(ports, new ConsumerRelay(forwarder, masters.other(), offsetQueries));
        try {
            closeStore.run();
            relayingAtStop.get().join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            closePorts.run();
            forwarding.shutdown();
        }
    }
}
