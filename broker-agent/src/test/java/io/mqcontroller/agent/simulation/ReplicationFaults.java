package io.mqcontroller.agent.simulation;

import io.mqcontroller.agent.simulation.invariant.DeadSlaveLeaves;
import io.mqcontroller.agent.simulation.invariant.HealthySlavesStay;
import io.mqcontroller.agent.simulation.invariant.Invariant;
import io.mqcontroller.agent.simulation.invariant.StragglerBacksOff;
import io.mqcontroller.agent.simulation.invariant.WritesResume;
import io.mqcontroller.agent.simulation.invariant.WritesSucceedInTime;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.raft.simulation.Chance;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * Plays one fault in a healthy group with all-ack and a minimum, and adds the invariants that bound its effect. Random faults overlap,
 * so they allow no such bounds.
 */
@NullMarked
final class ReplicationFaults {
    private static final long BEGIN_MS = 8_000;
    private static final long UNTIL_HEALED_US = 60_000_000;

    /** {@code haStragglerMillis}, a sampling interval, and a change of the set. */
    private static final long EVICTION_MS = 600;

    /** A slave's reconnection, and a change of the set. */
    private static final long JOIN_MS = 600;

    /** A straggler's first back-off, and some round trips. */
    private static final long DISTANT_JOIN_MS = 8_000;

    /** The wait in which the controllers would find hung slaves dead, an election, and a join. */
    private static final long REPLACEMENT_MS = 9_000;

    /** Longer than {@code haMaxTimeSlaveNotCatchup}. */
    private static final long CLOSED_PORT_MS = 18_000;

    /** When the sends of a default client fail. */
    private static final long SEND_DEADLINE_MS = 2_500;

    /** What a lost machine may cost a group of two. */
    private static final long LOST_MACHINE_MS = 5_000;

    /** The kinds of faults. A pair is a group of two replicas with a minimum of one. */
    enum Kind {
        SLAVE_HANGS,
        SLAVE_IS_PARTITIONED,
        SLAVE_IS_KILLED,
        SLAVE_LACKS_METADATA,
        SLAVE_RETURNS_WITHOUT_THE_CLIENT_PORT,
        BOTH_SLAVES_LOSE_THE_CLIENT_PORT,
        SLAVE_HANGS_REPEATEDLY,
        JOINING_SLAVE_HANGS,
        SLAVES_HANG_IN_TURN,
        SLAVE_IS_KILLED_DURING_A_BACKOFF,
        TWO_OF_THREE_SLAVES_HANG,
        BOTH_SLAVES_DIE,
        BOTH_SLAVES_ARE_SLOW,
        MASTER_STUTTERS,
        JOIN_IS_REJECTED,
        DISTANT_SLAVE_RETURNS,
        REPLICATION_LINKS_LOST,
        REPLICATION_LINKS_LOST_DURING_A_BACKOFF,
        REPLICATION_LINKS_AND_LEADER_LOST,
        LAST_REMOTE_SLAVE_HANGS,
        ONE_OF_TWO_REMOTE_SLAVES_HANGS,
        SWITCHOVER,
        KEPT_MEMBER_LAGS,
        KEPT_MEMBER_HANGS,
        KEPT_MEMBER_IS_KILLED,
        WINNER_DIES_BEFORE_ITS_MEMBER_CONNECTS,
        ONLY_THE_SLAVES_RETURN,
        ONLY_THE_OLD_MASTER_IS_REACHABLE,
        PAIR_LOSES_ITS_SLAVE,
        PAIR_LOSES_ITS_SLAVE_AND_THE_LEADER,
        PAIR_LOSES_ITS_MASTER_AND_THE_LEADER,
        PAIR_HAS_A_SLOW_SLAVE,
        PAIR_HAS_A_SLAVE_THAT_HANGS_REPEATEDLY,
        PAIR_HAS_A_SLAVE_WITHOUT_CONTROLLERS,
        PAIR_HAS_A_MASTER_THAT_STUTTERS
    }

    private final Simulation simulation;
    private final FaultInjector faults;
    private final Chance chance;
    private final SimBroker master;
    private final List<SimBroker> slaves;
    private final SimBroker first;
    private final SimBroker second;

    private ReplicationFaults(Simulation simulation, Chance chance) {
        this.simulation = simulation;
        this.faults = simulation.faults();
        this.chance = chance;
        master = simulation.brokers().stream()
                .filter(SimBroker::isMaster)
                .findFirst()
                .orElseThrow();
        slaves = simulation.brokers().stream().filter(SimBroker::isSlave).toList();
        int index = chance.below(2);
        first = slaves.get(index % slaves.size());
        second = slaves.get((1 - index) % slaves.size());
    }

    static Plan plan(Kind kind) {
        int replicas = kind == Kind.TWO_OF_THREE_SLAVES_HANG ? 4 : kind.name().startsWith("PAIR") ? 2 : 3;
        return Plan.quiet(true, 300).withMinimum(replicas, replicas - 1, 0);
    }

    static void schedule(Simulation simulation, Chance chance, Kind kind) {
        simulation
                .time()
                .after(
                        (BEGIN_MS + chance.between(0, 500)) * 1_000,
                        () -> new ReplicationFaults(simulation, chance).play(kind));
    }

    private void play(Kind kind) {
        if (!slaves.stream().allMatch(this::isMember)) {
            throw new MissedDeadline("the group is not in sync before the fault");
        }
        switch (kind) {
            case SLAVE_HANGS -> failOneSlave(first::pause);
            case SLAVE_IS_PARTITIONED -> failOneSlave(() -> faults.partition(first, UNTIL_HEALED_US));
            case SLAVE_IS_KILLED -> failOneSlave(first::crash);
            case SLAVE_LACKS_METADATA -> failOneSlave(this::withholdMetadata);
            case SLAVE_RETURNS_WITHOUT_THE_CLIENT_PORT -> failOneSlave(this::restartWithoutClientPort);
            case BOTH_SLAVES_LOSE_THE_CLIENT_PORT -> closeClientPort();
            case SLAVE_HANGS_REPEATEDLY -> failOneSlave(this::hangAgainAfterReadmission);
            case JOINING_SLAVE_HANGS -> failOneSlave(this::hangWhileJoining);
            case SLAVES_HANG_IN_TURN -> failSlavesInTurn(second::pause);
            case SLAVE_IS_KILLED_DURING_A_BACKOFF -> failSlavesInTurn(second::crash);
            case TWO_OF_THREE_SLAVES_HANG -> hangTwoSlaves();
            case BOTH_SLAVES_DIE -> killBothSlaves();
            case BOTH_SLAVES_ARE_SLOW -> slowDownBothSlaves();
            case MASTER_STUTTERS -> pauseMasterBriefly();
            case JOIN_IS_REJECTED -> reachMasterBeforeControllers();
            case DISTANT_SLAVE_RETURNS -> rejoinFromADistance();
            case REPLICATION_LINKS_LOST -> isolateMaster(REPLACEMENT_MS);
            case REPLICATION_LINKS_LOST_DURING_A_BACKOFF ->
                hangUntilEvicted(() -> after(chance.between(0, 2_000), () -> isolateMaster(REPLACEMENT_MS)));
            case REPLICATION_LINKS_AND_LEADER_LOST -> {
                isolateMaster(REPLACEMENT_MS + 3_000);
                after(chance.between(0, 6_000), () -> leader().crash());
            }
            case LAST_REMOTE_SLAVE_HANGS -> inZones("a", "b", "a", this::hangAcrossALeaderChange);
            case ONE_OF_TWO_REMOTE_SLAVES_HANGS -> inZones("a", "b", "c", () -> failOneSlave(first::pause));
            case SWITCHOVER -> switchOver();
            case KEPT_MEMBER_LAGS -> failOverWithALaggingMember();
            case KEPT_MEMBER_HANGS -> failKeptMember(second::pause);
            case KEPT_MEMBER_IS_KILLED -> failKeptMember(second::crash);
            case WINNER_DIES_BEFORE_ITS_MEMBER_CONNECTS -> killWinnerWithItsFirstLease();
            case ONLY_THE_SLAVES_RETURN -> loseLoneMaster();
            case ONLY_THE_OLD_MASTER_IS_REACHABLE -> failOverToAnUnreachableSlave();
            case PAIR_LOSES_ITS_SLAVE -> failLastSlave(() -> faults.partition(first, UNTIL_HEALED_US));
            case PAIR_LOSES_ITS_SLAVE_AND_THE_LEADER -> loseMachine(first, master);
            case PAIR_LOSES_ITS_MASTER_AND_THE_LEADER -> loseMachine(master, first);
            case PAIR_HAS_A_SLOW_SLAVE -> failLastSlave(this::slowDownLastSlave);
            case PAIR_HAS_A_SLAVE_THAT_HANGS_REPEATEDLY -> failLastSlave(this::hangAgainAfterReadmission);
            case PAIR_HAS_A_SLAVE_WITHOUT_CONTROLLERS -> {
                require(new HealthySlavesStay(slaves));
                faults.cut(first, List.copyOf(simulation.controllers()), true, true, 8_000_000);
            }
            case PAIR_HAS_A_MASTER_THAT_STUTTERS -> pauseMasterBriefly();
        }
    }

    private void failLastSlave(Runnable fault) {
        require(new WritesSucceedInTime(master, SEND_DEADLINE_MS, simulation::virtualMs));
        fault.run();
    }

    private void slowDownLastSlave() {
        require(new StragglerBacksOff(first, simulation::virtualMs));
        simulation.network().slowDown(master, first, chance.between(1_300_000, 2_000_000));
    }

    /** A machine without power closes no connection. */
    private void loseMachine(SimBroker lost, SimBroker survivor) {
        leader().pause();
        lost.pause();
        // Confirmations that are on their way still arrive.
        after(100, () -> require(new WritesResume(List.of(survivor), LOST_MACHINE_MS - 100, simulation::virtualMs)));
    }

    /** Plays the fault when heartbeats have spread the zones. */
    private void inZones(String ofMaster, String ofFirst, String ofSecond, Runnable fault) {
        simulation
                .network()
                .zones()
                .putAll(Map.of(master.name(), ofMaster, first.name(), ofFirst, second.name(), ofSecond));
        after(1_500, fault);
    }

    private void hangAcrossALeaderChange() {
        require(new HealthySlavesStay(slaves));
        faults.pause(first, 8_000_000);
        after(chance.between(0, 3_000), () -> leader().crash());
    }

    private void failOneSlave(Runnable fault) {
        require(new WritesSucceedInTime(master, EVICTION_MS, simulation::virtualMs));
        require(new HealthySlavesStay(List.of(second)));
        fault.run();
    }

    private void withholdMetadata() {
        master.metadata().drop(first, 5_000_000);
        master.metadata().change("withheld");
        after(EVICTION_MS, () -> {
            if (isMember(first)) {
                throw new MissedDeadline("a slave that delays metadata is still a member");
            }
        });
    }

    private void restartWithoutClientPort() {
        master.metadata().drop(first, UNTIL_HEALED_US);
        first.crash();
        after(EVICTION_MS, () -> {
            master.metadata().change("missed");
            first.start();
        });
        after(CLOSED_PORT_MS, () -> {
            if (isMember(first)) {
                throw new MissedDeadline("a slave that lacks a confirmed change is a member again");
            }
        });
    }

    private void closeClientPort() {
        require(new WritesSucceedInTime(master, EVICTION_MS, simulation::virtualMs));
        slaves.forEach(slave -> master.metadata().drop(slave, CLOSED_PORT_MS * 1_000));
        master.metadata().change("unconfirmed");
    }

    private void hangAgainAfterReadmission() {
        require(new StragglerBacksOff(first, simulation::virtualMs));
        hangUntilEvicted(() -> when("the slave rejoins", () -> isMember(first), () -> hangUntilEvicted(() -> {})));
    }

    private void hangWhileJoining() {
        // The latency makes the join last long enough to be interrupted.
        simulation.network().slowDown(master, first, 10_000);
        hangUntilEvicted(
                () -> when("the slave begins to join", () -> master.writes().waitsFor(first.brokerId()), first::pause));
    }

    /** The first slave must replace the second one, in spite of its back-off. */
    private void failSlavesInTurn(Runnable faultOfSecond) {
        require(new WritesSucceedInTime(master, 2 * EVICTION_MS, simulation::virtualMs));
        hangUntilEvicted(() -> after(chance.between(500, 2_000), faultOfSecond));
    }

    private void hangUntilEvicted(Runnable then) {
        first.pause();
        when("the hung slave leaves", () -> !isMember(first), () -> {
            first.resume();
            then.run();
        });
    }

    private void hangTwoSlaves() {
        first.pause();
        second.pause();
    }

    /** The slaves hang first, so that writes are waiting when the set shrinks. */
    private void killBothSlaves() {
        hangTwoSlaves();
        after(
                3_000,
                () -> slaves.forEach(slave -> {
                    if (isMember(slave)) {
                        require(new DeadSlaveLeaves(slave));
                    }
                    slave.crash();
                }));
    }

    private void slowDownBothSlaves() {
        requireHealthyGroup();
        long latencyUs = chance.between(100_000, 350_000);
        slaves.forEach(slave -> simulation.network().slowDown(master, slave, latencyUs / 2));
        after(2_000, () -> slaves.forEach(slave -> simulation.network().slowDown(master, slave, latencyUs)));
    }

    /** Sends continue meanwhile, so the slave is never at the end of the master's log. */
    private void rejoinFromADistance() {
        simulation.network().slowDown(master, first, chance.between(100_000, 120_000));
        hangUntilEvicted(() -> after(DISTANT_JOIN_MS, () -> {
            if (!isMember(first)) {
                throw new MissedDeadline("a slave that keeps up has not joined");
            }
        }));
    }

    /** Each pause is longer than a slave may lag, and too short for a failover. */
    private void pauseMasterBriefly() {
        requireHealthyGroup();
        simulation.network().slowDown(master, first, chance.between(0, 40_000));
        for (long delayMs = 1_000; delayMs < 15_000; delayMs += 1_500) {
            after(delayMs, () -> faults.pause(master, chance.between(400_000, 550_000)));
        }
    }

    /** The only running slave replicates again while the leader still considers it dead. */
    private void reachMasterBeforeControllers() {
        second.crash();
        faults.cut(first, List.of(master), true, true, 4_000_000);
        long partitionMs = chance.between(7_000, 9_000);
        faults.cut(first, List.copyOf(simulation.controllers()), true, true, partitionMs * 1_000);
        after(
                partitionMs,
                () -> when(
                        "the leader receives the slave's heartbeat",
                        () -> !leader().considersDead(first),
                        () -> require(new WritesResume(List.of(master), JOIN_MS, simulation::virtualMs))));
    }

    private void isolateMaster(long limitMs) {
        require(new WritesResume(slaves, limitMs, simulation::virtualMs));
        faults.blockReplicationPort(master, UNTIL_HEALED_US);
        for (SimBroker slave : slaves) {
            if (chance.permille(500)) {
                master.replication().reset(slave.brokerId());
            }
        }
    }

    private void switchOver() {
        require(new WritesSucceedInTime(first, JOIN_MS, simulation::virtualMs));
        require(new WritesResume(List.of(first), 1_000 + JOIN_MS, simulation::virtualMs));
        faults.switchOver(first, 3_000, 1_000);
    }

    private void failOverWithALaggingMember() {
        simulation.network().slowDown(master, second, 100_000);
        after(2_000, () -> {
            require(new HealthySlavesStay(slaves));
            master.crash();
            whenBothAreKept(() -> require(new WritesResume(slaves, JOIN_MS, simulation::virtualMs)));
        });
    }

    /** The old master takes its place, within the bounds of a switchover without a fault. */
    private void failKeptMember(Runnable fault) {
        switchOver();
        whenBothAreKept(fault);
    }

    private void killWinnerWithItsFirstLease() {
        faults.blockReplicationPort(first, UNTIL_HEALED_US);
        faults.switchOver(first, 3_000, 1_000);
        when("the winner has a lease", () -> first.status().orElseThrow().leaseUntilMs() > first.nowMs(), () -> {
            first.crash();
            require(new WritesResume(List.of(master, second), REPLACEMENT_MS, simulation::virtualMs));
        });
    }

    private void loseLoneMaster() {
        first.crash();
        after(2_000, () -> faults.partition(second, 1_000_000));
        after(2_200, () -> {
            second.crash();
            second.keepTail();
        });
        when(
                "the master is alone",
                () -> !isMember(first) && !isMember(second),
                () -> after(1_000, () -> {
                    master.crash();
                    second.start();
                    first.start();
                    require(new WritesResume(slaves, REPLACEMENT_MS, simulation::virtualMs));
                }));
    }

    private void failOverToAnUnreachableSlave() {
        slaves.forEach(slave -> faults.blockReplicationPort(slave, UNTIL_HEALED_US));
        master.crash();
        master.keepTail();
        after(4_000, () -> {
            master.start();
            require(new WritesResume(List.of(master), REPLACEMENT_MS, simulation::virtualMs));
        });
    }

    private void whenBothAreKept(Runnable action) {
        when("a slave is elected", () -> !group().isMaster(new BrokerId(master.brokerId())), () -> {
            if (group().syncStateSet().members().size() != 2) {
                throw new MissedDeadline("the election has not kept the other slave: " + group());
            }
            action.run();
        });
    }

    private BrokerGroup group() {
        return leader().group(master.group()).orElseThrow();
    }

    private void requireHealthyGroup() {
        simulation.invariants().onBrokersHealthy();
        require(new HealthySlavesStay(slaves));
    }

    private void require(Invariant invariant) {
        simulation.invariants().add(invariant);
    }

    private boolean isMember(SimBroker slave) {
        return master.status().orElseThrow().confirmed().members().contains(slave.brokerId());
    }

    private SimController leader() {
        return simulation.controllers().stream()
                .filter(SimController::isReadyLeader)
                .findFirst()
                .orElseThrow();
    }

    private void when(String what, BooleanSupplier reached, Runnable action) {
        if (simulation.isHealed()) {
            throw new MissedDeadline("not reached before the end of the faults: " + what);
        } else if (reached.getAsBoolean()) {
            action.run();
        } else {
            after(1, () -> when(what, reached, action));
        }
    }

    private void after(long delayMs, Runnable action) {
        simulation.time().after(delayMs * 1_000, action);
    }
}
