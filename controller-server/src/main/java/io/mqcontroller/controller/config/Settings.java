package io.mqcontroller.controller.config;

import static io.mqcontroller.shared.config.Setting.Scope.LOCAL;
import static io.mqcontroller.shared.config.Setting.Scope.SAME_ON_ALL;
import static io.mqcontroller.shared.config.Setting.Trait.CHANGEABLE;
import static io.mqcontroller.shared.config.Setting.Trait.REQUIRED;

import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.raft.transport.HostPort;
import io.mqcontroller.shared.config.Setting;
import io.mqcontroller.shared.config.SettingTable;
import io.mqcontroller.shared.config.Spelling;
import io.mqcontroller.shared.config.ValueType;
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
public final class Settings {

    private static final SettingTable KEYS = new SettingTable();
    public static final Setting<String> GROUP = KEYS.add(
            "controllerDLegerGroup",
            ValueType.text("1 to 128 letters, digits, dots, dashes and underscores", "[A-Za-z0-9._-]{1,128}"),
            "",
            SAME_ON_ALL,
            "Name of the controller cluster. Members and stores of another cluster are rejected.",
            REQUIRED);
    public static final Setting<String> TOKEN = KEYS.add(
            "controllerClusterToken",
            ValueType.text("1 to 64 letters, digits, dots, dashes and underscores", "[A-Za-z0-9._-]{1,64}"),
            "",
            SAME_ON_ALL,
            "Tells a restored cluster from its predecessor of the same name. Set a new one for each restore."
                    + " Members and stores with another token are rejected.");
    public static final Setting<SortedMap<NodeId, HostPort>> PEERS = KEYS.add(
            "controllerDLegerPeers",
            ControllerTypes.peers(),
            "",
            LOCAL,
            "Initial members of the cluster, the same on all controllers. Controllers, brokers and mqadmin"
                    + " all use this port.",
            REQUIRED);
    public static final Setting<String> INITIAL_STATE = KEYS.add(
            "controllerInitialClusterState",
            ValueType.text("new or existing", "new|existing"),
            "new",
            LOCAL,
            "How a controller with an empty store starts. new: as an initial member. existing: it waits to be"
                    + " added to a running cluster.");
    public static final Setting<String> SELF = KEYS.add(
            "controllerDLegerSelfId",
            ValueType.text("the id of one of controllerDLegerPeers", "[^-;\\s]{1,64}"),
            "",
            LOCAL,
            "This controller's id in controllerDLegerPeers.",
            REQUIRED);
    public static final Setting<Path> STORE = KEYS.add(
            "controllerStorePath",
            ValueType.path("a directory"),
            "${user.home}/DLedgerController",
            LOCAL,
            "Directory for the Raft log, snapshots and runtime changes. Never delete it while the"
                    + " cluster is in use.");
    public static final Setting<Boolean> UNCLEAN = KEYS.add(
            "enableElectUncleanMaster",
            ValueType.flag(),
            "false",
            SAME_ON_ALL,
            "Whether a replica outside the SyncStateSet may become master when no member is left. Acknowledged"
                    + " messages may be lost.",
            CHANGEABLE);
    public static final Setting<Boolean> NOTIFY = KEYS.add(
            "notifyBrokerRoleChanged",
            ValueType.flag(),
            "true",
            SAME_ON_ALL,
            "Whether to notify brokers of a role change immediately. Otherwise they learn of it when they"
                    + " poll, every 5 s.",
            CHANGEABLE);
    public static final Setting<SortedMap<NodeId, HostPort>> ADVERTISED = KEYS.add(
            "controllerAdvertisedPeers",
            ControllerTypes.peers(),
            "",
            LOCAL,
            "Addresses at which brokers and mqadmin reach the controllers, the same on all controllers. Default:"
                    + " controllerDLegerPeers.");
    public static final Setting<SortedMap<String, String>> ZONES = KEYS.add(
            "controllerZones",
            ControllerTypes.zones(),
            "",
            SAME_ON_ALL,
            "The zone of each controller. It is used only to report whether groups survive a lost zone.",
            CHANGEABLE);
    public static final Setting<String> BIND = KEYS.add(
            "bindAddress",
            ValueType.text("an address of this machine", "\\S{1,255}"),
            "0.0.0.0",
            LOCAL,
            "Address to listen on.");
    public static final Setting<Long> IDLE_TIMEOUT_MS = KEYS.add(
            "serverChannelMaxIdleTimeSeconds",
            ValueType.secondsAsMs(5, 86_400),
            "120",
            LOCAL,
            "Time after which an idle connection is closed.");
    public static final Setting<Integer> MAX_CONNECTIONS = KEYS.add(
            "maxConnections",
            ValueType.number(16, 1_000_000, "connections").map(Math::toIntExact),
            "20000",
            LOCAL,
            "Maximum number of concurrent broker and tool connections. Connections between"
                    + " controllers do not count.");
    public static final Setting<String> HTTP_HOST = KEYS.add(
            "httpListenHost",
            ValueType.text("an address of this machine", "\\S{1,255}"),
            "",
            LOCAL,
            "Address to listen on for HTTP. Default: bindAddress.");
    public static final Setting<Integer> HTTP_PORT = KEYS.add(
            "httpListenPort",
            ValueType.number(0, 65_535, "").map(Math::toIntExact),
            "9880",
            LOCAL,
            "Port for /metrics, /livez, /readyz, /healthz and the console. 0 disables HTTP.");
    public static final Setting<Boolean> CONSOLE = KEYS.add(
            "enableConsole", ValueType.flag(), "true", LOCAL, "Whether to serve the console at / on the HTTP port.");
    public static final Setting<Path> CONSOLE_PASSWORD = KEYS.add(
            "consolePasswordFile",
            ValueType.path("a file"),
            "",
            LOCAL,
            "File with the output of bin/mqcontroller --hash-password. The password permits the console's actions,"
                    + " such as switchovers and drains.");
    public static final Setting<TlsSettings.Mode> HTTP_TLS = KEYS.add(
            "httpTlsMode",
            ValueType.oneOf(TlsSettings.Mode.class),
            "permissive",
            LOCAL,
            "permissive: the HTTP port also accepts TLS. enforcing: it redirects to https, except for /livez,"
                    + " /readyz and /healthz.");
    public static final Setting<List<String>> HTTP_FREE = KEYS.add(
            "httpPathsWithoutLogin",
            ValueType.words(),
            "/livez;/readyz;/healthz;/metrics",
            LOCAL,
            "HTTP paths that need neither credentials nor a trusted host.");
    public static final Setting<Boolean> METRICS_PER_BROKER = KEYS.add(
            "metricsPerBroker",
            ValueType.flag(),
            "false",
            LOCAL,
            "Whether /metrics also has the mqcontroller_slave_* metrics for each slave of all groups, up to"
                    + " three series each.");
    public static final Setting<Boolean> METRICS_APACHE_NAMES = KEYS.add(
            "metricsApacheNames",
            ValueType.flag(),
            "false",
            LOCAL,
            "Whether /metrics also exports the metrics of RocketMQ's controller under their names. These and the"
                    + " rocketmq_* metrics then cover all groups, instead of 500.");
    public static final Setting<Long> ELECTION_TIMEOUT = KEYS.add(
            "raftElectionTimeoutMs",
            ValueType.number(50, 60_000, "ms"),
            "1000",
            SAME_ON_ALL,
            "Time without a message from the leader after which a follower starts an election, plus a random"
                    + " delay of up to the same length.");
    public static final Setting<Long> HEARTBEAT_INTERVAL = KEYS.add(
            "raftHeartbeatIntervalMs",
            ValueType.number(5, 20_000, "ms"),
            "",
            SAME_ON_ALL,
            "Interval between the heartbeats of an idle leader, at most a third of raftElectionTimeoutMs."
                    + " Default: a tenth of it.");
    public static final Setting<Long> SNAPSHOT_ENTRIES = KEYS.add(
            "raftSnapshotThresholdEntries",
            ValueType.number(100, 10_000_000, "entries"),
            "50000",
            LOCAL,
            "Number of applied entries after which a snapshot is taken and the Raft log is compacted.");
    public static final Setting<Long> DISK_RESERVE_BYTES = KEYS.add(
            "diskReserveMegabytes",
            ValueType.number(0, 65_536, "MB").map(megabytes -> megabytes << 20),
            "64",
            LOCAL,
            "Size of the file in controllerStorePath that reserves space for when the disk is full.");
    public static final Setting<Long> LOSS_GRACE = KEYS.add(
            "brokerConnectionLossGraceMs",
            ValueType.number(0, 60_000, "ms"),
            "50",
            SAME_ON_ALL,
            "Time after its last connection closes until a broker is considered dead, unless it reconnects.");
    public static final Setting<Long> MASTER_LEASE = KEYS.add(
            "masterLeaseMillis",
            ValueType.number(500, 60_000, "ms"),
            "2000",
            SAME_ON_ALL,
            "How long a master with the agent may accept writes without a lease renewal. With asynchronous"
                    + " replication, a failover may have to wait until the lease expires.");
    public static final Setting<Long> PREFERRED_MASTER_HOLD = KEYS.add(
            "preferredMasterHoldMillis",
            ValueType.number(0, 86_400_000, "ms"),
            "0",
            SAME_ON_ALL,
            "How long a replica with a lower brokerElectionPriority must stay eligible before the master"
                    + " switches over to it. 0 disables this.");
    public static final Setting<Long> FIRST_ELECTION_WAIT_MS = KEYS.add(
            "firstElectionWaitSeconds",
            ValueType.secondsAsMs(0, 86_400),
            "30",
            SAME_ON_ALL,
            "How long a group's first election waits while only one replica has messages from before"
                    + " controller mode. While this key is unset, former slaves wait for their old master without a limit.");
    public static final Setting<Long> RESTART_ELECTION_WAIT_MS = KEYS.add(
            "restartElectionWaitSeconds",
            ValueType.secondsAsMs(0, 86_400),
            "20",
            SAME_ON_ALL,
            "How long an election waits for the rest of the SyncStateSet when all restarted members may have"
                    + " lost unflushed messages.");
    public static final Setting<Long> MAX_FLAPPING_BACKOFF_MS = KEYS.add(
            "flappingBackoffMaxSeconds",
            ValueType.secondsAsMs(0, 300),
            "16",
            SAME_ON_ALL,
            "The longest extra wait for a late master after repeated elections in its group; 0: none.");
    public static final Setting<List<String>> ONE_REPLICA = KEYS.add(
            "groupsWithOneReplica",
            ValueType.words(),
            "",
            LOCAL,
            "Groups (name or cluster/name) that are meant to have one replica, and raise no alert for it. mqctl"
                    + " group expect changes this key.",
            CHANGEABLE);
    static final Setting<HostList> TRUSTED_HOSTS = KEYS.add(
            "trustedHosts",
            HostList.TYPE,
            "",
            LOCAL,
            "Hosts that may operate the cluster without credentials, beside the controllers' own, while"
                    + " authenticationEnabled is unset.",
            CHANGEABLE);
    public static final Setting<List<String>> BLACK_LIST =
            KEYS.add("configBlackList", ValueType.names(), "", LOCAL, "Keys that must not be changed at run time.");
    public static final Setting<String> LOG_FORMAT = KEYS.add(
            "logFormat",
            ValueType.text("text or json", "text|json"),
            "text",
            LOCAL,
            "Format of the log lines on stdout.");

    static final List<Setting<?>> ALL = Stream.of(
                    KEYS.all(),
                    List.<Setting<?>>of(SecuritySettings.TLS_FILE),
                    SecuritySettings.TLS,
                    SecuritySettings.ACCESS)
            .flatMap(List::stream)
            .toList();

    private static final Map<String, Setting<?>> BY_NAME = byName();

    private Settings() {}

    /** The key of that name; {@code DLedger} is understood where RocketMQ writes {@code DLeger}. */
    public static Optional<Setting<?>> named(String name) {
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
        return Spelling.nearest(unknown, BY_NAME.keySet()).orElseThrow();
    }

    /**
     * The key that an unknown name is probably meant to be: few letters differ, or words of it are left out, as in
     * {@code httpPort}. Empty: it looks like none.
     */
    static Optional<String> similar(String unknown) {
        Optional<String> misspelt = Spelling.similar(unknown, BY_NAME.keySet());
        if (misspelt.isPresent()) {
            return misspelt;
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
