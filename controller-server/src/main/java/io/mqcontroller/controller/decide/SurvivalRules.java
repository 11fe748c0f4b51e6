package io.mqcontroller.controller.decide;

import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.Durability;
import io.mqcontroller.controller.state.Fitness;
import io.mqcontroller.controller.state.LivenessView;
import io.mqcontroller.controller.state.Replica;
import io.mqcontroller.controller.state.Survival;
import io.mqcontroller.controller.state.Survival.Failure;
import io.mqcontroller.controller.state.Survival.Obstacle;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/** Derives what a group would survive from its brokers' settings and its current state. See {@code docs/guarantees.md}. */
public final class SurvivalRules {
    private final BrokerGroup group;
    private final LivenessView live;
    private final Function<BrokerId, Optional<Durability>> settings;
    private final boolean uncleanElections;

    public SurvivalRules(
            BrokerGroup group,
            LivenessView live,
            Function<BrokerId, Optional<Durability>> settings,
            boolean uncleanElections) {
        this.group = group;
        this.live = live;
        this.settings = settings;
        this.uncleanElections = uncleanElections;
    }

    /** One verdict for each kind of failure. */
    public List<Survival> verdicts() {
        return Stream.of(Failure.values())
                .map(failure -> new Survival(
                        failure, live.isMasterAlive(group) ? obstacles(failure) : List.of(Obstacle.NO_MASTER)))
                .toList();
    }

    private List<Obstacle> obstacles(Failure failure) {
        Replica master = group.masterReplica().orElseThrow();
        List<Replica> slaves = group.syncStateSet().members().stream()
                .filter(id -> !group.isMaster(id) && live.isAlive(id) && new Candidates(group, live).isClean(id))
                .map(group.replicas()::get)
                .toList();
        boolean losesStore = failure == Failure.LOST_DISK || failure == Failure.LOST_MACHINE;
        SortedSet<Obstacle> found = new TreeSet<>();
        Optional<Durability> ofMaster = settings.apply(master.id());
        if (ofMaster.isEmpty()) {
            found.add(Obstacle.NOT_REPORTED);
        } else if (!ofMaster.get().allAck() && (losesStore || group.replicas().size() > 1)) {
            found.add(ackObstacle(ofMaster.get().inSyncReplicas()));
        }
        boolean hasOutsider = group.replicas().keySet().stream()
                .anyMatch(
                        id -> !group.syncStateSet().contains(id) && live.of(id).fitness() != Fitness.LEARNER);
        if (uncleanElections && hasOutsider && (slaves.isEmpty() || failure == Failure.POWER_CUT)) {
            found.add(Obstacle.UNCLEAN_ELECTIONS);
        }
        if (failure == Failure.POWER_CUT) {
            group.syncStateSet().members().forEach(id -> flushObstacle(id).ifPresent(found::add));
        } else if (losesStore && slaves.isEmpty()) {
            found.add(Obstacle.NO_SLAVE_IN_SYNC);
        } else if (failure == Failure.LOST_MACHINE
                && slaves.stream().allMatch(slave -> slave.host().equalsIgnoreCase(master.host()))) {
            found.add(Obstacle.SAME_HOST);
        }
        return List.copyOf(found);
    }

    /** Without all-ack any connected replica counts as a copy, even a learner, and another one may be elected. */
    private Obstacle ackObstacle(int inSyncReplicas) {
        if (inSyncReplicas <= 1) {
            return Obstacle.ASYNC_REPLICATION;
        }
        return inSyncReplicas < group.replicas().size() ? Obstacle.PARTIAL_ACK : Obstacle.ACK_BY_COUNT;
    }

    private Optional<Obstacle> flushObstacle(BrokerId id) {
        Optional<Durability> known = settings.apply(id);
        if (known.isEmpty()) {
            return Optional.of(Obstacle.NOT_REPORTED);
        }
        return known.get().syncFlush() ? Optional.empty() : Optional.of(Obstacle.ASYNC_FLUSH);
    }
}
