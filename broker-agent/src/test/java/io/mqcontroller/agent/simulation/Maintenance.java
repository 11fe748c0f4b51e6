package io.mqcontroller.agent.simulation;

import io.mqcontroller.agent.simulation.invariant.StopsKeepWrites;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.proto.controller.DrainReply;
import io.mqcontroller.raft.simulation.Chance;
import io.mqcontroller.shared.net.Addresses;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * Runs concurrent drains and parallel rolls over groups that share their machines with each other and with the controllers. Each
 * machine really stops when the leader permits that. Meanwhile other machines fail and the leader changes, but only where the cluster
 * would survive that failure alone.
 */
@NullMarked
final class Maintenance {
    private static final long CHECK_EVERY_US = 100_000;

    /** No rule can know of a failure before the heartbeats have timed out, so no machine stops within this time after one. */
    private static final long NOTICED_MS = 6_000;

    private final Chance chance;
    private final Simulation simulation;
    private final Predicate<DrainReply> overlooked;
    private final StopsKeepWrites checker;
    private final List<SimMachine> machines;
    private final List<SimOperator> operators = new ArrayList<>();
    private long noticedAtMs;
    private long nextFailureMs;
    private int reboots;
    private int failures;

    /**
     * @param rollLength the most machines in one roll
     * @param overlooked the rejections that operators override, as if the rule had missed their obstacles
     */
    Maintenance(long seed, int groups, int rollLength, Predicate<DrainReply> overlooked) {
        this.overlooked = overlooked;
        chance = new Chance(seed).split();
        int replicas = chance.oneOf(3, 3, 3, 3, 2, 4);
        boolean allAck = chance.permille(850);
        int minimum = allAck ? chance.oneOf(Plan.UNSET_MINIMUM, Plan.UNSET_MINIMUM, replicas - 1) : 1;
        Plan plan = Plan.manyGroups(chance.oneOf(3, 3, 5), groups, replicas, allAck, minimum);
        simulation = Simulation.of(seed, plan, deploy(plan)).withoutMetadata().withNewestFormat();
        checker = new StopsKeepWrites(simulation::virtualMs);
        simulation.invariants().add(checker);
        machines = simulation.deployment().hosts().stream()
                .map(host -> new SimMachine(simulation, host))
                .toList();
        for (int rolls = chance.oneOf(1, 2); rolls > 0; rolls--) {
            operators.add(new SimOperator(this, chance.split(), some(rollLength), chance.oneOf(3, 5, 20)));
        }
        for (int byHand = chance.oneOf(2, 3); byHand > 0; byHand--) {
            operators.add(new SimOperator(this, chance.split(), some(Math.min(3, rollLength / 3)), 1));
        }
    }

    /** Each group has neighbouring machines of a ring: either a row that it shares with other groups, or one that overlaps theirs. */
    private Deployment deploy(Plan plan) {
        int hosts = plan.brokers() * chance.oneOf(4, 5, 7);
        int stride = chance.oneOf(plan.brokers(), plan.brokers(), 1);
        List<String> brokers = IntStream.range(0, plan.groups())
                .boxed()
                .flatMap(group -> IntStream.range(0, plan.brokers())
                        .mapToObj(
                                replica -> Addresses.of(host((group * stride + replica) % hosts), 11_000 + 10 * group)))
                .toList();
        // The last two machines have no brokers.
        List<Integer> places = shuffled(IntStream.range(0, hosts + 2).boxed().toList());
        SortedMap<String, String> controllers = new TreeMap<>();
        for (int i = 0; i < plan.controllers(); i++) {
            controllers.put("n" + i, host(places.get(i)));
        }
        return new Deployment(brokers, controllers, new TreeMap<>(), List.of(), brokers);
    }

    private static String host(int number) {
        return "10.0.0." + (number + 1);
    }

    private List<SimMachine> some(int count) {
        return shuffled(machines).subList(0, Math.min(count, machines.size()));
    }

    private <T> List<T> shuffled(List<T> items) {
        List<T> shuffled = new ArrayList<>(items);
        Collections.shuffle(shuffled, chance.forCore());
        return shuffled;
    }

    /** @throws SimulationFailure if a group stops accepting writes, another invariant is violated, or the operators get stuck */
    void run() {
        simulation.run("MaintenanceSimulationTest", () -> {
            simulation.await(
                    "all replicas are in sync",
                    () -> checker.groups() == simulation.plan().groups()
                            && simulation.brokers().stream().allMatch(this::isInSync));
            check();
            // The first operators find a machine that is down already.
            simulation.time().after(1_000_000, this::fail);
            operators.forEach(
                    operator -> simulation.time().after(chance.between(1_000_000, 3_000_000), operator::formStep));
            simulation.faults().every(8_000, this::transferLeadership);
            simulation.faults().every(10_000, this::fail);
            while (!operators.stream().allMatch(SimOperator::isFinished)) {
                int before = reboots;
                simulation.await("another machine has been rebooted", () -> reboots > before);
            }
        });
    }

    private void check() {
        List<SimController> controllers = simulation.controllers();
        checker.check(controllers.stream().filter(SimProcess::isRunning).count(), controllers.size());
        if (!simulation.isHealed()) {
            simulation.time().after(CHECK_EVERY_US, this::check);
        }
    }

    private void transferLeadership() {
        leader().ifPresent(leader -> leader.transferLeadership(chance.oneOf(simulation.controllers())));
    }

    /** Powers a machine off without a drain, if all its groups are healthy and a majority remains. One machine is down at a time. */
    private void fail() {
        SimMachine victim = chance.permille(300)
                ? machines.stream()
                        .filter(machine -> machine.controllers.stream().anyMatch(SimController::isReadyLeader))
                        .findFirst()
                        .orElse(machines.getFirst())
                : chance.oneOf(machines);
        List<SimMachine> left = machines.stream()
                .filter(machine -> machine != victim && !machine.stopping)
                .toList();
        boolean harmless = !victim.claimed
                && simulation.virtualMs() >= nextFailureMs
                && 2
                                * left.stream()
                                        .mapToInt(machine -> machine.controllers.size())
                                        .sum()
                        > simulation.controllers().size()
                && victim.brokers.stream()
                        .flatMap(broker -> simulation.brokersOf(broker.group()).stream())
                        .allMatch(broker -> isInSync(broker)
                                && (victim.brokers.contains(broker)
                                        || left.stream().anyMatch(machine -> machine.brokers.contains(broker))));
        if (!harmless) {
            return;
        }
        long downMs = NOTICED_MS + downMs();
        failures++;
        noticedAtMs = simulation.virtualMs() + NOTICED_MS;
        nextFailureMs = simulation.virtualMs() + downMs + NOTICED_MS;
        victim.claimed = true;
        victim.stopping = true;
        victim.powerOff();
        victim.brokers.forEach(broker -> checker.onFailure(broker.group()));
        simulation.time().after(downMs * 1_000, () -> {
            victim.boot();
            victim.claimed = false;
        });
    }

    private boolean isInSync(SimBroker broker) {
        return broker.isRunning()
                && broker.brokerId() > 0
                && leader().flatMap(leader -> leader.group(broker.group()))
                        .filter(group -> group.syncStateSet().contains(new BrokerId(broker.brokerId())))
                        .isPresent();
    }

    Optional<SimController> leader() {
        return simulation.controllers().stream()
                .filter(SimController::isReadyLeader)
                .findFirst();
    }

    /** Draws how long a machine stays down: long enough for the checker to see a group that needs it. */
    long downMs() {
        return StopsKeepWrites.MAX_PAUSE_MS + chance.between(2_000, 4_000);
    }

    boolean hasNoticedFailures() {
        return simulation.virtualMs() >= noticedAtMs;
    }

    boolean overlooks(DrainReply rejection) {
        return overlooked.test(rejection);
    }

    void onRebooted() {
        reboots++;
    }

    Simulation simulation() {
        return simulation;
    }

    /** The most machines that one roll has stopped together. */
    int largestStep() {
        return operators.stream().mapToInt(SimOperator::largestStep).max().orElseThrow();
    }

    @Override
    public String toString() {
        return simulation.describe() + " machines=" + machines.size() + " operators=" + operators.size() + " reboots="
                + reboots + " largestStep=" + largestStep() + " failures=" + failures + " virtualMs="
                + simulation.virtualMs();
    }
}
