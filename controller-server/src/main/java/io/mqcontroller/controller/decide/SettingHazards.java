package io.mqcontroller.controller.decide;

import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerSettings;
import io.mqcontroller.controller.state.Replica;
import io.mqcontroller.controller.state.SettingsScope;
import io.mqcontroller.proto.controller.AgentStatus;
import io.mqcontroller.proto.controller.CentralSetting;
import io.mqcontroller.proto.controller.DurabilitySettings;
import io.mqcontroller.shared.broker.ClientSettings;
import io.mqcontroller.shared.net.NameServerList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Says how a change of central settings can lose messages or stop writes. The controllers do not know the brokers' files, so a removal
 * that lets a file decide again counts as a change to the weakest value.
 */
@NullMarked
final class SettingHazards {
    private static final int MAX_TEXTS = 20;
    private static final int MAX_NAMED_GROUPS = 3;
    private static final String RETENTION = "fileReservedTime";
    private static final String DELAYS = "messageDelayLevel";
    private static final String NAME_SERVERS = "namesrvAddr";
    private static final Set<String> REPLICA_COUNTS = Set.of("minInSyncReplicas", "inSyncReplicas");
    private static final String UNREPLICATED = "a failover can lose or repeat messages";
    private static final String FORCED =
            "forced cleaning, if it is on, deletes messages on a disk that is fuller than that";
    private static final String SKIPS = "the broker skips messages that it fails to deliver";

    /** Describes a key with some values that are harmful, whatever the broker has now. */
    private record Switch(String key, Predicate<String> harmful, String harm) {
        Switch(String key, String harmful, String harm) {
            this(key, harmful::equals, harm);
        }
    }

    /** Describes a key of which a lower value is weaker than the one that the agents report. */
    private record Level(String key, int lowest, ToIntFunction<DurabilitySettings> reported, String harm) {
        static Level ofClients(String key, String harm) {
            return new Level(key, 0, agent -> levelOf(new ClientSettings(agent.getClientSettingsMap()).get(key)), harm);
        }
    }

    private static final List<Switch> SWITCHES = List.of(
            new Switch("allAckInSyncStateSet", "false", "a failover can lose acknowledged messages"),
            new Switch("flushDiskType", "ASYNC_FLUSH", "a power cut can lose acknowledged messages"),
            new Switch("cleanFileForciblyEnable", "true", "a nearly full disk deletes messages before they expire"),
            new Switch("masterLeaseMode", "available", "two masters can accept writes, and one loses its messages"),
            new Switch("failUnconfirmedSends", "false", "producers can take an unconfirmed send for a stored one"),
            new Switch("enableAutoInSyncReplicas", "true", "fewer replicas than inSyncReplicas can confirm a message"),
            new Switch("checkCRCOnRecover", "false", "a start does not detect corrupt messages"),
            new Switch("timerSkipUnknownError", "true", SKIPS),
            new Switch("skipWhenCKRePutReachMaxTimes", "true", SKIPS),
            new Switch("enableBuildConsumeQueueConcurrently", "true", UNREPLICATED),
            new Switch("popConsumerKVServiceEnable", "true", UNREPLICATED),
            new Switch("readUnCommitted", "true", UNREPLICATED),
            new Switch("rocksdbCQDoubleWriteEnable", "true", UNREPLICATED),
            new Switch("rocksdbCQSelectiveDoubleWriteEnable", "true", UNREPLICATED),
            new Switch("syncFromLastFile", "true", UNREPLICATED),
            new Switch("timerRocksDBEnable", "true", UNREPLICATED),
            new Switch("transRocksDBEnable", "true", UNREPLICATED),
            new Switch("transWriteOriginTransHalfEnable", "false", UNREPLICATED),
            new Switch("diskSpaceCleanForciblyRatio", value -> levelOf(value) < 85, FORCED),
            new Switch(
                    "diskSpaceWarningLevelRatio",
                    value -> levelOf(value) < 90,
                    "sends fail while a disk is fuller than that"),
            new Switch("rejectTransactionMessage", "true", "transactional sends fail"),
            new Switch("timerStopEnqueue", "true", "new timed messages are not delivered"),
            new Switch("brokerPermission", value -> !value.matches("[67]"), "the brokers reject sends or reads"),
            new Switch("startAcceptSendRequestTimeStamp", value -> !value.equals("0"), "sends fail until that time"));

    private static final List<Level> LEVELS = List.of(
            new Level(
                    RETENTION,
                    0,
                    DurabilitySettings::getFileReservedHours,
                    "older messages are deleted, also unconsumed ones"),
            new Level(
                    "minInSyncReplicas",
                    1,
                    DurabilitySettings::getMinInSyncReplicas,
                    "fewer replicas may hold an acknowledged message"),
            new Level(
                    "inSyncReplicas",
                    1,
                    DurabilitySettings::getInSyncReplicas,
                    "without all-ack, fewer replicas confirm a message"),
            Level.ofClients("maxMessageSize", "sends of larger messages fail"),
            Level.ofClients(DELAYS, "messages that wait at a removed level are never delivered"),
            Level.ofClients("transactionCheckMax", "unresolved transactions are discarded sooner"));

    private final BrokerSettings before;
    private final BrokerSettings after;
    private final List<Switch> switches;
    private final List<Level> levels;

    /** The groups of each text. A text about the whole scope has none. */
    private final Map<String, SequencedSet<String>> found = new LinkedHashMap<>();

    SettingHazards(BrokerSettings before, BrokerSettings after, Set<String> keys) {
        this.before = before;
        this.after = after;
        switches = SWITCHES.stream().filter(rule -> keys.contains(rule.key())).toList();
        levels = LEVELS.stream().filter(rule -> keys.contains(rule.key())).toList();
    }

    /** Finds what holds for every broker of the scope, including those that will be added. */
    void checkValues(SettingsScope scope) {
        if (value(before, scope, NAME_SERVERS).isPresent()
                && value(after, scope, NAME_SERVERS).isEmpty()) {
            groupsOf(
                    "each broker.conf decides namesrvAddr again; if it lists only former name servers, clients find no route");
        }
        for (Switch rule : switches) {
            Optional<String> old = value(before, scope, rule.key());
            Optional<String> now = value(after, scope, rule.key());
            if (now.isPresent() && !now.equals(old) && rule.harmful().test(now.get())) {
                groupsOf("with " + rule.key() + " = " + now.get() + ", " + rule.harm());
            } else if (now.isEmpty() && old.filter(rule.harmful().negate()).isPresent()) {
                groupsOf(exposesFile(rule.key(), rule.harm()));
            }
        }
        for (Level rule : levels) {
            Optional<Integer> old = value(before, scope, rule.key()).map(SettingHazards::levelOf);
            Optional<Integer> now = value(after, scope, rule.key()).map(SettingHazards::levelOf);
            if (old.isPresent() && now.orElse(rule.lowest()) < old.get()) {
                groupsOf(now.map(lower -> falls(rule, old.get(), lower)).orElse(exposesFile(rule.key(), rule.harm())));
            }
        }
    }

    /** Finds what depends on the present values and replicas of one group. */
    void checkGroup(BrokerGroup group, List<AgentStatus> agents) {
        SettingsScope scope = SettingsScope.of(group.key());
        Optional<String> nameServers = value(after, scope, NAME_SERVERS);
        if (nameServers.isPresent()
                && !nameServers.equals(value(before, scope, NAME_SERVERS))
                && agents.stream().anyMatch(agent -> leavesAll(agent, NameServerList.parse(nameServers.get())))) {
            add("namesrvAddr keeps none of the working name servers, so clients that ask those find no route", group);
        }
        for (Level rule : levels) {
            Optional<String> old = value(before, scope, rule.key());
            Optional<String> now = value(after, scope, rule.key());
            if (now.isEmpty()
                    || now.equals(old)
                    || group.replicas().values().stream().noneMatch(Replica::agent)) {
                continue;
            }
            int wanted = levelOf(now.get());
            OptionalInt highest = agents.stream()
                    .filter(AgentStatus::hasDurability)
                    .map(AgentStatus::getDurability)
                    .mapToInt(rule.reported())
                    .max();
            if (highest.isPresent() && wanted < highest.getAsInt()) {
                add(falls(rule, highest.getAsInt(), wanted), group);
            } else if (highest.isEmpty() && old.isEmpty()) {
                add(
                        "no replica has reported its " + rule.key() + "; if it is above " + wanted + ", " + rule.harm(),
                        group);
            }
            if (REPLICA_COUNTS.contains(rule.key())) {
                checkEnoughReplicas(rule.key(), wanted, group);
            } else if (rule.key().equals(RETENTION)
                    && old.isEmpty()
                    && agents.stream().anyMatch(agent -> agent.getHealth().hasRetentionHold())) {
                add(
                        "a replica keeps expired files now, and with an explicit fileReservedTime it no longer keeps them for consumers",
                        group);
            }
        }
    }

    /** The group has an agent whose settings are newer than the controllers'. */
    void replacesUnrecorded(BrokerGroup group) {
        add(
                "some brokers hold settings that the controllers have lost, and this change discards them;"
                        + " \"mqbroker -p\" lists them, so that you can set them again in the same change",
                group);
    }

    private void checkEnoughReplicas(String key, int wanted, BrokerGroup group) {
        int inSync = Math.max(1, group.syncStateSet().members().size());
        if (wanted > inSync) {
            add(
                    key + " = " + wanted + " exceeds the number of replicas in sync, which is " + inSync
                            + ", so sends fail" + (key.equals("inSyncReplicas") ? " without all-ack" : ""),
                    group);
        }
    }

    /** A broker that reaches no name server has no route to lose. */
    private static boolean leavesAll(AgentStatus agent, List<String> nameServers) {
        Set<String> working = new HashSet<>(agent.getDurability().getNameServersList());
        agent.getHealth().getFailedChecksList().forEach(failed -> working.remove(failed.getAddress()));
        return !working.isEmpty() && Collections.disjoint(working, nameServers);
    }

    /** The number that a value is, or else the number of its words, which for {@code messageDelayLevel} are the levels. */
    private static int levelOf(String value) {
        return value.matches("\\d{1,10}")
                ? Math.clamp(Long.parseLong(value), 0, Integer.MAX_VALUE)
                : value.split(" ", -1).length;
    }

    private static String falls(Level rule, int from, int to) {
        return (rule.key().equals(DELAYS) ? "the number of delay levels" : rule.key()) + " falls from " + from + " to "
                + to + ", so " + rule.harm();
    }

    private static String exposesFile(String key, String harm) {
        return "each broker.conf decides " + key + " again; with a weaker value there, " + harm;
    }

    private static Optional<String> value(BrokerSettings settings, SettingsScope scope, String key) {
        return settings.effective(scope, key).map(CentralSetting::getValue);
    }

    private void add(String text, BrokerGroup group) {
        groupsOf(text).add(group.key().brokerName());
    }

    private SequencedSet<String> groupsOf(String text) {
        return found.computeIfAbsent(text, _ -> new LinkedHashSet<>());
    }

    List<String> texts() {
        List<String> texts = new ArrayList<>();
        found.forEach((text, groups) -> {
            int more = groups.size() - MAX_NAMED_GROUPS;
            texts.add(
                    groups.isEmpty()
                            ? text
                            : groups.stream()
                                    .limit(MAX_NAMED_GROUPS)
                                    .collect(Collectors.joining(
                                            ", ", text + " (", more > 0 ? " and " + more + " more)" : ")")));
        });
        return texts.subList(0, Math.min(texts.size(), MAX_TEXTS));
    }
}
