package io.mqcontroller.agent.metadata.tables;

import io.mqcontroller.agent.metadata.MasterRequests;
import io.mqcontroller.agent.store.SyncedCopies;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.loadbalance.MessageRequestModeManager;
import org.apache.rocketmq.remoting.protocol.RemotingSerializable;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.body.MessageRequestModeSerializeWrapper;
import org.apache.rocketmq.remoting.protocol.body.SetMessageRequestModeRequestBody;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Adapts the choice between pull and pop for replication. Keys are {@code topic@group}. */
@NullMarked
final class RequestModeTable extends ConfigTable<SetMessageRequestModeRequestBody> {
    private final MessageRequestModeManager modes;

    RequestModeTable(BrokerController broker, SyncedCopies files) {
        super("messageRequestMode", broker.getQueryAssignmentProcessor().getMessageRequestModeManager(), files);
        modes = broker.getQueryAssignmentProcessor().getMessageRequestModeManager();
    }

    @Override
    public Map<String, SetMessageRequestModeRequestBody> entries() {
        return flatten(modes.getMessageRequestModeMap());
    }

    @Override
    public void put(String key, String encoded) {
        modes.setMessageRequestMode(
                topicOf(key),
                groupOf(key),
                RemotingSerializable.fromJson(encoded, SetMessageRequestModeRequestBody.class));
    }

    @Override
    public void remove(String key) {
        modes.getMessageRequestModeMap().computeIfPresent(topicOf(key), (topic, groups) -> {
            groups.remove(groupOf(key));
            return groups.isEmpty() ? null : groups;
        });
    }

    @Override
    public CompletableFuture<Optional<Map<String, SetMessageRequestModeRequestBody>>> fetch(MasterRequests master) {
        return master.fetch(
                RequestCode.GET_ALL_MESSAGE_REQUEST_MODE,
                body -> Optional.of(flatten(RemotingSerializable.decode(body, MessageRequestModeSerializeWrapper.class)
                        .getMessageRequestModeMap())));
    }

    @Override
    public @Nullable SetMessageRequestModeRequestBody get(String key) {
        return modes.getMessageRequestMode(topicOf(key), groupOf(key));
    }

    @Override
    public Object fingerprint(SetMessageRequestModeRequestBody mode) {
        return new ConfigTable.Instance(mode, 0);
    }

    private static String topicOf(String key) {
        return key.substring(0, key.indexOf('@'));
    }

    private static String groupOf(String key) {
        return key.substring(key.indexOf('@') + 1);
    }

    private static <V> Map<String, V> flatten(Map<String, ? extends Map<String, V>> byTopic) {
        Map<String, V> flat = new HashMap<>();
        byTopic.forEach((topic, groups) -> groups.forEach((group, mode) -> flat.put(topic + '@' + group, mode)));
        return flat;
    }
}
