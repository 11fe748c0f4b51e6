package io.mqcontroller.agent.health;

import io.mqcontroller.agent.core.AgentState;
import io.mqcontroller.agent.core.AgentStatus;
import io.mqcontroller.agent.core.ReplicaView;
import io.mqcontroller.agent.core.reports.CheckFailure;
import io.mqcontroller.agent.core.reports.ClientCensus;
import io.mqcontroller.agent.core.reports.HealthReport;
import io.mqcontroller.agent.core.reports.OverdueAges;
import io.mqcontroller.agent.core.reports.ReplicationEncryption;
import io.mqcontroller.agent.core.reports.SendTally;
import io.mqcontroller.agent.health.decide.ConnectionStorms;
import io.mqcontroller.agent.health.decide.SendWindow;
import io.mqcontroller.agent.health.decide.SyncWaits;
import io.mqcontroller.agent.jobs.Job;
import io.mqcontroller.agent.jobs.JobKind;
import io.mqcontroller.agent.jobs.JobScope;
import io.mqcontroller.agent.jobs.logging.BrokerLog;
import io.mqcontroller.agent.peers.Peers;
import io.mqcontroller.agent.peers.authentication.ReplicationProbe;
import io.mqcontroller.agent.runtime.BrokerAgent;
import io.mqcontroller.agent.runtime.Clock;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.constant.PermName;
import org.apache.rocketmq.store.MessageStore;

/** Keeps the {@link HealthReport} for the heartbeats up to date, and logs when a problem begins or ends. */
public final class HealthMonitor {
    private static final int SAMPLES_PER_ROUND = 12;

    private final BrokerController broker;
    private final SendCounter sends;
    private final Deliveries deliveries;
    private final Supplier<ClientCensus> census;
    private final Supplier<ReplicationEncryption> encryption;
    private final Supplier<List<String>> wastedConnections;
    private final DescriptorGuard descriptors;
    private final Supplier<BrokerAgent> agent;
    private final AddressChecks addresses;
    private final JobScope jobs = new JobScope();
    private final Job sampling = jobs.add(JobKind.SAMPLE_HEALTH);
    private final SendWindow window = SendWindow.ofSends();
    private final ConnectionStorms storms = new ConnectionStorms(Clock.monotonicMs());
    private final SyncWaits syncs = new SyncWaits();
    private final RepeatedChecks<ReplicaView> replicas;
    private final RepeatedChecks<String> nameServers;
    private Optional<HealthReport.Dropped> loggedDrop = Optional.empty();
    private long samples;
    private ClientCensus clients;
    private Set<String> logged = Set.of();
    private volatile Optional<HealthReport> report = Optional.empty();

    public HealthMonitor(
            BrokerController broker,
            Peers peers,
            SendCounter sends,
            Deliveries deliveries,
            Supplier<ClientCensus> census,
            Supplier<List<String>> wastedConnections,
            DescriptorGuard descriptors,
            ReplicationProbe probe,
            Supplier<ReplicationEncryption> encryption,
            Supplier<BrokerAgent> agent) {
        this.broker = broker;
        this.sends = sends;
        this.deliveries = deliveries;
        this.census = census;
        this.encryption = encryption;
        this.wastedConnections = wastedConnections;
        this.descriptors = descriptors;
        clients = census.get();
        this.agent = agent;
        addresses = new AddressChecks(broker, peers, probe);
        replicas = new RepeatedChecks<>(
                replica -> CompletableFuture.supplyAsync(() -> addresses.ofReplica(replica), JobKind.CHECK_ADDRESS));
        nameServers = new RepeatedChecks<>(address -> CompletableFuture.supplyAsync(
                () -> addresses.ofNameServer(address, this::hasState), JobKind.CHECK_ADDRESS));
    }

    public void start() {
        descriptors.lowLimit().ifPresent(warning -> new BrokerLog().warn(warning, null));
        descriptors.count();
        sampling.onFailure(failure -> report = Optional.empty()).repeatAfter(0, this::sample);
        // A job of its own, because a slow disk must not delay the measurement of its syncs.
        jobs.add(JobKind.SCAN_DELIVERIES).repeatAfter(0, () -> {
            if (agent.get().status() != null) {
                deliveries.scan(hasState(AgentState.MASTER), System.currentTimeMillis());
            }
        });
    }

    public void close() {
        jobs.end();
    }

    public Optional<HealthReport> report() {
        return report;
    }

    /**
     * Adds a check of the successor's replication address to the preparation of a switchover, because the periodic checks take seconds to
     * report a new fault.
     *
     * @param preparation is cancelled when the result fails or is cancelled
     */
    public CompletableFuture<Void> withCheckOf(String successorAddress, CompletableFuture<Void> preparation) {
        CompletableFuture<Void> both = new CompletableFuture<>();
        both.whenComplete((done, failure) -> preparation.cancel(false));
        JobKind.CHECK_ADDRESS.execute(() -> {
            peers().stream()
                    .filter(peer -> peer.address().equals(successorAddress))
                    .findFirst()
                    .flatMap(peer -> replicationFailure(peer).flatMap(first -> replicationFailure(peer)))
                    .ifPresent(failure ->
                            both.completeExceptionally(new IOException("no slave could replicate from its address "
                                    + failure.address() + ": " + failure.reason())));
            preparation.whenComplete((done, failure) -> {
                if (failure == null) {
                    both.complete(null);
                } else {
                    both.completeExceptionally(failure);
                }
            });
        });
        return both;
    }

    private Optional<CheckFailure> replicationFailure(ReplicaView peer) {
        return addresses.ofReplica(peer).filter(failure -> failure.address().equals(peer.haAddress()));
    }

    private boolean hasState(AgentState state) {
        return !sampling.isEnded() && agent.get().status().state() == state;
    }

    private List<ReplicaView> peers() {
        long self = agent.get().status().brokerId();
        return agent.get().replicas().stream()
                .filter(replica -> replica.alive() && replica.agent() && replica.brokerId() != self)
                .toList();
    }

    private void sample() {
        AgentStatus status = agent.get().status();
        if (status == null) {
            return;
        }
        long nowMs = Clock.monotonicMs();
        int setEpoch = status.confirmed().epoch();
        MessageStore store = broker.getMessageStore();
        long logEnd = store.getMaxPhyOffset();
        syncs.observe(logEnd, store.isSyncDiskFlush() ? store.getFlushedWhere() : logEnd, nowMs);
        List<String> configured = addresses.nameServers();
        List<CheckFailure> ofNameServers = nameServers.failures(configured, status.roleEpoch());
        HealthReport now = new HealthReport(
                setEpoch,
                sampleSends(setEpoch, nowMs),
                syncs.longestMs(),
                syncs.isSlow(),
                !PermName.isWriteable(broker.getBrokerConfig().getBrokerPermission()),
                Stream.of(ownFailures(status), replicas.failures(peers(), setEpoch), ofNameServers)
                        .flatMap(List::stream)
                        .toList(),
                ofNameServers.size() == configured.size()
                        && ofNameServers.stream().noneMatch(AddressChecks::mayBeMastersFault),
                clients,
                encryption.get(),
                deliveries.sample(setEpoch, nowMs));
        report = Optional.of(now);
        if (++samples % SAMPLES_PER_ROUND == 0) {
            replicas.beginRound();
            nameServers.beginRound();
            clients = census.get();
            descriptors.count();
            if (sends.takeOversized()) {
                peers().forEach(peer -> JobKind.CHECK_ADDRESS.execute(
                        () -> addresses.sizeLimitOf(peer).ifPresent(sends::onOtherLimit)));
            }
        }
        logChanges(now);
    }

    private List<CheckFailure> ownFailures(AgentStatus status) {
        return descriptors
                .problem()
                .filter(any -> status.brokerId() > 0)
                .map(problem -> new CheckFailure(status.brokerId(), broker.getBrokerAddr(), problem))
                .stream()
                .toList();
    }

    private HealthReport.Sends sampleSends(int setEpoch, long nowMs) {
        sends.onOwnLimit(broker.getMessageStoreConfig().getMaxMessageSize());
        SendTally total = sends.total();
        window.observe(total, setEpoch, nowMs);
        storms.observe(wastedConnections.get(), total.acknowledged(), nowMs);
        return storms.applyTo(window.summary(sends.lastFailure()));
    }

    private void logChanges(HealthReport now) {
        Map<String, String> problems = new TreeMap<>();
        // A slave rightly rejects a client that ignores the routes. Only the leader can weigh that.
        if (now.sends().failing() && hasState(AgentState.MASTER)) {
            problems.put("most sends fail", now.sends().lastFailure());
        }
        HealthReport.Deliveries delivered = now.deliveries();
        if (delivered.pulls().failing() && hasState(AgentState.MASTER)) {
            problems.put("most pulls and pops are rejected", delivered.pulls().lastFailure());
        }
        delivered
                .overdue()
                .filter(OverdueAges::isProblem)
                .ifPresent(ages -> problems.put("deliveries are overdue", ages.text()));
        if (now.slowDisk()) {
            problems.put("the disk is slow", "the commit log waits " + now.syncWaitMs() + " ms for a sync");
        }
        if (!now.replication().problem().isEmpty()) {
            problems.put("replication cannot be encrypted", now.replication().problem());
        }
        now.failedChecks()
                .forEach(failure -> problems.put("the check of " + failure.address() + " fails", failure.reason()));
        BrokerLog log = new BrokerLog();
        if (!delivered.dropped().equals(loggedDrop)) {
            loggedDrop = delivered.dropped();
            loggedDrop.ifPresent(dropped ->
                    log.warn("event=messages_dropped count=" + dropped.count() + ": " + dropped.last(), null));
        }
        problems.forEach((problem, reason) -> {
            if (!logged.contains(problem)) {
                log.warn(problem + ": " + reason, null);
            }
        });
        logged.stream()
                .filter(problem -> !problems.containsKey(problem))
                .forEach(problem -> log.info("no longer reported: " + problem));
        logged = problems.keySet();
    }
}
