package io.mqcontroller.server.console;

import com.google.protobuf.ByteString;
import com.google.protobuf.TextFormat;
import io.mqcontroller.controller.api.ClusterTotals;
import io.mqcontroller.controller.api.ControllerView;
import io.mqcontroller.controller.api.WaitingHost;
import io.mqcontroller.controller.history.EventHistory;
import io.mqcontroller.controller.history.OperatorActions;
import io.mqcontroller.controller.state.ClusterMetadata;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.status.StateMessages;
import io.mqcontroller.proto.controller.GroupProblems;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.PlaceSurvival;
import io.mqcontroller.raft.core.Configuration;
import io.mqcontroller.raft.core.LogPosition;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.raft.core.RaftStatus;
import io.mqcontroller.raft.core.RaftStatus.FollowerStatus;
import io.mqcontroller.raft.core.RoleName;
import io.mqcontroller.raft.core.StoreHealth;
import io.mqcontroller.raft.transport.EventLoops;
import io.mqcontroller.raft.transport.PeerCalls;
import io.mqcontroller.server.access.AccessControl;
import io.mqcontroller.server.http.HealthCheck;
import io.mqcontroller.server.http.HttpServer;
import io.mqcontroller.server.members.LeaderCalls;
import io.mqcontroller.server.port.ControllerMembers;
import io.mqcontroller.server.remoting.FakeControllerService;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** Serves the console of the controller n0 over sockets, with given statuses and a fake controller behind it. */
final class ShownCluster implements AutoCloseable {
    static final NodeId SELF = new NodeId("n0");
    static final NodeId OTHER = new NodeId("n1");
    static final long VIEW_AGE_MS = 420;
    private static final NodeId SILENT = new NodeId("n2");

    final FakeControllerService service = new FakeControllerService();
    final EventHistory history = new EventHistory(2_000);

    /** The drains that were sent to another leader. Every call ends with {@link #failure}. */
    final AtomicInteger forwarded = new AtomicInteger();

    volatile PeerCalls.Failure failure = PeerCalls.Failure.UNREACHABLE;
    volatile Optional<NodeId> leader = Optional.of(SELF);
    volatile long term = 7;
    volatile List<PlaceSurvival> quorum = List.of();
    volatile List<WaitingHost> waiting = List.of();

    private final EventLoops loops = EventLoops.start("console-test", 1);
    private final ConsoleApi api;
    private final HttpServer server;
    private volatile SortedMap<GroupKey, GroupStatus> groups = new TreeMap<>();

    /** A read-only console. */
    ShownCluster() throws IOException {
        this(Optional.empty(), System::nanoTime);
    }

    ShownCluster(Optional<PasswordHash> password, LongSupplier nanos) throws IOException {
        api = new ConsoleApi(new ConsoleSources(
                "1.2.3",
                new ControllerMembers("shown", "shown", new TreeMap<>(Map.of(SELF, "c0:9878")), this::status),
                new LeaderCalls(new Peers(), () -> leader.filter(OTHER::equals)),
                this::view,
                () -> VIEW_AGE_MS,
                () -> quorum,
                history,
                List.of(
                        new HealthCheck("passing", Optional::empty),
                        new HealthCheck("disk", () -> Optional.of("is full"))),
                service,
                new OperatorActions(SELF, service)));
        server =
                HttpServer.start("127.0.0.1", 0, loops, new Console(api, password, AccessControl.open(), nanos).site());
    }

    private final class Peers implements PeerCalls {
        @Override
        public CompletionStage<Result> call(NodeId to, ByteString request, long timeoutMs) {
            forwarded.addAndGet(request.toStringUtf8().contains("drain") ? 1 : 0);
            return CompletableFuture.completedFuture(failure);
        }

        @Override
        public void serve(Service served) {}

        @Override
        public Optional<Boolean> responds(NodeId member) {
            return Optional.of(!member.equals(SILENT));
        }
    }

    int port() {
        return server.port();
    }

    static GroupKey key(String name) {
        return new GroupKey("C", name);
    }

    /** Three live replicas with the agent on the machines 10.0.0.1 to 10.0.0.3, all in sync; 1 is the master. */
    static GroupStatus.Builder healthy(String name) {
        GroupStatus.Builder group = GroupStatus.newBuilder()
                .setGroup(StateMessages.of(key(name)))
                .setState("ok")
                .setCondition("ok")
                .setMaster(1)
                .setMasterEpoch(1)
                .setSyncStateSetEpoch(3);
        group.getAssessmentBuilder().setAcceptsWrites(true);
        for (long id = 1; id <= 3; id++) {
            group.addSyncStateSet(id)
                    .addReplicasBuilder()
                    .setBrokerId(id)
                    .setAddress("10.0.0." + id + ":10911")
                    .setAgent(true)
                    .setAlive(true)
                    .setSwitchoverTarget(id != 1)
                    .getRoughLagBuilder()
                    .setMs(0)
                    .setBytes(0);
        }
        return group;
    }

    /** A {@link #healthy} group with further fields in protobuf's text format. */
    static GroupStatus.Builder group(String name, String fields) throws TextFormat.ParseException {
        return healthy(name).mergeFrom(TextFormat.parse(fields, GroupStatus.class));
    }

    void show(GroupStatus.Builder... statuses) {
        change(next -> Stream.of(statuses)
                .forEach(status -> next.put(StateMessages.keyOf(status.getGroup()), status.build())));
    }

    void change(Consumer<SortedMap<GroupKey, GroupStatus>> change) {
        SortedMap<GroupKey, GroupStatus> next = new TreeMap<>(groups);
        change.accept(next);
        groups = next;
    }

    private boolean leads() {
        return leader.equals(Optional.of(SELF));
    }

    private ControllerView view() {
        return new ControllerView(
                ClusterMetadata.EMPTY,
                leads(),
                leads() ? term : 0,
                leader,
                groups,
                _ -> Stream.empty(),
                GroupProblems.getDefaultInstance(),
                ClusterTotals.NONE,
                Map.of(),
                waiting,
                0,
                0);
    }

    private RaftStatus status() {
        List<FollowerStatus> followers = List.of(
                new FollowerStatus(OTHER, 94, 95, 1, 1, 8, false),
                new FollowerStatus(SILENT, 55, 56, 0, Long.MIN_VALUE, 9, true));
        return new RaftStatus(
                SELF,
                leads() ? RoleName.LEADER : RoleName.FOLLOWER,
                leads(),
                term,
                leader,
                100,
                100,
                new LogPosition(term, 100),
                100,
                new LogPosition(0, 0),
                0,
                leads() ? followers : List.of(),
                StoreHealth.SOUND,
                Configuration.ofVoters(List.of(SELF, OTHER, SILENT)),
                1,
                true);
    }

    @Override
    public void close() {
        server.close();
        api.close();
        loops.close();
    }
}
