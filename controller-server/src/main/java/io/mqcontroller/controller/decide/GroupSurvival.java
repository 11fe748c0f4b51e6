package io.mqcontroller.controller.decide;

import io.mqcontroller.controller.decide.SurvivalRules.Answers;
import io.mqcontroller.controller.decide.SurvivalRules.Damage;
import io.mqcontroller.controller.decide.SurvivalRules.Outage;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.Outlook;
import io.mqcontroller.controller.state.Replica;
import io.mqcontroller.controller.state.Survival;
import io.mqcontroller.controller.state.Survival.Failure;
import io.mqcontroller.controller.state.Survival.Obstacle;
import io.mqcontroller.proto.controller.DurabilitySettings;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** Asks the {@link SurvivalRules} about each kind of failure, and about each machine and zone that has a replica of a group. */
@NullMarked
public final class GroupSurvival {
    private final BrokerGroup group;
    private final Function<BrokerId, Setup> setups;
    private final Quorum quorum;
    private final SurvivalRules rules;
    private final Answers withoutQuorum;
    private final List<Place> machines = new ArrayList<>();
    private final List<Place> zones = new ArrayList<>();

    /**
     * Says how a replica is configured, and where it runs.
     *
     * @param zone "" if it is not known
     * @param source the IP address from which it connects; "" if it is not known
     */
    public record Setup(Optional<DurabilitySettings> durability, String zone, String source) {}

    /** Holds the answers for the loss of a machine or zone, with all that runs there. */
    public record Place(String name, Quorum.Hit controllers, Answers answers) {}

    public GroupSurvival(GroupAssessment assessment, Function<BrokerId, Setup> setups, Quorum quorum) {
        group = assessment.group();
        this.setups = setups;
        this.quorum = quorum;
        rules = new SurvivalRules(assessment, id -> setups.apply(id).durability(), quorum);
        withoutQuorum = after(List.of(), Damage.DESTROYED, quorum.all());
        SortedMap<String, List<BrokerId>> byHost = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        SortedMap<String, List<BrokerId>> byZone = new TreeMap<>();
        for (Replica replica : group.replicas().values()) {
            byHost.computeIfAbsent(replica.host(), _ -> new ArrayList<>()).add(replica.id());
            byZone.computeIfAbsent(zoneOf(replica.id()), _ -> new ArrayList<>()).add(replica.id());
        }
        byZone.remove("");
        byHost.forEach((host, replicas) -> machines.add(machine(host, replicas)));
        byZone.forEach((zone, replicas) -> zones.add(zone(zone, replicas)));
    }

    public List<Place> machines() {
        return Collections.unmodifiableList(machines);
    }

    public List<Place> zones() {
        return Collections.unmodifiableList(zones);
    }

    /** Whether writes continue if the controllers lose their majority, and nothing else fails. */
    public Outlook writesWithoutQuorum() {
        return withoutQuorum.writes();
    }

    /** The answers for each kind of failure. A group without zones gets none for a lost zone. */
    public List<Survival> byFailure() {
        List<BrokerId> master = group.master().stream().toList();
        List<BrokerId> all = List.copyOf(group.replicas().keySet());
        List<Survival> found = new ArrayList<>(List.of(
                survival(Failure.CRASH, after(master, Damage.STOPPED, Quorum.Hit.NONE)),
                survival(Failure.POWER_CUT, after(all, Damage.POWER_CUT, quorum.all())),
                survival(Failure.LOST_DISK, after(master, Damage.DESTROYED, Quorum.Hit.NONE)),
                survival(Failure.LOST_MACHINE, worst(machines).and(withoutControllersOf(quorum::eachMachine)))));
        if (!zones.isEmpty()) {
            found.add(lostZone());
        }
        return found;
    }

    private Place machine(String host, List<BrokerId> replicas) {
        String source = replicas.stream()
                .map(id -> setups.apply(id).source())
                .filter(known -> !known.isEmpty())
                .findFirst()
                .orElse("");
        Quorum.Hit controllers = quorum.on(Machine.ofBroker(host, source));
        return new Place(host, controllers, after(replicas, Damage.DESTROYED, controllers));
    }

    private Place zone(String zone, List<BrokerId> replicas) {
        Quorum.Hit controllers = quorum.in(zone);
        Answers answers = after(replicas, Damage.DESTROYED, controllers).forZone();
        Outlook doubt = Outlook.YES.andIf(
                rules.nonLearners().stream().anyMatch(id -> zoneOf(id).isEmpty()), Obstacle.ZONE_UNKNOWN);
        return new Place(zone, controllers, answers.and(new Answers(doubt, doubt)));
    }

    /** The worst that the loss of only the controllers of one place can do. */
    private Answers withoutControllersOf(Supplier<List<Quorum.Hit>> places) {
        return withoutQuorum.writes().isYes()
                ? Answers.YES
                : places.get().stream()
                        .map(controllers -> after(List.of(), Damage.DESTROYED, controllers))
                        .reduce(Answers.YES, Answers::and);
    }

    /**
     * The single verdict is that of {@code docs/planning.md} on a layout, which also requires a majority after the loss of any zone.
     * It judges the replicas' part of the layout only if all their zones are known.
     */
    private Survival lostZone() {
        Answers worst = worst(zones).and(withoutControllersOf(quorum::eachZone).forZone());
        if (worst.messages().obstacles().contains(Obstacle.NO_MASTER)) {
            return survival(Failure.LOST_ZONE, new Answers(Outlook.of(Obstacle.NO_MASTER), worst.writes()));
        }
        Outlook messages = worst.messages().isYes() ? minimumSpansZones() : worst.messages();
        Outlook overall = messages.and(
                        messages.obstacles().contains(Obstacle.ZONE_UNKNOWN) ? Outlook.YES : worst.writes())
                .and(quorum.withoutAny(quorum.eachZone()).forZone());
        return new Survival(Failure.LOST_ZONE, messages, worst.writes(), overall, rules.unreplicatedFeatures());
    }

    /** A zone often fails gradually, so its replicas may have acknowledged messages alone just before. Any member can be master then. */
    private Outlook minimumSpansZones() {
        List<String> all = rules.nonLearners().stream().map(this::zoneOf).toList();
        int largest = all.stream()
                .mapToInt(zone -> Collections.frequency(all, zone))
                .max()
                .orElse(0);
        return Outlook.YES.andIf(
                group.syncStateSet().members().stream()
                        .flatMap(id -> setups.apply(id).durability().stream())
                        .anyMatch(own -> own.getMinInSyncReplicas() <= largest),
                Obstacle.MINIMUM_IN_ONE_ZONE);
    }

    private static Answers worst(List<Place> places) {
        return places.stream().map(Place::answers).reduce(Answers.YES, Answers::and);
    }

    private Answers after(List<BrokerId> replicas, Damage damage, Quorum.Hit controllers) {
        return rules.after(new Outage(replicas, damage, controllers));
    }

    private Survival survival(Failure failure, Answers answers) {
        return new Survival(
                failure, answers.messages(), answers.writes(), answers.messages(), rules.unreplicatedFeatures());
    }

    private String zoneOf(BrokerId id) {
        return setups.apply(id).zone();
    }
}
