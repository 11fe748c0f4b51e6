package io.mqcontroller.controller.loop;

import static io.mqcontroller.shared.log.Quoted.quoted;

import io.mqcontroller.controller.api.AssessedView;
import io.mqcontroller.controller.api.ClusterSurvey;
import io.mqcontroller.controller.api.ConnectionId;
import io.mqcontroller.controller.api.ControllerObserver;
import io.mqcontroller.controller.api.ControllerService;
import io.mqcontroller.controller.api.ControllerService.Elected;
import io.mqcontroller.controller.api.ControllerService.Register;
import io.mqcontroller.controller.api.Drain;
import io.mqcontroller.controller.api.GroupRef;
import io.mqcontroller.controller.api.LeaseAnswer;
import io.mqcontroller.controller.api.LogOrder;
import io.mqcontroller.controller.api.Reply;
import io.mqcontroller.controller.api.RoleView;
import io.mqcontroller.controller.decide.ApplyBrokerId;
import io.mqcontroller.controller.decide.ChangePhase;
import io.mqcontroller.controller.decide.CleanBrokers;
import io.mqcontroller.controller.decide.Decision;
import io.mqcontroller.controller.decide.GroupAssessment;
import io.mqcontroller.controller.decide.RegisterBroker;
import io.mqcontroller.controller.liveness.AgentStatuses;
import io.mqcontroller.controller.liveness.LoopClock;
import io.mqcontroller.controller.liveness.ReplicaKey;
import io.mqcontroller.controller.liveness.ReplicaLiveness;
import io.mqcontroller.controller.mastership.Admissions;
import io.mqcontroller.controller.mastership.DrainRequests;
import io.mqcontroller.controller.mastership.ElectionPauses;
import io.mqcontroller.controller.mastership.ElectionRequests;
import io.mqcontroller.controller.mastership.Elections;
import io.mqcontroller.controller.mastership.EndedBrokers;
import io.mqcontroller.controller.mastership.GroupAssessor;
import io.mqcontroller.controller.mastership.IdentityConflicts;
import io.mqcontroller.controller.mastership.LogComparisonOrders;
import io.mqcontroller.controller.mastership.LogMarks;
import io.mqcontroller.controller.mastership.Losses;
import io.mqcontroller.controller.mastership.MasterLeases;
import io.mqcontroller.controller.mastership.RoleViews;
import io.mqcontroller.controller.mastership.SwitchOvers;
import io.mqcontroller.controller.mastership.SyncStateSets;
import io.mqcontroller.controller.replication.DecisionLog;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.ClusterMetadata;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.Limits;
import io.mqcontroller.controller.state.LivenessView;
import io.mqcontroller.controller.state.MessageLoss;
import io.mqcontroller.controller.state.MetadataRecord;
import io.mqcontroller.controller.state.Origin;
import io.mqcontroller.controller.state.Refusal;
import io.mqcontroller.controller.state.SettingsScope;
import io.mqcontroller.controller.status.GroupDetails;
import io.mqcontroller.controller.status.ViewRefresh;
import io.mqcontroller.proto.controller.AgentStatus;
import io.mqcontroller.proto.controller.BrokerSettingsChangeReply;
import io.mqcontroller.proto.controller.BrokerSettingsReply;
import io.mqcontroller.proto.controller.CentralSettingsReply;
import io.mqcontroller.proto.controller.DrainReply;
import io.mqcontroller.proto.controller.GroupsReply;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves requests on the leader: each method decides on the newest state, and leaves the answer to the {@link
 * DecisionLog}.
 */
final class RequestHandler {
    private static final Logger LOG = LoggerFactory.getLogger(RequestHandler.class);

    private final LoopClock clock;
    private final DecisionLog log;
    private final ReplicaLiveness liveness;
    private final Elections elections;
    private final ElectionRequests electionRequests;
    private final LogMarks marks;
    private final Losses losses;
    private final ElectionPauses pauses;
    private final AgentStatuses agents;
    private final MasterLeases leases;
    private final SwitchOvers switchOvers;
    private final GroupAssessor assessor;
    private final DrainRequests drains;
    private final ViewRefresh view;
    private final SyncStateSets syncStateSets;
    private final AgentHeartbeats agentHeartbeats;
    private final EndedBrokers endedBrokers;
    private final GroupDetails details;
    private final LogComparisonOrders logOrders;
    private final IdentityConflicts identities;
    private final Admissions admissions;
    private final SettingsRequests settings;
    private final ControllerObserver observer;

    RequestHandler(
            LoopClock clock,
            DecisionLog log,
            ReplicaLiveness liveness,
            Elections elections,
            ElectionRequests electionRequests,
            LogMarks marks,
            Losses losses,
            ElectionPauses pauses,
            AgentStatuses agents,
            MasterLeases leases,
            SwitchOvers switchOvers,
            GroupAssessor assessor,
            DrainRequests drains,
            ViewRefresh view,
            SyncStateSets syncStateSets,
            AgentHeartbeats agentHeartbeats,
            EndedBrokers endedBrokers,
            GroupDetails details,
            LogComparisonOrders logOrders,
            IdentityConflicts identities,
            Admissions admissions,
            ControllerObserver observer) {
        this.clock = clock;
        this.log = log;
        this.liveness = liveness;
        this.elections = elections;
        this.electionRequests = electionRequests;
        this.marks = marks;
        this.losses = losses;
        this.pauses = pauses;
        this.agents = agents;
        this.leases = leases;
        this.switchOvers = switchOvers;
        this.assessor = assessor;
        this.drains = drains;
        this.view = view;
        this.syncStateSets = syncStateSets;
        this.agentHeartbeats = agentHeartbeats;
        this.endedBrokers = endedBrokers;
        this.details = details;
        this.logOrders = logOrders;
        this.identities = identities;
        this.admissions = admissions;
        settings = new SettingsRequests(clock, log, agents);
        this.observer = observer;
    }

    /** A request for groups by name only. */
    record NamedGroups(List<String> brokerNames, ConnectionId connection) {
        NamedGroups {
            brokerNames = List.copyOf(brokerNames);
        }
    }

    void nextBrokerId(GroupKey key, Consumer<Reply<Long>> answer) {
        if (isBadGroup("nextBrokerId", key, answer)) {
            return;
        }
        ClusterMetadata state = log.speculative();
        long next = state.group(key)
                .map(BrokerGroup::nextBrokerId)
                .orElseGet(() -> state.tombstone(key).nextBrokerId());
        log.confirm(answer, new Reply.Done<>(next));
    }

    void applyBrokerId(ControllerService.ApplyBrokerId request, Consumer<Reply<GroupKey>> answer) {
        if (isBadGroup("applyBrokerId", request.group(), answer)
                || isBadText("applyBrokerId", "registerCheckCode", request.registerCheckCode(), answer)) {
            return;
        }
        Origin origin = request.connection().origin();
        if (isRejected("applyBrokerId", admissions.checkApplication(request.group(), request.id(), origin), answer)) {
            return;
        }
        Decision<GroupKey> decision =
                ApplyBrokerId.decide(log.speculative(), request.group(), request.id(), request.registerCheckCode());
        // A retry binds nothing: its check code is an address and a time, which another host can guess.
        if (log.group(request.group()).filter(group -> group.has(request.id())).isEmpty()) {
            decision = admissions.withBinding(decision, request.group(), request.id(), "", origin);
        }
        conclude("applyBrokerId", decision, answer, Function.identity());
    }

    void register(Register request, Consumer<Reply<RoleView>> answer) {
        if (isBadGroup("register", request.group(), answer)
                || isBadText("register", "address", request.address(), answer)
                || !request.haAddress().isEmpty() && isBadText("register", "haAddress", request.haAddress(), answer)) {
            return;
        }
        Origin origin = request.connection().origin();
        if (isForeign("register", request.group(), request.id(), origin, answer)) {
            return;
        }
        ReplicaKey replica = new ReplicaKey(request.group(), request.id());
        if (liveness.hasReconnected(
                replica, request.address(), request.connection().value())) {
            refuse("register", answer, Refusal.OVERLOADED, AgentHeartbeats.RECONNECTED);
            return;
        }
        Optional<Reply.Refused<RoleView>> conflict = identities.check(request);
        if (conflict.isPresent()) {
            refuse("register", answer, conflict.get().refusal(), conflict.get().message());
            return;
        }
        syncStateSets.beforeRegistration(request.group(), request.id());
        Decision<RegisterBroker.Registered> decision = RegisterBroker.decide(
                log.speculative(), request.group(), request.id(), request.address(), request.agent());
        if (decision instanceof Decision.Accepted<RegisterBroker.Registered> accepted) {
            // Under the recorded key: that of the request is a copy, which would stay in the table.
            ReplicaKey recorded = new ReplicaKey(accepted.result().group().key(), request.id());
            noteRegistered(request, recorded, accepted.result());
        }
        conclude(
                "register",
                admissions.withBinding(decision, request.group(), request.id(), request.address(), origin),
                answer,
                registered -> RoleViews.of(registered.group(), liveness));
    }

    private void noteRegistered(Register request, ReplicaKey key, RegisterBroker.Registered registered) {
        marks.onRegistered(key);
        liveness.listensForCopies(key, request.haAddress());
        if (registered.group().isMixed()) {
            LOG.atInfo()
                    .addKeyValue("group", key.group())
                    .addKeyValue("broker", key.id())
                    .addKeyValue("agent", request.agent())
                    .addKeyValue("effect", quoted("the rule of the weaker one holds"))
                    .log("event=group_mixed");
        }
        if (registered.group().isMaster(request.id())) {
            elections.onMasterRestarted(registered.group(), request.id(), request.address(), request.connection());
            return;
        }
        leases.table().restarted(key.group(), request.id());
        liveness.introduce(key, request.address(), request.connection().value(), true, clock.nowMs());
        if (registered.adopted()) {
            LOG.atWarn()
                    .addKeyValue("group", key.group())
                    .addKeyValue("broker", key.id())
                    .addKeyValue("address", request.address())
                    .log("event=replica_adopted");
            observer.onReplicaAdopted(key.group(), key.id());
            elections.mayBeNeeded(key.group());
        }
    }

    void agentHeartbeat(ControllerService.AgentHeartbeat heartbeat, Consumer<Reply<LeaseAnswer>> answer) {
        agentHeartbeats.answer(heartbeat, answer);
    }

    void brokerEnded(ControllerService.BrokerEnded ended, Consumer<Reply<AssessedView>> answer) {
        if (!isForeign("brokerEnded", ended.group(), ended.id(), ended.origin(), answer)) {
            endedBrokers.answer(ended, answer);
        }
    }

    void brokerStarting(
            ControllerService.BrokerStarting starting, Consumer<Reply<ControllerService.BrokerStarting>> answer) {
        // The broker ignores the answer, and is told the remedy when it registers.
        if (admissions.mayReportStart(starting.group(), starting.report().getAddress(), starting.origin())) {
            agents.starting().take(starting.group(), starting.report(), clock.nowMs());
        }
        answer.accept(new Reply.Done<>(starting));
    }

    /** Takes in a heartbeat that can't be answered: its sender is alive all the same. */
    void hearOnly(ControllerService.AgentHeartbeat heartbeat) {
        agentHeartbeats.takeIn(heartbeat);
    }

    void electMaster(ControllerService.ElectMaster request, Consumer<Reply<Elected>> answer) {
        resolve("electMaster", request.group(), answer)
                .filter(group -> mayAskForElection(group.key(), request, answer))
                .ifPresent(group -> electionRequests.elect(group, request, answer));
    }

    /** A broker asks in its own name. Any other request for an election is an operator's. */
    private boolean mayAskForElection(
            GroupKey key, ControllerService.ElectMaster request, Consumer<Reply<Elected>> answer) {
        Origin origin = request.group().connection().origin();
        if (request.requester().isPresent() && !request.designate()) {
            return !isForeign("electMaster", key, request.requester().get(), origin, answer);
        }
        if (!admissions.isRestricted(key, origin)) {
            return true;
        }
        refuse(
                "electMaster",
                answer,
                Refusal.HOST_NOT_ADMITTED,
                "host " + origin.host()
                        + " may ask for an election only in the name of its own replica; run the command"
                        + " on a controller's machine, or add " + origin.host() + " to the controllers' trustedHosts");
        return false;
    }

    void admitHost(ControllerService.AdmitHost request, Consumer<Reply<Long>> answer) {
        resolve("admitHost", request.group(), answer)
                .ifPresent(group -> conclude(
                        "admitHost",
                        admissions.admit(
                                group,
                                request.host(),
                                request.group().connection().origin()),
                        answer,
                        Function.identity()));
    }

    void switchOver(ControllerService.SwitchOver request, Consumer<Reply<Elected>> answer) {
        Optional<BrokerGroup> found = resolve("switchOver", request.group(), answer);
        if (found.isEmpty()) {
            return;
        }
        BrokerGroup group = found.get();
        if (!group.has(request.to())) {
            refuse(
                    "switchOver",
                    answer,
                    Refusal.UNKNOWN_REPLICA,
                    "replica " + request.to() + " of " + group.key() + " is not registered");
            return;
        }
        GroupAssessment assessment = assessor.assess(group);
        Optional<String> obstacle = assessment.whyNoSwitchover(
                request.to(), new GroupAssessment.Options(request.maxLagBytes(), request.mayLose()));
        if (obstacle.isPresent()) {
            switchOvers.refuse(answer, obstacle.get());
        } else if (group.isMaster(request.to())) {
            switchOvers.confirmMaster(assessment, answer);
        } else if (assessment.masterHandsOver()) {
            switchOvers.order(group, request, answer);
        } else {
            // A master without an agent cannot be asked to wait: RocketMQ's protocol has only the election.
            electionRequests.elect(
                    group,
                    new ControllerService.ElectMaster(request.group(), Optional.of(request.to()), true, true),
                    switchOvers.afterPromotion(answer));
        }
    }

    void drain(Drain request, Consumer<Reply<DrainReply>> answer) {
        drains.request(request, answer);
    }

    void survey(boolean fresh, Consumer<Reply<ClusterSurvey>> answer) {
        Runnable respond = () -> answer.accept(
                log.isLeading()
                        ? new Reply.Done<>(new ClusterSurvey(view.view(), drains.servers(fresh)))
                        : new Reply.NotLeader<>(log.leader()));
        if (!fresh) {
            respond.run();
        } else if (!view.afterNextPass(respond)) {
            answer.accept(new Reply.Refused<>(
                    Refusal.OVERLOADED, "too many requests wait for the list of machines; try again"));
        }
    }

    void pauseElections(ControllerService.PauseElections request, Consumer<Reply<ControllerService.Paused>> answer) {
        pauses.request(request, answer);
    }

    void enterPhase(ControllerService.EnterPhase request, Consumer<Reply<Boolean>> answer) {
        if (isBadGroup("enterPhase", request.group(), answer)) {
            return;
        }
        ClusterMetadata state = log.speculative();
        conclude(
                "enterPhase",
                ChangePhase.decide(state, request.group(), request.phase(), request.by(), clock.wallMs()),
                answer,
                entered -> true);
    }

    void centralSettings(ControllerService.HeldSettings held, Consumer<Reply<CentralSettingsReply>> answer) {
        CentralSettingsReply.Builder reply = CentralSettingsReply.newBuilder();
        log.speculative().settings().newerThan(held.revision(), held.group()).ifPresent(reply::setSettings);
        log.confirm(answer, new Reply.Done<>(reply.build()));
    }

    void brokerSettings(SettingsScope scope, Consumer<Reply<BrokerSettingsReply>> answer) {
        conclude("brokerSettings", settings.list(scope), answer, Function.identity());
    }

    void changeBrokerSettings(
            ControllerService.ChangeBrokerSettings request, Consumer<Reply<BrokerSettingsChangeReply>> answer) {
        conclude("changeBrokerSettings", settings.change(request), answer, Function.identity());
    }

    void dismissLosses(ControllerService.DismissLosses request, Consumer<Reply<List<MessageLoss>>> answer) {
        resolve("dismissLosses", request.group(), answer).ifPresent(group -> losses.dismiss(group, request, answer));
    }

    /** A request without a sender is a reader's or an operator's, which the table of rights has checked. */
    void locateAgent(ControllerService.ReplicaRef replica, Consumer<Reply<ConnectionId>> answer) {
        Origin origin = replica.group().connection().origin();
        resolve("locateAgent", replica.group(), answer)
                .filter(group -> replica.sender().isEmpty()
                        || !isForeign(
                                "locateAgent", group.key(), replica.sender().get(), origin, answer))
                .ifPresent(group -> conclude("locateAgent", agentOf(group, replica.id()), answer, ConnectionId::new));
    }

    private Decision<Long> agentOf(BrokerGroup group, BrokerId id) {
        ReplicaKey key = new ReplicaKey(group.key(), id);
        String name = "replica " + id + " of " + group.key();
        OptionalLong connection = liveness.connectionOf(key);
        if (!group.has(id)) {
            return Decision.refused(Refusal.UNKNOWN_REPLICA, name + " is not registered");
        }
        if (connection.isEmpty() || !liveness.isAlive(group.key(), id)) {
            return Decision.refused(
                    Refusal.REPLICA_NOT_ALIVE,
                    name + " holds the files, but is not connected to the leader; start it, and try again");
        }
        return agents.of(key).filter(AgentStatus::hasTruncations).isPresent()
                ? Decision.noChange(connection.getAsLong())
                : Decision.refused(
                        Refusal.PRECONDITION_FAILED,
                        name + " has no agent that serves truncated messages; run it with the current agent");
    }

    /** @param records none */
    void commitNothing(List<MetadataRecord> records, Consumer<Reply<Boolean>> answer) {
        log.append(records, answer, new Reply.Done<>(true));
    }

    void compareLogs(ControllerService.CompareLogs request, Consumer<Reply<List<LogOrder>>> answer) {
        Optional<BrokerGroup> found = resolve("compareLogs", request.group(), answer);
        if (found.isEmpty()) {
            return;
        }
        BrokerGroup group = found.get();
        Optional<BrokerId> unknown = request.id().filter(id -> !group.has(id));
        if (unknown.isPresent()) {
            refuse(
                    "compareLogs",
                    answer,
                    Refusal.UNKNOWN_REPLICA,
                    "replica " + unknown.get() + " of " + group.key() + " is not registered");
        } else {
            log.confirm(answer, new Reply.Done<>(logOrders.order(group, request.id(), request.newestBytes())));
        }
    }

    void alterSyncStateSet(ControllerService.AlterSyncStateSet request, Consumer<Reply<RoleView>> answer) {
        if (request.newSet().size() > Limits.MAX_IDS) {
            refuse(
                    "alterSyncStateSet",
                    answer,
                    Refusal.BAD_REQUEST,
                    "a SyncStateSet of " + request.newSet().size() + " replicas; at most " + Limits.MAX_IDS);
            return;
        }
        Origin origin = request.group().connection().origin();
        resolve("alterSyncStateSet", request.group(), answer)
                .filter(group -> !isForeign("alterSyncStateSet", group.key(), request.master(), origin, answer))
                .ifPresent(group -> syncStateSets.alter(group, request, answer));
    }

    void replicaInfo(GroupRef ref, Consumer<Reply<RoleView>> answer) {
        show(ref, answer, group -> RoleViews.of(group, liveness));
    }

    void assessedGroup(GroupRef ref, Consumer<Reply<AssessedView>> answer) {
        show(ref, answer, assessor::viewOf);
    }

    private <T> void show(GroupRef ref, Consumer<Reply<T>> answer, Function<BrokerGroup, T> view) {
        Optional<BrokerGroup> resolved = resolve("replicaInfo", ref, answer);
        if (resolved.isEmpty()) {
            return;
        }
        BrokerGroup group = resolved.get();
        Optional<BrokerId> stranger = strangerOn(ref.connection(), group);
        if (stranger.isPresent()) {
            refuse(
                    "replicaInfo",
                    answer,
                    Refusal.UNKNOWN_GROUP,
                    "broker " + stranger.get() + " of " + group.key() + " is not known; it must register first");
            return;
        }
        log.confirm(answer, new Reply.Done<>(view.apply(group)));
    }

    /**
     * Finds an unknown replica of this group that uses this connection, as after the controllers lost their data. A
     * running broker registers only when its group is reported as unknown, so each such broker must get that answer,
     * not only the first. Replicas that an operator removed don't count: their ids were assigned before.
     */
    private Optional<BrokerId> strangerOn(ConnectionId connection, BrokerGroup group) {
        List<BrokerId> asking = liveness.replicasAt(group.key(), connection.value(), connection.host());
        for (BrokerId id : asking) {
            if (group.has(id)) {
                return Optional.empty();
            }
        }
        return asking.stream()
                .filter(id -> !group.everElected() || id.value() >= group.nextBrokerId())
                .findFirst();
    }

    void syncStateData(NamedGroups request, Consumer<Reply<List<RoleView>>> answer) {
        if (request.brokerNames().size() > Limits.MAX_NAMES) {
            refuse(
                    "syncStateData",
                    answer,
                    Refusal.BAD_REQUEST,
                    request.brokerNames().size() + " groups in one request; at most " + Limits.MAX_NAMES);
            return;
        }
        List<RoleView> views = new ArrayList<>();
        for (String name : request.brokerNames()) {
            GroupRef ref = new GroupRef(Optional.empty(), name, request.connection());
            List<BrokerGroup> candidates = candidates(ref);
            if (candidates.size() > 1) {
                refuse("syncStateData", answer, Refusal.AMBIGUOUS_GROUP, ambiguous(name, candidates));
                return;
            }
            candidates.forEach(group -> views.add(RoleViews.of(group, liveness)));
        }
        log.confirm(answer, new Reply.Done<>(List.copyOf(views)));
    }

    void cleanBrokers(ControllerService.CleanBrokers request, Consumer<Reply<GroupKey>> answer) {
        Optional<BrokerGroup> group = resolve("cleanBrokers", request.group(), answer);
        // A live master renews its lease, so the advice to wait would be wrong: the decision rejects its removal.
        Optional<String> heldUp = group.filter(found -> !viewOf(found).isMasterAlive(found))
                .flatMap(found -> leases.holdsUpRemoval(found, request.ids(), clock.nowMs()));
        if (heldUp.isPresent()) {
            refuse("cleanBrokers", answer, Refusal.CLEAN_REFUSED, heldUp.get());
        } else if (group.isPresent()) {
            Decision<GroupKey> decision =
                    CleanBrokers.decide(group.get(), request.ids(), request.cleanLiving(), viewOf(group.get()));
            if (request.dryRun() && decision instanceof Decision.Accepted<GroupKey> possible) {
                decision = Decision.noChange(possible.result());
            }
            conclude("cleanBrokers", decision, answer, Function.identity());
        }
    }

    void groups(ControllerService.GroupQuery query, Consumer<Reply<GroupsReply>> answer) {
        log.confirm(answer, new Reply.Done<>(details.page(log.speculative(), query)));
    }

    /** Returns the group that a request names. Refuses the request if there is none, or more than one. */
    private <T> Optional<BrokerGroup> resolve(String useCase, GroupRef ref, Consumer<Reply<T>> answer) {
        List<BrokerGroup> candidates = candidates(ref);
        if (candidates.size() == 1) {
            return Optional.of(candidates.get(0));
        }
        if (candidates.isEmpty()) {
            String name = ref.cluster().map(cluster -> cluster + "/").orElse("") + ref.brokerName();
            refuse(
                    useCase,
                    answer,
                    Refusal.UNKNOWN_GROUP,
                    "group " + name + " is not known; brokers must register first");
        } else {
            refuse(useCase, answer, Refusal.AMBIGUOUS_GROUP, ambiguous(ref.brokerName(), candidates));
        }
        return Optional.empty();
    }

    private List<BrokerGroup> candidates(GroupRef ref) {
        if (ref.cluster().isPresent()) {
            return log.group(new GroupKey(ref.cluster().get(), ref.brokerName())).stream()
                    .toList();
        }
        List<BrokerGroup> named = log.speculative().groupsNamed(ref.brokerName());
        if (named.size() <= 1) {
            return named;
        }
        long connection = ref.connection().value();
        List<BrokerGroup> own = where(named, group -> liveness.replicasOn(group.key(), connection));
        if (own.isEmpty()) {
            String host = ref.connection().host();
            own = where(named, group -> liveness.replicasAt(group.key(), connection, host));
        }
        return own.isEmpty() ? named : own;
    }

    private static List<BrokerGroup> where(List<BrokerGroup> groups, Function<BrokerGroup, List<BrokerId>> asking) {
        return groups.stream().filter(group -> !asking.apply(group).isEmpty()).toList();
    }

    private static String ambiguous(String brokerName, List<BrokerGroup> candidates) {
        return brokerName + " exists in several clusters: "
                + candidates.stream().map(group -> group.key().toString()).collect(Collectors.joining(", "))
                + "; name the cluster";
    }

    private <R, T> void conclude(String useCase, Decision<R> decision, Consumer<Reply<T>> answer, Function<R, T> show) {
        if (decision instanceof Decision.Refused<R> refused) {
            refuse(useCase, answer, refused.refusal(), refused.message());
            return;
        }
        Decision.Accepted<R> accepted = (Decision.Accepted<R>) decision;
        Reply<T> reply = new Reply.Done<>(show.apply(accepted.result()));
        if (accepted.records().isEmpty()) {
            log.confirm(answer, reply);
        } else {
            log.append(
                    ChangePhase.withConsequences(log.speculative(), accepted.records(), clock.wallMs()), answer, reply);
        }
    }

    /** Refuses a request whose sender may not speak for this replica. */
    private <T> boolean isForeign(String useCase, GroupKey key, BrokerId id, Origin origin, Consumer<Reply<T>> answer) {
        return isRejected(useCase, admissions.check(key, id, origin), answer);
    }

    private <T> boolean isRejected(String useCase, Optional<String> rejection, Consumer<Reply<T>> answer) {
        rejection.ifPresent(why -> refuse(useCase, answer, Refusal.HOST_NOT_ADMITTED, why));
        return rejection.isPresent();
    }

    private <T> boolean isBadGroup(String useCase, GroupKey key, Consumer<Reply<T>> answer) {
        return isBadText(useCase, "clusterName", key.cluster(), answer)
                || isBadText(useCase, "brokerName", key.brokerName(), answer);
    }

    /** Refuses an invalid text at once: that needs no proof of leadership. */
    private <T> boolean isBadText(String useCase, String field, String text, Consumer<Reply<T>> answer) {
        if (!text.isBlank() && text.length() <= Limits.MAX_TEXT_LENGTH) {
            return false;
        }
        observer.onRefused(useCase, Refusal.BAD_REQUEST);
        answer.accept(new Reply.Refused<>(
                Refusal.BAD_REQUEST,
                field + " must have 1 to " + Limits.MAX_TEXT_LENGTH + " characters, not only whitespace; it has "
                        + text.length()));
        return true;
    }

    private <T> void refuse(String useCase, Consumer<Reply<T>> answer, Refusal refusal, String message) {
        observer.onRefused(useCase, refusal);
        log.confirm(answer, new Reply.Refused<>(refusal, message));
    }

    private LivenessView viewOf(BrokerGroup group) {
        return liveness.view(group.key(), clock.nowMs());
    }
}
