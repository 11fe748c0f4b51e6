package io.mqcontroller.agent.metadata.tables;

import io.mqcontroller.agent.compat.ConfigStorage;
import io.mqcontroller.agent.metadata.MasterRequests;
import io.mqcontroller.agent.store.SyncedCopies;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.subscription.SubscriptionGroupManager;
import org.apache.rocketmq.remoting.protocol.RemotingSerializable;
import org.jspecify.annotations.NullMarked;

/** Adapts the topics that each group may not read, RocketMQ's {@code forbiddenTable}, for replication. */
@NullMarked
final class ReadBanTable extends ConfigTable<Map<String, Integer>> {
    private final SubscriptionGroupManager groups;
    private final WholeTableRequest<GroupTable.Content> whole = WholeTableRequest.ofGroups();

    ReadBanTable(BrokerController broker, SyncedCopies files) {
        super("forbidden", broker.getSubscriptionGroupManager(), files);
        groups = broker.getSubscriptionGroupManager();
    }

    @Override
    public Map<String, Map<String, Integer>> entries() {
        return Collections.unmodifiableMap(groups.getForbiddenTable());
    }

    @Override
    public void put(String key, String encoded) {
        Map<?, ?> decoded = RemotingSerializable.fromJson(encoded, Map.class);
        Map<String, Integer> bans = new HashMap<>();
        decoded.forEach((topic, bits) -> bans.put((String) topic, ((Number) bits).intValue()));
        ConfigStorage.setReadBans(groups, key, bans);
    }

    @Override
    public void remove(String key) {
        ConfigStorage.setReadBans(groups, key, Map.of());
    }

    @Override
    public CompletableFuture<Optional<Map<String, Map<String, Integer>>>> fetch(MasterRequests master) {
        return whole.fetch(master).thenApply(all -> Optional.ofNullable(all.forbiddenTable));
    }

    @Override
    public String encode(Map<String, Integer> bans) {
        return super.encode(new TreeMap<>(bans));
    }
}
