package io.mqcontroller.server.metrics;

import io.micrometer.core.instrument.Counter;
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
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Counts the controller's decisions about brokers: elections, SyncStateSets, heartbeats and leases. */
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

    /** Adds the depths of the controller loop's queues. */
    public void watch(Supplier<ControllerView> view, IntSupplier mailboxDepth) {
        metrics.gauge(
                "inflight.proposals",
                "",
                "Batches of decisions that are proposed but not yet committed.",
                view,
                now -> now.get().inflightProposals());
        metrics.gauge(
                "waiting.answers",
                "",
                "Responses that are waiting for a commit or a linearizable read.",
                view,
                now -> now.get().waitingAnswers());
        metrics.gauge(
                "loop.mailbox.depth",
                "",
                "Events in the controller loop's queue.",
                mailboxDepth,
                IntSupplier::getAsInt);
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
