package io.mqcontroller.agent.boot;

import io.mqcontroller.agent.boot.warmup.PromotionWarmUp;
import io.mqcontroller.agent.clients.fencing.Fencing;
import io.mqcontroller.agent.compat.Feature;
import io.mqcontroller.agent.compat.StoreInternals;
import io.mqcontroller.agent.compat.StoreLockStandIn;
import io.mqcontroller.agent.config.BrokerSettings;
import io.mqcontroller.agent.config.CentralSettingsFile;
import io.mqcontroller.agent.config.CentralSettingsFollower;
import io.mqcontroller.agent.config.CertificateRenewal;
import io.mqcontroller.agent.config.EffectiveSettings;
import io.mqcontroller.agent.config.WrittenConfiguration;
import io.mqcontroller.agent.core.AgentKeys;
import io.mqcontroller.agent.health.HealthMonitor;
import io.mqcontroller.agent.health.diagnostics.DiagnosticsFiles;
import io.mqcontroller.agent.health.probes.BrokerCondition;
import io.mqcontroller.agent.jobs.Job;
import io.mqcontroller.agent.jobs.JobKind;
import io.mqcontroller.agent.jobs.JobScope;
import io.mqcontroller.agent.jobs.logging.BrokerLog;
import io.mqcontroller.agent.log.comparison.LogComparer;
import io.mqcontroller.agent.peers.LeaseQuestions;
import io.mqcontroller.agent.peers.Peers;
import io.mqcontroller.agent.role.StoreAssembly;
import io.mqcontroller.agent.role.StoreRoleSwitch;
import io.mqcontroller.agent.runtime.AgentConfig;
import io.mqcontroller.agent.runtime.BrokerAgent;
import io.mqcontroller.agent.runtime.Controllers;
import io.mqcontroller.agent.runtime.WritePermit;
import io.mqcontroller.agent.store.SyncedCopies;
import io.mqcontroller.agent.truncated.RebuildRequests;
import io.mqcontroller.agent.truncated.resend.LossTracking;
import io.mqcontroller.proto.controller.DurabilitySettings;
import io.mqcontroller.shared.broker.BrokerStoreLock;
import io.mqcontroller.shared.broker.StoreFiles;
import io.mqcontroller.shared.broker.StoreSetAside;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.controller.ReplicasManager;

/** Joins the parts of the agent around a broker whose store exists but is not loaded yet, and starts and stops them in order. */
final class AgentAssembly {
    private static final long LAST_WRITES_WITHIN_MS = 60_000;

    /** End when the broker has given its role back. */
    private final JobScope jobs = new JobScope();

    /** End when the store is closed. */
    private final JobScope storeJobs = new JobScope();

    private final BrokerController broker;
    private final Supplier<String> ownAddress;
    private final Launch launch;
    private final AgentConfig config;
    private final Peers peers;
    private final SyncedCopies files;
    private final Job smallFileSync = storeJobs.add(JobKind.SYNC_SMALL_FILES);
    private final CertificateRenewal certificates = new CertificateRenewal();
    private final Fencing fencing;
    private final BrokerAddresses addresses;
    private final StoreAssembly store;
    private final ClientAssembly clients;
    private final HealthMonitor monitor;
    private final RebuildRequests rebuilds;
    private final LossTracking losses;
    private final RocketMqBrokerReplica replica;
    private final BrokerAgent agent;
    private final CentralSettingsFollower centralSettings;

    /** @param ownAddress reaches this broker whatever its role is */
    AgentAssembly(
            BrokerController broker,
            Supplier<String> ownAddress,
            Consumer<Boolean> toggleServices,
            LongConsumer routeDelay,
            WrittenConfiguration configuration,
            Launch launch) {
        this.broker = broker;
        this.ownAddress = ownAddress;
        this.launch = launch;
        BrokerSettings settings = launch.settings();
        StoreLockStandIn.addTo(StoreInternals.innermost(broker.getMessageStore()), launch.lock());
        config = AgentConfig.of(host(), settings.properties());
        peers = new Peers(broker.getBrokerOuterAPI()::getRemotingClient);
        files = new SyncedCopies(StoreFiles.of(settings.properties()));
        WritePermit permit = new WritePermit(this::revokedEpoch);
        addresses = new BrokerAddresses(broker, ownAddress, config, permit, launch.closeProbes());
        fencing = Fencing.of(broker, permit, toggleServices);
        store = new StoreAssembly(storeHost());
        clients = new ClientAssembly(
                broker, config, launch.authentication(), fencing, store, addresses, () -> agent().status());
        permit.onOpen(clients.forwarding().admission()::onPermit);
        monitor = clients.newMonitor(peers, this::agent);
        rebuilds = new RebuildRequests(
                new StoreSetAside(StoreFiles.of(settings.properties())),
                launch.setAside(),
                store::isMaster,
                JobKind.EXIT_FOR_REBUILD.after(1_000),
                BrokerLauncher::exitForRebuild);
        Supplier<DurabilitySettings> durability = () -> settings.durability(config);
        losses = new LossTracking(
                broker, peers, ownAddress, store.replication(), store.roles(), fencing.writes(), durability, rebuilds);
        replica = new RocketMqBrokerReplica(
                store,
                fencing,
                launch.work(),
                clients.forwarding(),
                routeDelay,
                peers,
                monitor,
                durability,
                new EffectiveSettings(settings),
                certificates,
                addresses::companionState);
        Controllers controllers = new Controllers(
                broker.getBrokerConfig()::getControllerAddr,
                config.get(AgentKeys.LOOK_UP_CONTROLLERS),
                StoreFiles.of(settings.properties()).root());
        agent = new BrokerAgent(config, replica, permit, controllers, launch.login(), new BrokerLog());
        centralSettings = new CentralSettingsFollower(
                configuration,
                CentralSettingsFile.of(settings),
                launch.central().stored(),
                storeJobs);
        agent.serveSettings(centralSettings);
        agent.serveTruncations(losses.truncations());
        if (Feature.DIAGNOSTICS.isAvailable()) {
            agent.serveDiagnostics(DiagnosticsFiles.serviceFor(settings)::collect);
        }
        launch.authentication().learnReplicasFrom(agent::replicas);
        agent.maintain(launch.authentication().hostTrust());
        store.reportTo(launch.work());
    }

    private AgentConfig.Host host() {
        return new AgentConfig.Host(
                broker.getBrokerConfig().getBrokerClusterName(),
                broker.getBrokerConfig().getBrokerName(),
                ownAddress.get(),
                broker.getHAServerAddr(),
                Path.of(broker.getMessageStoreConfig().getStorePathBrokerIdentity()));
    }

    private StoreAssembly.Host storeHost() {
        return new StoreAssembly.Host(
                broker,
                this::agent,
                peers,
                launch.authentication().replicationPort(peers),
                files,
                fencing.positions(),
                new BrokerRoleSteps(
                        broker,
                        fencing.writes(),
                        fencing.services(),
                        addresses.virtualIp(),
                        addresses.routes(),
                        smallFileSync),
                addresses::otherBrokers,
                config.get(AgentKeys.LOG_COMPARISON_BYTES_PER_SECOND));
    }

    private BrokerAgent agent() {
        return agent;
    }

    private long revokedEpoch() {
        return addresses.revokedEpoch();
    }

    StoreRoleSwitch roles() {
        return store.roles();
    }

    BrokerAddresses addresses() {
        return addresses;
    }

    ClientAssembly clients() {
        return clients;
    }

    boolean runsMasterServices() {
        return fencing.services().areRunning();
    }

    /** Empty before the agent's first step. */
    Optional<BrokerCondition> condition() {
        return Optional.ofNullable(agent.status())
                .map(status -> new BrokerCondition(
                        status,
                        agent.hasFailed(),
                        fencing.permit().mayAppend(),
                        store.roles().alignedEpoch(),
                        agent.unfit()));
    }

    void registerProcessors() {
        clients.registerProcessors(agent);
    }

    ReplicasManager replicasManager() {
        return new AgentReplicasManager(broker, ownAddress, agent, store.roles(), this::takePortsBack, this::stopAgent);
    }

    private void takePortsBack() {
        if (addresses.takePortsBack()) {
            clients.forwarding().beginSwitchover();
        }
    }

    void onStoreLoaded() {
        fencing.positions().onLoaded();
        smallFileSync.repeat(files::update);
        certificates.start(broker);
    }

    /** Needs the broker's ports to be open: a broker that clients cannot reach must not be elected. */
    void start() throws IOException {
        store.start(jobs);
        clients.start(jobs);
        addresses.virtualIp().start();
        losses.start(jobs);
        fencing.positions().start(files, storeJobs);
        store.retention().start(storeJobs);
        centralSettings.start();
        agent.start();
        if (Feature.WARM_UP.isAvailable()) {
            JobKind.WARM_UP
                    .after(PromotionWarmUp.AFTER_START_MS)
                    .execute(new PromotionWarmUp(
                            peers,
                            ownAddress.get(),
                            store.logOf(ownAddress.get()),
                            broker.getNettyClientConfig().isUseTLS()));
        }
        jobs.add(JobKind.KEEP_ALIVE).repeatAfter(0, () -> LeaseQuestions.keepAlive(peers, ownAddress.get(), agent));
        jobs.add(JobKind.CHECK_REBUILD).repeat(() -> {
            if (store.hasCaughtUp()) {
                rebuilds.onCaughtUp();
            }
        });
        monitor.start();
        if (config.get(AgentKeys.COMPANION)) {
            addresses.startCompanion(agent, launch.login(), config);
        }
    }

    /** Gives the role back first. The broker is then stopped, whether or not that succeeded. */
    void stop(Runnable stopBroker) {
        addresses.beginStop();
        monitor.close();
        try {
            OrderlyStop.giveRoleBack(
                    agent, replica, fencing.permit(), clients.forwarding(), addresses.virtualIp(), addresses.routes());
        } finally {
            fencing.services().close(storeJobs);
            jobs.end();
            losses.truncations().close();
            store.comparer().ifPresent(LogComparer::close);
            try {
                stopBroker.run();
            } finally {
                storeJobs.end();
            }
        }
    }

    void closeStore(Runnable closeStore) {
        addresses.ports().closeStore(clients.forwarding(), addresses.virtualIp().isUsed(), () -> {
            closeStore.run();
            // These write to the store, which the next process may open while this one still forwards.
            storeJobs.endAndWait(LAST_WRITES_WITHIN_MS);
            losses.truncations().awaitClosed(LAST_WRITES_WITHIN_MS);
            unlockStore();
        });
    }

    private void unlockStore() {
        BrokerStoreLock lock = launch.lock();
        try (lock) {
            store.health().close();
        } catch (IOException e) {
            new BrokerLog().warn("cannot unlock the store; start the broker only after this process has exited", e);
        }
    }

    private void stopAgent() {
        agent.close();
        store.tables().close();
    }
}
