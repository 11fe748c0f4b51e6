package io.mqcontroller.controller.loop;

import io.mqcontroller.controller.api.AssessedView;
import io.mqcontroller.controller.api.AuthoredAnswer;
import io.mqcontroller.controller.api.ClusterSurvey;
import io.mqcontroller.controller.api.ConnectionId;
import io.mqcontroller.controller.api.ControllerService;
import io.mqcontroller.controller.api.Drain;
import io.mqcontroller.controller.api.GroupRef;
import io.mqcontroller.controller.api.LeaseAnswer;
import io.mqcontroller.controller.api.LogOrder;
import io.mqcontroller.controller.api.Reply;
import io.mqcontroller.controller.api.RoleView;
import io.mqcontroller.controller.decide.AlterSyncStateSet;
import io.mqcontroller.controller.decide.ApplyBrokerId;
import io.mqcontroller.controller.decide.CleanBrokers;
import io.mqcontroller.controller.decide.ElectMaster;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.MessageLoss;
import io.mqcontroller.controller.state.Refusal;
import io.mqcontroller.controller.state.SettingsScope;
import io.mqcontroller.proto.controller.BrokerSettingsChangeReply;
import io.mqcontroller.proto.controller.BrokerSettingsReply;
import io.mqcontroller.proto.controller.CentralSettingsReply;
import io.mqcontroller.proto.controller.DrainReply;
import io.mqcontroller.proto.controller.Event;
import io.mqcontroller.proto.controller.GroupsReply;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * Turns requests into events for a {@link ControllerCore}. The stages complete in the turn of the core that answers, on
 * its thread.
 */
public final class LoopService implements ControllerService {
    private final EventQueue queue;
    private final String author;

    public LoopService(EventQueue queue) {
        this(queue, "");
    }

    private LoopService(EventQueue queue, String author) {
        this.queue = Objects.requireNonNull(queue, "queue");
        this.author = author;
    }

    /** Queue of events for the core's next turn. */
    public interface EventQueue {
        /** Adds an event, or returns false and drops it if the queue is full; {@code what} names it for metrics. */
        boolean offer(ControllerEvent event, String what);

        /** Adds an event that must not be lost, even to a full queue. */
        void put(ControllerEvent event);
    }

    @Override
    public ControllerService askedBy(String by) {
        return new LoopService(queue, by);
    }

    @Override
    public void tell(Event event) {
        queue.offer(new ControllerEvent.Told(event), "request");
    }

    @Override
    public CompletionStage<Reply<Long>> nextBrokerId(GroupKey group) {
        return ask(RequestHandler::nextBrokerId, group);
    }

    @Override
    public CompletionStage<Reply<GroupKey>> applyBrokerId(ApplyBrokerId request) {
        return ask(RequestHandler::applyBrokerId, request);
    }

    @Override
    public CompletionStage<Reply<RoleView>> register(Register request) {
        return ask(RequestHandler::register, request);
    }

    @Override
    public CompletionStage<Reply<Elected>> electMaster(ElectMaster request) {
        return ask(RequestHandler::electMaster, request);
    }

    @Override
    public CompletionStage<Reply<RoleView>> alterSyncStateSet(AlterSyncStateSet request) {
        return ask(RequestHandler::alterSyncStateSet, request);
    }

    @Override
    public CompletionStage<Reply<RoleView>> replicaInfo(GroupRef group) {
        return ask(RequestHandler::replicaInfo, group);
    }

    @Override
    public CompletionStage<Reply<AssessedView>> assessedGroup(GroupRef group) {
        return ask(RequestHandler::assessedGroup, group);
    }

    @Override
    public CompletionStage<Reply<List<RoleView>>> syncStateData(List<String> brokerNames, ConnectionId connection) {
        return ask(RequestHandler::syncStateData, new RequestHandler.NamedGroups(brokerNames, connection));
    }

    @Override
    public CompletionStage<Reply<GroupKey>> cleanBrokers(CleanBrokers request) {
        return ask(RequestHandler::cleanBrokers, request);
    }

    @Override
    public CompletionStage<Reply<GroupsReply>> groups(GroupQuery query) {
        return ask(RequestHandler::groups, query);
    }

    @Override
    public CompletionStage<Reply<LeaseAnswer>> agentHeartbeat(AgentHeartbeat heartbeat) {
        return ask(RequestHandler::agentHeartbeat, heartbeat);
    }

    @Override
    public CompletionStage<Reply<AssessedView>> brokerEnded(BrokerEnded ended) {
        return ask(RequestHandler::brokerEnded, ended);
    }

    @Override
    public CompletionStage<Reply<BrokerStarting>> brokerStarting(BrokerStarting starting) {
        return ask(RequestHandler::brokerStarting, starting);
    }

    @Override
    public CompletionStage<Reply<Elected>> switchOver(SwitchOver request) {
        return ask(RequestHandler::switchOver, request);
    }

    @Override
    public CompletionStage<Reply<DrainReply>> drain(Drain request) {
        return ask(RequestHandler::drain, request);
    }

    @Override
    public CompletionStage<Reply<ClusterSurvey>> survey(boolean fresh) {
        return ask(RequestHandler::survey, fresh);
    }

    @Override
    public CompletionStage<Reply<List<LogOrder>>> compareLogs(CompareLogs request) {
        return ask(RequestHandler::compareLogs, request);
    }

    @Override
    public CompletionStage<Reply<Boolean>> commitNothing() {
        return ask(RequestHandler::commitNothing, List.of());
    }

    @Override
    public CompletionStage<Reply<Boolean>> enterPhase(EnterPhase request) {
        return ask(RequestHandler::enterPhase, request);
    }

    @Override
    public CompletionStage<Reply<Paused>> pauseElections(PauseElections request) {
        return ask(RequestHandler::pauseElections, request);
    }

    @Override
    public CompletionStage<Reply<CentralSettingsReply>> centralSettings(HeldSettings request) {
        return ask(RequestHandler::centralSettings, request);
    }

    @Override
    public CompletionStage<Reply<BrokerSettingsReply>> brokerSettings(SettingsScope scope) {
        return ask(RequestHandler::brokerSettings, scope);
    }

    @Override
    public CompletionStage<Reply<BrokerSettingsChangeReply>> changeBrokerSettings(ChangeBrokerSettings request) {
        return ask(RequestHandler::changeBrokerSettings, request);
    }

    @Override
    public CompletionStage<Reply<Long>> admitHost(AdmitHost request) {
        return ask(RequestHandler::admitHost, request);
    }

    @Override
    public CompletionStage<Reply<List<MessageLoss>>> dismissLosses(DismissLosses request) {
        return ask(RequestHandler::dismissLosses, request);
    }

    @Override
    public CompletionStage<Reply<ConnectionId>> locateAgent(ReplicaRef request) {
        return ask(RequestHandler::locateAgent, request);
    }

    @Override
    public void heartbeat(Heartbeat heartbeat) {
        queue.offer(new ControllerEvent.HeartbeatReceived(heartbeat), "heartbeat");
    }

    @Override
    public void connectionClosed(ConnectionId connection) {
        queue.put(new ControllerEvent.ConnectionClosed(connection));
    }

    @Override
    public void connectionGivenUp(ConnectionId connection) {
        queue.put(new ControllerEvent.ConnectionClosed(connection, true));
    }

    private <Q, T> CompletionStage<Reply<T>> ask(ControllerEvent.UseCase<Q, T> useCase, Q request) {
        CompletableFuture<Reply<T>> answer = new CompletableFuture<>();
        Consumer<Reply<T>> receiver =
                author.isEmpty() ? answer::complete : new AuthoredAnswer<>(author, answer::complete);
        if (!queue.offer(new ControllerEvent.Ask<>(useCase, request, receiver), "request")) {
            answer.complete(new Reply.Refused<>(
                    Refusal.OVERLOADED,
                    "too many requests are waiting for the controller; nothing was changed; try again"));
        }
        return answer;
    }
}
