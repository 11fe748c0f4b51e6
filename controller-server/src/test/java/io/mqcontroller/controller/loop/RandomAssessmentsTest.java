package io.mqcontroller.controller.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.controller.api.ControllerService;
import io.mqcontroller.controller.api.ControllerService.Elected;
import io.mqcontroller.controller.api.Drain;
import io.mqcontroller.controller.api.HandOverOrder;
import io.mqcontroller.controller.api.HandOverReport;
import io.mqcontroller.controller.api.KnownState;
import io.mqcontroller.controller.api.Reply;
import io.mqcontroller.controller.decide.InSyncFirstPolicy;
import io.mqcontroller.controller.decide.UncleanPolicy;
import io.mqcontroller.controller.loop.Agents.Agent;
import io.mqcontroller.controller.loop.CoreHarness.Answer;
import io.mqcontroller.controller.state.AckRule;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.Candidacy;
import io.mqcontroller.controller.state.GroupProblem;
import io.mqcontroller.controller.state.SyncStateSet;
import io.mqcontroller.mqctl.InProcessMqctl.Result;
import io.mqcontroller.proto.controller.SlaveStatus;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks in random states of a group that each dry run of {@code mqctl} equals the real decision, and that all views agree. */
@NullMarked
@Tag("extended")
class RandomAssessmentsTest {
    private static final int SEEDS = Math.max(40, Integer.getInteger("seeds", 0));

    /** The check returns whether its request was possible. Both outcomes must occur. */
    private static void forEachSeed(Function<Scenario, Boolean> check) {
        Long only = Long.getLong("seed");
        Set<Boolean> outcomes = new TreeSet<>();
        for (long seed : only == null ? LongStream.range(0, SEEDS).toArray() : new long[] {only}) {
            Scenario scenario = new Scenario(seed);
            try (scenario.ctl) {
                outcomes.add(check.apply(scenario));
                assertEquals(List.of(), scenario.h.observer.failures);
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("replay with -Dseed=" + seed + ": " + e.getMessage(), e);
            }
        }
        assertTrue(only != null || outcomes.size() == 2, "all seeds had the same outcome");
    }

    @Test
    void aSwitchoverEqualsItsDryRun() {
        forEachSeed(s -> {
            BrokerId to = s.any().id();
            boolean mayLose = s.random.nextBoolean();
            long maxLag = 1L + s.random.nextInt(400);
            Result dry = s.ctl.run("group switchover g --dry-run --to " + to + " --max-lag " + maxLag
                    + (mayLose ? " --may-lose" : ""));
            return assertSameOutcome(
                    dry,
                    s.h.ask(
                            RequestHandler::switchOver,
                            new ControllerService.SwitchOver(CoreHarness.ref("g"), to, 3_000, maxLag, mayLose)));
        });
    }

    @Test
    void anElectionEqualsItsDryRun() {
        forEachSeed(s -> {
            Optional<BrokerId> to = s.random.nextInt(4) == 0
                    ? Optional.empty()
                    : Optional.of(s.any().id());
            boolean mayLose = to.isPresent() && s.random.nextBoolean();
            Result dry = s.ctl.run("group elect g --dry-run"
                    + to.map(id -> " --to " + id).orElse("") + (mayLose ? " --may-lose" : ""));
            return assertSameOutcome(dry, s.elect(to, mayLose));
        });
    }

    @Test
    void anUncleanElectionEqualsItsDryRunAndNeverPrefersAnEmptyLog() {
        forEachSeed(s -> {
            s.master().ifPresent(master -> {
                s.alterSet(CoreHarness.ids(master.broker.id));
                master.kill();
            });
            s.agents.pass(4_000);
            Result dry = s.ctl.run("group elect g --unclean --dry-run");
            Optional<Agent> named = s.agents.all.stream()
                    .filter(agent -> dry.text().contains("replica " + agent.id() + " would become master"))
                    .findFirst();
            assertEquals(named.isPresent(), dry.exitCode() == 0, dry.text());
            if (named.isEmpty()) {
                return false;
            }
            s.elect(Optional.of(named.get().id()), true).value();
            if (s.h.observer.elections.contains("g OPERATOR " + named.get().id() + " unclean")) {
                assertTrue(dry.text().contains("would be lost"), dry.text());
                assertTrue(named.get().broker.maxOffset > 0
                        || s.agents.all.stream()
                                .noneMatch(
                                        agent -> agent.broker.beating && !agent.learner && agent.broker.maxOffset > 0));
            }
            return true;
        });
    }

    @Test
    void aDrainChoosesTheFirstSuccessorOfItsDryRun() {
        forEachSeed(s -> {
            Optional<Agent> master = s.master().filter(agent -> agent.broker.beating);
            if (master.isEmpty() || s.h.group("g").masterReplica().orElseThrow().drained()) {
                return false;
            }
            Result dry = s.ctl.run("drain --dry-run --allow-downtime --group g --id "
                    + master.get().id());
            s.drain(master.get());
            Optional<HandOverOrder> order = master.get().beat().value().handOver();
            assertEquals(order.isPresent(), dry.exitCode() == 0, dry.text());
            order.ifPresent(real -> assertTrue(dry.text().contains("switch over to [" + real.to()), dry.text()));
            return order.isPresent();
        });
    }

    @Test
    void allViewsAgreeOnWhetherTheGroupAcceptsWrites() {
        forEachSeed(s -> {
            boolean writable = s.wouldAcceptASend();
            assertEquals(writable ? 0 : 1, s.ctl.run("health").exitCode());
            String json = s.ctl.run("group list -o json").text();
            assertTrue(json.contains("\"acceptsWrites\" : " + writable), json);
            assertEquals(writable, !json.contains("\"state\" : \"no_master\""), json);
            // The metrics and the console's rows show the periodic status.
            Optional<GroupProblem.Reason> reported =
                    GroupProblem.Reason.of(s.h.status("g").getProblem().getCode());
            assertEquals(
                    s.h.details("g").getAssessment().getProblemsList().stream()
                            .map(GroupProblem.Reason::valueOf)
                            .findFirst(),
                    reported);
            assertEquals(
                    writable,
                    reported.filter(reason -> reason.effect() == GroupProblem.Effect.NO_WRITES)
                            .isEmpty());
            return writable;
        });
    }

    @Test
    void aPauseElectsNoReplicaButTheLastMaster() {
        forEachSeed(s -> {
            long last = s.h.master("g");
            if (last == 0) {
                return false;
            }
            int epoch = s.h.group("g").masterEpoch();
            s.pause();
            s.h.observer.elections.clear();
            for (int step = 0; step < 15; step++) {
                s.disturb(s.any());
                s.agents.pass(s.random.nextInt(8_000));
            }
            s.h.observer.elections.forEach(
                    election -> assertTrue(election.endsWith(" none") || election.endsWith(" " + last), election));
            return s.h.master("g") == last && s.h.group("g").masterEpoch() > epoch;
        });
    }

    /** A request that waits, for a lease or for the master's agent, has been accepted. */
    private static boolean assertSameOutcome(Result dry, Answer<Elected> real) {
        boolean accepted = real.isWaiting() || real.get() instanceof Reply.Done<Elected>;
        assertEquals(accepted ? 0 : 4, dry.exitCode(), dry.text());
        assertTrue(accepted || dry.text().contains(real.message()), dry.text());
        return accepted;
    }

    /** Builds a group with random settings, and lets random failures and operations happen to it. */
    private static final class Scenario {
        final SplittableRandom random;
        final CoreHarness h;
        final Agents agents;
        final CoreMqctl ctl;
        final int minimum;

        Scenario(long seed) {
            random = new SplittableRandom(seed);
            h = new CoreHarness(seed % 7 == 0 ? new UncleanPolicy() : new InSyncFirstPolicy());
            h.lead(1);
            ctl = new CoreMqctl(h);
            agents = new Agents(h);
            minimum = 1 + random.nextInt(5) / 2;
            for (Agent agent : agents.group("g", 1 + (random.nextInt(6) + 1) / 2)) {
                agent.rule = seed % 3 == 0 ? AckRule.WEAKER : AckRule.ALL_IN_SYNC;
                agent.broker.maxOffset = 1_000;
                agent.broker.priority = random.nextInt(2);
                agent.candidacy = new Candidacy(0, -1, 0, false, true);
                agent.handOver = new HandOverReport(random.nextInt(6) > 0, 0, Optional.empty(), "");
            }
            for (int left = random.nextInt(6); left > 0; left--) {
                agents.pass(random.nextInt(4_000));
                disturb(any());
            }
            List<SlaveStatus> connected = agents.all.stream()
                    .filter(agent -> agent.broker.beating && random.nextInt(6) > 0)
                    .map(agent -> Agents.slave(agent.broker.id, random.nextInt(200)))
                    .toList();
            agents.all.forEach(agent -> agent.report(minimum, 1, connected));
            // Longer than every wait of an election, so that the periodic view shows the final state.
            agents.pass(30_000);
        }

        void disturb(Agent agent) {
            switch (random.nextInt(12)) {
                case 0 -> agent.kill();
                case 1 -> agent.freeze();
                case 2, 3, 4 -> {
                    agent.broker.maxOffset = random.nextBoolean() ? 1_000 : 500L * random.nextInt(2);
                    agent.broker.epoch = agent.broker.maxOffset == 0 ? 1 : 0;
                    agent.broker.beating = true;
                    agent.register();
                }
                case 5 -> agent.unfit = "its disk is full";
                case 6 -> agent.candidacy = new Candidacy(500, -1, 500, false, true);
                case 7 -> agent.known = new KnownState(Optional.empty(), 0, SyncStateSet.EMPTY, true);
                case 8 -> drain(agent);
                case 9 -> pause();
                case 10 -> agent.learner = !h.group("g").syncStateSet().contains(agent.id());
                default -> master().ifPresent(master -> alterSet(CoreHarness.ids(master.broker.id, agent.broker.id)));
            }
        }

        /** By the brokers' own state, without the leader's assessment. */
        boolean wouldAcceptASend() {
            long inSync = agents.all.stream()
                    .filter(agent ->
                            agent.broker.beating && h.group("g").syncStateSet().contains(agent.id()))
                    .count();
            return inSync >= minimum
                    && master().filter(agent -> agent.broker.beating && !agent.known.writesBlocked())
                            .isPresent();
        }

        Agent any() {
            return agents.all.get(random.nextInt(agents.all.size()));
        }

        Optional<Agent> master() {
            return agents.all.stream()
                    .filter(agent -> h.group("g").isMaster(agent.id()))
                    .findFirst();
        }

        void alterSet(SortedSet<BrokerId> members) {
            h.alter(
                    "g",
                    h.master("g"),
                    h.group("g").masterEpoch(),
                    members,
                    h.group("g").syncStateSet().epoch());
        }

        void drain(Agent agent) {
            h.ask(
                            RequestHandler::drain,
                            new Drain(
                                    new Drain.OneReplica(CoreHarness.key("g"), agent.id()),
                                    Drain.Action.BEGIN_ALLOWING_DOWNTIME))
                    .value();
        }

        void pause() {
            h.ask(
                            RequestHandler::pauseElections,
                            new ControllerService.PauseElections(Optional.empty(), 3_600_000, "ann", ""))
                    .value();
        }

        Answer<Elected> elect(Optional<BrokerId> to, boolean mayLose) {
            return h.ask(
                    RequestHandler::electMaster,
                    new ControllerService.ElectMaster(CoreHarness.ref("g"), to, to.isPresent(), mayLose));
        }
    }
}
