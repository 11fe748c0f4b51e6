package io.mqcontroller.agent.peers.authentication;

import io.mqcontroller.agent.peers.ForwardedConnection;
import io.mqcontroller.agent.peers.PeerToken;
import io.mqcontroller.agent.runtime.AgentRequest;
import io.mqcontroller.shared.net.AddressRanges;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.function.BooleanSupplier;
import org.apache.rocketmq.common.AbortProcessException;
import org.apache.rocketmq.remoting.pipeline.RequestPipeline;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;

/**
 * Accepts the request codes that are reserved for agents from the replicas of the group only. It replaces RocketMQ's authorization for them, which lets every
 * user send an unknown code, or from 5.5.1 on no user.
 */
public final class AgentRequestGuard implements RequestPipeline {
    private static final String NOT_SIGNED =
            "requests between agents must be signed with this broker's innerClientAuthenticationCredentials";
    private static final String NOT_A_REPLICA =
            "requests between agents must come unsigned from the registered address of a replica;"
                    + " if the sender is one, give all brokers of the group the same innerClientAuthenticationCredentials";
    private static final String UNKNOWN_HOST = "no admitted replica of this group is known at that address; if the"
            + " sender is one, add the address to the controllers' trustedHosts";
    private static final String NOT_REGISTERED =
            "this broker has not registered with the controllers yet, and knows no replica; repeat the request";

    private final BrokerCredentials credentials;
    private final KnownReplicas replicas;
    private final BooleanSupplier checksClients;
    private final RequestPipeline ofClients;
    private final RequestPipeline ofAgents;
    private final RejectionLog log = new RejectionLog();

    /**
     * @param checksClients whether the broker has ACL 1.0 or 2.0 enabled; if so, a trusted host gets no way around it
     * @param ofClients RocketMQ's authentication and authorization
     * @param ofAgents RocketMQ's authentication alone, so that a disabled user stays rejected
     */
    public AgentRequestGuard(
            BrokerCredentials credentials,
            KnownReplicas replicas,
            BooleanSupplier checksClients,
            RequestPipeline ofClients,
            RequestPipeline ofAgents) {
        this.credentials = credentials;
        this.replicas = replicas;
        this.checksClients = checksClients;
        this.ofClients = ofClients;
        this.ofAgents = ofAgents;
    }

    @Override
    public void execute(ChannelHandlerContext ctx, RemotingCommand request) throws Exception {
        Channel channel = ctx.channel();
        boolean forwarded = ForwardedConnection.isForwarded(channel);
        if (!AgentRequest.isReserved(request.getCode())) {
            ofClients.execute(ctx, request);
            // An unmodified slave sends this one periodically.
            if (!forwarded && request.getCode() == RequestCode.GET_ALL_TOPIC_CONFIG) {
                noteIfSigned(channel, request);
            }
            return;
        }
        if (forwarded) {
            // Inside TLS a companion cannot see the code. The request is for the broker that is gone, so it gets no
            // response.
            ctx.close();
            throw new AbortProcessException(ResponseCode.SYSTEM_ERROR, "requests between agents are not forwarded");
        }
        AddressRanges.addressOf(channel.remoteAddress())
                .ifPresent(source -> PeerToken.digestIn(request).ifPresent(token -> replicas.onToken(token, source)));
        // Without an ACL, any client can obtain a signature: see AdminRequestGuard.
        if (!noteIfSigned(channel, request) || !checksClients.getAsBoolean()) {
            checkSource(channel, request);
        }
        ofAgents.execute(ctx, request);
        PeerToken.removeFrom(request);
    }

    private void checkSource(Channel channel, RemotingCommand request) {
        if (checksClients.getAsBoolean()) {
            if (credentials.areConfigured()) {
                throw rejection(channel, request, ResponseCode.NO_PERMISSION, NOT_SIGNED);
            }
            // ACL 1.0 knows such brokers by globalWhiteRemoteAddresses, and RocketMQ checks that list too.
            if (BrokerCredentials.namesUser(request) || !replicas.isFromAny(channel)) {
                throw rejection(channel, request, ResponseCode.NO_PERMISSION, NOT_A_REPLICA);
            }
        } else if (request.getCode() != AgentRequest.LOG_STATE.code() || !replicas.isEmpty()) {
            // A slave would take the rejection of a restarted master for its own fault, and lose the election. That
            // response tells no more than RocketMQ's own requests do.
            requireKnownHost(channel, request);
        }
    }

    /** Avoids NO_PERMISSION, for which an agent takes this broker for an unmodified one, and stops asking. */
    private void requireKnownHost(Channel channel, RemotingCommand request) {
        if (replicas.isFromAny(channel)
                || AddressRanges.addressOf(channel.remoteAddress())
                        .filter(replicas::isTrusted)
                        .isPresent()) {
            return;
        }
        throw replicas.isEmpty()
                ? new AbortProcessException(ResponseCode.SYSTEM_ERROR, hostOf(channel) + ": " + NOT_REGISTERED)
                : rejection(channel, request, ResponseCode.SYSTEM_ERROR, UNKNOWN_HOST);
    }

    private boolean noteIfSigned(Channel channel, RemotingCommand request) {
        boolean signed = credentials.haveSigned(request);
        if (signed && channel.remoteAddress() instanceof InetSocketAddress source) {
            replicas.onSignedRequest(source.getAddress());
        }
        return signed;
    }

    private AbortProcessException rejection(Channel channel, RemotingCommand request, int code, String reason) {
        log.rejected("request " + request.getCode() + " from " + channel.remoteAddress(), reason);
        return new AbortProcessException(code, hostOf(channel) + ": " + reason);
    }

    private static String hostOf(Channel channel) {
        return AddressRanges.addressOf(channel.remoteAddress())
                .map(InetAddress::getHostAddress)
                .orElse("unknown host");
    }
}
