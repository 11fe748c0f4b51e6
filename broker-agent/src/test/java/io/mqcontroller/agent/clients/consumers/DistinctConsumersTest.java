package io.mqcontroller.agent.clients.consumers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.channel.Channel;
import io.netty.channel.embedded.EmbeddedChannel;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import org.apache.rocketmq.broker.client.ClientChannelInfo;
import org.apache.rocketmq.broker.client.ConsumerGroupInfo;
import org.apache.rocketmq.broker.client.ConsumerManager;
import org.apache.rocketmq.remoting.protocol.LanguageCode;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@NullMarked
@Tag("stores")
class DistinctConsumersTest {
    @Test
    void aClientOnTwoPortsOfAServiceKeepsItsNewerConnection() {
        ConsumerManager consumers = new ConsumerManager(null, 0);
        ConsumerGroupInfo group = new ConsumerGroupInfo("g");
        consumers.getConsumerTable().put("g", group);
        connect(group, "a", 1);
        Set<Channel> expected = Set.of(connect(group, "a", 2), connect(group, "b", 1));
        RemotingCommand request = RemotingCommand.createRequestCommand(RequestCode.QUERY_ASSIGNMENT, null);
        request.setBody("{\"consumerGroup\": \"g\"}".getBytes(StandardCharsets.UTF_8));

        new DistinctConsumers(consumers).beforeLookup(request);

        assertEquals(expected, group.getChannelInfoTable().keySet());
    }

    @Test
    void aSecondConnectionOfAConsumerIsNoChangeOfItsGroup() {
        ConsumerManager consumers = new ConsumerManager(null, 0);
        ConsumerGroupInfo group = new ConsumerGroupInfo("g");
        consumers.getConsumerTable().put("g", group);
        DistinctConsumers distinct = new DistinctConsumers(consumers);
        Channel first = connect(group, "a", 1);
        Channel direct = connect(group, "b", 1);
        assertTrue(distinct.noteChange(first, "g"));

        Channel forwarded = connect(group, "b", 2);
        assertFalse(distinct.noteChange(first, "g"));
        assertTrue(distinct.noteChange(forwarded, "g"), "its list came from another broker");
        group.getChannelInfoTable().remove(forwarded);
        assertFalse(distinct.noteChange(first, "g"));

        group.getChannelInfoTable().remove(direct);
        assertTrue(distinct.noteChange(first, "g"));
    }

    private static Channel connect(ConsumerGroupInfo group, String clientId, long heartbeatMs) {
        ClientChannelInfo client = new ClientChannelInfo(new EmbeddedChannel(), clientId, LanguageCode.JAVA, 0);
        client.setLastUpdateTimestamp(heartbeatMs);
        group.getChannelInfoTable().put(client.getChannel(), client);
        return client.getChannel();
    }
}
