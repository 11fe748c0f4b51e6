package io.mqcontroller.agent.clients.requests;

import java.nio.charset.StandardCharsets;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.jspecify.annotations.NullMarked;

/** Recognizes the requests of RocketMQ's proxy, whose headers name the Java client of its own release. */
@NullMarked
public final class ProxyRequests {
    /** Proxies tell each other of their clients through this topic. */
    private static final String OWN_TOPIC = "DefaultHeartBeatSyncerTopic";

    /** Under this id, a proxy registers the producers of transactions. */
    private static final String OWN_CLIENT = "rmq-proxy-producer-client";

    private ProxyRequests() {}

    /** The proxy names the topic as the producer group, and adds the client's host. */
    static boolean isGrpcSend(RemotingCommand send) {
        return SendField.GROUP.in(send).equals(SendField.TOPIC.in(send))
                && SendField.PROPERTIES.in(send).contains("__BORNHOST\1");
    }

    /** Whether it shows that its connection is not a proxy's. Every other client sends heartbeats. */
    public static boolean rulesOutAProxy(RemotingCommand request) {
        if (request.getCode() == RequestCode.HEART_BEAT) {
            String body = request.getBody() == null ? "" : new String(request.getBody(), StandardCharsets.UTF_8);
            return !body.contains(OWN_TOPIC) && !body.contains(OWN_CLIENT);
        }
        return RequestCodes.SENDS.contains(request.getCode())
                && !isGrpcSend(request)
                && !SendField.TOPIC.in(request).equals(OWN_TOPIC);
    }
}
