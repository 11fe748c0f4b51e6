package io.mqcontroller.benchmark.datapath;

import io.mqcontroller.it.remoting.RemotingClient;
import io.mqcontroller.it.remoting.RemotingFrame;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.remoting.protocol.RemotingSerializable;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.jspecify.annotations.NullMarked;

/** Creates and changes a broker's topics, groups and consumer offsets in bulk. */
@NullMarked
record MetadataAdmin(String address) {
    /** Exists from RocketMQ 5.5.1 on. */
    private static final int DELETE_TOPIC_LIST = 5002;

    void createTopics(List<String> names) throws IOException {
        call(
                RequestCode.UPDATE_AND_CREATE_TOPIC_LIST,
                "topicConfigList",
                names.stream().map(name -> new TopicConfig(name, 1, 1)).toList());
    }

    void deleteTopics(List<String> names) throws IOException {
        call(DELETE_TOPIC_LIST, "topicList", names);
    }

    /** Each group gets an offset in this topic. */
    void createGroups(List<String> names, String topic) throws IOException {
        call(
                RequestCode.UPDATE_AND_CREATE_SUBSCRIPTIONGROUP_LIST,
                "groupConfigList",
                names.stream().map(name -> Map.of("groupName", name)).toList());
        commit(names, topic, 0);
    }

    void commit(List<String> groups, String topic, long offset) throws IOException {
        try (RemotingClient client = new RemotingClient(address)) {
            for (String group : groups) {
                RemotingFrame response = client.call(
                        RequestCode.UPDATE_CONSUMER_OFFSET,
                        Map.of("consumerGroup", group, "topic", topic, "queueId", "0", "commitOffset", "" + offset),
                        "",
                        Client.TIMEOUT_MS);
                if (response.code() != ResponseCode.SUCCESS) {
                    throw new IOException(address + " rejected a commit: " + response.remark());
                }
            }
        }
    }

    /** Reads this broker's own table; a slave would forward a consumer's query to its master. */
    boolean hasOffset(String group, String topic, long offset) throws IOException {
        return new BrokerAdmin(address)
                .call(RequestCode.GET_CONSUME_STATS, Map.of("consumerGroup", group, "topic", topic), "")
                .bodyText()
                .contains("\"consumerOffset\":" + offset + ",");
    }

    private void call(int code, String field, List<?> values) throws IOException {
        new BrokerAdmin(address).call(code, Map.of(), RemotingSerializable.toJson(Map.of(field, values), false));
    }
}
