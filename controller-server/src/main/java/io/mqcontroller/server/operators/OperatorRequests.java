package io.mqcontroller.server.operators;

import com.google.protobuf.ByteString;
import io.mqcontroller.controller.api.ConnectionId;
import io.mqcontroller.controller.api.ControllerService;
import io.mqcontroller.controller.api.ControllerService.CleanBrokers;
import io.mqcontroller.controller.api.Drain;
import io.mqcontroller.controller.api.LogOrder;
import io.mqcontroller.controller.history.OperatorAction;
import io.mqcontroller.controller.history.OperatorActions;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.Lifecycle.Phase;
import io.mqcontroller.controller.status.MachineList;
import io.mqcontroller.controller.status.StateMessages;
import io.mqcontroller.proto.controller.AdmitHostReply;
import io.mqcontroller.proto.controller.AdmitHostRequest;
import io.mqcontroller.proto.controller.AnnounceReply;
import io.mqcontroller.proto.controller.AnnounceRequest;
import io.mqcontroller.proto.controller.CleanGroupReply;
import io.mqcontroller.proto.controller.CommitNothingReply;
import io.mqcontroller.proto.controller.CompareLogsReply;
import io.mqcontroller.proto.controller.ConfigChangeReply;
import io.mqcontroller.proto.controller.ConfigChangeRequest;
import io.mqcontroller.proto.controller.ConfigReply;
import io.mqcontroller.proto.controller.ConfigValue;
import io.mqcontroller.proto.controller.DiagnosticsReply;
import io.mqcontroller.proto.controller.DiagnosticsText;
import io.mqcontroller.proto.controller.DismissLossReply;
import io.mqcontroller.proto.controller.DismissLossRequest;
import io.mqcontroller.proto.controller.GroupPhase;
import io.mqcontroller.proto.controller.LogLevelReply;
import io.mqcontroller.proto.controller.LogLevelRequest;
import io.mqcontroller.proto.controller.MemberResponse;
import io.mqcontroller.proto.controller.NodeDrainReply;
import io.mqcontroller.proto.controller.OperatorReply;
import io.mqcontroller.proto.controller.OperatorRequest;
import io.mqcontroller.proto.controller.PauseElectionsReply;
import io.mqcontroller.proto.controller.ServerFrame;
import io.mqcontroller.proto.controller.StateHashReply;
import io.mqcontroller.proto.controller.StatusCode;
import io.mqcontroller.raft.core.RoleName;
import io.mqcontroller.server.access.AccessControl;
import io.mqcontroller.server.access.Caller;
import io.mqcontroller.server.members.ControllerMembership;
import io.mqcontroller.server.members.NodeInspector;
import io.mqcontroller.server.members.SnapshotRequests;
import io.mqcontroller.server.messages.AgentRequests;
import io.mqcontroller.server.messages.Replies;
import io.mqcontroller.server.messages.SettingsMessages;
import io.mqcontroller.server.port.BadRequestException;
import io.mqcontroller.server.port.ControllerMembers;
import io.mqcontroller.server.port.PortTls;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Serves the requests that only operators make: status of controllers, groups, events, log levels, configuration,
 * diagnostics.
 */
public final class OperatorRequests {
    private static final List<String> LEVELS = List.of("TRACE", "DEBUG", "INFO", "WARN", "ERROR", "OFF");

    private final ControllerService service;
    private final ControllerMembership membership;
    private final NodeInspector inspector;
    private final OperatorActions actions;
    private final AccessControl access;
    private final OwnReports own;
    private final SnapshotRequests snapshots;

    public OperatorRequests(
            ControllerService service,
            ControllerMembers members,
            ControllerMembership membership,
            NodeInspector inspector,
            OperatorActions actions,
            AccessControl access,
            PortTls tls,
            String version) {
        this.service = service;
        this.membership = membership;
        this.inspector = inspector;
        this.actions = actions;
        this.access = access;
        own = new OwnReports(members, membership, inspector, access, tls, version);
        snapshots = new SnapshotRequests(service, members, membership, inspector);
    }

    public CompletionStage<ServerFrame.Builder> serve(OperatorRequest request, AgentRequests requests, Caller caller)
            throws BadRequestException {
        if (request.getThroughAny() && membership.status().role() != RoleName.LEADER) {
            return askLeader(request);
        }
        return switch (request.getKindCase()) {
            case NODE_STATUS ->
                inspector
                        .inspect()
                        .thenApply(
                                inspection -> answer(OperatorReply.newBuilder().setNodeStatus(own.status(inspection))));
            case GROUPS ->
                service.groups(requests.groupQuery(request.getGroups(), own.httpSite()))
                        .thenApply(reply -> Replies.of(
                                reply,
                                (frame, page) -> frame.setOperator(
                                        OperatorReply.newBuilder().setGroups(page))));
            case CLEAN_GROUP -> clean(requests.cleanBrokers(request.getCleanGroup()), requests.remote());
            case EVENTS ->
                done(OperatorReply.newBuilder()
                        .setEvents(inspector
                                .history()
                                .reply(request.getEvents(), inspector.view().metadata())));
            case STATE_HASH ->
                inspector
                        .stateHash(request.getStateHash().getIndex())
                        .thenApply(hash -> answer(OperatorReply.newBuilder().setStateHash(stateHash(hash))));
            case LOG_LEVEL ->
                done(OperatorReply.newBuilder().setLogLevel(logLevel(request.getLogLevel(), requests.remote())));
            case CONFIG -> done(OperatorReply.newBuilder().setConfig(configuration()));
            case CONFIG_CHANGE -> change(request.getConfigChange(), requests.remote());
            case DIAGNOSTICS -> inspector.diagnostics().thenApply(OperatorRequests::diagnostics);
            case SNAPSHOT -> snapshots.serve(request.getSnapshot());
            case NODE_DRAIN -> drain(request.getNodeDrain().getDrained(), requests.remote());
            case DRAIN_FORECAST ->
                service.drain(new Drain(requests.drainTarget(request.getDrainForecast()), Drain.Action.FORECAST))
                        .thenApply(reply -> Replies.of(
                                reply,
                                (frame, forecast) -> frame.setOperator(
                                        OperatorReply.newBuilder().setDrainForecast(forecast))));
            case MACHINES -> machines(request.getMachines().getAfter());
            case COMPARE_LOGS ->
                service.compareLogs(requests.compareLogs(request.getCompareLogs()))
                        .thenApply(reply -> Replies.of(
                                reply,
                                (frame, orders) -> frame.setOperator(
                                        OperatorReply.newBuilder().setCompareLogs(orders(orders)))));
            case SECURITY -> done(OperatorReply.newBuilder().setSecurity(own.security()));
            case FEATURES -> done(OperatorReply.newBuilder().setFeatures(own.features()));
            case COMMIT_NOTHING ->
                service.commitNothing()
                        .thenApply(reply -> Replies.of(
                                reply,
                                (frame, committed) -> frame.setOperator(OperatorReply.newBuilder()
                                        .setCommitNothing(CommitNothingReply.getDefaultInstance()))));
            case PAUSE_ELECTIONS -> pause(requests.pauseElections(request.getPauseElections()));
            case ANNOUNCE -> announce(request.getAnnounce(), requests);
            case BROKER_SETTINGS ->
                service.brokerSettings(SettingsMessages.scope(
                                request.getBrokerSettings().getScope()))
                        .thenApply(reply -> Replies.of(
                                reply,
                                (frame, listed) -> frame.getOperatorBuilder().setBrokerSettings(listed)));
            case BROKER_SETTINGS_CHANGE ->
                actions.changeBrokerSettings(
                                SettingsMessages.change(request.getBrokerSettingsChange(), caller, access),
                                requests.remote())
                        .thenApply(reply -> Replies.of(
                                reply,
                                (frame, done) -> frame.getOperatorBuilder().setBrokerSettingsChange(done)));
            case ADMIT_HOST -> admit(request.getAdmitHost(), requests);
            case DISMISS_LOSS -> dismiss(request.getDismissLoss(), requests);
            case TRUNCATION, REPLICA_DIAGNOSTICS ->
                throw new IllegalArgumentException("this request is relayed to an agent");
            case KIND_NOT_SET ->
                CompletableFuture.completedFuture(Replies.failed(
                        StatusCode.UNSUPPORTED, "this version does not support the request; upgrade the controllers"));
        };
    }

    /** The first page waits for a new view, so that it shows a drain that has just returned. */
    private CompletionStage<ServerFrame.Builder> machines(String after) {
        return service.survey(after.isEmpty())
                .thenApplyAsync(
                        reply -> Replies.of(
                                reply,
                                (frame, survey) -> frame.setOperator(
                                        OperatorReply.newBuilder().setMachines(new MachineList(survey).page(after)))),
                        inspector.slowWork());
    }

    private CompletionStage<ServerFrame.Builder> announce(AnnounceRequest request, AgentRequests requests)
            throws BadRequestException {
        OperatorAction what = switch (request.getProcedure()) {
            case PROCEDURE_ADD_GROUP -> OperatorAction.ADD_GROUP;
            case PROCEDURE_RETIRE_GROUP -> OperatorAction.RETIRE_GROUP;
            case PROCEDURE_CANCEL_RETIREMENT -> OperatorAction.CANCEL_RETIREMENT;
            case PROCEDURE_REBUILD_STOPPED_REPLICA -> OperatorAction.REBUILD_REPLICA;
            case PROCEDURE_UNSPECIFIED, UNRECOGNIZED ->
                throw new BadRequestException("unknown procedure; upgrade the controllers");
        };
        GroupKey group = requests.group(request.getGroup());
        Optional<Phase> phase = phaseOf(request.getPhase());
        if (phase.isEmpty()) {
            actions.asked(what, Map.of(), Optional.of(group), requests.remote());
            return done(OperatorReply.newBuilder());
        }
        var wanted = new ControllerService.EnterPhase(group, phase.get(), OperatorActions.clientOf(requests.remote()));
        return service.enterPhase(wanted)
                .thenApply(reply -> Replies.of(reply, (frame, recorded) -> {
                    actions.asked(what, Map.of(), Optional.of(group), requests.remote());
                    frame.setOperator(OperatorReply.newBuilder()
                            .setAnnounce(AnnounceReply.newBuilder().setRecorded(recorded)));
                }));
    }

    private static Optional<Phase> phaseOf(GroupPhase phase) throws BadRequestException {
        return switch (phase) {
            case GROUP_PHASE_UNSPECIFIED -> Optional.empty();
            case GROUP_PHASE_ADDING -> Optional.of(Phase.ADDING);
            case GROUP_PHASE_SERVING -> Optional.of(Phase.SERVING);
            case GROUP_PHASE_RETIRING -> Optional.of(Phase.RETIRING);
            case GROUP_PHASE_RETIRED -> Optional.of(Phase.RETIRED);
            case UNRECOGNIZED -> throw new BadRequestException("unknown phase; upgrade the controllers");
        };
    }

    /** Passes a request on to the leader, for a tool that does not reach it. */
    private CompletionStage<ServerFrame.Builder> askLeader(OperatorRequest request) throws BadRequestException {
        if (!mayBePassedOn(request)) {
            throw new BadRequestException("through_any is for node_status and groups only");
        }
        return inspector
                .askLeader(request.toBuilder().clearThroughAny().build())
                .thenApply(told -> told.map(OperatorReply::toBuilder)
                        .map(OperatorRequests::answer)
                        .orElseGet(Replies::notLeader));
    }

    /** Serves what a follower forwards. Only the leader does, and only the reads that {@code through_any} allows. */
    public CompletionStage<MemberResponse> serveFollower(OperatorRequest request) {
        CompletionStage<MemberResponse> notServed =
                CompletableFuture.completedFuture(MemberResponse.getDefaultInstance());
        if (!mayBePassedOn(request) || membership.status().role() != RoleName.LEADER) {
            return notServed;
        }
        try {
            return serve(request, new AgentRequests(new ConnectionId(0), true, "", 0), Caller.unknown(false, ""))
                    .thenApply(frame -> frame.hasOperator()
                            ? MemberResponse.newBuilder()
                                    .setOperator(frame.getOperator())
                                    .build()
                            : MemberResponse.getDefaultInstance());
        } catch (BadRequestException malformed) {
            return notServed;
        }
    }

    private static boolean mayBePassedOn(OperatorRequest request) {
        return request.hasGroups() || request.hasNodeStatus();
    }

    private CompletionStage<ServerFrame.Builder> clean(CleanBrokers wanted, String by) {
        return actions.clean(wanted, by)
                .thenApply(reply -> Replies.of(
                        reply,
                        (frame, group) -> frame.setOperator(
                                OperatorReply.newBuilder().setCleanGroup(CleanGroupReply.getDefaultInstance()))));
    }

    private CompletionStage<ServerFrame.Builder> pause(ControllerService.PauseElections wanted) {
        return actions.pause(wanted)
                .thenApply(reply -> Replies.of(reply, (frame, paused) -> {
                    PauseElectionsReply.Builder message =
                            PauseElectionsReply.newBuilder().setChanged(paused.changed());
                    paused.pause().map(StateMessages::of).ifPresent(message::setPause);
                    frame.setOperator(OperatorReply.newBuilder().setPauseElections(message));
                }));
    }

    private CompletionStage<ServerFrame.Builder> admit(AdmitHostRequest request, AgentRequests requests)
            throws BadRequestException {
        ControllerService.AdmitHost wanted = requests.admitHost(request);
        GroupKey group = requests.group(request.getGroup());
        return actions.admit(wanted, group, requests.remote())
                .thenApply(reply -> Replies.of(
                        reply,
                        (frame, untilWallMs) -> frame.setOperator(OperatorReply.newBuilder()
                                .setAdmitHost(AdmitHostReply.newBuilder().setUntilWallMs(untilWallMs)))));
    }

    private CompletionStage<ServerFrame.Builder> dismiss(DismissLossRequest request, AgentRequests requests)
            throws BadRequestException {
        return actions.dismiss(requests.dismissLosses(request), requests.group(request.getGroup()), requests.remote())
                .thenApply(reply -> Replies.of(reply, (frame, losses) -> {
                    DismissLossReply.Builder message = DismissLossReply.newBuilder();
                    losses.forEach(loss -> message.addDismissed(StateMessages.of(loss)));
                    frame.setOperator(OperatorReply.newBuilder().setDismissLoss(message));
                }));
    }

    private static CompareLogsReply.Builder orders(List<LogOrder> orders) {
        CompareLogsReply.Builder reply = CompareLogsReply.newBuilder();
        orders.forEach(order ->
                reply.addOrdersBuilder().setBrokerId(order.id().value()).setOrder(order.number()));
        return reply;
    }

    private static StateHashReply stateHash(Optional<NodeInspector.StateHash> hash) {
        return hash.map(found -> StateHashReply.newBuilder()
                        .setKnown(true)
                        .setDecidedTerm(found.decidedTerm())
                        .setSequence(found.sequence())
                        .setHash(ByteString.copyFrom(HexFormat.of().parseHex(found.hash())))
                        .setGroups(found.groups())
                        .build())
                .orElse(StateHashReply.getDefaultInstance());
    }

    private LogLevelReply logLevel(LogLevelRequest request, String by) throws BadRequestException {
        String logger = request.getLogger();
        String level = request.getLevel().toUpperCase(Locale.ROOT);
        if (!level.isEmpty() && !LEVELS.contains(level)) {
            throw new BadRequestException(
                    "unknown level " + request.getLevel() + "; use one of " + String.join(", ", LEVELS));
        }
        if (!level.isEmpty() && inspector.setLogLevel(logger, level)) {
            // Who silences the log can't silence this.
            actions.asked(OperatorAction.SET_LOG_LEVEL, Map.of("logger", logger, "level", level), Optional.empty(), by);
        }
        String now = inspector
                .logLevel(logger)
                .orElseThrow(() -> new BadRequestException(
                        "unknown logger " + logger + "; use a package name such as io.mqcontroller.controller"));
        return LogLevelReply.newBuilder().setLogger(logger).setLevel(now).build();
    }

    private ConfigReply configuration() {
        ConfigReply.Builder reply = ConfigReply.newBuilder();
        inspector
                .configuration()
                .forEach((key, value) ->
                        reply.addValues(ConfigValue.newBuilder().setKey(key).setValue(value)));
        return reply.build();
    }

    private CompletionStage<ServerFrame.Builder> change(ConfigChangeRequest request, String by) {
        return inspector
                .changeConfiguration(request.getKey(), request.getValue(), request.getDryRun(), by)
                .thenApply(change -> change.refused()
                        .map(why -> Replies.failed(StatusCode.PRECONDITION_FAILED, why))
                        .orElseGet(() -> answer(OperatorReply.newBuilder()
                                .setConfigChange(ConfigChangeReply.newBuilder().setValueBefore(change.before())))));
    }

    private static ServerFrame.Builder diagnostics(Map<String, String> texts) {
        DiagnosticsReply.Builder reply = DiagnosticsReply.newBuilder();
        texts.forEach((name, text) ->
                reply.addTexts(DiagnosticsText.newBuilder().setName(name).setText(text)));
        return answer(OperatorReply.newBuilder().setDiagnostics(reply));
    }

    private static CompletionStage<ServerFrame.Builder> done(OperatorReply.Builder reply) {
        return CompletableFuture.completedFuture(answer(reply));
    }

    /** Drains this controller: it stops leading, but goes on voting. */
    private CompletionStage<ServerFrame.Builder> drain(boolean drained, String by) {
        if (inspector.drained(drained)) {
            actions.controllerDrained(drained, by);
        }
        boolean leads = membership.status().role() == RoleName.LEADER;
        CompletionStage<Boolean> others = drained && leads
                ? membership.transferLeadership(Optional.empty())
                : CompletableFuture.completedFuture(!leads);
        return others.thenApply(lead -> answer(OperatorReply.newBuilder()
                .setNodeDrain(NodeDrainReply.newBuilder().setLeads(!lead))));
    }

    private static ServerFrame.Builder answer(OperatorReply.Builder reply) {
        return Replies.ok().setOperator(reply);
    }
}
