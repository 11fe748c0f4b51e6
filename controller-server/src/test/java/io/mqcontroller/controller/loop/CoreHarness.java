package io.mqcontroller.controller.loop;

import io.mqcontroller.controller.api.AuthoredAnswer;
import io.mqcontroller.controller.api.ConnectionId;
import io.mqcontroller.controller.api.ControllerObserver;
import io.mqcontroller.controller.api.ControllerService;
import io.mqcontroller.controller.api.ControllerService.AlterSyncStateSet;
import io.mqcontroller.controller.api.ControllerService.ApplyBrokerId;
import io.mqcontroller.controller.api.ControllerService.CleanBrokers;
import io.mqcontroller.controller.api.ControllerService.ElectMaster;
import io.mqcontroller.controller.api.ControllerService.Elected;
import io.mqcontroller.controller.api.ControllerService.Heartbeat;
import io.mqcontroller.controller.api.ControllerService.Register;
import io.mqcontroller.controller.api.GroupRef;
import io.mqcontroller.controller.api.LeaseRefusal;
import io.mqcontroller.controller.api.Reply;
import io.mqcontroller.controller.api.RoleNotifier;
import io.mqcontroller.controller.api.RoleView;
import io.mqcontroller.controller.decide.ElectionPolicy;
import io.mqcontroller.controller.decide.GroupAssessment;
import io.mqcontroller.controller.decide.InSyncFirstPolicy;
import io.mqcontroller.controller.history.EventHistory;
import io.mqcontroller.controller.mastership.ControllerSettings;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.ElectionReason;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.Refusal;
import io.mqcontroller.proto.controller.Event;
import io.mqcontroller.proto.controller.EventKind;
import io.mqcontroller.proto.controller.GroupProblems;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.GroupsReply;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.raft.node.ReadResult;
import io.mqcontroller.shared.config.SettingValues;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Test harness: a controller core with a fake Raft, a clock that only the test moves, and brokers that send a heartbeat
 * each second.
 */
public final class CoreHarness {
    static final String CLUSTER = "C";
    static final NodeId SELF = new NodeId("n0");
    static final NodeId OTHER = new NodeId("n1");

    public final FakeConsensus raft = new FakeConsensus(SELF);
    final List<String> notified = new ArrayList<>();
    final List<String> pushed = new ArrayList<>();
    RoleView lastPush;
    Runnable onPush = () -> {};
    final List<NodeId> leaders = new ArrayList<>();
    final Recorder observer = new Recorder();
    final EventHistory history = new EventHistory(200);
    final ControllerCore core;
    final Map<String, Broker> brokers = new LinkedHashMap<>();
    boolean commits = true;
    long nowMs = 1_000_000;

    /** The usual settings, but each record fills a batch: so several proposals are under way at once. */
    static ControllerSettings oneRecordABatch() {
        return new ControllerSettings(SettingValues.DEFAULTS, 1);
    }

    /** Records the events of the observer. */
    static final class Recorder implements ControllerObserver {
        final List<String> elections = new ArrayList<>();
        final List<String> nobody = new ArrayList<>();
        final List<Refusal> refusals = new ArrayList<>();
        final List<String> failures = new ArrayList<>();
        final List<LeaseRefusal> leaseRefusals = new ArrayList<>();
        int heldUp;
        int heartbeatsRefused;
        int adopted;
        int settled;

        @Override
        public void onElection(GroupKey group, ElectionReason reason, Optional<BrokerId> master, boolean unclean) {
            elections.add(group.brokerName() + " " + reason + " "
                    + master.map(BrokerId::toString).orElse("none") + (unclean ? " unclean" : ""));
        }

        @Override
        public void onNobodyEligible(GroupKey group, String why) {
            nobody.add(why);
        }

        @Override
        public void onRefused(String useCase, Refusal refusal) {
            refusals.add(refusal);
        }

        @Override
        public void onHeartbeatRefused(String reason) {
            heartbeatsRefused++;
        }

        @Override
        public void onReplicaAdopted(GroupKey group, BrokerId id) {
            adopted++;
        }

        @Override
        public void onSyncStateSetSettled(GroupKey group) {
            settled++;
        }

        @Override
        public void onLeaseRefused(GroupKey group, LeaseRefusal reason) {
            leaseRefusals.add(reason);
        }

        @Override
        public void onElectionHeldUp(GroupKey group, long ms) {
            heldUp++;
        }

        @Override
        public void onTaskFailed(String task, Throwable error) {
            failures.add(task + ": " + error);
        }
    }

    /** A simulated broker without an agent. */
    static final class Broker {
        final GroupKey group;
        final long id;
        String address;
        long connection;
        String host = "";
        int epoch = -1;
        long maxOffset;
        int priority = Integer.MAX_VALUE;
        long timeoutMs = 10_000;
        boolean beating = true;

        Broker(GroupKey group, long id, long connection) {
            this.group = group;
            this.id = id;
            this.connection = connection;
            this.address = "127.0.0.1:" + (10_000 + connection);
        }
    }

    CoreHarness() {
        this(new InSyncFirstPolicy());
    }

    CoreHarness(ElectionPolicy policy) {
        this(policy, ControllerSettings.DEFAULT);
    }

    CoreHarness(ElectionPolicy policy, ControllerSettings settings) {
        core = new ControllerCore(settings, raft, policy, new Notifications(), observer, history, () -> nowMs);
    }

    /** Records the announcements to brokers and agents. */
    private final class Notifications implements RoleNotifier {
        @Override
        public void notifyRole(String address, BrokerGroup group) {
            notified.add(address + describe(group));
        }

        @Override
        public void notifyLeader(NodeId leader) {
            leaders.add(leader);
        }

        @Override
        public void notifyAgent(ConnectionId connection, RoleView view) {
            lastPush = view;
            onPush.run();
            pushed.add(connection.value() + describe(view.group()) + " set "
                    + view.group().syncStateSet().describeMembers());
        }

        private static String describe(BrokerGroup group) {
            return " " + group.key().brokerName() + " master "
                    + group.master().map(BrokerId::toString).orElse("none") + " epoch " + group.masterEpoch();
        }
    }

    public static CoreHarness leading() {
        CoreHarness harness = new CoreHarness();
        harness.lead(1);
        return harness;
    }

    void lead(long term) {
        raft.term = term;
        deliver(new ControllerEvent.Leading(term));
    }

    void follow(NodeId leader) {
        deliver(new ControllerEvent.Following(raft.term, Optional.ofNullable(leader)));
    }

    /** Runs a turn with this event, and with Raft's events that follow from it. */
    public void deliver(ControllerEvent... events) {
        core.turn(nowMs, List.of(events));
        settle();
    }

    void settle() {
        while (commits && (!raft.proposals.isEmpty() || !raft.reads.isEmpty())) {
            List<ControllerEvent> events = new ArrayList<>();
            if (!raft.proposals.isEmpty()) {
                events.addAll(raft.commitNext());
            } else {
                events.add(raft.readNext(new ReadResult.Ready(raft.log.size())));
            }
            core.turn(nowMs, events);
        }
    }

    /** Lets time pass; every broker that is beating sends a heartbeat each second. */
    void pass(long ms) {
        long endMs = nowMs + ms;
        while (nowMs < endMs) {
            long stepMs = Math.min(10, endMs - nowMs);
            nowMs += stepMs;
            if (nowMs / 1000 != (nowMs - stepMs) / 1000) {
                brokers.values().stream().filter(b -> b.beating).forEach(this::beat);
            }
            deliver();
        }
    }

    <Q, T> Answer<T> ask(ControllerEvent.UseCase<Q, T> useCase, Q request) {
        Answer<T> answer = new Answer<>();
        deliver(new ControllerEvent.Ask<>(useCase, request, answer::set));
        return answer;
    }

    /** The same for an operator's request. */
    <Q, T> Answer<T> askAs(String by, ControllerEvent.UseCase<Q, T> useCase, Q request) {
        Answer<T> answer = new Answer<>();
        deliver(new ControllerEvent.Ask<>(useCase, request, new AuthoredAnswer<T>(by, answer::set)));
        return answer;
    }

    /** The answer to a request, once it has come. */
    static final class Answer<T> {
        private Reply<T> reply;
        private int count;

        void set(Reply<T> value) {
            reply = value;
            count++;
        }

        boolean isThere() {
            return count > 0;
        }

        boolean isWaiting() {
            return count == 0;
        }

        boolean isIndeterminate() {
            return get() instanceof Reply.Indeterminate<T>;
        }

        Reply<T> get() {
            if (count != 1) {
                throw new AssertionError("answered " + count + " times: " + reply);
            }
            return reply;
        }

        T value() {
            if (get() instanceof Reply.Done<T> done) {
                return done.value();
            }
            throw new AssertionError("not done: " + reply);
        }

        Refusal refusal() {
            return refused().refusal();
        }

        String message() {
            return refused().message();
        }

        private Reply.Refused<T> refused() {
            if (get() instanceof Reply.Refused<T> refused) {
                return refused;
            }
            throw new AssertionError("not refused: " + reply);
        }
    }

    static GroupKey key(String name) {
        return new GroupKey(CLUSTER, name);
    }

    public static SortedSet<BrokerId> ids(long... values) {
        SortedSet<BrokerId> ids = new TreeSet<>();
        for (long value : values) {
            ids.add(new BrokerId(value));
        }
        return ids;
    }

    BrokerGroup group(String name) {
        return core.state().metadata().group(key(name)).orElseThrow();
    }

    GroupStatus details(String name) {
        return groups(name, GroupAssessment.Options.DEFAULT).getGroups(0);
    }

    /** @param name empty: all groups */
    GroupsReply groups(String name, GroupAssessment.Options options) {
        return ask(
                        RequestHandler::groups,
                        new ControllerService.GroupQuery("", name, Optional.empty(), 0, List.of(), options, ""))
                .value();
    }

    /** The id of the recorded master, or 0. */
    long master(String name) {
        return group(name).master().map(BrokerId::value).orElse(0L);
    }

    /** The kept events of this kind, the newest first. */
    List<Event> events(EventKind kind) {
        return history.all().reversed().stream()
                .filter(event -> event.getKind() == kind)
                .toList();
    }

    /** The problems by the newest view. */
    GroupProblems problems() {
        return core.view().summary();
    }

    /** The group in the newest view. */
    GroupStatus status(String name) {
        return core.view().groups().get(key(name));
    }

    /** Adds a broker that does not send heartbeats yet. */
    Broker broker(String name, long id) {
        return brokers.computeIfAbsent(name + "/" + id, k -> new Broker(key(name), id, brokers.size() + 1L));
    }

    void beat(Broker broker) {
        deliver(new ControllerEvent.HeartbeatReceived(heartbeatOf(broker)));
    }

    Heartbeat heartbeatOf(Broker b) {
        return new Heartbeat(
                b.group,
                new BrokerId(b.id),
                b.address,
                b.epoch,
                b.maxOffset,
                b.maxOffset,
                b.timeoutMs,
                b.priority,
                new ConnectionId(b.connection, b.host));
    }

    Answer<GroupKey> apply(Broker b) {
        return ask(
                RequestHandler::applyBrokerId,
                new ApplyBrokerId(b.group, new BrokerId(b.id), b.address + ";1", new ConnectionId(b.connection)));
    }

    Answer<RoleView> register(Broker b) {
        return ask(
                RequestHandler::register,
                new Register(b.group, new BrokerId(b.id), b.address, new ConnectionId(b.connection)));
    }

    Answer<Elected> electFor(Broker b) {
        return ask(RequestHandler::electMaster, new ElectMaster(ref(b), Optional.of(new BrokerId(b.id)), false));
    }

    Answer<Elected> designate(String name, long id) {
        return ask(RequestHandler::electMaster, new ElectMaster(ref(name), Optional.of(new BrokerId(id)), true));
    }

    Answer<Elected> electForNobody(String name) {
        return ask(RequestHandler::electMaster, new ElectMaster(ref(name), Optional.empty(), false));
    }

    Answer<RoleView> alter(String name, long master, int masterEpoch, SortedSet<BrokerId> set, int knownEpoch) {
        return ask(
                RequestHandler::alterSyncStateSet,
                new AlterSyncStateSet(ref(name), new BrokerId(master), masterEpoch, set, knownEpoch));
    }

    Answer<RoleView> info(String name) {
        return ask(RequestHandler::replicaInfo, ref(name));
    }

    /** Refers to the broker's group as the broker does, over its connection. */
    Answer<RoleView> info(Broker b) {
        return ask(RequestHandler::replicaInfo, ref(b));
    }

    Answer<GroupKey> clean(String name, boolean living, long... ids) {
        return ask(RequestHandler::cleanBrokers, new CleanBrokers(ref(name), ids(ids), living));
    }

    static GroupRef ref(String name) {
        return new GroupRef(Optional.empty(), name, new ConnectionId(999));
    }

    private static GroupRef ref(Broker b) {
        return new GroupRef(Optional.of(b.group.cluster()), b.group.brokerName(), new ConnectionId(b.connection));
    }

    void close(long connection) {
        deliver(new ControllerEvent.ConnectionClosed(new ConnectionId(connection)));
    }

    /** Kills the broker: its heartbeats end, and its connection closes. */
    void kill(Broker b) {
        b.beating = false;
        close(b.connection);
    }

    /** Starts a broker as RocketMQ does for the first time. */
    void start(Broker b) {
        apply(b).value();
        register(b).value();
        b.beating = true;
        beat(b);
        if (group(b.group.brokerName()).master().isEmpty()) {
            electFor(b).value();
        }
    }

    /** Makes a group of replicas 1 to {@code size}, all in the SyncStateSet, with replica 1 as master. */
    void group(String name, int size) {
        for (long id = 1; id <= size; id++) {
            start(broker(name, id));
        }
        for (int id = 2; id <= size; id++) {
            long[] members = java.util.stream.LongStream.rangeClosed(1, id).toArray();
            BrokerGroup now = group(name);
            alter(name, 1, now.masterEpoch(), ids(members), now.syncStateSet().epoch())
                    .value();
        }
    }
}
