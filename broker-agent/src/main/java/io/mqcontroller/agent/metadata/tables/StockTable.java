package io.mqcontroller.agent.metadata.tables;

import io.mqcontroller.agent.jobs.JobKind;
import io.mqcontroller.agent.metadata.MasterRequests;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.rocketmq.remoting.protocol.RemotingSerializable;
import org.jspecify.annotations.NullMarked;

/** Adapts a table that RocketMQ itself serves as a whole, so it can also be copied from an unmodified broker. */
@NullMarked
interface StockTable<V> extends Table<V> {
    /** Empty: the master has no such table, and the one here stays. */
    CompletableFuture<Optional<Map<String, V>>> fetch(MasterRequests master);

    default CompletableFuture<Optional<Map<String, String>>> fetchEncoded(MasterRequests master) {
        return fetch(master)
                .thenApplyAsync(
                        theirs -> theirs.map(all -> all.entrySet().stream()
                                .collect(Collectors.toMap(Map.Entry::getKey, entry -> encode(entry.getValue())))),
                        JobKind.DECODE_METADATA);
    }

    @Override
    default String encode(V value) {
        return RemotingSerializable.toJson(value, false);
    }
}
