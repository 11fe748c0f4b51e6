package io.mqcontroller.server.metrics;

import io.micrometer.core.instrument.Counter;
import io.mqcontroller.controller.api.AgentsView;
import io.mqcontroller.controller.api.ControllerObserver;
import io.mqcontroller.controller.api.ControllerView;
import io.mqcontroller.controller.api.LeaseRefusal;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.ElectionReason;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.Refusal;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/**
 * Metrics of the controller's decisions about brokers: elections, SyncStateSets, heartbeats, leases. No series per group: a
 * large cluster has ten thousand of them.
 */
public final class ControllerMetrics implements ControllerObserver {
    private final Metrics metrics;
    private final Map<ElectionReason, Counter> elected = new EnumMap<>(ElectionReason.class);
    private final Map<ElectionReason, Counter> foundNobody = new EnumMap<>(ElectionReason.class);
    private final Map<Refusal, Counter> refused = new EnumMap<>(Refusal.class);
    private final Counter unclean;
    private final Counter nobodyEligible;
    private final Counter altered;
    private final Counter settled;
    private final Counter adopted;
    private final Map<LeaseRefusal, Counter> leasesRefused = new EnumMap<>(LeaseRefusal.class);
    private final Counter leasesGranted;
    private final Counter leasesGivenBack;
    private final Counter electionsHeldUp;
    private final Counter agentHeartbeats;
    private final Counter fencings;
    private final Counter heartbeats;
    private final Counter relayedHeartbeats;
    private final Counter mailboxFull;
    private final Counter tasksFailed;
    private final ApacheNames apache;

    public ControllerMetrics(Metrics metrics) {
        this(metrics, ApacheNames.NONE);
    }

    public ControllerMetrics(Metrics metrics, ApacheNames apache) {
        this.apache = apache;
        this.metrics = metrics;
        for (ElectionReason reason : ElectionReason.values()) {
            elected.put(reason, elections(reason, "elected"));
            foundNobody.put(reason, elections(reason, "nobody"));
        }
        for (Refusal refusal : Refusal.values()) {
            refused.put(
                    refusal,
                    metrics.counter(
                            "fenced.requests",
                            "Requests that the controller rejected, by reason.",
                            "reason",
                            label(refusal)));
        }
        unclean = metrics.counter("unclean.elections", "Elections of a master that may lack acknowledged messages.");
        nobodyEligible = metrics.counter(
                "nobody.eligible",
                "Times that a group needed a master and had no eligible replica, counted again when the cause changes.");
        altered = metrics.counter("sync.state.set.changes", "SyncStateSet changes requested by masters and committed.");
        settled = metrics.counter(
                "sync.state.set.settlements",
                "Unchanged SyncStateSets confirmed under a higher epoch, to settle a master's pending change.");
        adopted = metrics.counter(
                "replicas.adopted",
                "Replicas that these controllers did not know and adopted with their existing ids.");
        leasesGranted = metrics.counter("leases.granted", "Leases granted to masters, one per heartbeat.");
        for (LeaseRefusal reason : LeaseRefusal.values()) {
            leasesRefused.put(
                    reason,
                    metrics.counter(
                            "leases.refused",
                            "Heartbeats in which an agent reported the master role and got no lease, by reason.",
                            "reason",
                            label(reason)));
        }
        leasesGivenBack = metrics.counter("leases.given.back", "Leases released by masters that resigned.");
        electionsHeldUp = metrics.counter(
                "elections.held.up", "Master elections that waited for the previous master's lease to expire.");
        fencings = metrics.counter("fencings", "Times that agents fenced their brokers, as reported by the agents.");
        agentHeartbeats = heartbeats("agent");
        heartbeats = heartbeats("broker");
        relayedHeartbeats = heartbeats("controller");
        mailboxFull =
                metrics.counter("loop.mailbox.full", "Events rejected because the controller loop's queue was full.");
        tasksFailed = metrics.counter(
                "tasks.failed", "Tasks skipped after an unexpected error. Each is logged as event=task_failed.");
    }

    /**
     * Adds the gauges that are read from the loop's view.
     *
     * @param mailboxDepth events that wait for the loop
     * @param expectsOneReplica whether a group is meant to have a single replica
     */
    public void watch(
            Supplier<ControllerView> view, Supplier<Integer> mailboxDepth, Predicate<GroupKey> expectsOneReplica) {
        gauge(
                "broker.groups",
                "Registered broker groups.",
                view,
                v -> v.metadata().groups().size());
        gauge("replicas", "Registered replicas.", view, ControllerView::replicas);
        gauge(
                "replicas.alive",
                "Registered replicas that are alive. Leader only.",
                view,
                v -> onlyLeading(v, v.replicasAlive()));
        metrics.gauge(
                "heartbeat.lag.max",
                "seconds",
                "Longest time since the last heartbeat of any live replica. Leader only.",
                view,
                v -> onlyLeading(v.get(), v.get().longestSilenceMs() / 1_000.0));
        gauge(
                "masters.missing",
                "Groups that have lost their master, or whose master is dead. Leader only.",
                view,
                v -> onlyLeading(v, v.groupsWithoutMaster() + v.groupsWithDeadMaster()));
        gauge(
                "isr.size.min",
                "Size of the smallest SyncStateSet among groups with a master, except groupsWithOneReplica; 0 if there is none.",
                view,
                v -> smallestSyncStateSet(v, expectsOneReplica));
        gauge(
                "inflight.proposals",
                "Batches of decisions that are proposed but not yet committed.",
                view,
                ControllerView::inflightProposals);
        gauge(
                "waiting.answers",
                "Responses that are waiting for a commit or a linearizable read.",
                view,
                ControllerView::waitingAnswers);
        watchAgents(view);
        metrics.gauge("loop.mailbox.depth", "", "Events in the controller loop's queue.", mailboxDepth, Supplier::get);
    }

    private static int smallestSyncStateSet(ControllerView view, Predicate<GroupKey> expectsOneReplica) {
        if (view.smallestSyncStateSet() != 1) {
            return view.smallestSyncStateSet();
        }
        int[] smallestOfOthers = {0};
        boolean[] leftOut = {false};
        view.metadata().groups().forEach((key, group) -> {
            int size = group.syncStateSet().members().size();
            if (size == 1 && expectsOneReplica.test(key)) {
                leftOut[0] = true;
            } else if (group.master().isPresent()) {
                smallestOfOthers[0] = smallestOfOthers[0] == 0 ? size : Math.min(size, smallestOfOthers[0]);
            }
        });
        return leftOut[0] ? smallestOfOthers[0] : 1;
    }

    /** @param checksum of the configuration that should be alike on all controllers */
    public void watchConfiguration(LongSupplier checksum) {
        metrics.gauge(
                "config.checksum",
                "",
                "Checksum of the configuration values that should be equal on all controllers.",
                checksum,
                LongSupplier::getAsLong);
    }

    private void watchAgents(Supplier<ControllerView> view) {
        gauge(
                "replicas.with.agent",
                "Registered replicas that run the agent.",
                view,
                ControllerView::replicasWithAgent);
        gauge(
                "broker.groups.mixed",
                "Groups in which only some replicas run the agent.",
                view,
                ControllerView::groupsMixed);
        gaugeOfAgents("agents.master", "Agents that report the master role.", view, AgentsView::masters);
        gaugeOfAgents("agents.slave", "Agents that report the slave role.", view, AgentsView::slaves);
        gaugeOfAgents("agents.fenced", "Agents that report that their broker is fenced.", view, AgentsView::fenced);
        gaugeOfAgents(
                "slaves.connected",
                "Slaves with a replication connection, as reported by their masters' agents.",
                view,
                AgentsView::slavesConnected);
        gaugeOfAgents(
                "slaves.disconnected",
                "Slaves without a replication connection, as reported by their masters' agents.",
                view,
                AgentsView::slavesNotConnected);
        gaugeOfAgents(
                "slaves.copying",
                "Slaves outside the SyncStateSet that are catching up.",
                view,
                AgentsView::slavesCopying);
        gaugeOfAgents(
                "slave.lag.bytes.max",
                "Largest replication lag of any slave that is not copying, in bytes.",
                view,
                agents -> agents.longestLagBytes() < 0 ? Double.NaN : agents.longestLagBytes());
        metrics.gauge(
                "slave.lag.max",
                "seconds",
                "Longest time since any slave that is not copying was last caught up with its master. Leader only.",
                view,
                v -> onlyLeading(
                        v.get(),
                        v.get().agents().longestLagMs() < 0
                                ? Double.NaN
                                : v.get().agents().longestLagMs() / 1_000.0));
        metrics.gauge(
                "agent.lease.remaining.min",
                "seconds",
                "Shortest remaining lease reported by any master; -1 without masters. Leader only.",
                view,
                v -> onlyLeading(
                        v.get(),
                        v.get().agents().shortestLeaseMs() < 0
                                ? -1
                                : v.get().agents().shortestLeaseMs() / 1_000.0));
    }

    private void gaugeOfAgents(
            String name, String help, Supplier<ControllerView> view, ToDoubleFunction<AgentsView> value) {
        gauge(name, help + " Leader only.", view, v -> onlyLeading(v, value.applyAsDouble(v.agents())));
    }

    private static double onlyLeading(ControllerView view, double value) {
        return view.leading() ? value : Double.NaN;
    }

    private void gauge(
            String name, String help, Supplier<ControllerView> view, ToDoubleFunction<ControllerView> value) {
        metrics.gauge(name, "", help, view, v -> value.applyAsDouble(v.get()));
    }

    private Counter elections(ElectionReason reason, String result) {
        return metrics.counter(
                "elections",
                "Committed master elections, by reason and result.",
                "reason",
                label(reason),
                "result",
                result);
    }

    private Counter heartbeats(String from) {
        return metrics.counter(
                "heartbeats",
                "Broker heartbeats, by source: an agent, an unmodified broker, or a forwarding controller.",
                "from",
                from);
    }

    private static String label(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }

    @Override
    public void onElection(GroupKey group, ElectionReason reason, Optional<BrokerId> master, boolean wasUnclean) {
        (master.isPresent() ? elected : foundNobody).get(reason).increment();
        if (wasUnclean) {
            unclean.increment();
        }
        apache.onElection(group, master.isPresent());
    }

    @Override
    public void onNobodyEligible(GroupKey group, String why) {
        nobodyEligible.increment();
    }

    @Override
    public void onSyncStateSetAltered(GroupKey group) {
        altered.increment();
    }

    @Override
    public void onSyncStateSetSettled(GroupKey group) {
        settled.increment();
    }

    @Override
    public void onReplicaAdopted(GroupKey group, BrokerId id) {
        adopted.increment();
    }

    @Override
    public void onHeartbeat(boolean relayed) {
        (relayed ? relayedHeartbeats : heartbeats).increment();
    }

    @Override
    public void onAgentHeartbeat(long fencingsSince) {
        agentHeartbeats.increment();
        fencings.increment((double) fencingsSince);
    }

    @Override
    public void onLeaseGranted(GroupKey group) {
        leasesGranted.increment();
    }

    @Override
    public void onLeaseRefused(GroupKey group, LeaseRefusal reason) {
        leasesRefused.get(reason).increment();
    }

    @Override
    public void onLeaseGivenBack(GroupKey group) {
        leasesGivenBack.increment();
    }

    @Override
    public void onElectionHeldUp(GroupKey group, long ms) {
        electionsHeldUp.increment();
    }

    @Override
    public void onHeartbeatRefused(String reason) {
        metrics.counter("heartbeats.refused", "Rejected heartbeats, by reason.", "reason", reason)
                .increment();
    }

    @Override
    public void onRefused(String useCase, Refusal refusal) {
        refused.get(refusal).increment();
    }

    @Override
    public void onMailboxFull(String what) {
        mailboxFull.increment();
    }

    @Override
    public void onTaskFailed(String task, Throwable error) {
        tasksFailed.increment();
    }
}
