package io.mqcontroller.agent.core;

import static io.mqcontroller.shared.config.Setting.Scope.LOCAL;
import static io.mqcontroller.shared.config.Setting.Scope.SAME_ON_ALL;
import static io.mqcontroller.shared.config.Setting.Trait.REQUIRED;

import io.mqcontroller.shared.broker.ReplicationTlsMode;
import io.mqcontroller.shared.config.Setting;
import io.mqcontroller.shared.config.SettingTable;
import io.mqcontroller.shared.config.ValueType;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Defines the keys of {@code broker.conf} that the agent reads. */
@NullMarked
public final class AgentKeys {

    public static final String IPV4 = "((25[0-5]|2[0-4]\\d|1?\\d?\\d)(\\.(?!$)|$)){4}";

    private static final SettingTable OWN = new SettingTable();
    private static final SettingTable ROCKETMQ = new SettingTable();

    public static final Setting<List<String>> CONTROLLERS = ROCKETMQ.add(
            "controllerAddr",
            new ValueType<>("host:port, separated by semicolons", AddressList::parseChecked),
            "",
            LOCAL,
            "The controllers at which the search for the leader begins. The agent learns and remembers the others.",
            REQUIRED);

    public static final Setting<Boolean> LOOK_UP_CONTROLLERS = ROCKETMQ.add(
            "fetchControllerAddrByDnsLookup",
            ValueType.flag(),
            "false",
            LOCAL,
            "Whether `controllerAddr` is one name that resolves to all controllers.");

    public static final Setting<Long> LEASE_MS = OWN.add(
            "masterLeaseMillis",
            ValueType.number(300, 60_000, "ms"),
            "2000",
            SAME_ON_ALL,
            "How long a master accepts writes without a lease renewal.");

    public static final Setting<LeaseMode> LEASE_MODE = OWN.add(
            "masterLeaseMode",
            ValueType.oneOf(LeaseMode.class),
            "safe",
            LOCAL,
            "What a master does [when its lease expires](guarantees.md#split-brain).");

    public static final Setting<Long> RELAY_SENDS_AT_STOP_MS = OWN.add(
            "relaySendsAtStopMillis",
            ValueType.number(0, 600_000, "ms"),
            "35000",
            LOCAL,
            "Maximum time for which a former master forwards sends, and a stopped or killed one all clients.");

    public static final Setting<Boolean> COMPANION = OWN.add(
            "brokerCompanion",
            ValueType.flag(),
            "true",
            LOCAL,
            "Whether to start the [companion](concepts.md#companion).");

    public static final Setting<Boolean> KILL_FROZEN_BROKER = OWN.add(
            "killFrozenBroker",
            ValueType.flag(),
            "false",
            LOCAL,
            "Whether the companion kills a hung master after the failover, [if that helps](brokers.md#a-hung-master).");

    public static final Setting<Boolean> FAIL_UNCONFIRMED_SENDS = OWN.add(
            "failUnconfirmedSends",
            ValueType.flag(),
            "true",
            LOCAL,
            "Whether an [unconfirmed send](guarantees.md#unconfirmed-sends) gets an error instead of a status such as `FLUSH_SLAVE_TIMEOUT`.");
    public static final Setting<ProducerTimeouts> PRODUCER_TIMEOUTS = OWN.add(
            "producerTimeoutMillis",
            ProducerTimeouts.TYPE,
            "",
            LOCAL,
            "How long producers wait for a send, which sets its [deadline](design/replication.md#deadlines). Default: 3000, or a longer `slaveTimeout`.");

    public static final Setting<ReplicationTlsMode> REPLICATION_TLS = OWN.add(
            "replicationTls",
            ReplicationTlsMode.TYPE,
            "permissive",
            LOCAL,
            "Whether a broker with certificates [encrypts replication](security.md#encrypted-replication).");

    public static final Setting<Boolean> RESEND_TRUNCATED = OWN.add(
            "resendTruncatedMessages",
            ValueType.flag(),
            "false",
            LOCAL,
            "Whether the broker resends [truncated messages](brokers.md#truncated-messages) automatically.");

    public static final Setting<String> ROLE_CHANGE_COMMAND = OWN.add(
            "roleChangeCommand",
            ValueType.text("a program's path, and arguments", "(?s).+"),
            "",
            LOCAL,
            "Program to run [when the role changes](brokers.md#when-the-role-changes).");

    public static final Setting<String> MASTER_ADDRESS = OWN.add(
            "masterAddress",
            ValueType.text("an IPv4 address", IPV4),
            "",
            SAME_ON_ALL,
            "[Virtual IP for the master](brokers.md#virtual-ip-for-the-master).");

    public static final Setting<String> MASTER_SERVICE = OWN.add(
            "masterService",
            ValueType.text("the name of a Kubernetes Service", "[a-z0-9][a-z0-9-]{0,62}"),
            "",
            SAME_ON_ALL,
            "[The master's Service](kubernetes.md#the-masters-service) and its EndpointSlice, in the Pod's namespace.");

    public static final Setting<String> MASTER_SERVICE_ADDRESS = OWN.add(
            "masterServiceAddress",
            ValueType.text("host:port", "[\\w.-]+:\\d+").map(AddressList::checked),
            "",
            SAME_ON_ALL,
            "Where clients reach the Service's first port. Default: its cluster IP.");

    public static final Setting<Integer> PROBE_PORT = OWN.add(
            "probeListenPort",
            ValueType.number(0, 65_535, "").map(Math::toIntExact),
            "0",
            LOCAL,
            "Port of the [HTTP probes](monitoring.md#probes-of-a-broker), on `bindAddress`. 0 disables them.");

    public static final Setting<Long> LOG_COMPARISON_BYTES_PER_SECOND = OWN.add(
            "logComparisonBytesPerSecond",
            ValueType.number(0, 1L << 40, "bytes/s"),
            "2097152",
            LOCAL,
            "Rate at which a slave checks its older commit log against the master's for corruption. 0 also disables the check of new data.");

    public static final Setting<String> ZONE = OWN.add(
            "brokerZone",
            ValueType.text("up to 64 letters, digits, dots, dashes and underscores", "[A-Za-z0-9._-]{1,64}"),
            "",
            LOCAL,
            "The machine's rack or data center. `mqctl balance` spreads masters across zones.");

    public static final Setting<Long> STRAGGLER_MS = OWN.add(
            "haStragglerMillis",
            ValueType.number(0, 600_000, "ms"),
            "400",
            LOCAL,
            "With [all-ack](concepts.md#all-ack), how long a slave may lag behind the other slaves before it is [evicted](design/replication.md#stragglers). 0 disables that.");

    public static final Setting<Long> HEARTBEAT_INTERVAL_MS = ROCKETMQ.add(
            "brokerHeartbeatInterval",
            ValueType.number(20, 20_000, "ms"),
            "",
            LOCAL,
            "Interval between heartbeats, at most a third of the lease and of the heartbeat timeout. Default: 500, or a quarter of a shorter lease.");

    public static final Setting<Long> HEARTBEAT_TIMEOUT_MS = ROCKETMQ.add(
            "controllerHeartBeatTimeoutMills",
            ValueType.number(100, 600_000, "ms"),
            "",
            LOCAL,
            "Time without a heartbeat after which the broker is considered dead. Default: `masterLeaseMillis`.");

    public static final Setting<Long> MAX_CATCH_UP_MS = ROCKETMQ.add(
            "haMaxTimeSlaveNotCatchup",
            ValueType.number(500, 600_000, "ms"),
            "15000",
            LOCAL,
            "How long a slave may lag before it leaves the SyncStateSet.");

    public static final Setting<Integer> PRIORITY = ROCKETMQ.add(
            "brokerElectionPriority",
            ValueType.number(Integer.MIN_VALUE, Integer.MAX_VALUE, "").map(Math::toIntExact),
            "2147483647",
            LOCAL,
            "Breaks ties between replicas with the same data. The lower value wins.");

    public static final Setting<Boolean> LEARNER = ROCKETMQ.add(
            "asyncLearner",
            ValueType.flag(),
            "false",
            LOCAL,
            "Whether the replica only replicates. It is never elected, and sends never wait for it.");

    public static final Setting<Long> GROUP_POLL_MS = ROCKETMQ.add(
            "syncBrokerMetadataPeriod",
            ValueType.number(100, 600_000, "ms"),
            "5000",
            LOCAL,
            "Interval between polls of the group, in addition to heartbeats.");

    public static final Setting<Long> CONTROLLERS_POLL_MS = ROCKETMQ.add(
            "syncControllerMetadataPeriod",
            ValueType.number(100, 600_000, "ms"),
            "10000",
            LOCAL,
            "Interval between polls of the controllers' addresses, which only controllers of 0.7.0 need.");

    public static final Setting<Long> SET_RETRY_MS = ROCKETMQ.add(
            "checkSyncStateSetPeriod",
            ValueType.number(50, 600_000, "ms"),
            "5000",
            LOCAL,
            "Time until a rejected change of the SyncStateSet is retried.");

    private AgentKeys() {}

    public static List<Setting<?>> all() {
        return Stream.concat(OWN.all().stream(), ROCKETMQ.all().stream()).toList();
    }

    /** The keys that RocketMQ does not have. It ignores what it does not know, so a wrong letter would go unnoticed. */
    public static List<String> ownNames() {
        return OWN.all().stream().map(Setting::name).toList();
    }
}
