package io.mqcontroller.server.console;

import io.mqcontroller.controller.api.ControllerService.GroupQuery;
import io.mqcontroller.controller.api.ControllerView;
import io.mqcontroller.controller.api.Reply;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.Refusal;
import io.mqcontroller.controller.status.GroupStates;
import io.mqcontroller.proto.controller.ElectionForecast;
import io.mqcontroller.proto.controller.Eligibility;
import io.mqcontroller.proto.controller.EventsRequest;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.GroupsReply;
import io.mqcontroller.proto.controller.Reason;
import io.mqcontroller.proto.controller.ReplicaStatus;
import io.mqcontroller.wire.json.Fields;
import io.mqcontroller.wire.json.GroupJson;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Gathers the page of one group: its status, why actions are not possible, its events and its charts. Owned by the console's thread. */
@NullMarked
final class GroupPage {
    private static final int MAX_EVENTS = 100;

    private final ConsoleSources sources;
    private final LagHistory lags;
    private final SendHistory sends;
    private final Executor thread;

    GroupPage(ConsoleSources sources, LagHistory lags, SendHistory sends, Executor thread) {
        this.sources = sources;
        this.lags = lags;
        this.sends = sends;
        this.thread = thread;
    }

    static GroupQuery query(GroupKey group) {
        return new GroupQuery(group.cluster(), group.brokerName(), Optional.empty(), 1);
    }

    CompletionStage<ApiResponse> of(ActionTarget target) {
        if (target.group().isEmpty()) {
            return CompletableFuture.completedFuture(
                    ConsoleMessage.BAD_REQUEST.response(Map.of("expected", "cluster and group")));
        }
        GroupKey key = target.group().get();
        return sources.service().groups(query(key)).thenApplyAsync(reply -> of(key, reply), thread);
    }

    private ApiResponse of(GroupKey key, Reply<GroupsReply> reply) {
        ControllerView view = sources.view().get();
        Optional<GroupStatus> viewed = Optional.ofNullable(view.groups().get(key));
        boolean leading = reply instanceof Reply.Done;
        if (!leading && view.leading()) {
            // The view still has liveness, which the loop has just failed to confirm.
            return Actions.failureOf(reply);
        }
        Optional<GroupStatus> found = reply instanceof Reply.Done<GroupsReply>(GroupsReply page)
                ? page.getGroupsList().stream().findFirst()
                : viewed;
        if (found.isEmpty()) {
            return ApiResponse.of(404, leading, ConsoleMessage.NO_SUCH_GROUP.fields());
        }
        GroupStatus group = found.get();
        EventsRequest events = EventsRequest.newBuilder()
                .setCluster(key.cluster())
                .setBrokerName(key.brokerName())
                .setLimit(MAX_EVENTS)
                .build();
        return ApiResponse.of(
                200,
                leading,
                Fields.object(
                        "ageMs", leading ? 0 : sources.viewAgeMs().getAsLong(),
                        "group", GroupJson.fields(group),
                        "actions",
                                Fields.object(
                                        "elect",
                                                election(
                                                        group,
                                                        group.getAssessment().getOpenElection(),
                                                        group.getTroubleReason()),
                                        "replicas",
                                                Fields.lazily(
                                                        group.getReplicasList(), replica -> actions(group, replica))),
                        "events", Fields.lazily(sources.history().select(events, view.metadata()), OverviewJson::event),
                        "lags",
                                viewed.filter(_ -> view.leading())
                                        .map(status -> lagsOf(key, status))
                                        .orElse(List.of()),
                        "sends",
                                Fields.lazily(
                                        sends.of(key),
                                        rates -> List.of(rates.atWallMs(), rates.acknowledged(), rates.failed()))));
    }

    private List<Map<String, @Nullable Object>> lagsOf(GroupKey key, GroupStatus group) {
        return group.getReplicasList().stream()
                .map(replica -> Fields.object(
                        "id", replica.getBrokerId(),
                        "points",
                                Fields.lazily(
                                        lags.of(key, group, replica),
                                        point -> List.of(
                                                point.atWallMs(),
                                                point.lag().ms(),
                                                point.lag().bytes()))))
                .toList();
    }

    private static Map<String, @Nullable Object> actions(GroupStatus group, ReplicaStatus replica) {
        Eligibility eligibility =
                group.getAssessment().getReplicasOrDefault(replica.getBrokerId(), Eligibility.getDefaultInstance());
        return Fields.object(
                "id", replica.getBrokerId(),
                "switchOver",
                        Fields.object(
                                "obstacle", switchoverObstacle(group, replica, eligibility.getSwitchoverObstacle())),
                "elect", election(group, eligibility.getElection(), replica.getNotElectableReason()));
    }

    private static @Nullable Object switchoverObstacle(GroupStatus group, ReplicaStatus replica, String rejection) {
        if (!GroupJson.isLivenessKnown(group)) {
            return ConsoleMessage.LIVENESS_UNKNOWN.fields();
        } else if (replica.getBrokerId() == group.getMaster()) {
            return ConsoleMessage.IS_MASTER.fields();
        }
        return rejection.isEmpty()
                ? null
                : ConsoleMessage.ofRejection(rejection)
                        .fields(Map.of("refusal", Refusal.SWITCH_OVER_REFUSED, "detail", rejection));
    }

    private static Map<String, @Nullable Object> election(GroupStatus group, ElectionForecast forecast, Reason reason) {
        Object obstacle = electionObstacle(group, forecast.getObstacle(), reason);
        return Fields.object(
                "obstacle",
                obstacle,
                "winner",
                obstacle == null ? forecast.getWinner() : null,
                "loses",
                obstacle == null && forecast.getLoses());
    }

    private static @Nullable Object electionObstacle(GroupStatus group, String rejection, Reason reason) {
        if (!GroupJson.isLivenessKnown(group)) {
            return ConsoleMessage.LIVENESS_UNKNOWN.fields();
        } else if (GroupStates.hasLiveMaster(group)) {
            return ConsoleMessage.MASTER_ALIVE.fields();
        } else if (rejection.isEmpty()) {
            return null;
        }
        return reason.getCode().isEmpty()
                ? ConsoleMessage.REJECTED.fields(Map.of("refusal", Refusal.NO_ELIGIBLE_REPLICA, "detail", rejection))
                : Fields.object("code", reason.getCode(), "values", reason.getValuesMap(), "text", rejection);
    }
}
