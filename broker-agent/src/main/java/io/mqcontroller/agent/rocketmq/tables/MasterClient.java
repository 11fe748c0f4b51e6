package io.mqcontroller.agent.rocketmq.tables;

import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.remoting.CommandCustomHeader;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RemotingSerializable;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.apache.rocketmq.remoting.protocol.body.EpochEntryCache;

/** Sends requests to a master for which RocketMQ's slaves have no call, over the same connection. */
record MasterClient(BrokerController broker, String address) {
    /** Longer than an answer waits for a change. */
    private static final long TIMEOUT_MS = 5_000;

    RemotingCommand call(int code, CommandCustomHeader header, byte[] body) throws Exception {
        RemotingCommand request = RemotingCommand.createRequestCommand(code, header);
        request.setBody(body);
        return broker.getBrokerOuterAPI().getRemotingClient().invokeSync(address, request, TIMEOUT_MS);
    }

    /** The body of a good answer; null: it has none. */
    byte[] fetch(int code, CommandCustomHeader header) throws Exception {
        return bodyOf(call(code, header, null));
    }

    long logEnd() throws Exception {
        return RemotingSerializable.decode(fetch(RequestCode.GET_BROKER_EPOCH_CACHE, null), EpochEntryCache.class)
                .getMaxOffset();
    }

    byte[] bodyOf(RemotingCommand response) throws MQBrokerException {
        if (response.getCode() != ResponseCode.SUCCESS) {
            throw new MQBrokerException(response.getCode(), response.getRemark(), address);
        }
        return response.getBody();
    }
}
