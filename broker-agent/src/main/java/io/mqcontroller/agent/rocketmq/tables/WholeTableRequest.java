package io.mqcontroller.agent.rocketmq.tables;

import java.util.function.ToIntFunction;
import org.apache.rocketmq.broker.out.BrokerOuterAPI;
import org.apache.rocketmq.remoting.protocol.RemotingSerializable;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.body.TopicConfigAndMappingSerializeWrapper;
import org.jspecify.annotations.NullMarked;

/**
 * Fetches a whole table in one response. RocketMQ's paged copy starts over at each change, and so may never end. It is used only once the
 * single request has failed, as it does for a table that exceeds a frame.
 */
@NullMarked
final class WholeTableRequest<T> {
    /** Far fewer entries than fill a frame of 16 MiB. */
    private static final int SMALL = 30_000;

    private final int code;
    private final Class<T> type;
    private final ToIntFunction<T> size;
    private volatile boolean paged;

    private WholeTableRequest(int code, Class<T> type, ToIntFunction<T> size) {
        this.code = code;
        this.type = type;
        this.size = size;
    }

    static WholeTableRequest<TopicConfigAndMappingSerializeWrapper> ofTopics() {
        return new WholeTableRequest<>(
                RequestCode.GET_ALL_TOPIC_CONFIG,
                TopicConfigAndMappingSerializeWrapper.class,
                all -> all.getTopicConfigTable().size());
    }

    static WholeTableRequest<GroupTable.Content> ofGroups() {
        return new WholeTableRequest<>(
                RequestCode.GET_ALL_SUBSCRIPTIONGROUP_CONFIG,
                GroupTable.Content.class,
                all -> all.subscriptionGroupTable.size());
    }

    T fetch(MasterClient master) throws Exception {
        boolean usePages = paged;
        paged = !usePages;
        T table = RemotingSerializable.decode(usePages ? fetchPages(master).encode() : master.fetch(code, null), type);
        paged = usePages && size.applyAsInt(table) > SMALL;
        return table;
    }

    private RemotingSerializable fetchPages(MasterClient master) throws Exception {
        BrokerOuterAPI api = master.broker().getBrokerOuterAPI();
        return code == RequestCode.GET_ALL_TOPIC_CONFIG
                ? api.getAllTopicConfig(master.address())
                : api.getAllSubscriptionGroupConfig(master.address());
    }
}
