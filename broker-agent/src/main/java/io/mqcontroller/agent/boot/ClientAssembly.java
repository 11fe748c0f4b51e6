package io.mqcontroller.agent.boot;

import io.mqcontroller.agent.clients.ConfirmedChanges;
import io.mqcontroller.agent.clients.Dispatcher;
import io.mqcontroller.agent.clients.MisdirectedCommands;
import io.mqcontroller.agent.clients.RoutedRocketMq;
import io.mqcontroller.agent.clients.Staleness;
import io.mqcontroller.agent.clients.consumers.AgentBroker2Client;
import io.mqcontroller.agent.clients.consumers.ConsumerClaims;
import io.mqcontroller.agent.clients.consumers.ConsumerRequests;
import io.mqcontroller.agent.clients.consumers.ConsumerRewind;
import io.mqcontroller.agent.clients.fencing.AcceptanceLimits;
import io.mqcontroller.agent.clients.fencing.CommitHook;
import io.mqcontroller.agent.clients.fencing.ConfirmedWrites;
import io.mqcontroller.agent.clients.fencing.Fencing;
import io.mqcontroller.agent.clients.fencing.MinimumHook;
import io.mqcontroller.agent.clients.fencing.OwnWrites;
import io.mqcontroller.agent.clients.fencing.PermitHook;
import io.mqcontroller.agent.clients.fencing.WritesInProgress;
import io.mqcontroller.agent.clients.forwarding.ClientForwarding;
import io.mqcontroller.agent.clients.forwarding.PinnedConnections;
import io.mqcontroller.agent.clients.forwarding.ProxyForwarder;
import io.mqcontroller.agent.clients.retries.JoinHook;
import io.mqcontroller.agent.core.AgentKeys;
import io.mqcontroller.agent.core.AgentStatus;
import io.mqcontroller.agent.health.Deliveries;
import io.mqcontroller.agent.health.HealthMonitor;
import io.mqcontroller.agent.health.RevivalReads;
import io.mqcontroller.agent.jobs.JobKind;
import io.mqcontroller.agent.jobs.JobScope;
import io.mqcontroller.agent.metadata.tables.BrokerTables;
import io.mqcontroller.agent.metadata.tables.PendingChange;
import io.mqcontroller.agent.peers.Peers;
import io.mqcontroller.agent.queues.follow.ReplicatedQueues;
import io.mqcontroller.agent.role.StoreAssembly;
import io.mqcontroller.agent.runtime.AgentConfig;
import io.mqcontroller.agent.runtime.BrokerAgent;
import io.mqcontroller.agent.runtime.Clock;
import io.mqcontroller.agent.services.pops.MisdatedPopHook;
import io.mqcontroller.agent.services.pops.PopRecords;
import java.util.List;
import java.util.function.Supplier;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.client.net.Broker2Client;
import org.apache.rocketmq.broker.failover.EscapeBridge;
import org.apache.rocketmq.remoting.pipeline.RequestPipeline;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.hook.PutMessageHook;
import org.jspecify.annotations.NullMarked;

/** Wires what a client's request passes on its way into the store: RocketMQ's pipeline, the {@link Dispatcher} and its hooks. */
@NullMarked
final class ClientAssembly {
    private final BrokerController broker;
    private final AgentConfig config;
    private final BrokerAuthentication authentication;
    private final Fencing fencing;
    private final StoreAssembly store;
    private final PortHandover ports;
    private final ConsumerClaims claims;
    private final ConsumerRewind consumers;
    private final ClientForwarding forwarding;
    private final Broker2Client toClients;
    private final Deliveries deliveries;
    private final MisdirectedCommands misdirected;

    ClientAssembly(
            BrokerController broker,
            AgentConfig config,
            BrokerAuthentication authentication,
            Fencing fencing,
            StoreAssembly store,
            BrokerAddresses addresses,
            Supplier<AgentStatus> status) {
        this.broker = broker;
        this.config = config;
        this.authentication = authentication;
        this.fencing = fencing;
        this.store = store;
        ports = addresses.ports();
        misdirected = new MisdirectedCommands(addresses::ownWhileHeld);
        claims = new ConsumerClaims(broker, store.tables()::replicate);
        consumers = new ConsumerRewind(broker, System::nanoTime);
        store.replicateWith(consumers, claims);
        forwarding = new ClientForwarding(
                new RoutedRocketMq(
                        broker,
                        addresses::ownWhileHeld,
                        store.replication()::commitRule,
                        store.replication()::newestEpoch,
                        new Staleness(status, store.roles(), store.tables()),
                        () -> addresses.otherMaster(store.roles()),
                        config.get(AgentKeys.FAIL_UNCONFIRMED_SENDS),
                        config.producerTimeouts()),
                ports.connections(),
                fencing.writes()::mayBegin,
                ProxyForwarder.of(broker.getNettyClientConfig(), broker.getBrokerConfig()),
                addresses::openCalls,
                config.get(AgentKeys.RELAY_SENDS_AT_STOP_MS),
                Clock::monotonicMs);
        toClients = new AgentBroker2Client(broker, forwarding::expectsClients);
        deliveries = new Deliveries(broker, store.retention()::heldFiles);
        store.retention().reportTo(deliveries.drops());
        fencing.positions().onDrop(deliveries.drops()::add);
    }

    ClientForwarding forwarding() {
        return forwarding;
    }

    Broker2Client toClients() {
        return toClients;
    }

    EscapeBridge revivalReads() {
        return new RevivalReads(broker, deliveries.drops());
    }

    HealthMonitor newMonitor(Peers peers, Supplier<BrokerAgent> agent) {
        return new HealthMonitor(
                broker,
                peers,
                forwarding.admission().sends(),
                deliveries,
                ports.connections()::census,
                ports.connections()::takeWasted,
                ports.connections().descriptors(),
                store.replication().authenticator().probe(),
                store.replication()::encryption,
                agent);
    }

    RequestPipeline requestPipeline(RequestPipeline stock) {
        RequestPipeline guarded =
                misdirected.pipe(authentication.pipeline(stock)).pipe(ports.connections());
        return config.masterService().isPresent()
                ? guarded.pipe(new PinnedConnections(fencing.permit()::mayAppend, forwarding::remainingMs))
                : guarded;
    }

    void addPutMessageHooks(List<PutMessageHook> hooks) {
        DefaultMessageStore messages = store.messages();
        WritesInProgress writes = fencing.writes();
        PermitHook permitted = new PermitHook(writes, store.health());
        new Dispatcher.StoreHooks(
                        new OwnWrites(
                                messages,
                                writes,
                                permitted::mayAppend,
                                fencing.services()::areRunning,
                                fencing.positions()::reportDrop),
                        new ConfirmedWrites(messages::putMessage),
                        new AcceptanceLimits(messages, writes),
                        store.tables().topicHook(),
                        permitted,
                        new CommitHook(writes, messages),
                        new MisdatedPopHook(PopRecords.of(broker), System::currentTimeMillis),
                        new MinimumHook(writes, store.replication()::commitRule),
                        authentication.bornHosts(),
                        new JoinHook(messages, Dispatcher::currentSend))
                .addTo(hooks);
    }

    /** Needs RocketMQ's own processors to be registered. */
    void registerProcessors(BrokerAgent agent) {
        BrokerTables tables = store.tables();
        ChangedState changed =
                new ChangedState(broker, tables, ReplicatedQueues.of(store.messages()), store.replication());
        Dispatcher dispatcher = new Dispatcher(
                forwarding,
                fencing.writes(),
                new ConsumerRequests(broker, claims, consumers)::serve,
                new ConfirmedChanges(tables.slaves(), changed, PendingChange.WITHIN_MS),
                deliveries.pulls(),
                Clock::monotonicMs);
        RequestRouting routing = new RequestRouting(broker, tables);
        routing.serveClients(dispatcher);
        routing.serveResends(dispatcher);
        // A thread's first write allocates and clears a buffer for the largest message.
        forwarding
                .admission()
                .start(() -> broker.getMessageStore()
                        .getCommitLog()
                        .getPutMessageThreadLocal()
                        .get());
        routing.serveAgentRequests(agent, store.damageReports(), authentication.credentialsQuestion());
    }

    void start(JobScope jobs) {
        jobs.add(JobKind.FOLLOW_CLOCK).repeat(claims::followClock);
    }
}
