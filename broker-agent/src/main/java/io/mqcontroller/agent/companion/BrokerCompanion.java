package io.mqcontroller.agent.companion;

import io.mqcontroller.agent.addresses.VirtualIp;
import io.mqcontroller.agent.core.AgentKeys;
import io.mqcontroller.agent.core.AgentState;
import io.mqcontroller.agent.core.AgentStatus;
import io.mqcontroller.agent.jobs.JobKind;
import io.mqcontroller.agent.jobs.logging.BrokerLog;
import io.mqcontroller.agent.runtime.AgentConfig;
import io.mqcontroller.agent.runtime.BrokerAgent;
import io.mqcontroller.agent.runtime.Clock;
import io.mqcontroller.agent.runtime.ControllerAccess;
import io.mqcontroller.proto.controller.CompanionState;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.apache.rocketmq.broker.BrokerController;

/** Keeps the process beside this broker told of what is to be done should the broker be killed. */
public final class BrokerCompanion implements AutoCloseable {
    /** The next master may be replaced as well. */
    private static final long ASK_AGAIN_MS = 1_000;

    private final BrokerController broker;
    private final Supplier<String> ownAddress;
    private final VirtualIp virtualIp;
    private final BrokerAgent agent;
    private final ControllerAccess login;
    private final AgentConfig config;
    private final Companion companion;
    private final MemoryKeeper keeper = new MemoryKeeper();
    private EndReport successor;
    private volatile long askedNanos;
    private volatile boolean stopping;

    public BrokerCompanion(
            BrokerController broker,
            Supplier<String> ownAddress,
            VirtualIp virtualIp,
            BrokerAgent agent,
            ControllerAccess login,
            AgentConfig config) {
        this.broker = broker;
        this.ownAddress = ownAddress;
        this.virtualIp = virtualIp;
        this.agent = agent;
        this.login = login;
        this.config = config;
        companion = new Companion(
                CompanionMain.class.getName(),
                login.tls().isPresent() ? System.getProperty("java.class.path") : ownJar(),
                processFile(broker),
                Path.of(System.getProperty("user.home"), "logs", "rocketmqlogs", "companion.log"),
                this::masterEpoch,
                this::lastWill,
                agent::lookSoon,
                virtualIp::registerAgain,
                new BrokerLog());
        agent.onRoleChange(companion::onRoleChange);
        companion.start();
        JobKind.WATCH_COMPANION.execute(this::startKeeper);
    }

    private void startKeeper() {
        try {
            keeper.start();
        } catch (IOException e) {
            new BrokerLog()
                    .info("no process keeps the broker's memory, because " + e.getMessage()
                            + "; the failover after a kill waits until the kernel has freed that memory");
        }
    }

    /** RocketMQ's jars are needed for its TLS only. */
    private static String ownJar() {
        try {
            return Path.of(CompanionMain.class
                            .getProtectionDomain()
                            .getCodeSource()
                            .getLocation()
                            .toURI())
                    .toString();
        } catch (URISyntaxException impossible) {
            throw new AssertionError(impossible);
        }
    }

    /** The file that names the process, so that the next broker with this store finds it. */
    public static Path processFile(BrokerController broker) {
        return Path.of(broker.getMessageStoreConfig().getStorePathRootDir(), "companion.pid");
    }

    /** Where the broker's clients connect. */
    public static InetSocketAddress port(BrokerController broker) {
        return new InetSocketAddress(
                broker.getNettyServerConfig().getBindAddress(),
                broker.getNettyServerConfig().getListenPort());
    }

    /** Up to which masterEpoch the broker's write permits were ended because it stood still. */
    public long revokedEpoch() {
        return companion.revokedEpoch();
    }

    public CompanionState state() {
        return companion.state();
    }

    public Optional<OpenCalls> calls() {
        return companion.calls();
    }

    /** Has the last will stay as it is: should the broker be killed while it ends, it was master until then. */
    public void brokerStops() {
        successor = new EndReport(lastWill(masterEpoch().orElse(0)), new ControllerLinks(any -> login));
        stopping = true;
    }

    /** The own address of the next master, by the controllers, for a broker that stops. */
    public Optional<String> successor() {
        if (!stopping) {
            return Optional.empty();
        }
        Optional<String> known = successor.successor();
        if (known.isEmpty() || Clock.msSince(askedNanos) > ASK_AGAIN_MS) {
            askedNanos = System.nanoTime();
            successor.ask();
        }
        return known;
    }

    /** Under which this broker is master, or 0; empty: as before. */
    private Optional<Integer> masterEpoch() {
        AgentStatus status = agent.status();
        if (stopping) {
            return Optional.empty();
        }
        return Optional.of(status != null && status.state() == AgentState.MASTER ? status.roleEpoch() : 0);
    }

    private LastWill lastWill(int masterEpoch) {
        Map<String, String> tlsSettings = new TreeMap<>();
        System.getProperties().stringPropertyNames().stream()
                .filter(name -> name.startsWith("tls."))
                .forEach(name -> tlsSettings.put(name, System.getProperty(name)));
        AgentStatus status = agent.status();
        return new LastWill(
                broker.getBrokerConfig().getBrokerClusterName(),
                broker.getBrokerConfig().getBrokerName(),
                status == null ? 0 : status.brokerId(),
                masterEpoch,
                agent.controllers(),
                new LastWill.Login(login.tls().isPresent(), tlsSettings, login.user()),
                nameServers(),
                new LastWill.Port(
                        broker.getNettyServerConfig().getBindAddress(),
                        broker.getNettyServerConfig().getListenPort(),
                        ownAddress.get(),
                        config.get(AgentKeys.RELAY_SENDS_AT_STOP_MS)),
                config.roleChangeCommand(),
                config.get(AgentKeys.KILL_FROZEN_BROKER),
                virtualIp.letGoCommand());
    }

    private List<String> nameServers() {
        List<String> configured = broker.getBrokerOuterAPI().getRemotingClient().getNameServerAddressList();
        return configured == null ? List.of() : List.copyOf(configured);
    }

    /** The loopback address at which the companion forwards to this name server. */
    public Optional<String> tunnelTo(String nameServer) {
        return companion.tunnelTo(nameServer);
    }

    /** Ends the companion. {@link #successor} keeps working, for the clients that are still connected. */
    @Override
    public void close() {
        companion.close();
        keeper.close();
    }
}
