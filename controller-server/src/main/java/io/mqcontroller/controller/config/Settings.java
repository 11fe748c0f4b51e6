package io.mqcontroller.controller.config;

import static io.mqcontroller.controller.config.Setting.changeable;
import static io.mqcontroller.controller.config.Setting.fixed;
import static io.mqcontroller.controller.config.Setting.required;

import io.mqcontroller.proto.config.EditDistance;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.raft.transport.HostPort;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** All configuration keys. Names and defaults are RocketMQ's where RocketMQ has the key. */
final class Settings {
    static final Setting<String> GROUP = required(
            "controllerDLegerGroup",
            ValueType.text("1 to 128 letters, digits, dots, dashes and underscores", "[A-Za-z0-9._-]{1,128}"),
            "Name of the controller cluster, the same on all controllers. Members and stores of another"
                    + " cluster are rejected.");
    static final Setting<String> TOKEN = fixed(
            "controllerClusterToken",
            ValueType.text("1 to 64 letters, digits, dots, dashes and underscores", "[A-Za-z0-9._-]{1,64}"),
            "",
            "Tells a restored cluster from its predecessor of the same name. Set a new one for each restore,"
                    + " the same on all controllers. Members and stores with another token are rejected.");
    static final Setting<SortedMap<NodeId, HostPort>> PEERS = required(
            "controllerDLegerPeers",
            ValueType.peers(),
            "Initial members of the cluster, the same on all controllers. Controllers, brokers and mqadmin"
                    + " all use this port.");
    static final Setting<String> INITIAL_STATE = fixed(
            "controllerInitialClusterState",
            ValueType.text("new or existing", "new|existing"),
            "new",
            "How a controller with an empty store starts. new: as an initial member. existing: it waits to be"
                    + " added to a running cluster.");
    static final Setting<String> SELF = required(
            "controllerDLegerSelfId",
            ValueType.text("the id of one of controllerDLegerPeers", "[^-;\\s]{1,64}"),
            "This controller's id in controllerDLegerPeers.");
    static final Setting<Path> STORE = fixed(
            "controllerStorePath",
            ValueType.path("a directory"),
            "${user.home}/DLedgerController",
            "Directory for the Raft log, snapshots and runtime changes. Never delete it while the"
                    + " cluster is in use.");
    static final Setting<Boolean> UNCLEAN = changeable(
            "enableElectUncleanMaster",
            ValueType.flag(),
            "false",
            "Whether a replica outside the SyncStateSet may become master when no member is left. Acknowledged"
                    + " messages may be lost.");
    static final Setting<Boolean> NOTIFY = changeable(
            "notifyBrokerRoleChanged",
            ValueType.flag(),
            "true",
            "Whether to notify brokers of a role change immediately. Otherwise they learn of it when they"
                    + " poll, every 5 s.");
    static final Setting<SortedMap<NodeId, HostPort>> ADVERTISED = fixed(
            "controllerAdvertisedPeers",
            ValueType.peers(),
            "",
            "Addresses at which brokers and mqadmin reach the controllers, the same on all controllers. Default:"
                    + " controllerDLegerPeers.");
    static final Setting<SortedMap<String, String>> ZONES = fixed(
            "controllerZones",
            ValueType.zones(),
            "",
            "The zone of each controller, the same on all controllers."
                    + " It is used only to report whether groups survive a lost zone.");
    static final Setting<String> BIND = fixed(
            "bindAddress",
            ValueType.text("an address of this machine", "\\S{1,255}"),
            "0.0.0.0",
            "Address to listen on.");
    static final Setting<Long> IDLE_SECONDS = fixed(
            "serverChannelMaxIdleTimeSeconds",
            ValueType.number(5, 86_400, "s"),
            "120",
            "Time after which an idle connection is closed.");
    static final Setting<Long> MAX_CONNECTIONS = fixed(
            "maxConnections",
            ValueType.number(16, 1_000_000, "connections"),
            "20000",
            "Maximum number of concurrent broker and tool connections. Connections between"
                    + " controllers do not count.");
    static final Setting<String> HTTP_HOST = fixed(
            "httpListenHost",
            ValueType.text("an address of this machine", "\\S{1,255}"),
            "",
            "Address to listen on for HTTP. Default: bindAddress.");
    static final Setting<Long> HTTP_PORT = fixed(
            "httpListenPort",
            ValueType.number(0, 65_535, ""),
            "9880",
            "Port for /metrics, /livez, /readyz, /healthz and the console. 0 disables HTTP.");
    static final Setting<Boolean> CONSOLE =
            fixed("enableConsole", ValueType.flag(), "true", "Whether to serve the console at / on the HTTP port.");
    static final Setting<Path> CONSOLE_PASSWORD = fixed(
            "consolePasswordFile",
            ValueType.path("a file"),
            "",
            "File with the output of bin/mqcontroller --hash-password. The password permits switchovers, drains"
                    + " and elections in the console.");
    static final Setting<TlsSettings.Mode> HTTP_TLS = fixed(
            "httpTlsMode",
            ValueType.oneOf(TlsSettings.Mode.class),
            "permissive",
            "permissive: the HTTP port also accepts TLS. enforcing: it redirects to https, except for /livez,"
                    + " /readyz and /healthz.");
    static final Setting<List<String>> HTTP_FREE = fixed(
            "httpPathsWithoutLogin",
            ValueType.words(),
            "/livez;/readyz;/healthz;/metrics",
            "HTTP paths that need no authentication when authenticationEnabled is set.");
    static final Setting<Boolean> METRICS_PER_BROKER = fixed(
            "metricsPerBroker",
            ValueType.flag(),
            "false",
            "Whether /metrics reports the lag of each slave (up to three series each) in addition to"
                    + " totals and maximums.");
    static final Setting<Boolean> METRICS_APACHE_NAMES = fixed(
            "metricsApacheNames",
            ValueType.flag(),
            "false",
            "Whether /metrics also exports the metrics of RocketMQ's controller under their names, with series"
                    + " for each group and slave.");
    static final Setting<Long> ELECTION_TIMEOUT = fixed(
            "raftElectionTimeoutMs",
            ValueType.number(50, 60_000, "ms"),
            "1000",
            "Time without a message from the leader after which a follower starts an election, plus a random"
                    + " delay of up to the same length.");
    static final Setting<Long> HEARTBEAT_INTERVAL = fixed(
            "raftHeartbeatIntervalMs",
            ValueType.number(5, 20_000, "ms"),
            "",
            "Interval between the heartbeats of an idle leader, at most a third of raftElectionTimeoutMs."
                    + " Default: a tenth of it.");
    static final Setting<Long> SNAPSHOT_ENTRIES = fixed(
            "raftSnapshotThresholdEntries",
            ValueType.number(100, 10_000_000, "entries"),
            "50000",
            "Number of applied entries after which a snapshot is taken and the Raft log is compacted.");
    static final Setting<Long> DISK_RESERVE = fixed(
            "diskReserveMegabytes",
            ValueType.number(0, 65_536, "MB"),
            "64",
            "Size of the file in controllerStorePath that reserves space for when the disk is full.");
    static final Setting<Long> LOSS_GRACE = fixed(
            "brokerConnectionLossGraceMs",
            ValueType.number(0, 60_000, "ms"),
            "50",
            "Time after its last connection closes until a broker is considered dead, unless it reconnects.");
    static final Setting<Long> MASTER_LEASE = fixed(
            "masterLeaseMillis",
            ValueType.number(500, 60_000, "ms"),
            "2000",
            "How long a master with the agent may accept writes without a lease renewal. No other master is"
                    + " elected before the lease expires.");
    static final Setting<Long> PREFERRED_MASTER_HOLD = fixed(
            "preferredMasterHoldMillis",
            ValueType.number(0, 86_400_000, "ms"),
            "0",
            "How long a replica with a lower brokerElectionPriority must stay eligible before the master"
                    + " switches over to it. 0 disables this.");
    static final Setting<Long> FIRST_ELECTION_WAIT = fixed(
            "firstElectionWaitSeconds",
            ValueType.number(0, 86_400, "s"),
            "30",
            "How long a group's first election waits while only one replica has messages from before"
                    + " controller mode.");
    static final Setting<Long> RESTART_ELECTION_WAIT = fixed(
            "restartElectionWaitSeconds",
            ValueType.number(0, 86_400, "s"),
            "20",
            "How long an election waits for the rest of the SyncStateSet when all restarted members may have"
                    + " lost unflushed messages.");
    static final Setting<Long> FLAPPING_BACKOFF = fixed(
            "flappingBackoffMaxSeconds",
            ValueType.number(0, 300, "s"),
            "16",
            "The longest extra wait for a late master after repeated elections in its group; 0: none.");
    static final Setting<List<String>> ONE_REPLICA = changeable(
            "groupsWithOneReplica",
            ValueType.words(),
            "",
            "Groups (name or cluster/name) that are meant to have one replica, and raise no alert for it. mqctl"
                    + " group expect changes this key.");
    static final Setting<List<String>> BLACK_LIST =
            fixed("configBlackList", ValueType.names(), "", "Keys that must not be changed at run time.");
    static final Setting<String> LOG_FORMAT = fixed(
            "logFormat", ValueType.text("text or json", "text|json"), "text", "Format of the log lines on stdout.");

    private static final List<Setting<?>> OF_THE_CONTROLLER = List.of(
            GROUP,
            TOKEN,
            PEERS,
            SELF,
            INITIAL_STATE,
            STORE,
            UNCLEAN,
            NOTIFY,
            ADVERTISED,
            ZONES,
            BIND,
            IDLE_SECONDS,
            MAX_CONNECTIONS,
            HTTP_HOST,
            HTTP_PORT,
            CONSOLE,
            CONSOLE_PASSWORD,
            HTTP_TLS,
            HTTP_FREE,
            METRICS_PER_BROKER,
            METRICS_APACHE_NAMES,
            ELECTION_TIMEOUT,
            HEARTBEAT_INTERVAL,
            SNAPSHOT_ENTRIES,
            DISK_RESERVE,
            LOSS_GRACE,
            MASTER_LEASE,
            PREFERRED_MASTER_HOLD,
            FIRST_ELECTION_WAIT,
            RESTART_ELECTION_WAIT,
            FLAPPING_BACKOFF,
            ONE_REPLICA,
            BLACK_LIST,
            LOG_FORMAT);

    static final List<Setting<?>> ALL = Stream.of(
                    OF_THE_CONTROLLER,
                    List.<Setting<?>>of(SecuritySettings.TLS_FILE),
                    SecuritySettings.TLS,
                    SecuritySettings.ACCESS)
            .flatMap(List::stream)
            .toList();

    /** Keys by which the leader decides: all controllers should have the same values. */
    static final List<Setting<?>> ALIKE_ON_ALL = List.of(
            UNCLEAN,
            NOTIFY,
            ELECTION_TIMEOUT,
            HEARTBEAT_INTERVAL,
            LOSS_GRACE,
            MASTER_LEASE,
            PREFERRED_MASTER_HOLD,
            FIRST_ELECTION_WAIT,
            RESTART_ELECTION_WAIT);

    private static final Map<String, Setting<?>> BY_NAME = byName();

    private Settings() {}

    /** The key of that name; {@code DLedger} is understood where RocketMQ writes {@code DLeger}. */
    static Optional<Setting<?>> named(String name) {
        return Optional.ofNullable(BY_NAME.get(name.replace("DLedger", "DLeger")));
    }

    /** The key of that name whatever the case of its letters, and with underscores for dots: environments and people change them. */
    static Optional<Setting<?>> namedInAnyCase(String name) {
        return BY_NAME.values().stream()
                .filter(setting -> setting.name().equalsIgnoreCase(name)
                        || setting.name().replace("DLeger", "DLedger").equalsIgnoreCase(name)
                        || setting.name().replace('.', '_').equalsIgnoreCase(name))
                .findFirst();
    }

    /** The most similar name of a key, for messages about misspelt ones. */
    static String nearest(String unknown) {
        String best = "";
        int bestDistance = Integer.MAX_VALUE;
        for (String candidate : BY_NAME.keySet()) {
            int distance = EditDistance.between(unknown.toLowerCase(Locale.ROOT), candidate.toLowerCase(Locale.ROOT));
            if (distance < bestDistance) {
                bestDistance = distance;
                best = candidate;
            }
        }
        return best;
    }

    /**
     * The key that an unknown name is probably meant to be: few letters differ, or words of it are left out, as in
     * {@code httpPort}. Empty: it looks like none.
     */
    static Optional<String> similar(String unknown) {
        String nearest = nearest(unknown);
        int differing = EditDistance.between(unknown.toLowerCase(Locale.ROOT), nearest.toLowerCase(Locale.ROOT));
        if (differing <= Math.max(1, unknown.length() / 4)) {
            return Optional.of(nearest);
        }
        List<String> words = words(unknown);
        return words.size() < 2
                ? Optional.empty()
                : BY_NAME.keySet().stream()
                        .filter(name -> words(name).containsAll(words))
                        .findFirst();
    }

    private static List<String> words(String name) {
        return Arrays.stream(name.split("(?=[A-Z])"))
                .map(word -> word.toLowerCase(Locale.ROOT))
                .toList();
    }

    private static Map<String, Setting<?>> byName() {
        SortedMap<String, Setting<?>> map = new TreeMap<>();
        for (Setting<?> setting : ALL) {
            map.put(setting.name(), setting);
        }
        return Collections.unmodifiableSortedMap(map);
    }
}
