package io.mqcontroller.benchmark.compare;

import io.mqcontroller.aged.AgedStore;
import io.mqcontroller.it.application.ReferenceCluster;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.controller.ControllerKind;
import io.mqcontroller.it.process.Placement;
import io.mqcontroller.it.process.ProcessLogs;
import io.mqcontroller.it.process.Product;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Holds the options that describe a cluster, and starts the cluster of a system. */
final class ClusterOptions {
    /**
     * Gives RocketMQ the agent's timeouts, and lets a new master write alone, because its slaves join late or never. Its controller
     * has no credentials, so a secured broker would drop the notice of its new role. A slave learns its master's replication port only
     * when it registers with the name servers, for which 10 s is the shortest period.
     */
    private static final Map<String, String> APACHES_BEST = Map.ofEntries(
            Map.entry("minInSyncReplicas", "1"),
            Map.entry("brokerHeartbeatInterval", "500"),
            Map.entry("controllerHeartBeatTimeoutMills", "2000"),
            Map.entry("haSendHeartbeatInterval", "500"),
            Map.entry("haMaxTimeSlaveNotCatchup", "2000"),
            Map.entry("haHousekeepingInterval", "2000"),
            Map.entry("checkSyncStateSetPeriod", "500"),
            Map.entry("syncBrokerMetadataPeriod", "1000"),
            Map.entry("registerNameServerPeriod", "10000"),
            Map.entry("authenticationWhitelist", Integer.toString(RequestCode.NOTIFY_BROKER_ROLE_CHANGED)),
            Map.entry("authorizationWhitelist", Integer.toString(RequestCode.NOTIFY_BROKER_ROLE_CHANGED)));

    @Option(
            names = "--secured",
            description = "Uses TLS, authentication and ACLs, from mqctl security init. DLedger mode stays open.")
    private boolean secured;

    @Option(
            names = "--jvm",
            paramLabel = "OPTIONS",
            description =
                    "The JVM options of brokers in controller mode, in place of the launcher's heap and collector.")
    private @Nullable String jvmOptions;

    @Option(
            names = "--config",
            paramLabel = "KEY=VALUE",
            description = "A key of the brokers' configuration; may be repeated.")
    private Map<String, String> configuration = Map.of();

    @Option(names = "--controllers", description = "Their number: ${DEFAULT-VALUE}.")
    int controllers = 3;

    @Option(names = "--logs", paramLabel = "DIRECTORY", description = "Keeps the logs of all processes there.")
    private @Nullable Path logs;

    Optional<Path> logs() {
        return Optional.ofNullable(logs);
    }

    /** What a table of results must say about the cluster. */
    String describe(ComparedSystem system) {
        return (secured && system != ComparedSystem.DLEDGER ? "; secured" : "")
                + (controllers == 3 ? "" : "; controllers: " + controllers)
                + (jvmOptions == null ? "" : "; brokers with " + jvmOptions)
                + (configuration.isEmpty() ? "" : "; with " + configuration);
    }

    /** The brokers start in {@link ReplicaGroup#prepare}. */
    ReplicaGroup dledger(Placement placement) {
        return new DledgerGroup(placement, keys(ComparedSystem.DLEDGER));
    }

    /** Describes the recommended cluster of a system in controller mode, on the launchers' JVM options. */
    TestCluster.Builder builder(ComparedSystem system) {
        TestCluster.Builder builder = ReferenceCluster.recommended()
                .explicitDurability(2)
                .controllers(controllers)
                .emptyStores()
                .launcherJvms()
                .agents(system.hasAgents() ? 3 : 0);
        Optional.ofNullable(jvmOptions).ifPresent(builder::brokerJvm);
        keys(system).forEach(builder::brokerKey);
        return system == ComparedSystem.APACHE
                ? builder.kind(ControllerKind.APACHE_DLEDGER).controllerKey("scanNotActiveBrokerInterval", "500")
                // Each run stands for an isolated fault, not for a flapping group.
                : builder.controllerKey("flappingBackoffMaxSeconds", "0");
    }

    /** The controllers and brokers start in {@link ReplicaGroup#prepare}. */
    ControllerModeGroup create(TestCluster.Builder builder, Product product) {
        return new ControllerModeGroup(ReferenceCluster.start(builder, secured, cluster -> {
            cluster.servers().controllers().nodes().forEach(node -> node.use(product));
            cluster.servers().brokers().forEach(broker -> broker.use(product));
        }));
    }

    /** Stops a cluster, and keeps its logs under this name if that was requested. */
    void close(ReplicaGroup group, String name) {
        logs().ifPresent(directory -> ProcessLogs.copy(group.folder(), directory.resolve(name)));
        group.close();
    }

    private Map<String, String> keys(ComparedSystem system) {
        Map<String, String> keys = new HashMap<>(configuration);
        keys.putIfAbsent("mappedFileSizeCommitLog", Integer.toString(AgedStore.LOG_FILE_BYTES));
        if (!system.hasAgents()) {
            // An unmodified broker keeps a core busy until this first flush, which would disturb the next run.
            keys.putIfAbsent("transactionMetricFlushInterval", "500");
        }
        if (system == ComparedSystem.APACHE) {
            APACHES_BEST.forEach(keys::putIfAbsent);
        }
        return keys;
    }
}
