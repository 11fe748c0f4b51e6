package io.mqcontroller.server.daemon;

import static io.mqcontroller.shared.log.Quoted.quoted;

import io.mqcontroller.controller.api.ConnectionIds;
import io.mqcontroller.controller.api.RoleNotifier;
import io.mqcontroller.controller.config.ConfigLoader.Loaded;
import io.mqcontroller.controller.config.ControllerConfig;
import io.mqcontroller.controller.config.LiveConfig;
import io.mqcontroller.controller.config.Settings;
import io.mqcontroller.controller.history.OperatorActions;
import io.mqcontroller.controller.loop.ControllerLoop;
import io.mqcontroller.controller.mastership.ControllerSettings;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.raft.core.RaftStatus;
import io.mqcontroller.raft.core.RoleName;
import io.mqcontroller.raft.log.DiskReserve;
import io.mqcontroller.raft.log.SelfRepairingLogStore;
import io.mqcontroller.raft.node.FaultHandler;
import io.mqcontroller.raft.node.RaftNode;
import io.mqcontroller.raft.node.RememberedStores;
import io.mqcontroller.raft.transport.EventLoops;
import io.mqcontroller.raft.transport.NettyTransport;
import io.mqcontroller.server.access.RecordedNames;
import io.mqcontroller.server.access.TrustedHosts;
import io.mqcontroller.server.agents.AgentConnections;
import io.mqcontroller.server.agents.AgentProtocol;
import io.mqcontroller.server.console.ConsoleApi;
import io.mqcontroller.server.console.ConsoleSources;
import io.mqcontroller.server.http.Health;
import io.mqcontroller.server.http.HealthCheck;
import io.mqcontroller.server.http.HttpServer;
import io.mqcontroller.server.members.LeaderCalls;
import io.mqcontroller.server.members.NodeInspector;
import io.mqcontroller.server.members.NodeMembership;
import io.mqcontroller.server.metrics.AccessMetrics;
import io.mqcontroller.server.metrics.AgentMetrics;
import io.mqcontroller.server.metrics.ApacheMetrics;
import io.mqcontroller.server.metrics.ApacheNames;
import io.mqcontroller.server.metrics.ControllerMetrics;
import io.mqcontroller.server.metrics.GroupMetrics;
import io.mqcontroller.server.metrics.Metrics;
import io.mqcontroller.server.metrics.RaftMetrics;
import io.mqcontroller.server.metrics.RemotingMetrics;
import io.mqcontroller.server.metrics.RpcMetrics;
import io.mqcontroller.server.metrics.StateMetrics;
import io.mqcontroller.server.operators.OperatorRequests;
import io.mqcontroller.server.port.ControllerMembers;
import io.mqcontroller.server.port.RpcServer;
import io.mqcontroller.server.remoting.BrokerRoleNotifier;
import io.mqcontroller.server.remoting.RemotingProtocol;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts and stops a controller: builds its parts, starts them from the disk up to the ports, and stops them in an order in
 * which no client has to wait for a timeout. If a part can't start, those before it are stopped.
 */
final class ControllerDaemon implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ControllerDaemon.class);
    private static final int EVENT_LOOPS = 2;
    private static final int MAX_WAITING_BLOCKING_CALLS = 256;
    private static final int KEPT_LOG_LINES = 1_000;

    private final Loaded loaded;
    private final ControllerConfig config;
    private final LiveConfig live;
    private final FaultHandler faults;
    private final String version;
    private final Metrics metrics;
    private final Optional<ApacheMetrics> apacheMetrics;
    private final RemotingMetrics remotingMetrics;
    private final AgentMetrics agentMetrics;
    private final AgentConnections agents;
    private final RecentLog recentLog = RecentLog.keep(KEPT_LOG_LINES);

    private final ShutdownSequence stops = new ShutdownSequence();
    private final EventLoops loops = EventLoops.start("net", EVENT_LOOPS);
    private final ExecutorService blockingCalls = blockingCalls();
    private Optional<RpcServer> rpc = Optional.empty();
    private Optional<HttpServer> http = Optional.empty();
    private Optional<ConsoleApi> console = Optional.empty();
    private volatile boolean stopping;

    private ControllerDaemon(Loaded loaded, String version, FaultHandler faults) {
        this.loaded = loaded;
        config = loaded.config();
        live = loaded.live();
        this.faults = (what, cause) -> {
            LOG.atError().addKeyValue("what", quoted(what)).setCause(cause).log("event=fatal");
            faults.onFatal(what, cause);
        };
        this.version = version;
        metrics = new Metrics(version, config.store());
        apacheMetrics = config.get(Settings.METRICS_APACHE_NAMES)
                ? Optional.of(new ApacheMetrics(
                        metrics,
                        config.cluster(),
                        config.self().value(),
                        config.advertised().get(config.self()).toString()))
                : Optional.empty();
        remotingMetrics = new RemotingMetrics(metrics, apacheNames());
        agentMetrics = new AgentMetrics(metrics);
        agents = new AgentConnections(agentMetrics);
        stops.add(recentLog::close);
        stops.add(metrics::close);
        stops.add(loops::close);
        stops.add(blockingCalls::shutdownNow);
    }

    /**
     * Starts a controller; returns when its ports are open, which is before it knows a leader.
     *
     * @param faults called when the controller can't go on; must end the process
     * @throws IOException if a part can't start: the store is damaged, another's, or in use; a port is taken; another
     *     member is too old
     * @throws io.mqcontroller.raft.core.LogDamagedException if the parts of the store do not fit together
     */
    static ControllerDaemon start(Loaded loaded, String version, FaultHandler faults) throws IOException {
        return start(loaded, version, faults, Optional.empty());
    }

    /** @param routed in a name server's process: the broker names for which that knows a master */
    static ControllerDaemon start(
            Loaded loaded, String version, FaultHandler faults, Optional<Supplier<Set<String>>> routed)
            throws IOException {
        ControllerDaemon daemon = new ControllerDaemon(loaded, version, faults);
        loaded.notices().forEach(notice -> notice.logTo(LOG));
        try {
            daemon.startParts(routed);
        } catch (IOException | RuntimeException | Error e) {
            daemon.close();
            throw e;
        }
        LOG.atInfo()
                .addKeyValue("version", version)
                .addKeyValue("cluster", daemon.config.cluster())
                .addKeyValue("self", daemon.config.self())
                .addKeyValue("members", quoted(daemon.config.members()))
                .addKeyValue("http_port", daemon.config.get(Settings.HTTP_PORT))
                .addKeyValue("store", daemon.config.store())
                .log("event=started");
        return daemon;
    }

    private void startParts(Optional<Supplier<Set<String>>> routed) throws IOException {
        AccessMetrics accessMetrics = new AccessMetrics(metrics);
        DaemonSecurity security = new DaemonSecurity(loaded, blockingCalls, accessMetrics);
        new OlderMembers(config.cluster(), config.self(), version, security.login(), OlderMembers.TIMEOUT_MS)
                .rejectAmong(config.members());
        accessMetrics.watch(security.access().enforcement()::isOpenToEverybody, security.tls()::validUntil);
        BrokerRoleNotifier notifier =
                new BrokerRoleNotifier(loops, blockingCalls, security.ofBrokers(), remotingMetrics);
        stops.add(notifier::close);
        // Connections end after the loop has answered what it still could.
        stops.add(() -> {
            rpc.ifPresent(RpcServer::close);
            http.ifPresent(HttpServer::close);
            console.ifPresent(ConsoleApi::close);
        });

        ControllerLoop loop = loop(new RoleNotifiers(live::notifyBrokerRoleChanged, notifier, agents));
        DiskReserve reserve = new DiskReserve(config.store(), config.get(Settings.DISK_RESERVE_BYTES));
        SelfRepairingLogStore store = ControllerStore.open(config, reserve);
        HistoryFile.read(config.store(), store.knownStores().ownNumber(), loop.history());
        NettyTransport transport =
                new NettyTransport(SettingsOf.peers(config, new RememberedStores(store)), loops, security.ofMembers());
        security.tls().whenChanged(transport::redial);
        RaftMetrics raftMetrics = new RaftMetrics(metrics, apacheNames());
        RaftNode node = new RaftNode(
                SettingsOf.raftNode(config, ControllerStore.firstMembers(config, store)),
                store,
                reserve,
                transport,
                loop.stateMachine(),
                raftMetrics,
                faults);
        // The loop runs before the node, which needs it to restore its snapshot, and ends after it, to say what became
        // of what waited.
        stops.add(loop::close);
        stops.add(node::close);
        loop.start(node);
        Supplier<RaftStatus> recorded = () -> node.isStarted() ? node.status() : RaftStatus.notStarted(config.self());
        Supplier<RaftStatus> status = new MovedMembers(config, recorded, transport::moved);
        raftMetrics.watch(status);
        apacheMetrics.ifPresent(names -> names.watch(status, () -> DaemonInspector.bytesBelow(config.store())));
        OperatorActions actions = new OperatorActions(config.self(), loop.service());
        ConfigChangeListener.register(live, loop, actions, security.access().trusted());

        // Before Raft reads its log: probes are answered meanwhile, and the first election does not wait for the ports.
        List<HealthCheck> alive = Health.live(loops, loop::isRunning);
        AtomicBoolean drained = new AtomicBoolean();
        NodeMembership membership = new NodeMembership(node, status);
        List<HealthCheck> ready = new ArrayList<>(
                Health.ready(alive, status, membership::state, () -> stopping, drained::get, config.store()));
        ready.addAll(security.checks());
        routed.ifPresent(names -> ready.add(RoutesCheck.of(loop, status, names)));
        GroupMetrics.register(
                metrics,
                loop::view,
                loop::viewAgeMs,
                () -> status.get().role() == RoleName.LEADER,
                config.get(Settings.METRICS_PER_BROKER),
                apacheMetrics);
        ControllerMembers members =
                new ControllerMembers(config.cluster(), config.raftCluster(), SettingsOf.advertised(config), status);
        LeaderCalls calls = new LeaderCalls(transport, () -> members.leader().filter(id -> !id.equals(config.self())));
        LeaderClient leader = new LeaderClient(calls, members, version, security.login());
        NodeInspector inspector = new DaemonInspector(
                ready, drained, config.store(), loop, live, diagnostics(), leader, agents, blockingCalls);
        rpc = Optional.of(openRpcPort(loop, membership, transport, members, inspector, actions, security));
        security.access().watch(() -> loop.view().metadata());
        RecordedNames recordedNames =
                new RecordedNames(() -> loop.view().metadata(), TrustedHosts.Resolver.SYSTEM, loop::hostsResolved);
        stops.add(recordedNames::close);
        if (security.access().enforcement().isProtected()
                || security.access().enforcement().isWaiting()) {
            recordedNames.start();
        }
        security.watch(loops, status, loop::brokersWait);
        ConsoleApi api = new ConsoleApi(new ConsoleSources(
                version,
                members,
                calls,
                loop::view,
                loop::viewAgeMs,
                loop::quorum,
                loop.history(),
                ready,
                loop.service(),
                actions));
        console = Optional.of(api);
        OperatorRequests tools = new OperatorRequests(
                loop.service(), members, membership, inspector, actions, security.access(), security.tls(), version);
        calls.serve(request -> request.hasOperator() ? tools.serveFollower(request.getOperator()) : api.serve(request));
        http = HttpPort.open(config, security, loops, metrics, alive, ready, api, blockingCalls);
        startRaft(node);
    }

    /** Opens the port on which peers, brokers, agents and tools are served, each in its protocol. */
    private RpcServer openRpcPort(
            ControllerLoop loop,
            NodeMembership membership,
            NettyTransport transport,
            ControllerMembers members,
            NodeInspector inspector,
            OperatorActions actions,
            DaemonSecurity security)
            throws IOException {
        ConnectionIds connectionIds = new ConnectionIds();
        RemotingProtocol forBrokers = new RemotingProtocol(
                loop.service(),
                members,
                live,
                blockingCalls,
                actions,
                connectionIds,
                security.access(),
                security.routes(),
                SettingsOf.remoting(config),
                remotingMetrics);
        AgentProtocol forAgents = new AgentProtocol(
                loop.service(),
                members,
                membership,
                inspector,
                actions,
                connectionIds,
                agents,
                security.access(),
                security.tls(),
                SettingsOf.agents(config),
                version,
                agentMetrics);
        return RpcServer.start(
                SettingsOf.rpc(config),
                loops,
                loops,
                transport::accept,
                forBrokers::accept,
                forAgents::accept,
                security.tls(),
                new RpcMetrics(metrics));
    }

    private Diagnostics diagnostics() {
        return new Diagnostics(version, config.store(), metrics, live, recentLog);
    }

    private ApacheNames apacheNames() {
        return apacheMetrics.map(ApacheNames.class::cast).orElse(ApacheNames.NONE);
    }

    private ControllerLoop loop(RoleNotifier notices) {
        ControllerMetrics controllerMetrics = new ControllerMetrics(metrics, apacheNames());
        ControllerLoop loop = new ControllerLoop(
                config.self(),
                ControllerSettings.of(config.values()),
                ConfigChangeListener.policy(live),
                notices,
                controllerMetrics,
                () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()),
                faults);
        loop.expectOneReplicaIn(live.groupsWithOneReplica());
        controllerMetrics.watch(loop::view, loop::mailboxDepth);
        controllerMetrics.watchConfiguration(live::decisiveValuesChecksum);
        new StateMetrics(metrics, loop::checkpoint);
        return loop;
    }

    private void startRaft(RaftNode node) throws IOException {
        node.start();
        sayWhoRules(node.status());
        stops.add(() -> rpc.ifPresent(RpcServer::stopAccepting));
        stops.add(() -> LeadershipHandover.from(node));
    }

    /**
     * Logs that the members in the file are not those in force. That is normal after a replacement, but an operator who has edited the
     * file should learn that it counts at the first start only.
     */
    private void sayWhoRules(RaftStatus recovered) {
        SortedSet<NodeId> inForce =
                new TreeSet<>(recovered.configuration().members().keySet());
        if (!inForce.isEmpty() && !inForce.equals(config.members().keySet())) {
            LOG.atInfo()
                    .addKeyValue("in_file", quoted(config.members().keySet()))
                    .addKeyValue("in_force", quoted(recovered.configuration()))
                    .addKeyValue(
                            "cause",
                            quoted("controllerDLegerPeers applies only to the first start; after that the Raft log"
                                    + " defines the members"))
                    .log("event=members_differ");
        }
    }

    /** Makes the thread for the few calls that may block, on a disk or a name server, so that no event loop does. */
    private static ExecutorService blockingCalls() {
        return new ThreadPoolExecutor(
                1, 1, 0, TimeUnit.SECONDS, new ArrayBlockingQueue<>(MAX_WAITING_BLOCKING_CALLS), work -> {
                    Thread thread = new Thread(work, "blocking-calls");
                    thread.setDaemon(true);
                    return thread;
                });
    }

    /**
     * Stops the controller: reports not ready, hands leadership over, answers what it can, closes the store. Takes at most a
     * few seconds.
     */
    @Override
    public void close() {
        stopping = true;
        stops.run();
        LOG.atInfo().addKeyValue("self", config.self()).log("event=stopped");
    }
}
