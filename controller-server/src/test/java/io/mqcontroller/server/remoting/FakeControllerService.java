package io.mqcontroller.server.remoting;

import io.mqcontroller.controller.api.AssessedView;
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
import io.mqcontroller.controller.history.EventHistory;
import io.mqcontroller.controller.state.AckRule;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.LogMark;
import io.mqcontroller.controller.state.MessageLoss;
import io.mqcontroller.controller.state.Replica;
import io.mqcontroller.controller.state.SettingsScope;
import io.mqcontroller.controller.state.SyncStateSet;
import io.mqcontroller.controller.status.StateMessages;
import io.mqcontroller.proto.controller.BrokerSettingsChangeReply;
import io.mqcontroller.proto.controller.BrokerSettingsReply;
import io.mqcontroller.proto.controller.CentralSettingsReply;
import io.mqcontroller.proto.controller.DrainReply;
import io.mqcontroller.proto.controller.DrainedReplica;
import io.mqcontroller.proto.controller.Event;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.GroupsReply;
import io.mqcontroller.proto.controller.ReplicaStatus;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;

/** A fake controller: records its calls, and answers with one group or a given reply. */
public final class FakeControllerService implements ControllerService {
    public static final GroupKey KEY = new GroupKey("C", "b");

    /** Group {@code b} with replicas 1 (master) and 2, both in sync, epochs 3 and 8. */
    public static final BrokerGroup GROUP = group(1, 3, List.of(1L, 2L), 8);

    public final List<Object> calls = new CopyOnWriteArrayList<>();
    public final List<ConnectionId> closed = new CopyOnWriteArrayList<>();
    public final List<ConnectionId> givenUp = new CopyOnWriteArrayList<>();

    /** The events that it was told. */
    public final EventHistory history = new EventHistory(2_000);

    /** Of the last request that an operator made. */
    public volatile String author = "";

    /** When set, every call gets this stage instead. */
    public volatile CompletionStage<?> next;

    public volatile Reply<ClusterSurvey> survey = new Reply.NotLeader<>(Optional.empty());

    public volatile ConnectionId agentConnection = new ConnectionId(1);

    public static BrokerGroup group(long master, int masterEpoch, List<Long> inSync, int setEpoch) {
        TreeMap<BrokerId, Replica> replicas = new TreeMap<>();
        for (long id = 1; id <= 2; id++) {
            replicas.put(
                    new BrokerId(id),
                    new Replica(
                            new BrokerId(id),
                            id == 1 ? "127.0.0.1:10911" : "127.0.0.1:10921",
                            "",
                            false,
                            false,
                            OptionalLong.empty(),
                            LogMark.NONE,
                            0));
        }
        TreeSet<BrokerId> members = new TreeSet<>();
        inSync.forEach(id -> members.add(new BrokerId(id)));
        Optional<BrokerId> masterId = master == 0 ? Optional.empty() : Optional.of(new BrokerId(master));
        return new BrokerGroup(
                KEY,
                replicas,
                3,
                true,
                masterId,
                masterEpoch,
                new SyncStateSet(members, setEpoch),
                AckRule.WEAKER,
                Optional.empty());
    }

    public static RoleView view(BrokerGroup group, boolean masterAlive) {
        TreeMap<BrokerId, Boolean> alive = new TreeMap<>();
        alive.put(new BrokerId(1), masterAlive);
        alive.put(new BrokerId(2), false);
        return new RoleView(
                group, masterAlive, alive, new TreeMap<>(), new TreeMap<>(), new TreeMap<>(), new TreeMap<>());
    }

    /** All of {@link #GROUP}, whose master is alive. */
    public static GroupStatus details() {
        return GroupStatus.newBuilder()
                .setGroup(StateMessages.of(KEY))
                .setMaster(1)
                .addReplicas(ReplicaStatus.newBuilder().setBrokerId(1).setAlive(true))
                .build();
    }

    @Override
    public ControllerService askedBy(String by) {
        author = by;
        return this;
    }

    @Override
    public void tell(Event event) {
        history.add(event);
    }

    @Override
    public CompletionStage<Reply<Long>> nextBrokerId(GroupKey group) {
        return answer(group, 1L);
    }

    @Override
    public CompletionStage<Reply<GroupKey>> applyBrokerId(ApplyBrokerId request) {
        return answer(request, request.group());
    }

    @Override
    public CompletionStage<Reply<RoleView>> register(Register request) {
        return answer(request, view(GROUP, true));
    }

    @Override
    public CompletionStage<Reply<Elected>> electMaster(ElectMaster request) {
        return answer(request, new Elected(view(group(1, 4, List.of(1L), 9), true), true));
    }

    @Override
    public CompletionStage<Reply<RoleView>> alterSyncStateSet(AlterSyncStateSet request) {
        return answer(request, view(GROUP, true));
    }

    @Override
    public CompletionStage<Reply<RoleView>> replicaInfo(GroupRef group) {
        return answer(group, view(GROUP, false));
    }

    @Override
    public CompletionStage<Reply<List<RoleView>>> syncStateData(List<String> brokerNames, ConnectionId connection) {
        return answer(brokerNames, List.of(view(GROUP, true)));
    }

    @Override
    public CompletionStage<Reply<GroupKey>> cleanBrokers(CleanBrokers request) {
        return answer(request, KEY);
    }

    @Override
    public CompletionStage<Reply<GroupsReply>> groups(GroupQuery query) {
        return answer(query, GroupsReply.getDefaultInstance());
    }

    @Override
    public CompletionStage<Reply<LeaseAnswer>> agentHeartbeat(AgentHeartbeat heartbeat) {
        return answer(
                heartbeat,
                new LeaseAnswer(
                        view(GROUP, true),
                        0,
                        AckRule.WEAKER,
                        Optional.empty(),
                        Optional.empty(),
                        List.of(),
                        1,
                        Optional.empty()));
    }

    @Override
    public CompletionStage<Reply<AssessedView>> brokerEnded(BrokerEnded ended) {
        return answer(ended, new AssessedView(view(GROUP, true), List.of()));
    }

    @Override
    public CompletionStage<Reply<AssessedView>> assessedGroup(GroupRef group) {
        return answer(group, new AssessedView(view(GROUP, true), List.of()));
    }

    @Override
    public CompletionStage<Reply<Elected>> switchOver(SwitchOver request) {
        return answer(request, new Elected(view(GROUP, true), true));
    }

    @Override
    public CompletionStage<Reply<DrainReply>> drain(Drain request) {
        return answer(
                request,
                DrainReply.newBuilder()
                        .setChanged(true)
                        .addReplicas(DrainedReplica.newBuilder()
                                .setGroup(StateMessages.of(KEY))
                                .setBrokerId(1)
                                .setAddress("127.0.0.1:10911")
                                .setDrained(true)
                                .setMaster(true))
                        .build());
    }

    @Override
    public CompletionStage<Reply<ClusterSurvey>> survey(boolean fresh) {
        return CompletableFuture.completedFuture(survey);
    }

    @Override
    public CompletionStage<Reply<Boolean>> commitNothing() {
        return answer("commitNothing", true);
    }

    @Override
    public CompletionStage<Reply<List<LogOrder>>> compareLogs(CompareLogs request) {
        return answer(request, List.of(new LogOrder(new BrokerId(2), 1, request.newestBytes())));
    }

    @Override
    public CompletionStage<Reply<Boolean>> enterPhase(EnterPhase request) {
        return answer(request, true);
    }

    @Override
    public CompletionStage<Reply<Paused>> pauseElections(PauseElections request) {
        return answer(request, new Paused(Optional.empty(), true));
    }

    @Override
    public CompletionStage<Reply<CentralSettingsReply>> centralSettings(HeldSettings request) {
        return answer(request, CentralSettingsReply.getDefaultInstance());
    }

    @Override
    public CompletionStage<Reply<BrokerSettingsReply>> brokerSettings(SettingsScope scope) {
        return answer(scope, BrokerSettingsReply.getDefaultInstance());
    }

    @Override
    public CompletionStage<Reply<BrokerSettingsChangeReply>> changeBrokerSettings(ChangeBrokerSettings request) {
        return answer(request, BrokerSettingsChangeReply.getDefaultInstance());
    }

    @Override
    public CompletionStage<Reply<Long>> admitHost(AdmitHost request) {
        return answer(request, 1L);
    }

    @Override
    public CompletionStage<Reply<List<MessageLoss>>> dismissLosses(DismissLosses request) {
        return answer(request, List.of());
    }

    @Override
    public CompletionStage<Reply<ConnectionId>> locateAgent(ReplicaRef request) {
        return answer(request, agentConnection);
    }

    @Override
    public void heartbeat(Heartbeat heartbeat) {
        calls.add(heartbeat);
    }

    @Override
    public void connectionClosed(ConnectionId connection) {
        closed.add(connection);
    }

    @Override
    public void connectionGivenUp(ConnectionId connection) {
        givenUp.add(connection);
    }

    @SuppressWarnings("unchecked")
    private <T> CompletionStage<Reply<T>> answer(Object call, T value) {
        calls.add(call);
        CompletionStage<?> told = next;
        return told == null
                ? CompletableFuture.completedFuture(new Reply.Done<>(value))
                : (CompletionStage<Reply<T>>) told;
    }

    @Override
    public CompletionStage<Reply<BrokerStarting>> brokerStarting(BrokerStarting starting) {
        return answer(starting, starting);
    }
}
