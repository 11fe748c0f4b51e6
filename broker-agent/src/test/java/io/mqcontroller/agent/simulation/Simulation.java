package io.mqcontroller.agent.simulation;

import io.mqcontroller.agent.core.AckRule;
import io.mqcontroller.agent.simulation.invariant.AcknowledgedHasMinimumCopies;
import io.mqcontroller.agent.simulation.invariant.EvictionKeepsTheFloor;
import io.mqcontroller.agent.simulation.invariant.FormerMembersMissNothing;
import io.mqcontroller.agent.simulation.invariant.HoldIsBounded;
import io.mqcontroller.agent.simulation.invariant.Invariant;
import io.mqcontroller.agent.simulation.invariant.Invariants;
import io.mqcontroller.agent.simulation.invariant.MembersHaveWhatIsServed;
import io.mqcontroller.controller.history.EventHistory;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.raft.simulation.Chance;
import io.mqcontroller.raft.simulation.SimClock;
import io.mqcontroller.raft.simulation.Trace;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * One run of controllers, brokers and clients in virtual time, all of it drawn from one seed: first with faults, then
 * healed, when every group must take writes again. Any violated invariant and any missed deadline end it with a
 * {@link SimulationFailure}.
 */
public final class Simulation {
    private static final int KEPT_LINES = 20_000;

    /** After the faults every group takes writes within this time, with all its replicas in the set. */
    private static final long RECOVERY_US = 60_000_000;

    private static final long LOOK_UP_EVERY_US = 2_000_000;

    private final long seed;
    private final Plan plan;
    private final Mutant mutant;
    private final Scenario scenario;
    private final Deployment deployment;
    private final SimClock time = new SimClock();
    private final Trace trace = new Trace(KEPT_LINES);
    private final Map<Counter, Long> counters = new EnumMap<>(Counter.class);
    private final SortedMap<NodeId, SimController> controllers = new TreeMap<>();
    private final SortedMap<String, SimBroker> brokers = new TreeMap<>();
    private final List<GroupKey> groups = new ArrayList<>();
    private final Map<Long, EventHistory.Changes> histories = new HashMap<>();
    private final QuietTopic quietTopic = new QuietTopic();
    private final SimNetwork network;
    private final Invariants invariants;
    private final Chance producers;
    private final MetadataClients clients;
    private final Chance lookUps;
    private final Chance scripted;
    private final Chance metadata;
    private final FaultInjector faults;
    private long lastMessage;
    private long steps;
    private boolean healed;
    private boolean producing = true;
    private boolean replicatesMetadata = true;
    private boolean writesNotes;
    private boolean hasNewestFormat;

    private Simulation(long seed, Mutant mutant, Scenario scenario, Deployment deployment) {
        this.deployment = deployment;
        this.seed = seed;
        this.mutant = mutant;
        this.scenario = scenario;
        Chance chance = new Chance(seed);
        this.plan = scenario.plans().apply(chance.split());
        this.network = new SimNetwork(this, chance.split());
        this.producers = chance.split();
        List<NodeId> ids = new ArrayList<>();
        for (int i = 0; i < plan.controllers(); i++) {
            ids.add(new NodeId("n" + i));
        }
        ids.forEach(id -> controllers.put(id, new SimController(this, id, controllers, ids, chance.split())));
        for (int g = 0; g < plan.groups(); g++) {
            GroupKey group = new GroupKey("C", "g" + g);
            groups.add(group);
            Retention retention = new Retention();
            SimMasterAddress.Neighbours neighbours = new SimMasterAddress.Neighbours();
            AckRule rule = chance.permille(plan.allInSyncPermille()) ? AckRule.ALL_IN_SYNC : AckRule.WEAKER;
            for (int i = 0; i < plan.brokers(); i++) {
                boolean learner = plan.learner() && i == plan.brokers() - 1;
                SimBroker broker = new SimBroker(this, group, i, learner, rule, retention, neighbours, chance.split());
                brokers.put(broker.name, broker);
            }
        }
        this.faults = new FaultInjector(this, chance.split());
        if (plan.upgrade().oldLogs()) {
            OldLogs oldLogs = new OldLogs(chance.split());
            groups.forEach(group -> oldLogs.bring(brokersOf(group)));
        }
        this.lookUps = chance.split();
        this.scripted = chance.split();
        this.clients = new MetadataClients(this, chance.split());
        this.metadata = chance.split();
        Set<Class<? extends Invariant>> without = new HashSet<>(plan.without());
        without.addAll(mutant.without());
        this.invariants = new Invariants(List.copyOf(brokers.values()), plan.driftPpm(), plan.unclean(), without);
        invariants.add(
                new EvictionKeepsTheFloor(Math.max(1, plan.minInSyncReplicas()), plan.haMaxTimeSlaveNotCatchupMs()));
        if (!scenario.equals(Scenario.CHANGING_MINIMUM) && !plan.minimumFollowsTheGroup()) {
            // It counts from the moment at which the set falls below a fixed minimum.
            invariants.add(new HoldIsBounded(plan.minInSyncReplicas(), this::virtualMs));
        }
        invariants.add(new FormerMembersMissNothing(brokers()));
        if (plan.minInSyncReplicas() > 1) {
            invariants.add(new MembersHaveWhatIsServed(brokers()));
        }
        if (plan.minInSyncReplicas() != 1) {
            invariants.add(new AcknowledgedHasMinimumCopies(brokers(), plan.minInSyncReplicas()));
        }
    }

    /** The run that belongs to this seed. */
    public static Simulation of(long seed) {
        return of(seed, Mutant.NONE);
    }

    static Simulation of(long seed, Mutant mutant) {
        return new Simulation(seed, mutant, mutant.scenario(), Deployment.SEPARATE);
    }

    static Simulation of(long seed, Scenario scenario) {
        return new Simulation(seed, Mutant.NONE, scenario, Deployment.SEPARATE);
    }

    /** @param plans draws what goes wrong */
    static Simulation of(long seed, Function<Chance, Plan> plans) {
        return of(seed, Scenario.random(plans));
    }

    /** A run in which nothing goes wrong but what a test does. */
    static Simulation of(long seed, Plan plan) {
        return of(seed, chance -> plan);
    }

    /** The same on these machines. */
    static Simulation of(long seed, Plan plan, Deployment deployment) {
        return new Simulation(seed, Mutant.NONE, Scenario.random(chance -> plan), deployment);
    }

    /**
     * Keeps all agents from replicating tables and offsets. Their requests would shift the random delays of all other
     * messages, so a seed that was recorded without them needs this to repeat its faults.
     */
    Simulation withoutMetadata() {
        replicatesMetadata = false;
        return this;
    }

    /**
     * Lets the controllers keep events, and write the entries that have only notes. Those shift the random delays of all other messages,
     * so the seeds that were recorded without them do without.
     */
    Simulation withNotes() {
        writesNotes = true;
        return this;
    }

    /** Lets the controllers write every kind of record. Otherwise they do so only where the brokers have no minimum of their own. */
    Simulation withNewestFormat() {
        hasNewestFormat = true;
        return this;
    }

    boolean hasNewestFormat() {
        return hasNewestFormat;
    }

    boolean writesNotes() {
        return writesNotes;
    }

    /** Checks that all controllers have the same events after the same entry, also after restarts and snapshots. */
    void compare(String controller, EventHistory.Changes history) {
        EventHistory.Changes first = histories.computeIfAbsent(history.index(), _ -> history);
        if (!first.equals(history)) {
            throw new AssertionError(controller + " has the events " + history + ", but another had " + first);
        }
    }

    /**
     * Runs to the end.
     *
     * @throws SimulationFailure if anything went wrong
     */
    public void run() {
        long endUs = plan.faultsMs() * 1_000;
        run("AgentSimulationTest", () -> runUntil("the faults are over", () -> time.nowUs() >= endUs, Long.MAX_VALUE));
    }

    /**
     * The same with a phase of faults that the caller drives.
     *
     * @param test the class that replays the seed
     */
    void run(String test, Runnable phase) {
        try {
            begin();
            phase.run();
            heal();
            runUntil("every group takes writes, with all its replicas in the set", this::isWhole, RECOVERY_US);
            producing = false;
            runUntil("all logs are alike", this::isAlike, RECOVERY_US);
            invariants.atEnd();
        } catch (SimulationFailure failure) {
            throw failure;
        } catch (RuntimeException | AssertionError cause) {
            throw new SimulationFailure(this, test, cause);
        }
    }

    /** Now and then a client asks for the address of a master, and hears any machine that has it. */
    private void lookUpLater() {
        time.after(lookUps.exponential(LOOK_UP_EVERY_US), () -> {
            lookUps.oneOf(brokers()).masterAddress().answer();
            if (producing) {
                lookUpLater();
            }
        });
    }

    void begin() {
        lookUpLater();
        controllers.values().forEach(SimProcess::start);
        brokers.values().forEach(broker -> time.after(producers.between(0, 2_000_000), broker::start));
        groups.forEach(this::produceLater);
        clients.consume();
        faults.begin();
        scenario.script().accept(this, scripted);
    }

    /** Goes on until this is so; tells how many milliseconds of virtual time that took. */
    long await(String what, BooleanSupplier reached) {
        long sinceUs = time.nowUs();
        runUntil(what, reached, RECOVERY_US);
        return (time.nowUs() - sinceUs) / 1_000;
    }

    private void runUntil(String what, BooleanSupplier reached, long withinUs) {
        long deadlineUs = withinUs == Long.MAX_VALUE ? Long.MAX_VALUE : time.nowUs() + withinUs;
        while (!reached.getAsBoolean()) {
            if (!time.runNext() || time.nowUs() > deadlineUs) {
                throw new MissedDeadline("not reached in " + withinUs / 1_000 + " ms of virtual time: " + what + "; "
                        + brokers.values().stream()
                                .map(b -> "\n  " + b.name + " log " + b.log().size() + " " + b.status())
                                .toList());
            }
        }
    }

    private void heal() {
        note("simulation", "heals");
        healed = true;
        faults.end();
        network.heal();
        controllers.values().forEach(this::revive);
        brokers.values().forEach(this::revive);
        invariants.onHealed();
    }

    private void revive(SimProcess process) {
        process.resume();
        process.start();
    }

    /** Clients write to each broker, whatever it is: each side of a cut has some. */
    private void produceLater(GroupKey group) {
        time.after(producers.exponential(plan.writeEveryMs() * 1_000), () -> {
            if (producing) {
                for (SimBroker broker : brokersOf(group)) {
                    long number = ++lastMessage;
                    time.after(
                            producers.between(0, 2_000),
                            () -> broker.deliver(broker.life(), () -> broker.write(number)));
                }
                produceLater(group);
            }
        });
    }

    private boolean isWhole() {
        return groups.stream().allMatch(group -> {
            long members = brokersOf(group).stream().filter(b -> !b.isLearner()).count();
            return invariants.hasAcknowledgedSinceHealed(group)
                    && controllers.values().stream()
                            .filter(SimController::isReadyLeader)
                            .anyMatch(c -> c.group(group)
                                    .map(g -> g.syncStateSet().members().size() == members)
                                    .orElse(false));
        });
    }

    /**
     * Whether all replicas are alike: no broker takes itself wrongly for master any more, and each slave has compared
     * its log with its master's, and has all of it. The address that moves with the master is there alone.
     */
    private boolean isAlike() {
        return groups.stream().allMatch(group -> {
            List<SimBroker> all = brokersOf(group);
            return all.stream().filter(SimBroker::isMaster).count() == 1
                    && all.stream().allMatch(Simulation::hasAddressAsMaster)
                    && all.stream()
                            .allMatch(broker -> broker.queue().equals(all.get(0).queue()))
                    && all.stream()
                            .allMatch(broker ->
                                    broker.isMaster() || broker.replication().isAligned())
                    && (mayDiverge(group)
                            || all.stream().map(SimBroker::logSize).distinct().count() == 1);
        });
    }

    /** Whether an unmodified broker has omitted an epoch, so that logs may differ under equal epochs. */
    boolean mayDiverge(GroupKey group) {
        return brokersOf(group).stream().anyMatch(SimBroker::wereEpochsMistaken);
    }

    private static boolean hasAddressAsMaster(SimBroker broker) {
        boolean should = broker.isMaster() && broker.hasAgent();
        return broker.masterAddress().isHere() == should
                && (!should || broker.masterAddress().isKnown());
    }

    // ---- what its parts need of each other

    /** Adds a stopped broker on a copy of another broker's store. */
    SimBroker addCopyOf(SimBroker original, Chance chance) {
        SimBroker copy = original.copy(brokers.size(), chance);
        brokers.put(copy.name, copy);
        return copy;
    }

    String addressOf(GroupKey group, int number) {
        return deployment.brokerAddresses().isEmpty()
                ? group.brokerName() + "-" + number + ":10911"
                : deployment.brokerAddresses().get(groups.indexOf(group) * plan.brokers() + number);
    }

    SimBroker broker(String name) {
        return brokers.get(name);
    }

    List<SimBroker> brokersOf(GroupKey group) {
        return brokers.values().stream()
                .filter(broker -> broker.group().equals(group))
                .toList();
    }

    SimController controller(String address) {
        return controllers.get(new NodeId(address));
    }

    List<String> controllerNames() {
        return controllers.keySet().stream().map(NodeId::value).toList();
    }

    List<SimController> controllers() {
        return List.copyOf(controllers.values());
    }

    List<SimBroker> brokers() {
        return List.copyOf(brokers.values());
    }

    void note(String who, Object what) {
        trace.add(time.nowUs(), who, what);
    }

    void count(Counter counter) {
        counters.merge(counter, 1L, Long::sum);
    }

    void countStep() {
        steps++;
    }

    SimClock time() {
        return time;
    }

    SimNetwork network() {
        return network;
    }

    MetadataClients clients() {
        return clients;
    }

    boolean replicatesMetadata() {
        return replicatesMetadata;
    }

    Chance chanceOfMetadata() {
        return metadata.split();
    }

    boolean isProducing() {
        return producing;
    }

    QuietTopic quietTopic() {
        return quietTopic;
    }

    FaultInjector faults() {
        return faults;
    }

    Invariants invariants() {
        return invariants;
    }

    Mutant mutant() {
        return mutant;
    }

    boolean isHealed() {
        return healed;
    }

    // ---- results

    public long seed() {
        return seed;
    }

    Plan plan() {
        return plan;
    }

    Deployment deployment() {
        return deployment;
    }

    Trace trace() {
        return trace;
    }

    public long steps() {
        return steps;
    }

    public long virtualMs() {
        return time.nowUs() / 1_000;
    }

    public long traceHash() {
        return trace.hash();
    }

    Map<Counter, Long> counters() {
        return counters;
    }

    /** One line: what this seed is about. */
    public String describe() {
        return String.format(
                "seed=%d controllers=%d groups=%d brokers=%d faultsMs=%d plan=%08x",
                seed,
                plan.controllers(),
                plan.groups(),
                plan.brokers(),
                plan.faultsMs(),
                plan.toString().hashCode());
    }
}
