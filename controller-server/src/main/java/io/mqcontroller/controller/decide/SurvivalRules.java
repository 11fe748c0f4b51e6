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
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/** Derives what a group would survive from its brokers' settings and its current state. See {@code docs/guarantees.md}. */
public final class SurvivalRules {
    private final GroupAssessment assessment;
    private final BrokerGroup group;
    private final LivenessView live;
    private final Function<BrokerId, Optional<Durability>> settings;
    private final boolean uncleanElections;
    private final SortedMap<BrokerId, String> zones;
    private final Optional<Obstacle> ofControllers;

    /**
     * @param zones of the replicas, where known
     * @param ofControllers see {@link ControllerZones#obstacle}
     */
    public SurvivalRules(
            GroupAssessment assessment,
            Function<BrokerId, Optional<Durability>> settings,
            SortedMap<BrokerId, String> zones,
            Optional<Obstacle> ofControllers) {
        this.assessment = assessment;
        group = assessment.group();
        live = assessment.live();
        this.settings = settings;
        uncleanElections = assessment.policy() instanceof UncleanPolicy;
        this.zones = zones;
        this.ofControllers = ofControllers;
    }

    /** One verdict for each kind of failure. A group without zones gets none for a lost zone. */
    public List<Survival> verdicts() {
        return Stream.of(Failure.values())
                .filter(failure -> failure != Failure.LOST_ZONE || !zones.isEmpty())
                .map(failure -> new Survival(
                        failure,
                        live.isMasterAlive(group) ? obstacles(failure) : List.of(Obstacle.NO_MASTER),
                        unreplicatedFeatures()))
                .toList();
    }

    private List<Obstacle> obstacles(Failure failure) {
        Replica master = group.masterReplica().orElseThrow();
        List<Replica> slaves = group.syncStateSet().members().stream()
                .filter(id -> !group.isMaster(id) && live.isAlive(id) && new Candidates(group, live).isClean(id))
                .map(group.replicas()::get)
                .toList();
        boolean losesStore = failure != Failure.CRASH && failure != Failure.POWER_CUT;
        SortedSet<Obstacle> found = new TreeSet<>();
        Optional<Durability> ofMaster = settings.apply(master.id());
        if (ofMaster.isEmpty()) {
            found.add(Obstacle.NOT_REPORTED);
        } else if (!ofMaster.get().allAck() && (losesStore || group.replicas().size() > 1)) {
            found.add(ackObstacle(ofMaster.get().inSyncReplicas()));
        }
        if (!unreplicatedFeatures().isEmpty() && (losesStore || group.replicas().size() > 1)) {
            found.add(Obstacle.UNREPLICATED_STATE);
        }
        boolean hasOutsider = !group.syncStateSet().members().containsAll(nonLearners());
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
        } else if (failure == Failure.LOST_ZONE) {
            found.addAll(zoneObstacles(master, slaves));
            ofControllers.ifPresent(found::add);
        }
        return List.copyOf(found);
    }

    private List<Obstacle> zoneObstacles(Replica master, List<Replica> slaves) {
        List<BrokerId> all = nonLearners();
        if (!zones.keySet().containsAll(all)) {
            return List.of(Obstacle.ZONE_UNKNOWN);
        }
        List<BrokerId> inSync = Stream.concat(Stream.of(master), slaves.stream())
                .map(Replica::id)
                .toList();
        if (largestZoneOf(inSync) == inSync.size()) {
            return List.of(Obstacle.SAME_ZONE);
        }
        List<Obstacle> found = new ArrayList<>();
        // Any of them can be the next master, with its own minimum.
        for (BrokerId id : inSync) {
            Optional<Integer> minimum = settings.apply(id).map(Durability::minInSyncReplicas);
            if (minimum.isEmpty()) {
                found.add(Obstacle.NOT_REPORTED);
                continue;
            }
            if (minimum.get() <= largestZoneOf(all)) {
                found.add(Obstacle.MINIMUM_IN_ONE_ZONE);
            }
            List<BrokerId> itsZone = all.stream()
                    .filter(other -> zones.get(other).equals(zones.get(id)))
                    .toList();
            if (!assessment.without(itsZone).hasMinimum()) {
                found.add(Obstacle.MINIMUM_NEEDS_ZONE);
            }
        }
        return found;
    }

    /** Of every replica that can become master. */
    private List<String> unreplicatedFeatures() {
        return nonLearners().stream()
                .flatMap(id -> settings.apply(id).stream())
                .flatMap(known -> known.unreplicatedFeatures().stream())
                .distinct()
                .toList();
    }

    private List<BrokerId> nonLearners() {
        return group.replicas().keySet().stream()
                .filter(id -> live.of(id).fitness() != Fitness.LEARNER)
                .toList();
    }

    private int largestZoneOf(List<BrokerId> replicas) {
        return largestZone(replicas.stream().map(zones::get).toList());
    }

    /** How often the most frequent zone occurs. */
    static int largestZone(List<String> zones) {
        return zones.stream()
                .mapToInt(zone -> Collections.frequency(zones, zone))
                .max()
                .orElse(0);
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
