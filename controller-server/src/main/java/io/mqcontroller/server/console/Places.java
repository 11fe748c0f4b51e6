package io.mqcontroller.server.console;

import io.mqcontroller.controller.api.ControllerView;
import io.mqcontroller.controller.api.Drain;
import io.mqcontroller.controller.api.Reply;
import io.mqcontroller.controller.status.MachineList;
import io.mqcontroller.controller.status.StateMessages;
import io.mqcontroller.proto.controller.DrainReply;
import io.mqcontroller.proto.controller.DrainedController;
import io.mqcontroller.proto.controller.DrainedNameServer;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.MachineStatus;
import io.mqcontroller.proto.controller.Outlook;
import io.mqcontroller.proto.controller.PlaceSurvival;
import io.mqcontroller.proto.controller.ReplicaStatus;
import io.mqcontroller.shared.net.Addresses;
import io.mqcontroller.wire.json.Fields;
import io.mqcontroller.wire.json.GroupJson;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Counts, for each machine and each zone, the leader's answers on whether the groups would keep their messages and their writes after its
 * failure. It adds whether a machine may stop.
 */
@NullMarked
final class Places {
    private static final int MAX_NAMED = 100;
    private static final String YES = "YES";

    private final ControllerView view;
    private final long ageMs;
    private final Optional<MachineList> list;
    private final Map<String, Place> machines = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final Map<String, Place> zones = new TreeMap<>();

    /** Holds what runs at one machine or in one zone. */
    private static final class Place {
        final String name;
        final boolean isMachine;
        final List<GroupStatus> groups = new ArrayList<>();
        String zone = "";
        Optional<Outlook> endangeredQuorum = Optional.empty();
        int replicas;
        int masters;
        int dead;
        int drained;

        Place(String name, boolean isMachine) {
            this.name = name;
            this.isMachine = isMachine;
        }

        void add(GroupStatus group, ReplicaStatus replica) {
            if (groups.isEmpty() || groups.getLast() != group) {
                groups.add(group);
            }
            zone = zone.isEmpty() ? replica.getZone() : zone;
            replicas++;
            masters += replica.getBrokerId() == group.getMaster() ? 1 : 0;
            dead += replica.getAlive() ? 0 : 1;
            drained += replica.getDrained() ? 1 : 0;
        }

        /** The group's two answers for this place. A controller that does not lead has none, which means unknown. */
        PlaceSurvival survivalOf(GroupStatus group) {
            for (PlaceSurvival place : group.getPlacesList()) {
                if (isMachine
                        ? place.getMachine().equalsIgnoreCase(name)
                        : place.getZone().equals(name)) {
                    return place;
                }
            }
            return endangeredQuorum.map(quorum -> elsewhere(group, quorum)).orElse(PlaceSurvival.getDefaultInstance());
        }
    }

    /**
     * @param parameters may select a {@code machine} or a {@code zone}
     * @param thread does the work, so that the controller loop does not
     */
    static CompletionStage<ApiResponse> answer(
            ConsoleSources sources, Map<String, String> parameters, Executor thread) {
        return sources.service()
                .survey(false)
                .thenComposeAsync(
                        survey -> {
                            Places places = new Places(sources, valueOf(survey).map(MachineList::new));
                            Optional<Place> selected = places.selected(parameters);
                            return selected.filter(place -> place.isMachine && place.drained > 0 && place.masters > 0)
                                    .map(machine -> sources.service()
                                            .drain(new Drain(new Drain.BrokersOn(machine.name), Drain.Action.FORECAST))
                                            .thenApply(Places::valueOf))
                                    .orElse(CompletableFuture.completedFuture(Optional.empty()))
                                    .thenApplyAsync(drain -> places.response(selected, drain), thread);
                        },
                        thread);
    }

    private static <T> Optional<T> valueOf(Reply<T> reply) {
        return reply instanceof Reply.Done<T>(T value) ? Optional.of(value) : Optional.empty();
    }

    /** @param list empty unless this controller leads */
    private Places(ConsoleSources sources, Optional<MachineList> list) {
        this.list = list;
        list.ifPresent(known -> known.names().forEach(this::machine));
        ageMs = sources.viewAgeMs().getAsLong();
        view = sources.view().get();
        for (GroupStatus group : view.groups().values()) {
            for (ReplicaStatus replica : group.getReplicasList()) {
                machine(Addresses.machine(replica.getAddress())).add(group, replica);
                if (!replica.getZone().isEmpty()) {
                    zone(replica.getZone()).add(group, replica);
                }
            }
        }
        for (PlaceSurvival voters : sources.quorum().get()) {
            if (view.leading() && !voters.getQuorum().getVerdict().equals(YES)) {
                Place place = voters.getMachine().isEmpty() ? zone(voters.getZone()) : machine(voters.getMachine());
                place.endangeredQuorum = Optional.of(voters.getQuorum());
            }
        }
    }

    private Place machine(String name) {
        return machines.computeIfAbsent(name, _ -> new Place(name, true));
    }

    private Place zone(String name) {
        return zones.computeIfAbsent(name, _ -> new Place(name, false));
    }

    /** The answers of a group that has no replica at a place without which the controllers may have no majority. */
    private static PlaceSurvival elsewhere(GroupStatus group, Outlook quorum) {
        boolean onlyInDoubt = group.getWithoutQuorum().getVerdict().equals("NO")
                && group.getAssessment().getAcceptsWrites()
                && !quorum.getVerdict().equals("NO");
        return PlaceSurvival.newBuilder()
                .setMessages(Outlook.newBuilder().setVerdict(YES))
                .setWrites(onlyInDoubt ? quorum : group.getWithoutQuorum())
                .build();
    }

    private Optional<Place> selected(Map<String, String> parameters) {
        return Optional.ofNullable(machines.get(parameters.getOrDefault("machine", "")))
                .or(() -> Optional.ofNullable(zones.get(parameters.getOrDefault("zone", ""))));
    }

    /** @param drain tells why masters stay on the selected machine, if it is drained and has any */
    private ApiResponse response(Optional<Place> selected, Optional<DrainReply> drain) {
        return ApiResponse.of(
                200,
                view.leading(),
                Fields.object(
                        "ageMs", ageMs,
                        "machines", Fields.lazily(List.copyOf(machines.values()), this::counts),
                        "zones", Fields.lazily(List.copyOf(zones.values()), this::counts),
                        "selected", selected.map(place -> details(place, drain)).orElse(null)));
    }

    /** The groups that the loss of a place can affect. */
    private Iterable<GroupStatus> affectedBy(Place place) {
        return place.endangeredQuorum.isPresent() ? view.groups().values() : place.groups;
    }

    private Map<String, @Nullable Object> counts(Place place) {
        Map<String, Integer> messages = noVerdicts();
        Map<String, Integer> writes = noVerdicts();
        for (GroupStatus group : affectedBy(place)) {
            PlaceSurvival survival = place.survivalOf(group);
            messages.merge(GroupJson.verdictOf(survival.getMessages()), 1, Integer::sum);
            writes.merge(GroupJson.verdictOf(survival.getWrites()), 1, Integer::sum);
        }
        MachineStatus machine = statusOf(place).orElse(MachineStatus.getDefaultInstance());
        return Fields.object(
                "name",
                place.name,
                "zone",
                place.zone,
                "mayStop",
                DrainJson.verdictOf(machine.getStop()),
                "servers",
                machine.getControllersCount() + machine.getNameServersCount(),
                "drainedServers",
                machine.getControllersList().stream()
                                .filter(DrainedController::getDrained)
                                .count()
                        + machine.getNameServersList().stream()
                                .filter(DrainedNameServer::getDrained)
                                .count(),
                "replicas",
                place.replicas,
                "masters",
                place.masters,
                "dead",
                view.leading() ? place.dead : null,
                "drained",
                place.drained,
                "quorumLost",
                place.endangeredQuorum
                        .filter(quorum -> quorum.getVerdict().equals("NO"))
                        .isPresent(),
                "messages",
                messages,
                "writes",
                writes);
    }

    private Optional<MachineStatus> statusOf(Place place) {
        return list.filter(_ -> place.isMachine).flatMap(known -> known.named(place.name));
    }

    private static Map<String, Integer> noVerdicts() {
        Map<String, Integer> counts = new LinkedHashMap<>();
        List.of("yes", "no", "unknown").forEach(verdict -> counts.put(verdict, 0));
        return counts;
    }

    private Map<String, @Nullable Object> details(Place place, Optional<DrainReply> drain) {
        List<Object> messages = new ArrayList<>();
        List<Object> writes = new ArrayList<>();
        for (GroupStatus group : affectedBy(place)) {
            PlaceSurvival survival = place.survivalOf(group);
            addUnlessYes(messages, group, survival.getMessages());
            addUnlessYes(writes, group, survival.getWrites());
        }
        return Fields.object(
                "name",
                place.name,
                "messages",
                messages,
                "writes",
                writes,
                "stop",
                statusOf(place).map(MachineStatus::getStop).map(DrainJson::of).orElse(null),
                "drain",
                drain.map(DrainJson::of).orElse(null));
    }

    private static void addUnlessYes(List<Object> named, GroupStatus group, Outlook outlook) {
        if (named.size() < MAX_NAMED && !outlook.getVerdict().equals(YES)) {
            Map<String, @Nullable Object> fields = OverviewJson.name(StateMessages.keyOf(group.getGroup()));
            fields.putAll(GroupJson.OUTLOOK.fields(outlook));
            named.add(fields);
        }
    }
}
