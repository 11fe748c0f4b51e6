package io.mqcontroller.agent.rocketmq;

import io.mqcontroller.agent.core.AgentKeys;
import io.mqcontroller.agent.core.AgentStatus;
import io.mqcontroller.agent.kubernetes.KubernetesApi;
import io.mqcontroller.agent.probes.BrokerCondition;
import io.mqcontroller.agent.probes.ProbeServer;
import io.mqcontroller.agent.rocketmq.compat.RocketMqRelease;
import io.mqcontroller.agent.rocketmq.config.BrokerArguments;
import io.mqcontroller.agent.rocketmq.config.BrokerLogin;
import io.mqcontroller.agent.rocketmq.config.BrokerSettings;
import io.mqcontroller.agent.rocketmq.logging.BrokerLog;
import io.mqcontroller.agent.rocketmq.process.HandoverFile;
import io.mqcontroller.agent.rocketmq.process.ProxyInProcess;
import io.mqcontroller.agent.runtime.AgentConfig;
import io.mqcontroller.agent.runtime.BrokerAgent;
import io.mqcontroller.agent.runtime.ControllerAccess;
import io.mqcontroller.agent.store.Finding;
import io.mqcontroller.agent.store.StoreCheck;
import io.mqcontroller.agent.store.StoreParts;
import io.mqcontroller.agent.store.StoreRepair;
import io.mqcontroller.proto.config.StoreFiles;
import io.mqcontroller.proto.config.StoreSetAside;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.apache.rocketmq.common.BrokerConfig;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;

/** Reads the configuration, checks the store and starts the broker, unless an option asks for less. */
final class BrokerLauncher {
    private static final int START_CHECKS = 60;
    private static final long START_CHECK_MS = 250;

    /** As long as the shipped systemd unit lets a stop take. */
    private static final long STORE_WITHIN_MS = 120_000;

    /** Not 0, so that a supervisor restarts the broker. */
    private static final int EXIT_RESTART = 75;

    private BrokerLauncher() {}

    /** @throws IllegalArgumentException for a configuration or a store that needs a decision, a line for each reason */
    static void run(BrokerArguments arguments) throws Exception {
        RocketMqRelease release = RocketMqRelease.running();
        if (arguments.print().isPresent()) {
            BrokerSettings settings = BrokerSettings.read(arguments);
            settings.notices().forEach(notice -> System.out.println("# " + notice));
            settings.lines(arguments.print().get()).forEach(System.out::println);
            return;
        }
        release.warning().ifPresent(BrokerLauncher::warn);
        Optional<ProxyInProcess> proxy = arguments.proxy() ? Optional.of(ProxyInProcess.find()) : Optional.empty();
        if (arguments.check()) {
            say("RocketMQ " + release + " has everything that the agent needs");
            if (arguments.file().isEmpty()) {
                return;
            }
        }
        BrokerSettings settings = BrokerSettings.read(arguments);
        settings.notices().forEach(BrokerLauncher::say);
        ControllerAccess login = BrokerLogin.of(settings.client(), settings.auth());
        BrokerAdmission admission = new BrokerAdmission(settings);
        AgentConfig agent = AgentConfig.withoutHost(settings.properties());
        agent.masterService().ifPresent(service -> requirePod());
        AtomicReference<AgentBrokerController> broker = new AtomicReference<>();
        StoreFiles store = StoreFiles.of(settings.properties());
        ProbePort probes = new ProbePort(
                new InetSocketAddress(settings.server().getBindAddress(), agent.get(AgentKeys.PROBE_PORT)),
                broker::get);
        if (arguments.starts()) {
            // Before the store is touched, which can take longer than a liveness probe waits.
            probes.open(HandoverFile.existsIn(store.root()));
        }
        String group = settings.broker().getBrokerClusterName() + "#"
                + settings.broker().getBrokerName();
        Optional<Path> setAside;
        try {
            if (arguments.check()) {
                requireAllParts(store, group);
                repairableFaults(store).forEach(fault -> say("at the next start: " + fault.text()));
                say("found nothing in " + arguments.file().get() + " or " + store.root() + " that prevents a start");
                return;
            }
            HandoverFile.awaitStore(
                    store.root(), STORE_WITHIN_MS, () -> say("waiting for the stopping broker to close the store"));
            if (store.isInUse()) {
                throw new StartFailure("another process has the store " + store.root() + " open");
            }
            if (arguments.resetStore()) {
                say("the rest of the store is in " + StoreParts.reset(store, group, Instant.now())
                        + "; start the broker, which replicates its master's");
                return;
            }
            requireAllParts(store, group);
            setAside = new StoreSetAside(store).complete();
            setAside.ifPresent(directory -> say("rebuilding this replica; its old store is in " + directory));
            checkAndRepair(store);
            label(store);
        } catch (IOException | UncheckedIOException e) {
            throw new StartFailure("the store " + store.root() + " cannot be checked or repaired: " + e);
        }
        broker.set(new AgentBrokerController(settings, login, admission, setAside, probes::close));
        start(broker.get(), probes, proxy, arguments.proxyFile());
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

    /** Fails with the exit code that a supervisor retries, because a volume may be mounted late. */
    private static void requireAllParts(StoreFiles store, String group) throws IOException, StartFailure {
        List<String> faults = StoreParts.check(store, group).stream()
                .map(StoreParts.Fault::text)
                .toList();
        if (!faults.isEmpty()) {
            throw new StartFailure(String.join("\n", faults)
                    + "\nnothing was changed; mount this broker's own volumes or correct its configuration, and start it again."
                    + " If a volume is permanently lost, run mqbroker -c FILE --reset-store (runbook wrong-volume)");
        }
    }

    /** A full disk must not prevent the start. */
    private static void label(StoreFiles store) {
        String consequence = "; a missing or wrong volume is recognised only by its content (runbook wrong-volume)";
        try {
            StoreParts.label(store).forEach(path -> say(path + " accepts no extended attributes" + consequence));
        } catch (IOException e) {
            say("cannot label the store's directories: " + e + consequence);
        }
    }

    /** RocketMQ names what keeps it from loading a store only in a log. */
    private static void checkAndRepair(StoreFiles store) throws IOException {
        List<Finding> faults = repairableFaults(store);
        StoreRepair.repair(faults);
        faults.forEach(fault -> say(fault.text()));
    }

    /** Changes nothing. */
    private static List<Finding> repairableFaults(StoreFiles store) {
        List<Finding> faults = StoreCheck.findings(store);
        List<String> rejected = faults.stream()
                .filter(fault -> fault.remedy() == Finding.Remedy.REFUSE)
                .map(Finding::text)
                .toList();
        if (!rejected.isEmpty()) {
            throw new IllegalArgumentException(String.join("\n", rejected));
        }
        return faults;
    }

    private static void start(
            AgentBrokerController broker, ProbePort probes, Optional<ProxyInProcess> proxy, Optional<Path> proxyFile)
            throws Exception {
        if (!broker.initialize()) {
            throw new StartFailure("the broker could not be initialized; see store.log and broker.log in "
                    + Path.of(System.getProperty("user.home"), "logs", "rocketmqlogs"));
        }
        Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(broker), "mqbroker-shutdown"));
        broker.start();
        probes.open(false);
        BrokerConfig config = broker.getBrokerConfig();
        System.out.printf(
                "The broker[%s, %s] with agent boot success. serializeType=%s%n",
                config.getBrokerName(), broker.getBrokerAddr(), RemotingCommand.getSerializeTypeConfigInThisServer());
        problemOfTheStart(broker).ifPresent(problem -> System.out.println("mqbroker: " + problem));
        if (proxy.isPresent()) {
            proxy.get().start(proxyFile, broker);
        }
    }

    /** Waits until the broker has a role, or the agent says what keeps it from one, or a while has passed. */
    private static Optional<String> problemOfTheStart(AgentBrokerController broker) throws InterruptedException {
        for (int i = 0; i < START_CHECKS; i++) {
            Optional<AgentStatus> settled = broker.condition()
                    .map(BrokerCondition::status)
                    .filter(now -> now.roleEpoch() > 0 || !now.problem().isEmpty());
            if (settled.isPresent()) {
                return settled.map(AgentStatus::problem).filter(problem -> !problem.isEmpty());
            }
            Thread.sleep(START_CHECK_MS);
        }
        return Optional.empty();
    }

    /** Returns when the store is closed: RocketMQ's client waits three more seconds for a thread that ends with the process anyway. */
    private static void stop(AgentBrokerController broker) {
        BrokerAgent.daemons("mqbroker-stop").newThread(broker::shutdown).start();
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
