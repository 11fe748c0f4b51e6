package io.mqcontroller.agent.clients.forwarding;

import io.mqcontroller.agent.peers.ForwardedConnection;
import io.netty.channel.Channel;
import io.netty.util.AttributeKey;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.store.PutMessageResult;
import org.apache.rocketmq.store.hook.PutMessageHook;

/** Gives a forwarded message its producer's address as {@code bornHost}. RocketMQ takes the socket's, whatever a PROXY header says. */
public final class BornHosts implements PutMessageHook {
    private static final AttributeKey<InetSocketAddress> BORN_HOST = AttributeKey.valueOf("mqagent-born-host");

    private final Predicate<Channel> isFromReplica;
    private final Map<SocketAddress, InetSocketAddress> clientsByForwarder = new ConcurrentHashMap<>();

    /** @param isFromReplica whether a connection comes from a machine of this group: any client can send a PROXY header */
    public BornHosts(Predicate<Channel> isFromReplica) {
        this.isFromReplica = isFromReplica;
    }

    /** The address that the messages of this connection are stored with; empty if the connection closed before its first request. */
    static Optional<InetSocketAddress> of(Channel channel) {
        return Optional.ofNullable(channel.attr(BORN_HOST).get())
                .or(() -> Optional.ofNullable((InetSocketAddress) channel.remoteAddress()));
    }

    /** To be called before a request is processed. */
    public void onRequest(Channel channel) {
        if (!ForwardedConnection.isForwarded(channel)
                || channel.attr(BORN_HOST).get() != null
                || !(channel.remoteAddress() instanceof InetSocketAddress forwarder)) {
            return;
        }
        InetSocketAddress client = ForwardedConnection.clientOf(channel)
                .filter(claimed -> isFromReplica.test(channel))
                .orElse(forwarder);
        clientsByForwarder.put(forwarder, client);
        channel.closeFuture().addListener(closed -> clientsByForwarder.remove(forwarder, client));
        channel.attr(BORN_HOST).set(client);
    }

    @Override
    public String hookName() {
        return "mqagent-born-host";
    }

    @Override
    public PutMessageResult executeBeforePutMessage(MessageExt message) {
        if (message.getBornHost() != null) {
            message.setBornHost(
                    Objects.requireNonNullElse(clientsByForwarder.get(message.getBornHost()), message.getBornHost()));
        }
        return null;
    }
}
