package io.mqcontroller.agent.clients.consumers;

import io.mqcontroller.agent.peers.ForwardedConnection;
import io.netty.channel.Channel;
import io.netty.util.AttributeKey;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import org.apache.rocketmq.broker.client.ClientChannelInfo;
import org.apache.rocketmq.broker.client.ConsumerGroupInfo;
import org.apache.rocketmq.broker.client.ConsumerManager;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RemotingSerializable;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.body.QueryAssignmentRequestBody;
import org.apache.rocketmq.remoting.protocol.header.GetConsumerListByGroupResponseBody;

/**
 * Lists each consumer of a group once, where RocketMQ lists it for each connection. After a failover, a consumer reaches the new master
 * both directly and through a Service, a virtual IP or the companion. No consumer would take the queues of its second entry.
 */
public record DistinctConsumers(ConsumerManager consumers) {
    private static final Comparator<ClientChannelInfo> PREFERRED = Comparator.comparing(DistinctConsumers::isForwarded)
            .reversed()
            .thenComparingLong(ClientChannelInfo::getLastUpdateTimestamp);

    /** By consumer group, what the last notice on a connection stood for. */
    private static final AttributeKey<Map<String, UUID>> NOTIFIED = AttributeKey.valueOf("mqagent-notified");

    /**
     * Returns whether the group's clients or topics differ from those at the last call for this connection. RocketMQ notifies all
     * consumers of a group whenever one of them opens or closes a second connection, as each does after a switchover.
     */
    public boolean noteChange(Channel connection, String group) {
        ConsumerGroupInfo members = consumers.getConsumerGroupInfo(group);
        if (members == null) {
            return true;
        }
        connection.attr(NOTIFIED).setIfAbsent(new HashMap<>());
        Map<String, UUID> notified = connection.attr(NOTIFIED).get();
        // Under the lock, so that the last notice stands for the latest state.
        synchronized (notified) {
            String state = new TreeSet<>(members.getAllClientId()) + " " + new TreeSet<>(members.getSubscribeTopics());
            UUID digest = UUID.nameUUIDFromBytes(state.getBytes(StandardCharsets.UTF_8));
            return !digest.equals(notified.put(group, digest));
        }
    }

    /** The broker assigns queues by its own list, so only each client's newest connection stays, and a direct one if possible. */
    public void beforeLookup(RemotingCommand request) {
        if (request.getCode() != RequestCode.QUERY_ASSIGNMENT || request.getBody() == null) {
            return;
        }
        String group = RemotingSerializable.decode(request.getBody(), QueryAssignmentRequestBody.class)
                .getConsumerGroup();
        ConsumerGroupInfo members = group == null ? null : consumers.getConsumerGroupInfo(group);
        if (members != null) {
            Collection<ClientChannelInfo> connections =
                    members.getChannelInfoTable().values();
            Map<String, ClientChannelInfo> kept = connections.stream()
                    .collect(Collectors.toMap(
                            ClientChannelInfo::getClientId, client -> client, BinaryOperator.maxBy(PREFERRED)));
            connections.removeIf(
                    client -> !kept.getOrDefault(client.getClientId(), client).equals(client));
        }
    }

    private static boolean isForwarded(ClientChannelInfo client) {
        return ForwardedConnection.isForwarded(client.getChannel());
    }

    /** Takes RocketMQ's response to a request for the consumers of a group. */
    public void removeDuplicates(RemotingCommand response) {
        if (response == null || response.getBody() == null) {
            return;
        }
        GetConsumerListByGroupResponseBody list =
                RemotingSerializable.decode(response.getBody(), GetConsumerListByGroupResponseBody.class);
        list.setConsumerIdList(list.getConsumerIdList().stream().distinct().toList());
        response.setBody(list.encode());
    }
}
