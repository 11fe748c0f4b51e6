package io.mqcontroller.agent.boot.warmup;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.rocketmq.remoting.protocol.RemotingSerializable;
import org.jspecify.annotations.NullMarked;

/**
 * Makes RocketMQ generate the JSON codecs that a master needs for its consumers and slaves. At a promotion, up to eight threads would each generate
 * the same codec, and compete with the held sends for the CPU.
 */
@NullMarked
final class JsonWarmUp {
    /** By name, because a reference to a class that a later release lacks would prevent the broker's start. */
    static final List<String> TYPES = List.of(
            "store.pop.AckMsg",
            "store.pop.PopCheckPoint",
            "common.message.MessageQueue",
            "common.message.MessageQueueAssignment",
            "remoting.protocol.body.KVTable",
            "remoting.protocol.body.LockBatchRequestBody",
            "remoting.protocol.body.LockBatchResponseBody",
            "remoting.protocol.body.QueryAssignmentRequestBody",
            "remoting.protocol.body.QueryAssignmentResponseBody",
            "remoting.protocol.header.GetConsumerListByGroupResponseBody",
            "remoting.protocol.route.TopicRouteData",
            "remoting.protocol.route.QueueData",
            "remoting.protocol.heartbeat.HeartbeatData",
            "remoting.protocol.heartbeat.ConsumerData",
            "remoting.protocol.heartbeat.ProducerData",
            "remoting.protocol.heartbeat.SubscriptionData");

    private JsonWarmUp() {}

    static void run() throws ClassNotFoundException {
        for (String type : TYPES) {
            roundTrip(type);
        }
    }

    /** Decodes an empty object as this type, and encodes it again. */
    static String roundTrip(String type) throws ClassNotFoundException {
        Object empty = RemotingSerializable.decode(
                "{}".getBytes(StandardCharsets.UTF_8), Class.forName("org.apache.rocketmq." + type));
        return RemotingSerializable.toJson(empty, false);
    }
}
