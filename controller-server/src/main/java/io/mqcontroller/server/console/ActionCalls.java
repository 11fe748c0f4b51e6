package io.mqcontroller.server.console;

import static io.mqcontroller.shared.log.Quoted.quoted;

import io.mqcontroller.controller.api.ControllerService;
import io.mqcontroller.controller.api.ControllerService.Drain;
import io.mqcontroller.controller.api.ControllerService.ElectMaster;
import io.mqcontroller.controller.api.ControllerService.Elected;
import io.mqcontroller.controller.api.ControllerService.GroupQuery;
import io.mqcontroller.controller.api.ControllerService.SwitchOver;
import io.mqcontroller.controller.api.Drained;
import io.mqcontroller.controller.api.Reply;
import io.mqcontroller.controller.history.OperatorActions;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.GroupsReply;
import io.mqcontroller.server.http.HttpCall.Request;
import io.mqcontroller.server.http.HttpPage.Answer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles the actions of signed-in operators: switch over, drain, undrain and elect. The body names a replica or group
 * ({@code {"cluster", "name", "broker"}}) or a {@code {"machine"}}. Each action is logged with its result; those that change
 * something are in the history.
 */
final class ActionCalls {
    private static final Logger LOG = LoggerFactory.getLogger(ActionCalls.class);
    private static final int NAMED_GROUPS = 5;

    private final ControllerService service;
    private final OperatorActions actions;
    private final SignIn signIn;
    private final Executor thread;

    /** @param thread where answers are written */
    ActionCalls(ConsoleSources sources, SignIn signIn, Executor thread) {
        this.service = sources.service();
        this.actions = sources.actions();
        this.signIn = signIn;
        this.thread = thread;
    }

    /** Makes a replica the master. Writes pause until it has everything, and go on with it. */
    CompletionStage<Answer> switchOver(Request request) {
        return act(request, "switch_over", ActionTarget::isReplica, "cluster, name and broker are required", target -> {
            SwitchOver wanted = new SwitchOver(
                    target.ref(),
                    target.broker().orElseThrow(),
                    SwitchOver.DEFAULT_LIMIT_MS,
                    SwitchOver.DEFAULT_MAX_LAG_BYTES,
                    false);
            return answerTo(
                    actions.switchOver(wanted, signIn.actor(request)),
                    elected ->
                            elected.changed() ? "the replica is now the master" : "the replica was already the master");
        });
    }

    /** Drains a replica, or all replicas of a machine: they become master only where no other replica can. */
    CompletionStage<Answer> drain(Request request) {
        return drain(request, "drain", true);
    }

    /** Ends a drain. */
    CompletionStage<Answer> undrain(Request request) {
        return drain(request, "undrain", false);
    }

    private CompletionStage<Answer> drain(Request request, String what, boolean drained) {
        return act(
                request,
                what,
                target -> target.isReplica() || target.isMachine(),
                "cluster, name and broker, or machine are required",
                target -> {
                    Drain wanted = new Drain(target.group(), target.broker(), target.machine(), drained);
                    return answerTo(actions.drain(wanted, signIn.actor(request)), done -> describe(done, drained));
                });
    }

    private static String describe(Drained done, boolean drained) {
        int count = done.replicas().size();
        String replicas = count == 1 ? "1 replica is " : count + " replicas are ";
        if (!drained) {
            return replicas + "undrained";
        }
        List<Drained.One> masters =
                done.replicas().stream().filter(Drained.One::master).toList();
        StringBuilder text = new StringBuilder(replicas + "drained");
        if (!masters.isEmpty()) {
            text.append("; ")
                    .append(masters.size())
                    .append(masters.size() == 1 ? " is still a master" : " are still masters");
            text.append(" and will be switched over");
        }
        masters.stream()
                .filter(master -> !master.hindrance().isEmpty())
                .limit(NAMED_GROUPS)
                .forEach(master ->
                        text.append("; ").append(master.group()).append(": ").append(master.hindrance()));
        return text.toString();
    }

    /** Elects a master for a group without a living one: the best replica, or the one that the request names. */
    CompletionStage<Answer> elect(Request request) {
        return act(request, "elect", ActionTarget::isGroup, "cluster and name are required", target -> {
            GroupQuery query = new GroupQuery(
                    target.group().orElseThrow().cluster(),
                    target.group().orElseThrow().brokerName(),
                    Optional.empty(),
                    1);
            return service.groups(query).thenCompose(reply -> {
                if (reply instanceof Reply.Done<GroupsReply> page
                        && page.value().getGroupsList().stream().anyMatch(ActionCalls::hasLivingMaster)) {
                    return said(409, "the group has a live master; use a switchover to change it");
                }
                ElectMaster wanted = new ElectMaster(
                        target.ref(), target.broker(), target.broker().isPresent());
                return answerTo(actions.elect(wanted, signIn.actor(request)), ActionCalls::describe);
            });
        });
    }

    private static boolean hasLivingMaster(GroupStatus group) {
        return group.getReplicasList().stream()
                .anyMatch(replica -> replica.getBrokerId() == group.getMaster() && replica.getAlive());
    }

    private static String describe(Elected elected) {
        String master = elected.view().group().master().map(BrokerId::toString).orElse("nobody");
        return elected.changed()
                ? "broker " + master + " is now the master, under epoch "
                        + elected.view().group().masterEpoch()
                : "nothing has changed: broker " + master + " is master";
    }

    private CompletionStage<Answer> act(
            Request request,
            String what,
            Predicate<ActionTarget> isWhole,
            String needs,
            Function<ActionTarget, CompletionStage<Answer>> action) {
        Optional<Answer> refusal = signIn.refusalOfAction(request);
        if (refusal.isPresent()) {
            return CompletableFuture.completedFuture(refusal.get());
        }
        Optional<ActionTarget> target =
                ActionTarget.of(SignIn.members(request.body())).filter(isWhole);
        if (target.isEmpty()) {
            return said(400, needs);
        }
        return action.apply(target.get()).thenApply(answer -> {
            LOG.atInfo()
                    .addKeyValue("what", what)
                    .addKeyValue("remote", request.remote())
                    .addKeyValue("target", quoted(target.get()))
                    .addKeyValue("status", answer.status())
                    .log("event=console_action");
            return answer;
        });
    }

    private static CompletionStage<Answer> said(int status, String message) {
        return CompletableFuture.completedFuture(ConsoleCalls.said(status, message));
    }

    private <T> CompletionStage<Answer> answerTo(CompletionStage<Reply<T>> stage, Function<T, String> text) {
        return stage.thenApplyAsync(
                reply -> switch (reply) {
                    case Reply.Done<T> done -> ConsoleCalls.said(200, text.apply(done.value()));
                    case Reply.Refused<T> refused -> ConsoleCalls.said(409, refused.message());
                    case Reply.NotLeader<T> _ ->
                        ConsoleCalls.said(409, "this controller is not the leader; open the leader's console");
                    case Reply.Indeterminate<T> _ ->
                        ConsoleCalls.said(503, "the outcome is unknown; check the state of the group");
                },
                thread);
    }
}
