package io.mqcontroller.agent.metadata.tables;

import io.mqcontroller.agent.metadata.MasterRequests;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.rocketmq.auth.config.AuthConfig;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.remoting.CommandCustomHeader;
import org.apache.rocketmq.remoting.protocol.RemotingSerializable;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Adapts a table of RocketMQ's local authentication or authorization provider, which syncs each change to its own RocksDB. */
@NullMarked
abstract class AuthTable<V> implements StockTable<V> {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");

    private volatile boolean rejected;

    /** Other providers share one database among the brokers. */
    static List<Table<?>> of(@Nullable AuthConfig config) {
        if (config == null || !isLocal(config.getAuthenticationMetadataProvider())) {
            return List.of();
        }
        return isLocal(config.getAuthorizationMetadataProvider())
                ? List.of(new UserTable(config), new AclTable(config))
                : List.of(new UserTable(config));
    }

    private static boolean isLocal(@Nullable String provider) {
        return provider != null && provider.contains(".Local");
    }

    abstract String keyOf(V value);

    Map<String, V> byKey(@Nullable List<V> values) {
        return values == null ? Map.of() : values.stream().collect(Collectors.toMap(this::keyOf, value -> value));
    }

    /** Empty if the master rejects the request, as one without a provider does. That must not make its slave unfit. */
    CompletableFuture<Optional<Map<String, V>>> list(
            MasterRequests master, int code, CommandCustomHeader header, Class<V> type) {
        return master.send(code, header, response -> {
            boolean rejectedBefore = rejected;
            rejected = response.getCode() != ResponseCode.SUCCESS;
            if (!rejected) {
                byte[] body = master.bodyOf(response);
                return Optional.of(byKey(body.length == 0 ? null : RemotingSerializable.decodeList(body, type)));
            }
            if (!rejectedBefore) {
                LOG.warn("agent: not replicated from {}: {}: {}", master.address(), name(), response.getRemark());
            }
            return Optional.empty();
        });
    }

    @Override
    public Table.Storage storage() {
        return Table.Storage.DATABASE;
    }
}
