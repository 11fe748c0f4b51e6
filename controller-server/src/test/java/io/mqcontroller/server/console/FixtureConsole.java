package io.mqcontroller.server.console;

import io.mqcontroller.controller.api.ControllerView;
import io.mqcontroller.controller.api.GroupsOverview;
import io.mqcontroller.controller.history.EventHistory;
import io.mqcontroller.controller.history.OperatorActions;
import io.mqcontroller.controller.replication.RecordCodec;
import io.mqcontroller.controller.replication.ReplicatedState;
import io.mqcontroller.controller.reports.BrokersReport;
import io.mqcontroller.controller.reports.ProblemReporter;
import io.mqcontroller.jsonviews.Fixture;
import io.mqcontroller.proto.controller.GroupsReply;
import io.mqcontroller.proto.controller.GroupsRequest;
import io.mqcontroller.proto.controller.OperatorReply;
import io.mqcontroller.proto.controller.ServerFrame;
import io.mqcontroller.proto.metadata.RecordBatch;
import io.mqcontroller.raft.core.Bytes;
import io.mqcontroller.raft.core.Configuration;
import io.mqcontroller.raft.core.LogPosition;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.raft.core.RaftStatus;
import io.mqcontroller.raft.core.RaftStatus.FollowerStatus;
import io.mqcontroller.raft.core.RoleName;
import io.mqcontroller.raft.core.StoreHealth;
import io.mqcontroller.raft.transport.EventLoops;
import io.mqcontroller.server.access.AccessControl;
import io.mqcontroller.server.http.HealthCheck;
import io.mqcontroller.server.http.HealthPage;
import io.mqcontroller.server.http.HttpServer;
import io.mqcontroller.server.http.HttpSite;
import io.mqcontroller.server.messages.BrokersAnswers;
import io.mqcontroller.server.remoting.FakeControllerService;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.NullMarked;

/**
 * Serves the console of the controller n0 from the fixtures. A follower gets the leader's wire messages from {@code replies.txt}.
 */
@NullMarked
final class FixtureConsole implements AutoCloseable {
    private static final NodeId N0 = new NodeId("n0");
    private static final NodeId N1 = new NodeId("n1");
    private static final NodeId N2 = new NodeId("n2");
    private static final List<HealthCheck> CHECKS = List.of(
            new HealthCheck("passing", Optional::empty),
            new HealthCheck("failing", () -> Optional.of("failure-message")),
            new HealthCheck("warning", () -> Optional.of("warning-message"), false));

    private final FakeControllerService service = new FakeControllerService();
    private final EventHistory history = new EventHistory(100);
    private final AtomicLong heardMs = new AtomicLong();
    private final Optional<NodeId> leader;
    private final Path inputs;
    private final Fixture replies;
    private final boolean leading;
    private final Console console;
    private final HttpServer server;
    private volatile Stage stage;
    private volatile Stage observed;

    private record Stage(ReplicatedState state, BrokersReport brokers) {}

    FixtureConsole(Path inputs, EventLoops loops, Optional<NodeId> leader, Optional<PasswordHash> password)
            throws IOException {
        this.inputs = inputs;
        replies = Fixture.read(inputs.resolve("replies.txt"));
        stage = stageAfter(ReplicatedState.EMPTY, "first", "brokers healthy");
        observed = stage;
        this.leader = leader;
        leading = leader.equals(Optional.of(N0));
        ConsoleSources sources = new ConsoleSources(
                "demo",
                "1.2.3",
                this::status,
                () -> new TreeMap<>(Map.of(N0, "c0:9878", N1, "c1:9878")),
                new Others(),
                () -> ControllerView.EMPTY,
                this::overview,
                new ProblemReporter(() -> ControllerView.EMPTY, group -> false, () -> 0),
                history,
                CHECKS,
                service,
                new OperatorActions(N0, service));
        console = Console.start(sources, password, AccessControl.open());
        HttpSite site = HttpSite.of(Map.of("/readyz", new HealthPage(CHECKS))).with(console.site());
        server = HttpServer.start("127.0.0.1", 0, loops, site);
    }

    private OperatorReply reply(String name) {
        return replies.parse(name, ServerFrame.newBuilder()).getOperator();
    }

    private Stage stageAfter(ReplicatedState before, String records, String brokers) {
        RecordBatch batch = Fixture.read(inputs.resolve("records.txt"))
                .parse(records, RecordBatch.newBuilder())
                .build();
        return new Stage(
                before.replay(RecordCodec.decode(Bytes.wrap(batch.toByteArray()))),
                BrokersAnswers.read(reply(brokers).getBrokers()));
    }

    /** Moves from a small, healthy cluster to the one that fills every field. */
    void advance() {
        stage = stageAfter(stage.state(), "second", "brokers");
        for (String name : List.of("events", "events kinds")) {
            reply(name).getEvents().getEventsList().forEach(history::add);
        }
    }

    private CompletionStage<GroupsOverview> overview() {
        // The console asks for the brokers next; both must be of the same stage.
        observed = stage;
        return CompletableFuture.completedFuture(
                new GroupsOverview(observed.state().metadata(), leading, 7, leader, Map.of()));
    }

    private RaftStatus status() {
        List<FollowerStatus> followers = List.of(
                new FollowerStatus(N1, 99, 100, 1, heardMs.incrementAndGet(), 8, false),
                new FollowerStatus(N2, 60, 61, 0, Long.MIN_VALUE, 9, true));
        Configuration voters = Configuration.ofVoters(List.of(N0, N1, N2));
        Configuration members = new Configuration(
                voters.members(),
                new TreeSet<>(List.of(N0, N1)),
                new TreeSet<>(),
                new TreeSet<>(List.of(N2)),
                new TreeSet<>());
        return new RaftStatus(
                N0,
                leading ? RoleName.LEADER : RoleName.FOLLOWER,
                leading,
                7,
                leader,
                105,
                103,
                new LogPosition(7, 109),
                107,
                new LogPosition(5, 90),
                0,
                leading ? followers : List.of(),
                StoreHealth.SOUND,
                members,
                1,
                false);
    }

    private final class Others implements OtherControllers {
        private boolean follows() {
            return leader.isPresent() && !leading;
        }

        @Override
        public String leaderUrl() {
            return follows() ? "http://c1:9879/" : "";
        }

        @Override
        public Map<NodeId, Boolean> answering() {
            return follows() ? Map.of(N1, true, N2, false) : Map.of();
        }

        @Override
        public CompletionStage<Optional<BrokersReport>> brokers() {
            return fromLeader(observed.brokers());
        }

        @Override
        public CompletionStage<Optional<GroupsReply>> groups(GroupsRequest request) {
            GroupsReply.Builder found = GroupsReply.newBuilder();
            reply("groups").getGroups().getGroupsList().stream()
                    .filter(group -> group.getGroup().getBrokerName().equals(request.getBrokerName()))
                    .forEach(found::addGroups);
            return fromLeader(found.build());
        }

        private <T> CompletionStage<Optional<T>> fromLeader(T reply) {
            return CompletableFuture.completedFuture(follows() ? Optional.of(reply) : Optional.empty());
        }
    }

    FakeControllerService service() {
        return service;
    }

    int port() {
        return server.port();
    }

    @Override
    public void close() {
        server.close();
        console.close();
    }
}
