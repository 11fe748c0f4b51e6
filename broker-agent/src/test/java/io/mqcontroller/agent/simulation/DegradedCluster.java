package io.mqcontroller.agent.simulation;

import io.mqcontroller.agent.core.AckRule;
import io.mqcontroller.agent.core.LeaseMode;
import io.mqcontroller.agent.simulation.invariant.Broker;
import io.mqcontroller.agent.simulation.invariant.Invariant;
import io.mqcontroller.controller.api.ControllerService.GroupQuery;
import io.mqcontroller.controller.api.ControllerService.PauseElections;
import io.mqcontroller.controller.api.Drain;
import io.mqcontroller.controller.api.Reply;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.GroupsReply;
import io.mqcontroller.raft.simulation.Chance;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Runs a cluster with one group into the state that a seed decides, reads the leader's status, and then causes one failure. The earlier
 * faults last, and the leader has had time to notice them. The same seed always gives the same state.
 */
@NullMarked
final class DegradedCluster {
    /** Longer than a lease and a heartbeat timeout, so that a write afterwards does not live on what was granted before. */
    private static final long NOTICED_MS = 4_500;

    /** Longer than the eviction of a slave, an election of a leader and of a master, and the wait for a longer log together. */
    private static final long RESUMED_MS = 12_000;

    private final Simulation simulation;
    private final Deployment deployment;
    private final Chance chance;
    private final GroupKey group;
    private final List<Acknowledged> acknowledged = new ArrayList<>();
    private final List<String> faults = new ArrayList<>();
    private final GroupStatus status;

    private record Acknowledged(int offset, long message, int epoch) {}

    /** Says what happens to the failed processes. */
    enum Damage {
        /** They are killed, and their stores stay intact. */
        KILLED,
        /** They lose what they have not flushed, and start again. */
        POWER_CUT,
        /** They vanish with their stores, without closing a connection. */
        DESTROYED
    }

    /**
     * Says what a failure has done.
     *
     * @param writes whether the group acknowledged writes again without help
     * @param quorum whether the controllers then had a leader
     * @param messages whether the next master had every acknowledged message; an operator may have had to help it into its role
     */
    record Outcome(boolean writes, boolean quorum, boolean messages) {}

    DegradedCluster(long seed) {
        chance = new Chance(seed).split();
        Plan plan = plan(chance);
        deployment = Deployment.draw(plan, chance);
        simulation = Simulation.of(seed, plan, deployment).withoutMetadata();
        group = simulation.brokers().getFirst().group();
        simulation.invariants().add(new Invariant() {
            @Override
            public void onAcknowledged(Broker broker, int offset, long message, AckRule rule, SortedSet<Long> acking) {
                acknowledged.add(new Acknowledged(offset, message, broker.roleEpoch()));
            }
        });
        for (SimBroker broker : simulation.brokers()) {
            simulation.network().zones().put(broker.name, deployment.zoneOf(broker));
        }
        simulation.begin();
        simulation.await("all replicas are in sync", () -> !acknowledged.isEmpty() && areRunningReplicasInSync());
        pass(1_500);
        for (int left = chance.oneOf(0, 1, 1, 2, 3); left > 0; left--) {
            degrade();
            pass(chance.between(0, 2_000));
        }
        if (plan.allInSyncPermille() == 0 && chance.permille(600)) {
            // Slaves are otherwise too fast for asynchronous replication to lose anything.
            actingMaster().ifPresent(this::lag);
        }
        pass(faults.isEmpty() ? chance.between(0, 2_000) : chance.between(NOTICED_MS, 7_000));
        status = readStatus();
    }

    private static Plan plan(Chance chance) {
        int brokers = chance.oneOf(1, 2, 2, 2, 3, 3, 3, 3, 3, 4);
        boolean learner = brokers > 2 && chance.permille(150);
        boolean allAck = chance.permille(750);
        Mixture mixture = chance.permille(120) ? new Mixture(400, 0, chance.permille(500)) : Mixture.NONE;
        int minimum = chance.oneOf(Plan.UNSET_MINIMUM, Plan.UNSET_MINIMUM, 1, Math.min(2, brokers));
        return Plan.quiet(
                chance.oneOf(1, 3, 3, 3, 3, 5),
                brokers,
                learner,
                chance.oneOf(LeaseMode.SAFE, LeaseMode.SAFE, LeaseMode.SAFE, LeaseMode.STRICT, LeaseMode.AVAILABLE),
                chance.permille(100),
                allAck,
                1_000,
                80,
                mixture,
                allAck && mixture.isNone() ? minimum : 1);
    }

    private void degrade() {
        SimBroker broker = chance.oneOf(simulation.brokers());
        switch (chance.below(10)) {
            case 0 -> fault("kill " + broker.name, broker::crash);
            case 1 -> fault("freeze " + broker.name, broker::pause);
            case 2 ->
                fault("restart " + broker.name, () -> {
                    broker.crash();
                    broker.start();
                });
            case 3 -> loseKeepingTheQuorum(List.of(chance.oneOf(simulation.controllers())));
            case 4, 5 -> loseKeepingTheQuorum(on(deployment.hostOf(broker)));
            case 6 -> lag(broker);
            case 7 -> fault("pause elections", () -> pauseElections(3_600_000));
            case 8 ->
                fault("drain " + broker.name, () -> {
                    Optional<BrokerId> id = Optional.of(new BrokerId(broker.brokerId()));
                    var _ = awaitLeader()
                            .service()
                            .drain(new Drain(
                                    new Drain.OneReplica(group, id.orElseThrow()),
                                    Drain.Action.BEGIN_ALLOWING_DOWNTIME));
                });
            default -> fault("unfit " + broker.name, () -> broker.suffers("its tables are behind"));
        }
    }

    private void lag(SimBroker broker) {
        long delayUs = chance.between(50_000, 300_000);
        fault(
                "lag " + broker.name,
                () -> simulation.brokers().stream()
                        .filter(other -> other != broker)
                        .forEach(other -> simulation.network().slowDown(broker, other, delayUs)));
    }

    private void fault(String what, Runnable cause) {
        faults.add(what);
        cause.run();
    }

    /** Without a leader there would be no claim to check. */
    private void loseKeepingTheQuorum(List<SimProcess> lost) {
        long left = simulation.controllers().stream()
                .filter(controller -> controller.isRunning() && !lost.contains(controller))
                .count();
        if (2 * left > simulation.controllers().size()) {
            fault("lose " + lost.stream().map(process -> process.name).toList(), () -> lost.forEach(this::destroy));
        }
    }

    private GroupStatus readStatus() {
        CompletableFuture<Reply<GroupsReply>> reply = awaitLeader()
                .service()
                .groups(new GroupQuery("", "", Optional.empty(), 1))
                .toCompletableFuture();
        simulation.await("the leader responds", reply::isDone);
        return ((Reply.Done<GroupsReply>) reply.join()).value().getGroups(0);
    }

    GroupStatus status() {
        return status;
    }

    Deployment deployment() {
        return deployment;
    }

    /** Whether nothing is on its way that could turn a "no" into a "yes". */
    boolean isSettled() {
        return areRunningReplicasInSync();
    }

    private boolean areRunningReplicasInSync() {
        return recorded()
                .filter(recorded -> simulation.brokers().stream()
                        .filter(broker -> broker.isRunning() && !broker.isPaused() && !broker.isLearner())
                        .allMatch(broker -> broker.brokerId() > 0
                                && recorded.syncStateSet().contains(new BrokerId(broker.brokerId()))))
                .isPresent();
    }

    List<SimProcess> all(Predicate<SimProcess> wanted) {
        return Stream.<SimProcess>concat(simulation.brokers().stream(), simulation.controllers().stream())
                .filter(wanted)
                .toList();
    }

    List<SimProcess> on(String host) {
        return all(process -> deployment.hostOf(process).equals(host));
    }

    List<SimProcess> master() {
        return all(process -> process instanceof SimBroker broker && broker.brokerId() == status.getMaster());
    }

    /** Causes the failure at the moment of {@link #status}. */
    Outcome suffer(List<SimProcess> failed, Damage damage) {
        // What an earlier failover has lost is no part of the claim.
        List<Acknowledged> promised = acknowledged.stream()
                .filter(one -> one.epoch() == status.getMasterEpoch()
                        || master().stream()
                                .anyMatch(master -> ((SimBroker) master).holds(one.offset(), one.message())))
                .toList();
        List<SimProcess> running = all(process -> process.isRunning() && !process.isPaused());
        for (SimProcess process : failed) {
            switch (damage) {
                case KILLED -> process.crash();
                case POWER_CUT -> cutPower(process, running.contains(process));
                case DESTROYED -> destroy(process);
            }
        }
        pass(NOTICED_MS);
        int before = acknowledged.size();
        boolean writes = happensWithin(RESUMED_MS, () -> acknowledged.size() > before + 10);
        boolean quorum = leader().isPresent();
        if (!writes || !quorum) {
            help(running.stream()
                    .filter(process -> damage != Damage.DESTROYED || process instanceof SimController)
                    .toList());
        }
        boolean messages = happensWithin(RESUMED_MS, () -> actingMaster().isPresent())
                && promised.stream()
                        .allMatch(one -> actingMaster().orElseThrow().holds(one.offset(), one.message()));
        return new Outcome(writes, quorum, messages);
    }

    private void destroy(SimProcess lost) {
        for (SimProcess other : all(_ -> true)) {
            simulation.network().cut(lost, other);
            simulation.network().cut(other, lost);
        }
        lost.crash();
    }

    private void cutPower(SimProcess process, boolean returns) {
        process.crash();
        if (process instanceof SimBroker broker && deployment.syncFlush().contains(broker.name)) {
            broker.keepTail();
        } else if (process instanceof SimBroker broker) {
            int size = broker.logSize();
            broker.loseTail(broker.log().flushed());
            simulation.invariants().onLogLost(broker, size);
        }
        if (returns) {
            simulation.time().after(chance.between(100_000, 3_000_000), process::start);
        }
    }

    /** An operator starts these processes again, and resumes elections. */
    private void help(List<SimProcess> returning) {
        simulation.network().heal();
        returning.forEach(SimProcess::start);
        pauseElections(0);
    }

    private void pauseElections(long forMs) {
        var _ = awaitLeader().service().pauseElections(new PauseElections(Optional.empty(), forMs, "", ""));
    }

    private Optional<SimBroker> actingMaster() {
        return recorded()
                .flatMap(recorded -> simulation.brokers().stream()
                        .filter(broker ->
                                broker.isRunning() && broker.isMaster() && broker.roleEpoch() == recorded.masterEpoch())
                        .findFirst());
    }

    private Optional<BrokerGroup> recorded() {
        return leader().flatMap(leader -> leader.group(group));
    }

    private Optional<SimController> leader() {
        return simulation.controllers().stream()
                .filter(SimController::isReadyLeader)
                .findFirst();
    }

    private SimController awaitLeader() {
        simulation.await("a controller leads", () -> leader().isPresent());
        return leader().orElseThrow();
    }

    private boolean happensWithin(long ms, BooleanSupplier what) {
        long untilMs = simulation.virtualMs() + ms;
        simulation.await("the time has passed", () -> simulation.virtualMs() >= untilMs || what.getAsBoolean());
        return what.getAsBoolean();
    }

    private void pass(long ms) {
        var _ = happensWithin(ms, () -> false);
    }

    @Override
    public String toString() {
        Plan plan = simulation.plan();
        return "seed " + simulation.seed() + ": " + deployment + ", " + plan.mode() + ", all-ack "
                + (plan.allInSyncPermille() > 0) + ", minimum " + plan.minInSyncReplicas() + ", unclean "
                + plan.unclean()
                + ", learner " + plan.learner() + ", " + plan.mixture() + ", after " + faults + "; master "
                + status.getMaster() + " of " + status.getSyncStateSetList();
    }
}
