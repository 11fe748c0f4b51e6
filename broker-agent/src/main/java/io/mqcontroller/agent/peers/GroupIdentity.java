package io.mqcontroller.agent.peers;

import io.netty.channel.ChannelHandlerContext;
import java.util.Map;
import org.apache.rocketmq.common.BrokerConfig;
import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.ResponseCode;

/** Names a broker group in the requests between agents. A broker of another group may have taken over a replica's address. */
public record GroupIdentity(String cluster, String brokerName) {
    private static final String CLUSTER_FIELD = "cluster";
    private static final String GROUP_FIELD = "group";

    public static GroupIdentity of(BrokerConfig broker) {
        return new GroupIdentity(broker.getBrokerClusterName(), broker.getBrokerName());
    }

    /** Makes a request that only a broker of this group serves. */
    public RemotingCommand request(int code) {
        RemotingCommand request = RemotingCommand.createRequestCommand(code, null);
        request.addExtField(CLUSTER_FIELD, cluster);
        request.addExtField(GROUP_FIELD, brokerName);
        return request;
    }

    /** Rejects the requests that do not name this group before they reach the processor. */
    public NettyRequestProcessor guard(NettyRequestProcessor processor) {
        return new NettyRequestProcessor() {
            @Override
            public RemotingCommand processRequest(ChannelHandlerContext ctx, RemotingCommand request) throws Exception {
                Map<String, String> fields = request.getExtFields() == null ? Map.of() : request.getExtFields();
                return cluster.equals(fields.get(CLUSTER_FIELD)) && brokerName.equals(fields.get(GROUP_FIELD))
                        ? processor.processRequest(ctx, request)
                        : RemotingCommand.createResponseCommand(
                                ResponseCode.SYSTEM_ERROR, "this broker belongs to the group " + GroupIdentity.this);
            }

            @Override
            public boolean rejectRequest() {
                return processor.rejectRequest();
            }
        };
    }

    @Override
    public String toString() {
        return cluster + "/" + brokerName;
    }
}
