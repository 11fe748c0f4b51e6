package io.mqcontroller.mqctl.upgrade;

import io.mqcontroller.shared.broker.BrokerConf;
import io.mqcontroller.shared.broker.BrokerDefaults;
import io.mqcontroller.shared.broker.ClientSettings;
import io.mqcontroller.shared.broker.StoreFiles;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks the keys of a {@code broker.conf} for controller mode. */
final class ConfigChecks {
    private final String about;
    private final Properties config;
    private final List<Finding> findings = new ArrayList<>();

    private ConfigChecks(String about, Properties config) {
        this.about = about;
        this.config = config;
    }

    /**
     * Checks a file for controller mode as {@code bin/mqbroker} reads it. A problem that only RocketMQ's own launcher would have
     * is a "to do", because the check does not know which launcher will be used.
     */
    static List<Finding> ofNew(NewConfig file, List<BrokerFacts> brokers, Set<String> accepted) {
        List<Finding> withAgent = ofNew(file.name(), file.withAgent(), brokers, true);
        List<Finding> findings = new ArrayList<>(withAgent);
        findings.addAll(clientSettings(file, brokers, accepted));
        List<String> differing = file.differingKeys();
        if (!differing.isEmpty()) {
            findings.add(Finding.ok(
                    file.name(),
                    "bin/mqbroker and RocketMQ's own launcher read different values for " + String.join(", ", differing)
                            + "; \"mqbroker -c FILE -p\" of either prints its values"));
        }
        for (Finding finding : ofNew(file.name(), file.withoutAgent(), brokers, false)) {
            if (finding.state() != Finding.State.OK && !withAgent.contains(finding)) {
                findings.add(withoutAgent(
                        finding,
                        differing.isEmpty()
                                ? ""
                                : " (RocketMQ takes quotes, trailing comments and letter case literally)"));
            }
        }
        return findings;
    }

    private static Finding withoutAgent(Finding finding, String hint) {
        return Finding.toDo(
                finding.about(),
                "under RocketMQ's own launcher, " + finding.text(),
                "start the broker with bin/mqbroker, or " + finding.remedy() + hint);
    }

    private static List<Finding> ofNew(String about, Properties config, List<BrokerFacts> brokers, boolean withAgent) {
        ConfigChecks checks = new ConfigChecks(about, config);
        checks.switchedOn();
        checks.waysOfWriting(
                withAgent ? BrokerDefaults.applyTo(config) : config,
                checks.value("brokerRole").equals("SYNC_MASTER")
                        || brokers.stream()
                                .anyMatch(broker -> broker.value("brokerRole").equals("SYNC_MASTER")));
        checks.fileSizes(brokers, withAgent);
        checks.names(brokers);
        checks.withoutMeaning();
        return checks.findings;
    }

    /** Of a broker as it is now, where no new file is named. */
    static List<Finding> ofOld(BrokerFacts broker) {
        ConfigChecks checks = new ConfigChecks(broker.name(), broker.config());
        checks.waysOfWriting(broker.config(), broker.value("brokerRole").equals("SYNC_MASTER"));
        // The agent uses all-ack unless the new file chooses otherwise.
        checks.findings.replaceAll(finding -> withoutAgent(finding, ""));
        checks.withoutMeaning();
        if (!broker.fileSizes().isEmpty()
                && !broker.fileSizes().equals(sizes(StoreFiles.DEFAULT_COMMIT_LOG_FILE_BYTES))) {
            long size = broker.fileSizes().last();
            checks.findings.add(Finding.toDo(
                    broker.name(),
                    "the commit log files have " + size + " bytes instead of the default 1073741824",
                    "set mappedFileSizeCommitLog=" + size
                            + " in the new broker.conf (up to 4.3 the key is called mapedFileSizeCommitLog)"));
        }
        return checks.findings;
    }

    private static SortedSet<Long> sizes(long size) {
        return new TreeSet<>(List.of(size));
    }

    private String value(String... keys) {
        return BrokerFacts.valueIn(config, keys);
    }

    private void switchedOn() {
        if (!Boolean.parseBoolean(value("enableControllerMode"))) {
            findings.add(
                    Finding.stop(about, "the file does not enable controller mode", "set enableControllerMode=true"));
        }
        if (value("controllerAddr").isEmpty()) {
            findings.add(Finding.stop(
                    about, "the file has no controller addresses", "set controllerAddr=HOST:PORT;HOST:PORT;..."));
        }
        if (value("brokerPermission").matches("[0145]")) {
            findings.add(Finding.toDo(
                    about,
                    "brokerPermission=" + value("brokerPermission")
                            + " forbids writes; mqadmin updateBrokerConfig saves its changes in this file",
                    "remove brokerPermission"));
        }
        if (Boolean.parseBoolean(value("enableDLegerCommitLog"))) {
            findings.add(Finding.stop(
                    about, "the file also enables DLedger mode", "remove enableDLegerCommitLog and all dLeger* keys"));
        }
    }

    private static List<Finding> clientSettings(NewConfig file, List<BrokerFacts> brokers, Set<String> accepted) {
        List<Finding> findings = new ArrayList<>();
        // The check does not know the new release. bin/mqbroker does, and refuses to start.
        if (ClientSettings.dependsOnAcl1(file.withAgent()::getProperty) && !accepted.contains(ClientSettings.ACL)) {
            findings.add(
                    Finding.stop(
                            file.name(),
                            "RocketMQ 5.3.3 and later ignore aclEnable, and would serve any client",
                            "move to ACL 2.0 as docs/migration.md describes; for RocketMQ 5.3.2 or earlier, add --accept-settings acl"));
        }
        ClientSettings next = ClientSettings.ofFile(file.withAgent()::getProperty);
        for (BrokerFacts broker : brokers) {
            broker.clientSettings().stream()
                    .flatMap(settings -> settings.differencesTo(next).stream())
                    .filter(difference -> !accepted.contains(difference.key()))
                    .forEach(difference -> findings.add(Finding.stop(
                            file.name(),
                            difference.key() + " is \"" + difference.to() + "\", but was \"" + difference.from()
                                    + "\" on " + broker.name() + ": clients would notice",
                            "keep the value, or add --accept-settings " + difference.key())));
        }
        return findings;
    }

    private void waysOfWriting(Properties values, boolean sync) {
        if (Boolean.parseBoolean(BrokerFacts.valueIn(values, "allAckInSyncStateSet"))) {
            return;
        }
        String copies = BrokerFacts.valueIn(values, "inSyncReplicas");
        if (copies.matches("[2-9]|[1-9][0-9]+")) {
            findings.add(Finding.toDo(
                    about,
                    "inSyncReplicas=" + copies
                            + " without all-ack is unsafe in controller mode: with more replicas than that,"
                            + " a slave that lacks acknowledged messages can be elected",
                    "set allAckInSyncStateSet=true"));
        } else if (sync) {
            findings.add(Finding.toDo(
                    about,
                    "SYNC_MASTER has no effect in controller mode: writes would be acknowledged before a slave has them",
                    "set allAckInSyncStateSet=true"));
        }
    }

    private void fileSizes(List<BrokerFacts> brokers, boolean withAgent) {
        long size = StoreFiles.commitLogFileBytes(config);
        for (BrokerFacts broker : brokers) {
            // The reader looks at the store on this machine, and the broker's store may be elsewhere.
            boolean byOldKey = withAgent
                    && broker.fileSizes().size() == 1
                    && BrokerConf.usesOldFileSizeKey(config, broker.fileSizes().first());
            if (!byOldKey
                    && !broker.fileSizes().isEmpty()
                    && !broker.fileSizes().equals(sizes(size))) {
                String oldKey = value("mapedFileSizeCommitLog").isEmpty()
                        ? ""
                        : "; mapedFileSizeCommitLog, as the key is called up to 4.3, is ignored";
                findings.add(Finding.stop(
                        about,
                        "the file sets the commit log file size to " + size + " bytes, but the files of "
                                + broker.name() + " have " + broker.fileSizes().last() + ": the broker would not start"
                                + oldKey,
                        "set mappedFileSizeCommitLog=" + broker.fileSizes().last()));
                return;
            }
        }
    }

    private void names(List<BrokerFacts> brokers) {
        for (String key : List.of("brokerName", "brokerClusterName")) {
            for (BrokerFacts broker : brokers) {
                String before = broker.value(key);
                if (!before.isEmpty() && !before.equals(value(key))) {
                    findings.add(Finding.stop(
                            about,
                            key + " is \"" + value(key) + "\", but was \"" + before + "\" on " + broker.name()
                                    + ": clients would see another group",
                            "set " + key + "=" + before));
                    break;
                }
            }
        }
    }

    /** It does no harm to leave them in, but who reads the file would be misled. */
    private void withoutMeaning() {
        noLongerNeeded(
                "the controllers assign ids and roles, and announce the master's address",
                "brokerId",
                "brokerRole",
                "haMasterAddress");
        noLongerNeeded("only DLedger mode uses these keys", "dLegerGroup", "dLegerPeers", "dLegerSelfId");
    }

    private void noLongerNeeded(String why, String... keys) {
        String set = Stream.of(keys).filter(key -> !value(key).isEmpty()).collect(Collectors.joining(", "));
        if (!set.isEmpty()) {
            findings.add(Finding.ok(about, "no longer needed: " + set + "; " + why));
        }
    }
}
