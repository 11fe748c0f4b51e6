package io.mqcontroller.controller.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.controller.api.ControllerService;
import io.mqcontroller.controller.api.ControllerView;
import io.mqcontroller.controller.api.Drain;
import io.mqcontroller.controller.api.HandOverReport;
import io.mqcontroller.controller.api.KnownState;
import io.mqcontroller.controller.decide.GroupAssessment;
import io.mqcontroller.controller.decide.InSyncFirstPolicy;
import io.mqcontroller.controller.decide.UncleanPolicy;
import io.mqcontroller.controller.loop.Agents.Agent;
import io.mqcontroller.controller.state.AckRule;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.Candidacy;
import io.mqcontroller.controller.state.Origin;
import io.mqcontroller.controller.state.SyncStateSet;
import io.mqcontroller.controller.state.Unfitness;
import io.mqcontroller.proto.controller.AgentStatus;
import io.mqcontroller.proto.controller.Assessment;
import io.mqcontroller.proto.controller.CompanionState;
import io.mqcontroller.proto.controller.GroupProblem;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.LogState;
import io.mqcontroller.proto.controller.ReplicaHealth;
import io.mqcontroller.proto.controller.ReplicaStatus;
import io.mqcontroller.proto.controller.StartingBroker;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Changes one input at a time, and checks that each view's statuses equal those that are judged again. Two groups begin with the same
 * shape on different machines, so that one's judgement is also reused for the other.
 */
@NullMarked
@Tag("nightly")
class PeriodicStatusTest {
    private static final int SEEDS = Math.max(60, Integer.getInteger("seeds", 0));
    private static final int STEPS = 40;
    private static final List<String> NAMES = List.of("a", "b");

    private final Set<String> problemsSeen = new TreeSet<>();
    private int reused;

    @Test
    void thePeriodicStatusEqualsAFreshOneInAllItsFields() {
        Long only = Long.getLong("seed");
        for (long seed : only == null ? LongStream.range(0, SEEDS).toArray() : new long[] {only}) {
            try {
                new Scenario(seed).run();
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("replay with -Dseed=" + seed + ": " + e.getMessage(), e);
            }
        }
        assertTrue(only != null || problemsSeen.size() >= 16, problemsSeen::toString);
        assertTrue(reused > 0);
    }

    /** Clears what only a request adds. A new field is compared unless it is listed here. */
    private static GroupStatus periodicPartOf(GroupStatus full) {
        GroupStatus.Builder status = full.toBuilder()
                .clearLeaseLeftMs()
                .clearLeaseGivenBack()
                .clearTrouble()
                .clearTroubleReason()
                .setAssessment(Assessment.newBuilder()
                        .setAcceptsWrites(full.getAssessment().getAcceptsWrites())
                        .addAllProblems(full.getAssessment().getProblemsList()));
        if (full.hasProblem()) {
            status.setProblem(withoutWords(full.getProblem()));
        }
        if (full.hasReplicaProblem()) {
            status.setReplicaProblem(withoutWords(full.getReplicaProblem()));
        }
        status.getReplicasBuilderList().forEach(PeriodicStatusTest::clearDetails);
        return status.build();
    }

    private static GroupProblem.Builder withoutWords(GroupProblem problem) {
        return problem.toBuilder()
                .clearGroup()
                .clearText()
                .clearValues()
                .clearDetail()
                .clearSteps()
                .clearRunbook()
                .clearMaster()
                .clearSyncStateSet()
                .clearReplicas();
    }

    /** A message that is not set has the same values as one in which nothing is known. */
    private static List<List<Object>> lagsOf(Stream<GroupStatus> groups) {
        return groups.flatMap(group -> group.getReplicasList().stream())
                .map(ReplicaStatus::getLag)
                .map(lag -> List.<Object>of(lag.hasBytes(), lag.getBytes(), lag.hasMs(), lag.getMs()))
                .toList();
    }

    private static void clearDetails(ReplicaStatus.Builder replica) {
        replica.clearHaAddress()
                .clearSilentMs()
                .clearHeardThrough()
                .clearTimeoutMs()
                .clearLastEpoch();
        replica.clearMaxOffset()
                .clearConfirmOffset()
                .clearMinOffset()
                .clearKnownMaxOffset()
                .clearPriority();
        replica.clearNotElectable().clearNotElectableReason().clearNotInSync().clearNotInSyncReason();
        replica.clearLag().clearLagKnown().clearLagBytes().clearLagMs().clearConnectedToMaster();
        replica.clearLeaseRemainingMs().clearFencings().clearRegisteredMs().clearServesTruncations();
        replica.clearCutOff().clearWork().clearHealth().clearLogComparison().clearClockSkewMs();
    }

    private final class Scenario {
        private final SplittableRandom random;
        private final CoreHarness h = CoreHarness.leading();
        private final Agents agents = new Agents(h);
        private List<String> expectedAlone = List.of();

        Scenario(long seed) {
            random = new SplittableRandom(seed);
            int size = 1 + (random.nextInt(6) + 1) / 2;
            for (String name : NAMES) {
                for (int id = 1; id <= size; id++) {
                    Agent agent = agents.unregistered(name, id);
                    agent.broker.address = "10.1.0." + (1 + random.nextInt(8)) + ":" + agent.broker.connection;
                    agent.rule = seed % 3 == 0 ? AckRule.WEAKER : AckRule.ALL_IN_SYNC;
                    agent.broker.maxOffset = 1_000;
                    agent.handOver = new HandOverReport(true, 0, Optional.empty(), "");
                    h.apply(agent.broker).value();
                    agent.register().value();
                    agent.beat().value();
                }
                h.designate(name, 1).value();
            }
            agents.all.forEach(this::heal);
        }

        private BrokerGroup groupOf(Agent agent) {
            return h.group(agent.broker.group.brokerName());
        }

        private long[] idsWith(Agent agent) {
            return groupOf(agent).replicas().keySet().stream()
                    .mapToLong(BrokerId::value)
                    .toArray();
        }

        void run() {
            for (int step = 0; step < STEPS; step++) {
                Agent agent = any();
                switch (random.nextInt(10)) {
                    case 0, 1 -> disturb(agent);
                    case 2 -> operate(agent);
                    case 3, 4 -> agents.all.forEach(this::heal);
                    case 5, 6 -> measure(agent);
                    default -> report(agent);
                }
                for (int views = 1 + random.nextInt(3); views > 0; views--) {
                    compareNextView();
                }
            }
            assertEquals(List.of(), h.observer.failures);
        }

        @SuppressWarnings("ReferenceEquality") // Reuse is what is tested.
        private void compareNextView() {
            ControllerView before = h.core.view();
            while (h.core.view() == before) {
                h.nowMs += 250;
                if (h.nowMs % Agents.BEAT_MS == 0) {
                    agents.all.stream().filter(agent -> agent.broker.beating).forEach(Agent::beat);
                }
                h.deliver();
            }
            // A decision that has been committed since the view was built would be a rightful difference.
            h.deliver(new ControllerEvent.OneReplicaExpected(expectedAlone));
            ControllerView view = h.core.view();
            if (view.metadata() != h.core.state().metadata()) {
                return;
            }
            List<GroupStatus> fresh = NAMES.stream().map(h::details).toList();
            assertEquals(
                    fresh.stream().map(PeriodicStatusTest::periodicPartOf).toList(),
                    List.copyOf(view.groups().values()));
            assertEquals(
                    Set.copyOf(fresh.stream()
                            .filter(GroupStatus::hasProblem)
                            .map(GroupStatus::getProblem)
                            .toList()),
                    Set.copyOf(view.summary().getWorstList()));
            assertEquals(lagsOf(fresh.stream()), lagsOf(view.withCounters(_ -> true)));
            assertEquals(fresh, h.groups("", GroupAssessment.Options.DEFAULT).getGroupsList());
            fresh.forEach(group -> problemsSeen.addAll(group.getAssessment().getProblemsList()));
            reused += view.groups() == before.groups() ? 1 : 0;
        }

        private Agent any() {
            return agents.all.get(random.nextInt(agents.all.size()));
        }

        private void heal(Agent agent) {
            if (!agent.broker.beating) {
                agent.broker.beating = true;
                agent.register();
            }
            agent.unfit = "";
            agent.known = KnownState.UNKNOWN;
            agent.clockOffsetMs = OptionalLong.of(0);
            agent.candidacy = new Candidacy(0, -1, 0, false, true);
            agent.report(
                    1,
                    1,
                    LongStream.of(idsWith(agent))
                            .mapToObj(id -> Agents.slave(id, 0))
                            .toList());
            if (groupOf(agent).isMaster(agent.id())) {
                alterSet(agent, idsWith(agent));
            }
        }

        private void disturb(Agent agent) {
            switch (random.nextInt(11)) {
                case 0 -> agent.kill();
                case 1 -> agent.freeze();
                case 2 -> {
                    agent.broker.maxOffset = 500L * random.nextInt(3);
                    agent.broker.beating = true;
                    agent.register();
                }
                case 3 -> {
                    agent.unfitCode = random.nextBoolean() ? Unfitness.Code.OTHER : Unfitness.Code.LOG_FOREIGN;
                    agent.unfit = "cause " + random.nextInt(2);
                }
                case 4 -> agent.candidacy = new Candidacy(500, -1, 500, false, true);
                case 5 -> agent.known = new KnownState(Optional.empty(), 0, SyncStateSet.EMPTY, true);
                case 6 -> agent.learner = !groupOf(agent).syncStateSet().contains(agent.id());
                case 7 -> agent.clockOffsetMs = OptionalLong.of(random.nextBoolean() ? 60_000 : -60_000);
                case 8 -> agent.broker.maxOffset += random.nextInt(1 << 22);
                case 9 -> agent.handOver = new HandOverReport(random.nextBoolean(), 0, Optional.empty(), "");
                default -> startSlowly(agent);
            }
        }

        private void startSlowly(Agent agent) {
            agent.kill();
            compareNextView();
            h.ask(
                    RequestHandler::brokerStarting,
                    new ControllerService.BrokerStarting(
                            agent.broker.group,
                            StartingBroker.newBuilder()
                                    .setAddress(agent.broker.address)
                                    .build(),
                            Origin.INTERNAL));
        }

        private void operate(Agent agent) {
            switch (random.nextInt(9)) {
                case 6 -> h.raft.silent = random.nextBoolean() ? List.of("n2") : List.of();
                case 0 ->
                    h.ask(
                            RequestHandler::drain,
                            new Drain(
                                    new Drain.OneReplica(agent.broker.group, agent.id()),
                                    random.nextBoolean() ? Drain.Action.BEGIN_ALLOWING_DOWNTIME : Drain.Action.END));
                case 1 ->
                    h.ask(
                            RequestHandler::pauseElections,
                            new ControllerService.PauseElections(Optional.empty(), 6_000, "ann", ""));
                case 2 ->
                    h.deliver(new ControllerEvent.PolicyChanged(
                            random.nextBoolean() ? new UncleanPolicy() : new InSyncFirstPolicy()));
                case 3 -> expectedAlone = random.nextBoolean() ? List.of("a") : List.of();
                case 4 -> {
                    h.follow(CoreHarness.OTHER);
                    h.lead(h.raft.term + 1);
                }
                case 5 -> h.designate(agent.broker.group.brokerName(), agent.broker.id);
                default ->
                    alterSet(agent, groupOf(agent).master().orElse(agent.id()).value(), agent.broker.id);
            }
        }

        private void alterSet(Agent agent, long... members) {
            BrokerGroup group = groupOf(agent);
            if (group.master().isPresent()) {
                h.alter(
                        group.key().brokerName(),
                        group.master().get().value(),
                        group.masterEpoch(),
                        CoreHarness.ids(members),
                        group.syncStateSet().epoch());
            }
        }

        private void report(Agent agent) {
            AgentStatus.Builder status = agent.status.toBuilder();
            boolean on = random.nextBoolean();
            switch (random.nextInt(13)) {
                case 0 -> status.getDurabilityBuilder().setMinInSyncReplicas(1 + random.nextInt(3));
                case 1 -> status.getDurabilityBuilder().setSyncFlush(on).setLeaseMode(on ? "safe" : "strict");
                case 2 -> status.getDurabilityBuilder().putClientSettings("fileReservedTime", on ? "1" : "72");
                case 3 -> status.setStoreRejection(on ? "full" : "");
                case 4 -> status.setDiskNearlyFull(on);
                case 5 -> status.getLogComparisonBuilder().setState(on ? LogState.LOG_DAMAGED : LogState.LOG_ALONE);
                case 6 -> status.setZone("z" + random.nextInt(3));
                case 7 -> status.setCompanion(on ? CompanionState.COMPANION_DOWN : CompanionState.COMPANION_READY);
                case 8 -> status.setBrokerVersionWarning(on ? "untested" : "").setCertificateExpiryMs(on ? 5 : 0);
                case 9 -> status.addWorkBuilder().setCode("COPY_LOG").setCatchesUp(true);
                case 10 -> status.clearSlaves();
                default ->
                    status.getSlavesBuilderList()
                            .forEach(slave -> slave.setConnected(random.nextInt(4) > 0)
                                    .setLagBytes((15L + random.nextInt(4)) << 20)
                                    .setLagMs(random.nextInt(3_000)));
            }
            agent.status = status.build();
        }

        private void measure(Agent agent) {
            AgentStatus.Builder status = agent.status.toBuilder();
            ReplicaHealth.Builder health = status.getHealthBuilder()
                    .setSyncStateSetEpoch(groupOf(agent).syncStateSet().epoch());
            switch (random.nextInt(11)) {
                case 0 -> health.setSendsFail(true).setSendFailure("cause " + random.nextInt(2));
                case 1 ->
                    health.getRecentSendsBuilder()
                            .setAcknowledged(random.nextInt(3))
                            .setLate(random.nextInt(20));
                case 2 -> health.setSlowDisk(random.nextBoolean()).setSyncWaitMs(random.nextInt(3_000));
                case 3 -> health.setReadOnly(true);
                case 4 -> health.setWriteOnly(true);
                case 5 -> health.setDeliveriesOverdue(true).getOverdueBuilder().setTimedMs(random.nextInt(60_000));
                case 6 -> health.getDroppedBuilder().setCount(1).setLast("a timed message");
                case 7 -> health.getClientsBuilder().getWithoutTlsBuilder().setCount(random.nextInt(2));
                case 8 -> health.setNoRoute(true);
                default -> {
                    Agent target = any();
                    health.addFailedChecksBuilder()
                            .setBrokerId(target.broker.id)
                            .setAddress(target.broker.address)
                            .setReason("timeout");
                }
            }
            agent.status = status.build();
        }
    }
}
