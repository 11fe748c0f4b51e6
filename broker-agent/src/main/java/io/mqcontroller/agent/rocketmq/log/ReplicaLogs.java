package io.mqcontroller.agent.rocketmq.log;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** Keeps the {@link ReplicaLog} of each recently used address, because it remembers an outage. Each new Pod has a new address. */
@NullMarked
public final class ReplicaLogs {
    static final int MAX_ADDRESSES = 16;

    /** The least recently used comes first. */
    private final Map<String, ReplicaLog> logs = new LinkedHashMap<>(MAX_ADDRESSES, 0.75f, true);

    public synchronized ReplicaLog of(String address, Function<String, ReplicaLog> create) {
        ReplicaLog log = logs.computeIfAbsent(address, create);
        if (logs.size() > MAX_ADDRESSES) {
            logs.remove(logs.keySet().iterator().next());
        }
        return log;
    }
}
