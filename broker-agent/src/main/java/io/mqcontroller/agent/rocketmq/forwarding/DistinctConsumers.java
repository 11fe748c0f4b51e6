package io.mqcontroller.agent.rocketmq.forwarding;

import org.apache.rocketmq.remoting.RPCHook;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RemotingSerializable;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.header.GetConsumerListByGroupResponseBody;

/**
 * Lists each consumer of a group once, where RocketMQ lists it for each connection. After a failover, a consumer reaches the new master
 * both directly and through a Service, a virtual IP or the companion. No consumer would take the queues of its second entry.
 */
public final class DistinctConsumers implements RPCHook {
    @Override
    public void doBeforeRequest(String address, RemotingCommand request) {}

    @Override
    public void doAfterResponse(String address, RemotingCommand request, RemotingCommand response) {
        if (request.getCode() != RequestCode.GET_CONSUMER_LIST_BY_GROUP
                || response == null
                || response.getBody() == null) {
            return;
        }
        GetConsumerListByGroupResponseBody consumers =
                RemotingSerializable.decode(response.getBody(), GetConsumerListByGroupResponseBody.class);
        consumers.setConsumerIdList(
                consumers.getConsumerIdList().stream().distinct().toList());
        response.setBody(consumers.encode());
    }
}
