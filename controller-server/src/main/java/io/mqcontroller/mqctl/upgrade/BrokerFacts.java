package io.mqcontroller.mqctl.upgrade;

import io.mqcontroller.shared.broker.ClientSettings;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.SortedSet;

/**
 * Configuration, log and state of a broker before its upgrade. -1 stands for a number that is not known.
 *
 * @param name as the user named it
 * @param config what is known of its configuration
 * @param unclean it runs, or was not stopped in order, so that its log may end elsewhere
 * @param logStart of the first file of its log that exists
 * @param logEnd behind its last whole message
 * @param fileSizes of the files of its log; empty: not known
 * @param dledger it has a store of DLedger mode
 * @param controlled it has been in controller mode before
 * @param diskUsed part of the disk under its log that is used; -1: not known
 * @param commitLog if its files can be read here
 */
public record BrokerFacts(
        String name,
        Properties config,
        boolean unclean,
        long logStart,
        long logEnd,
        SortedSet<Long> fileSizes,
        boolean dledger,
        boolean controlled,
        double diskUsed,
        long freeBytes,
        Optional<CommitLogFolder> commitLog) {

    /** The value of the first of these keys that is set, or an empty text. */
    String value(String... keys) {
        return valueIn(config, keys);
    }

    static String valueIn(Properties config, String... keys) {
        for (String key : keys) {
            String value = config.getProperty(key, "").strip();
            if (!value.isEmpty()) {
                return value;
            }
        }
        return "";
    }

    /** Empty if only its store is known. */
    Optional<ClientSettings> clientSettings() {
        if (commitLog.isEmpty()) {
            return Optional.of(ClientSettings.ofBroker(config::getProperty, true));
        }
        return Optional.of(ClientSettings.ofFile(config::getProperty))
                .filter(settings -> !config.keySet().equals(Set.of("storePathRootDir")));
    }

    boolean isSlave() {
        return value("brokerRole").equals("SLAVE");
    }
}
