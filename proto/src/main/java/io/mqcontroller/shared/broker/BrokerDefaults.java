package io.mqcontroller.shared.broker;

import java.util.List;
import java.util.Optional;
import java.util.Properties;
import org.jspecify.annotations.NullMarked;

/** Gives durable values to the keys of RocketMQ whose own defaults can lose an acknowledged message. */
@NullMarked
public final class BrokerDefaults {
    private record Default(String key, String durable, String weaker) {}

    private static final List<Default> DEFAULTS = List.of(
            new Default("allAckInSyncStateSet", "true", "false"),
            new Default("flushDiskType", "SYNC_FLUSH", "ASYNC_FLUSH"),
            new Default("cleanFileForciblyEnable", "false", "true"));

    private BrokerDefaults() {}

    /** Returns the file's values as a broker with the agent uses them. Only the weaker value weakens a key; a misspelt one does not. */
    public static Properties applyTo(Properties file) {
        Properties effective = new Properties();
        effective.putAll(file);
        for (Default key : DEFAULTS) {
            String written = file.getProperty(key.key(), "").replaceAll("[^A-Za-z]", "");
            boolean weaker = written.equalsIgnoreCase(key.weaker().replace("_", ""));
            effective.setProperty(key.key(), weaker ? key.weaker() : key.durable());
        }
        return effective;
    }

    /** The agent's default; empty for any other key. */
    public static Optional<String> of(String key) {
        return DEFAULTS.stream()
                .filter(known -> known.key().equals(key))
                .map(Default::durable)
                .findFirst();
    }

    /**
     * The lines without which RocketMQ's own broker would be less durable than the agent is with this file.
     *
     * @param literal the same file as {@link BrokerConf#readAsRocketMq} reads it
     */
    public static List<String> missingWithoutAgent(Properties file, Properties literal) {
        Properties effective = applyTo(file);
        return DEFAULTS.stream()
                .filter(key -> key.durable().equals(effective.getProperty(key.key())))
                .filter(key -> !key.durable().equals(literal.getProperty(key.key())))
                .map(key -> BrokerConf.chosenLine(key.key(), key.durable()))
                .toList();
    }
}
