package io.mqcontroller.agent.metadata.locks;

import io.mqcontroller.agent.metadata.tables.Table;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.jspecify.annotations.Nullable;

/**
 * Adapts a table that RocketMQ uses only on a master. A slave keeps the entries in serialized form, and gives them to RocketMQ at its
 * promotion. Until then RocketMQ would expire them, and act on them.
 */
public abstract class StandbyTable implements Table<String> {
    /** Joins the parts of keys and values. RocketMQ's clients accept no name that contains it. */
    public static final String SEPARATOR = "\n";

    /** Clients choose the keys, and the replication cannot carry one of any length. */
    private static final int MAX_KEY_LENGTH = 4_096;

    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");

    private final String name;
    private final Map<String, String> standby = new ConcurrentHashMap<>();
    private boolean leading;

    public StandbyTable(String name) {
        this.name = name;
    }

    /** The keys that RocketMQ's table may have. */
    public abstract Collection<String> liveKeys();

    public abstract @Nullable String liveValue(String key);

    public abstract void install(String key, String value);

    public void afterInstall() {}

    public abstract void clearLive();

    void moveFutureTimesBack() {}

    public synchronized void followClock() {
        if (leading) {
            moveFutureTimesBack();
        }
    }

    public synchronized void lead() {
        standby.forEach((key, value) -> {
            try {
                install(key, value);
            } catch (RuntimeException e) {
                // The group needs its master more than this entry.
                LOG.warn("agent: the new master starts without an entry of " + name + ": " + key, e);
            }
        });
        afterInstall();
        standby.clear();
        leading = true;
    }

    public synchronized void follow() {
        standby.putAll(entries());
        leading = false;
        clearLive();
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public synchronized Map<String, String> entries() {
        Map<String, String> entries = new HashMap<>();
        for (String key : leading ? liveKeys() : standby.keySet()) {
            Optional.ofNullable(get(key)).ifPresent(value -> entries.put(key, value));
        }
        return entries;
    }

    @Override
    public synchronized @Nullable String get(String key) {
        return leading && key.length() <= MAX_KEY_LENGTH ? liveValue(key) : standby.get(key);
    }

    @Override
    public String encode(String value) {
        return value;
    }

    @Override
    public void put(String key, String encoded) {
        standby.put(key, encoded);
    }

    @Override
    public void remove(String key) {
        standby.remove(key);
    }
}
