package io.mqcontroller.agent.peers;

import io.netty.channel.Channel;
import io.netty.util.AttributeKey;
import java.net.InetSocketAddress;
import java.util.Optional;
import org.apache.rocketmq.common.constant.HAProxyConstants;
import org.apache.rocketmq.remoting.common.RemotingHelper;

/** Recognises the connections that a companion or a relay makes for a client, by what RocketMQ keeps of their {@link ProxyHeader}. */
public final class ForwardedConnection {
    private static final AttributeKey<String> PEER = AttributeKey.valueOf(
            HAProxyConstants.PROXY_PROTOCOL_TLV_PREFIX + Integer.toHexString(ProxyHeader.PEER_TLV));

    private ForwardedConnection() {}

    public static boolean isForwarded(Channel channel) {
        return channel.hasAttr(PEER);
    }

    /** The address of the client's socket, as the forwarder reports it. */
    public static Optional<InetSocketAddress> clientOf(Channel channel) {
        return isForwarded(channel)
                ? Optional.ofNullable(channel.attr(PEER).get()).flatMap(ProxyHeader::parseAddress)
                : Optional.empty();
    }

    /** The address that the client has at the first of two forwarders; empty for any other connection. Nothing vouches for it. */
    public static Optional<InetSocketAddress> clientBehindTwo(Channel channel) {
        return isForwarded(channel) && clientOf(channel).isEmpty()
                ? ProxyHeader.parseAddress(RemotingHelper.parseChannelRemoteAddr(channel))
                : Optional.empty();
    }
}
