package io.mqcontroller.agent.rocketmq.authentication;

import io.mqcontroller.agent.rocketmq.peers.ForwardedConnection;
import io.mqcontroller.agent.runtime.AgentRequest;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import java.net.InetSocketAddress;
import java.util.function.BooleanSupplier;
import org.apache.rocketmq.common.AbortProcessException;
import org.apache.rocketmq.remoting.pipeline.RequestPipeline;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;

/**
 * Accepts the request codes that are reserved for agents from brokers only. It replaces RocketMQ's authorization for them, which lets every
 * user send an unknown code, or from 5.5.1 on no user.
 */
public final class AgentRequestGuard implements RequestPipeline {
    private static final String NOT_SIGNED =
            "requests between agents must be signed with this broker's innerClientAuthenticationCredentials";
    private static final String NOT_A_REPLICA =
            "requests between agents must come unsigned from the registered address of a replica;"
                    + " if the sender is one, give all brokers of the group the same innerClientAuthenticationCredentials";

    private final BrokerCredentials credentials;
    private final KnownReplicas replicas;
    private final BooleanSupplier checksClients;
    private final RequestPipeline ofClients;
    private final RequestPipeline ofAgents;
    private final RejectionLog log = new RejectionLog();

    /**
     * @param checksClients whether the broker has ACL 1.0 or 2.0 enabled; if not, every client can read and change everything anyway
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
        boolean reserved = AgentRequest.isReserved(request.getCode());
        if (reserved && forwarded) {
            // Inside TLS a companion cannot see the code. The request is for the broker that is gone, so it gets no
            // response.
            ctx.close();
            throw new AbortProcessException(ResponseCode.SYSTEM_ERROR, "requests between agents are not forwarded");
        }
        if (!reserved) {
            ofClients.execute(ctx, request);
            // An unmodified slave sends this one periodically.
            if (!forwarded && request.getCode() == RequestCode.GET_ALL_TOPIC_CONFIG) {
                noteIfSigned(channel, request);
            }
            return;
        }
        boolean signed = noteIfSigned(channel, request);
        if (!signed && checksClients.getAsBoolean()) {
            if (credentials.areConfigured()) {
                throw rejection(channel, request, NOT_SIGNED);
            }
            // ACL 1.0 knows such brokers by globalWhiteRemoteAddresses, and RocketMQ checks that list too.
            if (BrokerCredentials.namesUser(request) || !replicas.isFromAny(channel)) {
                throw rejection(channel, request, NOT_A_REPLICA);
            }
        }
        ofAgents.execute(ctx, request);
    }

    private boolean noteIfSigned(Channel channel, RemotingCommand request) {
        boolean signed = credentials.haveSigned(request);
        if (signed && channel.remoteAddress() instanceof InetSocketAddress source) {
            replicas.onSignedRequest(source.getAddress());
        }
        return signed;
    }

    private AbortProcessException rejection(Channel channel, RemotingCommand request, String reason) {
        log.rejected("request " + request.getCode() + " from " + channel.remoteAddress(), reason);
        return new AbortProcessException(ResponseCode.NO_PERMISSION, reason);
    }
}
