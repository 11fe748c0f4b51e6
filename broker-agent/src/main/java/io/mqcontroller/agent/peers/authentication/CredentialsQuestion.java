package io.mqcontroller.agent.peers.authentication;

import io.mqcontroller.agent.peers.GroupIdentity;
import io.mqcontroller.agent.peers.Peers;
import io.mqcontroller.agent.runtime.AgentRequest;
import io.mqcontroller.shared.broker.ReplicationTlsMode;
import io.netty.channel.ChannelHandlerContext;
import java.util.OptionalLong;
import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.ResponseCode;

/**
 * Asks a replica at its registered address whether it authenticates for replication, and responds to that question. A connection's own
 * claim to have no credentials proves nothing.
 */
public record CredentialsQuestion(BrokerCredentials own, ReplicationTlsMode tls) implements NettyRequestProcessor {
    private static final String FIELD = "authenticates";
    private static final String PROCESS_FIELD = "process";
    private static final String TLS_FIELD = "replicationTls";
    static final long TIMEOUT_MS = 1_500;

    /** Says what a replica can do. */
    public enum Answer {
        AUTHENTICATES,
        /** It has no agent, or no credentials. */
        CANNOT_AUTHENTICATE,
        NONE
    }

    /** Waits for the response. */
    public static Answer ask(Peers peers, GroupIdentity group, String address) {
        try {
            RemotingCommand response =
                    Peers.await(peers.callNow(address, group.request(AgentRequest.AUTHENTICATES.code()), TIMEOUT_MS));
            if (response.getCode() == ResponseCode.SUCCESS && response.getExtFields() != null) {
                return Boolean.parseBoolean(response.getExtFields().get(FIELD))
                        ? Answer.AUTHENTICATES
                        : Answer.CANNOT_AUTHENTICATE;
            }
            return Peers.lacksSupport(response) ? Answer.CANNOT_AUTHENTICATE : Answer.NONE;
        } catch (Peers.UnreachableException e) {
            return Answer.NONE;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Answer.NONE;
        }
    }

    /** What a {@link ReplicationProbe} has to name; empty for an unmodified broker. */
    public static OptionalLong processIn(RemotingCommand response) {
        String process =
                response.getExtFields() == null ? null : response.getExtFields().get(PROCESS_FIELD);
        return process == null ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(process));
    }

    public static ReplicationTlsMode tlsIn(RemotingCommand response) {
        return ReplicationTlsMode.announced(
                response.getExtFields() == null ? null : response.getExtFields().get(TLS_FIELD));
    }

    @Override
    public RemotingCommand processRequest(ChannelHandlerContext ctx, RemotingCommand request) {
        RemotingCommand response = RemotingCommand.createResponseCommand(ResponseCode.SUCCESS, null);
        response.addExtField(FIELD, Boolean.toString(own.areConfigured()));
        response.addExtField(PROCESS_FIELD, Long.toString(ReplicationProbe.PROCESS));
        response.addExtField(TLS_FIELD, tls.text());
        return response;
    }

    @Override
    public boolean rejectRequest() {
        return false;
    }
}
