package io.mqcontroller.server.console;

import io.mqcontroller.controller.api.ControllerService.ElectMaster;
import io.mqcontroller.controller.api.ControllerService.Elected;
import io.mqcontroller.controller.api.ControllerService.PauseElections;
import io.mqcontroller.controller.api.ControllerService.SwitchOver;
import io.mqcontroller.controller.api.Drain;
import io.mqcontroller.controller.api.Reply;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.ElectionPause;
import io.mqcontroller.controller.status.GroupStates;
import io.mqcontroller.proto.controller.DrainReply;
import io.mqcontroller.proto.controller.GroupsReply;
import io.mqcontroller.shared.broker.MessageBounds;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** Carries out the actions of operators on the leader. The controller that the browser reaches has checked their permission. */
@NullMarked
final class Actions {
    private final ConsoleSources sources;
    private final Executor thread;

    /** @param thread makes the responses, so that the controller loop does not */
    Actions(ConsoleSources sources, Executor thread) {
        this.thread = thread;
        this.sources = sources;
    }

    CompletionStage<ApiResponse> switchOver(ActionTarget target, String author) {
        if (target.replica().isEmpty()) {
            return needs("cluster, group and replica");
        }
        SwitchOver wanted = SwitchOver.byDefault(
                target.group().orElseThrow(), target.replica().get());
        return answer(
                sources.actions().switchOver(wanted, author), done -> newMaster(ConsoleMessage.SWITCHED_OVER, done));
    }

    /** Elects the best replica or the named one. A live master is replaced only by a switchover, which loses nothing. */
    CompletionStage<ApiResponse> elect(ActionTarget target, String author) {
        if (target.group().isEmpty()) {
            return needs("cluster and group");
        }
        return sources.service().groups(GroupPage.query(target.group().get())).thenCompose(reply -> {
            if (!(reply instanceof Reply.Done<GroupsReply>(GroupsReply page))) {
                return CompletableFuture.completedFuture(failureOf(reply));
            }
            if (page.getGroupsList().stream().anyMatch(GroupStates::hasLiveMaster)) {
                return CompletableFuture.completedFuture(ConsoleMessage.MASTER_ALIVE.response());
            }
            ElectMaster wanted = new ElectMaster(
                    target.ref(), target.replica(), target.replica().isPresent());
            return answer(sources.actions().elect(wanted, author), done -> newMaster(ConsoleMessage.ELECTED, done));
        });
    }

    private static ApiResponse newMaster(ConsoleMessage ifChanged, Elected elected) {
        BrokerGroup group = elected.view().group();
        return group.master()
                .map(master -> (elected.changed() ? ifChanged : ConsoleMessage.ALREADY_MASTER)
                        .response(Map.of("replica", master, "epoch", group.masterEpoch())))
                .orElseGet(ConsoleMessage.NO_SUCCESSOR::response);
    }

    CompletionStage<ApiResponse> forecastDrain(ActionTarget target) {
        return ifDrainable(
                target,
                what -> answer(
                        sources.service().drain(new Drain(what, Drain.Action.FORECAST)),
                        forecast -> ApiResponse.of(200, true, DrainJson.of(forecast))));
    }

    CompletionStage<ApiResponse> drain(ActionTarget target, Map<String, String> members, String author) {
        Drain.Action action = members.getOrDefault("allowDowntime", "").equals("true")
                ? Drain.Action.BEGIN_ALLOWING_DOWNTIME
                : Drain.Action.BEGIN;
        return ifDrainable(
                target, what -> answer(sources.actions().drain(new Drain(what, action), author), Actions::drained));
    }

    private static ApiResponse drained(DrainReply done) {
        if (done.getRejected()) {
            return ConsoleMessage.MAY_NOT_STOP.response(
                    Map.of("detail", done.getStop().getObstacles(0).getText()));
        }
        return ConsoleMessage.DRAINED.response(Map.of(
                "replicas", done.getReplicasCount(),
                "moving", DrainJson.moving(done),
                "staying", DrainJson.staying(done).count()));
    }

    CompletionStage<ApiResponse> undrain(ActionTarget target, String author) {
        return ifDrainable(
                target,
                what -> answer(
                        sources.actions().drain(new Drain(what, Drain.Action.END), author),
                        done -> ConsoleMessage.UNDRAINED.response(Map.of("replicas", done.getReplicasCount()))));
    }

    private static CompletionStage<ApiResponse> ifDrainable(
            ActionTarget target, Function<Drain.Target, CompletionStage<ApiResponse>> action) {
        return target.toDrain().map(action).orElseGet(() -> needs("cluster, group and replica, or machine"));
    }

    CompletionStage<ApiResponse> pause(ActionTarget target, Map<String, String> members, String author) {
        String duration = members.getOrDefault("durationMs", "");
        if (!duration.matches("[1-9][0-9]{0,17}") || Long.parseLong(duration) > ElectionPause.MAX_DURATION_MS) {
            return needs("a durationMs of at most 7 days");
        }
        return pause(target, Long.parseLong(duration), members.getOrDefault("reason", ""), author);
    }

    CompletionStage<ApiResponse> resume(ActionTarget target, String author) {
        return pause(target, 0, "", author);
    }

    /** All groups must be asked for by name, so that a request that has lost its group pauses nothing. */
    private CompletionStage<ApiResponse> pause(ActionTarget target, long durationMs, String reason, String author) {
        if (target.replica().isPresent() || (target.group().isEmpty() && !target.all())) {
            return needs("cluster and group, or all");
        }
        PauseElections wanted = new PauseElections(
                target.group(), durationMs, MessageBounds.printable(author), MessageBounds.printable(reason));
        return answer(
                sources.actions().pause(wanted),
                done -> durationMs == 0
                        ? (done.changed() ? ConsoleMessage.RESUMED : ConsoleMessage.NOT_PAUSED).response()
                        : ConsoleMessage.PAUSED.response(Map.of(
                                "until",
                                Instant.ofEpochMilli(done.pause().orElseThrow().untilWallMs()))));
    }

    private static CompletionStage<ApiResponse> needs(String expected) {
        return CompletableFuture.completedFuture(ConsoleMessage.BAD_REQUEST.response(Map.of("expected", expected)));
    }

    private <T> CompletionStage<ApiResponse> answer(CompletionStage<Reply<T>> stage, Function<T, ApiResponse> ifDone) {
        return stage.thenApplyAsync(
                reply -> reply instanceof Reply.Done<T>(T value) ? ifDone.apply(value) : failureOf(reply), thread);
    }

    static ApiResponse failureOf(Reply<?> reply) {
        return switch (reply) {
            case Reply.Refused<?> refused ->
                ConsoleMessage.ofRejection(refused.message())
                        .response(Map.of("refusal", refused.refusal(), "detail", refused.message()));
            case Reply.NotLeader<?> _ -> ConsoleMessage.NO_LEADER.response();
            case Reply.Indeterminate<?> _ -> ConsoleMessage.OUTCOME_UNKNOWN.response();
            case Reply.Done<?> _ -> throw new IllegalArgumentException("the request has not failed");
        };
    }
}
