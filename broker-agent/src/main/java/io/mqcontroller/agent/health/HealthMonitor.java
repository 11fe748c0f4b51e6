package io.mqcontroller.agent.health;

import io.mqcontroller.agent.core.AgentState;
import io.mqcontroller.agent.core.AgentStatus;
import io.mqcontroller.agent.core.ReplicaView;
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
import io.mqcontroller.proto.controller.ConnectedClients;
import io.mqcontroller.proto.controller.DroppedMessages;
import io.mqcontroller.proto.controller.FailedAddress;
import io.mqcontroller.proto.controller.ReplicaHealth;
import io.mqcontroller.proto.controller.ReplicationTls;
import io.mqcontroller.proto.controller.SendCounts;
import io.mqcontroller.shared.broker.Measurements;
import io.mqcontroller.shared.net.Addresses;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.constant.PermName;
import org.apache.rocketmq.store.MessageStore;

/** Keeps the {@link ReplicaHealth} for the heartbeats up to date, and logs when a problem begins or ends. */
public final class HealthMonitor {
    private static final int SAMPLES_PER_ROUND = 12;
    private static final int MAX_FAILED_CHECKS = 8;

    private final BrokerController broker;
    private final SendCounter sends;
    private final Deliveries deliveries;
    private final Supplier<ConnectedClients> census;
    private final Supplier<ReplicationTls> encryption;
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
    private DroppedMessages loggedDrop = DroppedMessages.getDefaultInstance();
    private long samples;
    private ConnectedClients clients;
    private Set<String> logged = Set.of();
    private volatile List<String> usedNameServers = List.of();
    private volatile Optional<ReplicaHealth> report = Optional.empty();

    public HealthMonitor(
            BrokerController broker,
            Peers peers,
            SendCounter sends,
            Deliveries deliveries,
            Supplier<ConnectedClients> census,
            Supplier<List<String>> wastedConnections,
            DescriptorGuard descriptors,
            ReplicationProbe probe,
            Supplier<ReplicationTls> encryption,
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

    /** The addresses of the broker's name servers at the last sample. */
    public List<String> nameServers() {
        return usedNameServers;
    }

    public Optional<ReplicaHealth> report() {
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
                                    + failure.getAddress() + ": " + failure.getReason())));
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

    private Optional<FailedAddress> replicationFailure(ReplicaView peer) {
        return addresses.ofReplica(peer).filter(failure -> failure.getAddress().equals(peer.haAddress()));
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
        usedNameServers = configured.stream().filter(Addresses::isValid).toList();
        List<FailedAddress> ofNameServers = nameServers.failures(configured, status.roleEpoch());
        List<FailedAddress> failures = Stream.of(
                        ownFailures(status), replicas.failures(peers(), setEpoch), ofNameServers)
                .flatMap(List::stream)
                .toList();
        ReplicaHealth.Builder health = deliveries
                .sample(setEpoch, nowMs)
                .setSyncStateSetEpoch(setEpoch)
                .setSyncWaitMs(syncs.longestMs())
                .setSlowDisk(syncs.isSlow())
                .setReadOnly(!PermName.isWriteable(broker.getBrokerConfig().getBrokerPermission()))
                .addAllFailedChecks(failures.subList(0, Math.min(MAX_FAILED_CHECKS, failures.size())))
                .setNoRoute(ofNameServers.size() == configured.size()
                        && ofNameServers.stream().noneMatch(AddressChecks::mayBeMastersFault))
                .setClients(clients)
                .setReplicationTls(encryption.get());
        addSends(health, nowMs);
        ReplicaHealth now = health.build();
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
        logChanges(now, failures);
    }

    private List<FailedAddress> ownFailures(AgentStatus status) {
        return descriptors
                .problem()
                .filter(any -> status.brokerId() > 0)
                .map(problem -> AddressChecks.failure(status.brokerId(), broker.getBrokerAddr(), problem))
                .stream()
                .toList();
    }

    private void addSends(ReplicaHealth.Builder health, long nowMs) {
        sends.onOwnLimit(broker.getMessageStoreConfig().getMaxMessageSize());
        SendCounts total = sends.total();
        window.observe(total, health.getSyncStateSetEpoch(), nowMs);
        storms.observe(wastedConnections.get(), total.getAcknowledged(), nowMs);
        storms.applyTo(health.setSends(total)
                .setRecentSends(window.recent())
                .setSendsFail(window.isFailing())
                .setSendFailure(window.ifRelevant(sends.lastFailure())));
    }

    private void logChanges(ReplicaHealth now, List<FailedAddress> failures) {
        Map<String, String> problems = new TreeMap<>();
        // A slave rightly rejects a client that ignores the routes. Only the leader can weigh that.
        if (now.getSendsFail() && hasState(AgentState.MASTER)) {
            problems.put("most sends fail", now.getSendFailure());
        }
        if (now.getPullsFail() && hasState(AgentState.MASTER)) {
            problems.put("most pulls and pops are rejected", now.getPullFailure());
        }
        if (now.getDeliveriesOverdue()) {
            problems.put(
                    "deliveries are overdue",
                    Measurements.byKind(now.getOverdue()).entrySet().stream()
                            .map(age -> age.getKey() + " " + age.getValue() + " ms")
                            .collect(Collectors.joining(", ")));
        }
        if (now.getSlowDisk()) {
            problems.put("the disk is slow", "the commit log waits " + now.getSyncWaitMs() + " ms for a sync");
        }
        if (!now.getReplicationTls().getProblem().isEmpty()) {
            problems.put(
                    "replication cannot be encrypted", now.getReplicationTls().getProblem());
        }
        failures.forEach(
                failure -> problems.put("the check of " + failure.getAddress() + " fails", failure.getReason()));
        BrokerLog log = new BrokerLog();
        if (now.hasDropped() && !now.getDropped().equals(loggedDrop)) {
            loggedDrop = now.getDropped();
            log.warn("event=messages_dropped count=" + loggedDrop.getCount() + ": " + loggedDrop.getLast(), null);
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
