package io.mqcontroller.controller.status;

import io.mqcontroller.controller.decide.GroupAssessment;
import io.mqcontroller.controller.decide.GroupStopRule;
import io.mqcontroller.controller.decide.GroupSurvival;
import io.mqcontroller.controller.decide.GroupSurvival.Place;
import io.mqcontroller.controller.decide.GroupSurvival.Setup;
import io.mqcontroller.controller.decide.Quorum;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.Outlook;
import io.mqcontroller.controller.state.Survival;
import io.mqcontroller.proto.controller.DurabilitySettings;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.PlaceSurvival;
import io.mqcontroller.proto.controller.ReplicaStatus;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** Builds the messages that say which failures a group, or the controllers' majority, would survive. */
@NullMarked
public final class SurvivalMessages {
    private static final io.mqcontroller.proto.controller.Outlook YES = build(Outlook.YES);

    private SurvivalMessages() {}

    /**
     * Adds the answers to a status that already has its replicas. Only the leader knows enough for that.
     *
     * @param sources the IP address from which each replica connects, or ""
     */
    public static void fill(
            GroupStatus.Builder status, GroupAssessment assessment, Function<BrokerId, String> sources, Quorum quorum) {
        Map<BrokerId, Setup> setups = new HashMap<>();
        for (ReplicaStatus replica : status.getReplicasList()) {
            BrokerId id = new BrokerId(replica.getBrokerId());
            Optional<DurabilitySettings> settings =
                    replica.hasDurability() ? Optional.of(replica.getDurability()) : Optional.empty();
            setups.put(id, new Setup(settings, replica.getZone(), sources.apply(id)));
        }
        GroupSurvival survival = new GroupSurvival(assessment, id -> Objects.requireNonNull(setups.get(id)), quorum);
        survival.byFailure().forEach(one -> status.addSurvives(of(one)));
        GroupStopRule stops = new GroupStopRule(assessment);
        for (Place place : survival.machines()) {
            status.addPlaces(withAnswers(machine(place.name(), place.controllers(), quorum), place)
                    .setStop(stops.without(replica -> replica.host().equalsIgnoreCase(place.name()))));
        }
        for (Place place : survival.zones()) {
            status.addPlaces(withAnswers(zone(place.name(), quorum), place));
        }
        status.setWithoutQuorum(of(survival.writesWithoutQuorum()));
    }

    /** The machines and zones that have a voter, without the answers for messages and writes. Only the leader knows any. */
    public static List<PlaceSurvival> of(Quorum quorum) {
        List<PlaceSurvival> places = new ArrayList<>();
        for (Quorum.Voter voter : quorum.voters()) {
            Quorum.Hit hit = quorum.onMachineOf(voter);
            String name = voter.machine().name();
            if (hit.certainly().getFirst().equals(voter.id()) && !name.isEmpty()) {
                places.add(machine(name, hit, quorum).build());
            }
        }
        quorum.voters().stream()
                .flatMap(voter -> Optional.ofNullable(quorum.zones().get(voter.id())).stream())
                .distinct()
                .sorted()
                .forEach(zone -> places.add(zone(zone, quorum).build()));
        return places;
    }

    private static PlaceSurvival.Builder machine(String name, Quorum.Hit hit, Quorum quorum) {
        return PlaceSurvival.newBuilder()
                .setMachine(name)
                .addAllControllers(hit.certainly())
                .setQuorum(of(quorum.without(hit)));
    }

    private static PlaceSurvival.Builder zone(String name, Quorum quorum) {
        Quorum.Hit hit = quorum.in(name);
        return PlaceSurvival.newBuilder()
                .setZone(name)
                .addAllControllers(hit.certainly())
                .setQuorum(of(quorum.without(hit).forZone()));
    }

    private static PlaceSurvival.Builder withAnswers(PlaceSurvival.Builder message, Place place) {
        return message.setMessages(of(place.answers().messages()))
                .setWrites(of(place.answers().writes()));
    }

    private static io.mqcontroller.proto.controller.Survival of(Survival survival) {
        var overall = of(survival.overall());
        return io.mqcontroller.proto.controller.Survival.newBuilder()
                .setFailure(survival.failure().name())
                .setVerdict(overall.getVerdict())
                .addAllObstacles(overall.getObstaclesList())
                .addAllSettings(survival.settings())
                .setText(overall.getText())
                .setMessages(of(survival.messages()))
                .setWrites(of(survival.writes()))
                .build();
    }

    private static io.mqcontroller.proto.controller.Outlook of(Outlook outlook) {
        return outlook.isYes() ? YES : build(outlook);
    }

    private static io.mqcontroller.proto.controller.Outlook build(Outlook outlook) {
        return io.mqcontroller.proto.controller.Outlook.newBuilder()
                .setVerdict(outlook.verdict().name())
                .addAllObstacles(outlook.obstacles().stream().map(Enum::name).toList())
                .setText(outlook.text())
                .build();
    }
}
