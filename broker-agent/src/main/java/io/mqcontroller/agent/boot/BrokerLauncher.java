package io.mqcontroller.agent.boot;

import io.mqcontroller.agent.companion.HandoverFile;
import io.mqcontroller.agent.compat.AssumedMethods;
import io.mqcontroller.agent.compat.Compatibility;
import io.mqcontroller.agent.compat.CompatibilityCheck;
import io.mqcontroller.agent.compat.Feature;
import io.mqcontroller.agent.compat.RocketMqRelease;
import io.mqcontroller.agent.config.BrokerArguments;
import io.mqcontroller.agent.config.BrokerLogin;
import io.mqcontroller.agent.config.BrokerSettings;
import io.mqcontroller.agent.config.CentralOverlay;
import io.mqcontroller.agent.core.AgentKeys;
import io.mqcontroller.agent.core.AgentStatus;
import io.mqcontroller.agent.core.reports.Work;
import io.mqcontroller.agent.health.probes.BrokerCondition;
import io.mqcontroller.agent.health.probes.ProbeServer;
import io.mqcontroller.agent.jobs.OwnThread;
import io.mqcontroller.agent.jobs.Scheduler;
import io.mqcontroller.agent.jobs.Wait;
import io.mqcontroller.agent.jobs.logging.BrokerLog;
import io.mqcontroller.agent.jobs.logging.LoggedErrors;
import io.mqcontroller.agent.jobs.logging.SecretFilter;
import io.mqcontroller.agent.kubernetes.KubernetesApi;
import io.mqcontroller.agent.peers.tls.ReplicationTls;
import io.mqcontroller.agent.peers.tls.ReplicationTlsSetup;
import io.mqcontroller.agent.runtime.AgentConfig;
import io.mqcontroller.agent.runtime.ControllerAccess;
import io.mqcontroller.agent.runtime.Controllers;
import io.mqcontroller.agent.runtime.StartReporter;
import io.mqcontroller.agent.runtime.WorkMonitor;
import io.mqcontroller.shared.broker.BrokerStoreLock;
import io.mqcontroller.shared.broker.ReplicationTlsMode;
import io.mqcontroller.shared.broker.StoreFiles;
import io.mqcontroller.shared.config.Secrets;
import io.mqcontroller.shared.files.PrivateFiles;
import io.mqcontroller.shared.text.Plural;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.rocketmq.common.BrokerConfig;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.store.config.MessageStoreConfig;

/** Reads the configuration, checks the store and starts the broker, unless an option asks for less. */
final class BrokerLauncher {
    private static final long ROLE_WITHIN_MS = 15_000;

    /** Not 0, so that a supervisor restarts the broker. */
    private static final int EXIT_RESTART = 75;

    private BrokerLauncher() {}

    /** @throws IllegalArgumentException for a configuration or a store that needs a decision, a line for each reason */
    static void run(BrokerArguments arguments) throws Exception {
        Scheduler.logTo(new BrokerLog());
        RocketMqRelease release = RocketMqRelease.running();
        if (arguments.print().isPresent()) {
            print(arguments, arguments.print().get());
            return;
        }
        SecretFilter.install();
        if (arguments.starts()) {
            closeConfigurationAndLogs(arguments);
        }
        Compatibility compatibility = CompatibilityCheck.running();
        release.warning().ifPresent(BrokerLauncher::warn);
        compatibility.warnings().forEach(BrokerLauncher::warn);
        Optional<ProxyInProcess> proxy = arguments.proxy() ? Optional.of(ProxyInProcess.find()) : Optional.empty();
        if (arguments.check()) {
            say("RocketMQ " + release + " has everything that the agent needs"
                    + (compatibility.gaps().isEmpty() ? "" : " for its guarantees"));
            listChangedMethods(release);
            if (arguments.file().isEmpty()) {
                return;
            }
        }
        BrokerSettings settings = BrokerSettings.read(arguments);
        compatibility.require(featuresOf(settings.store()));
        settings.notices().forEach(BrokerLauncher::say);
        ControllerAccess login = BrokerLogin.of(settings.client(), settings.auth());
        AgentConfig agent = AgentConfig.withoutHost(settings.properties());
        ReplicationTlsMode wanted = agent.get(AgentKeys.REPLICATION_TLS);
        ReplicationTls tls = ReplicationTlsSetup.of(settings, wanted);
        boolean lacksCertificates = wanted == ReplicationTlsMode.ENFORCING && tls.mode() == ReplicationTlsMode.OFF;
        if (lacksCertificates) {
            reportMissingCertificates(arguments);
        }
        BrokerAuthentication.check(settings);
        agent.masterService().ifPresent(service -> requirePod());
        StoreFiles files = StoreFiles.of(settings.properties());
        StorePreparation store = new StorePreparation(
                files,
                settings.broker().getBrokerClusterName() + "#"
                        + settings.broker().getBrokerName(),
                BrokerLauncher::say);
        AtomicReference<AgentBrokerController> broker = new AtomicReference<>();
        ProbePort probes = new ProbePort(
                new InetSocketAddress(settings.server().getBindAddress(), agent.get(AgentKeys.PROBE_PORT)),
                broker::get);
        SettingsPreparation central = new SettingsPreparation(settings, BrokerLauncher::say);
        AtomicBoolean started = new AtomicBoolean();
        Launch launch;
        try {
            if (arguments.check()) {
                store.check();
                CentralOverlay overlay = central.preview();
                overlay.origins(arguments).forEach(BrokerLauncher::say);
                listLinesForRemoval(overlay);
                say("found nothing in " + arguments.file().get() + " or " + files.root() + " that prevents a start");
                return;
            } else if (arguments.resetStore()) {
                say("the rest of the store is in " + store.reset()
                        + "; start the broker, which replicates its master's");
                return;
            } else if (arguments.padQueues()) {
                say(Plural.count(store.padQueues(), "queue")
                        + " got a file; the store is ready for a broker without the agent");
                return;
            }
            BrokerStoreLock lock = store.lock();
            WorkMonitor work = monitorWork(settings, login, started::get);
            // Before the store is read, which can take longer than a liveness probe waits.
            probes.open(HandoverFile.existsIn(files.root()));
            Optional<Path> setAside = store.prepare();
            SettingsPreparation.Found found = central.prepare(login);
            BrokerAuthentication authentication =
                    new BrokerAuthentication(found.overlay().settings(), tls);
            launch = new Launch(found, proxy.isPresent(), login, authentication, lock, setAside, probes::close, work);
        } catch (IOException | UncheckedIOException e) {
            throw StartFailure.of("the store " + files.root() + " cannot be checked or repaired", e);
        }
        broker.set(new AgentBrokerController(launch));
        start(broker.get());
        started.set(true);
        probes.open(false);
        announce(broker.get());
        if (proxy.isPresent()) {
            proxy.get().start(arguments.proxyFile(), broker.get());
        }
    }

    private static void print(BrokerArguments arguments, BrokerArguments.Print which) {
        Consumer<String> comment = line -> System.out.println("# " + line);
        BrokerSettings file = BrokerSettings.read(arguments);
        file.notices().forEach(comment);
        CentralOverlay overlay = new SettingsPreparation(file, comment).preview();
        overlay.origins(arguments).forEach(comment);
        overlay.settings().lines(which).forEach(System.out::println);
    }

    private static void closeConfigurationAndLogs(BrokerArguments arguments) {
        PrivateFiles files = new PrivateFiles(BrokerLauncher::say);
        Stream.concat(arguments.file().stream(), arguments.proxyFile().stream())
                .forEach(file -> Secrets.protect(file, files));
        files.closeRocketMqLogs();
    }

    /** Only a start needs them: an operator's shell usually lacks the JVM options that name them. */
    private static void reportMissingCertificates(BrokerArguments arguments) {
        if (arguments.starts()) {
            throw new IllegalArgumentException("replicationTls=enforcing needs tls.server.certPath, tls.server.keyPath,"
                    + " tls.client.trustCertPath and tls.test.mode.enable=false; \"mqctl cert create\" writes them");
        } else if (arguments.check()) {
            say("the certificates were not checked, because JAVA_OPTS names none; a start needs them");
        }
    }

    private static Set<Feature> featuresOf(MessageStoreConfig store) {
        Map<Feature, Boolean> enabled = Map.of(
                Feature.LITE_TOPICS,
                store.isEnableLmq(),
                Feature.COMPACTION,
                store.isEnableCompaction(),
                Feature.QUEUES_IN_ROCKSDB,
                store.isEnableRocksDBStore());
        return enabled.keySet().stream().filter(enabled::get).collect(Collectors.toSet());
    }

    private static void listLinesForRemoval(CentralOverlay overlay) {
        List<String> lines = overlay.missingWithoutAgent();
        if (!lines.isEmpty()) {
            say("before you remove the agent, set these lines in "
                    + overlay.file().file() + ", or RocketMQ's own broker can lose messages:");
            lines.forEach(System.out::println);
        }
    }

    /** An older release differs too, but was tested. */
    private static void listChangedMethods(RocketMqRelease release) {
        if (release.compareTo(RocketMqRelease.NEWEST_TESTED) >= 0) {
            AssumedMethods.changedIn(BrokerLauncher.class.getClassLoader(), release)
                    .forEach(method -> say("changed since " + RocketMqRelease.NEWEST_TESTED + ": " + method));
        }
    }

    private static WorkMonitor monitorWork(BrokerSettings settings, ControllerAccess login, BooleanSupplier started) {
        BrokerConfig names = settings.broker();
        String address = names.getBrokerIP1() + ":" + settings.server().getListenPort();
        WorkMonitor work = new WorkMonitor(new BrokerLog());
        work.watch(Work.START, () -> started.getAsBoolean() ? 0 : 1);
        work.start(new StartReporter(
                names.getBrokerClusterName(),
                names.getBrokerName(),
                address,
                Controllers.of(settings.properties()),
                login));
        return work;
    }

    private static void requirePod() {
        try {
            KubernetesApi.ofThisPod();
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("masterService cannot be used: " + e.getMessage(), e);
        }
    }

    /** Serves the probes, unless the port is 0. */
    private static final class ProbePort {
        private final InetSocketAddress address;
        private final Supplier<AgentBrokerController> broker;
        private volatile Optional<ProbeServer> server = Optional.empty();

        /** @param broker null until it exists */
        ProbePort(InetSocketAddress address, Supplier<AgentBrokerController> broker) {
            this.address = address;
            this.broker = broker;
        }

        /** @param mayBeHeld whether a stopping broker may still serve the probes, which it does until it hands its ports over */
        void open(boolean mayBeHeld) throws StartFailure {
            if (address.getPort() == 0 || server.isPresent()) {
                return;
            }
            try {
                server = Optional.of(new ProbeServer(
                        address, () -> Optional.ofNullable(broker.get()).flatMap(AgentBrokerController::condition)));
                say("serving probes on port " + address.getPort());
            } catch (IOException e) {
                if (!mayBeHeld) {
                    throw new StartFailure("probeListenPort " + address.getPort() + " cannot be opened: "
                            + e.getMessage() + "; choose another port");
                }
            }
        }

        void close() {
            server.ifPresent(ProbeServer::close);
        }
    }

    private static void start(AgentBrokerController broker) throws Exception {
        LoggedErrors errors = new LoggedErrors(PrivateFiles.rocketMqLogs());
        if (!broker.initialize()) {
            throw StartFailure.of("RocketMQ cannot load the store", errors.describe());
        }
        Runtime.getRuntime().addShutdownHook(OwnThread.SHUTDOWN.newThread(() -> stop(broker)));
        broker.start();
    }

    private static void announce(AgentBrokerController broker) {
        BrokerConfig config = broker.getBrokerConfig();
        System.out.printf(
                "The broker[%s, %s] with agent boot success. serializeType=%s%n",
                config.getBrokerName(), broker.getBrokerAddr(), RemotingCommand.getSerializeTypeConfigInThisServer());
        problemOfTheStart(broker).ifPresent(problem -> System.out.println("mqbroker: " + problem));
    }

    /** Waits until the broker has a role, or the agent says what keeps it from one, or a while has passed. */
    private static Optional<String> problemOfTheStart(AgentBrokerController broker) {
        Supplier<Optional<AgentStatus>> settled = () -> broker.condition()
                .map(BrokerCondition::status)
                .filter(now -> now.roleEpoch() > 0 || !now.problem().isEmpty());
        Wait.until(() -> settled.get().isPresent(), ROLE_WITHIN_MS);
        return settled.get().map(AgentStatus::problem).filter(problem -> !problem.isEmpty());
    }

    /** Returns when the store is closed: RocketMQ's client waits three more seconds for a thread that ends with the process anyway. */
    private static void stop(AgentBrokerController broker) {
        OwnThread.SHUTDOWN.newThread(broker::shutdown).start();
        try {
            broker.awaitClosed();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    static void exitForRebuild() {
        say("an operator has requested a rebuild; exiting, and the next start sets the store aside");
        System.exit(EXIT_RESTART);
    }

    private static void say(String line) {
        System.out.println("mqbroker: " + line);
        new BrokerLog().info(line);
    }

    private static void warn(String line) {
        System.out.println("mqbroker: warning: " + line);
        new BrokerLog().warn("event=untested_release " + line, null);
    }
}
