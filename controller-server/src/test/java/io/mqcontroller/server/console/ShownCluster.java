package io.mqcontroller.server.console;

import io.mqcontroller.controller.api.ControllerView;
import io.mqcontroller.controller.api.GroupsOverview;
import io.mqcontroller.controller.api.GroupsOverview.Life;
import io.mqcontroller.controller.history.EventCause;
import io.mqcontroller.controller.history.EventHistory;
import io.mqcontroller.controller.history.OperatorActions;
import io.mqcontroller.controller.reports.BrokersReport;
import io.mqcontroller.controller.reports.ProblemReporter;
import io.mqcontroller.controller.reports.StateMessages;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.ClusterMetadata;
import io.mqcontroller.controller.state.ElectionReason;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.MetadataRecord;
import io.mqcontroller.controller.state.SyncStateSet;
import io.mqcontroller.controller.state.Tombstone;
import io.mqcontroller.proto.controller.Event;
import io.mqcontroller.proto.controller.EventKind;
import io.mqcontroller.proto.controller.GroupsReply;
import io.mqcontroller.proto.controller.GroupsRequest;
import io.mqcontroller.raft.core.Configuration;
import io.mqcontroller.raft.core.LogPosition;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.raft.core.RaftStatus;
import io.mqcontroller.raft.core.RoleName;
import io.mqcontroller.raft.core.StoreHealth;
import io.mqcontroller.raft.transport.EventLoops;
import io.mqcontroller.server.access.AccessControl;
import io.mqcontroller.server.http.HttpServer;
import io.mqcontroller.server.remoting.FakeControllerService;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;

/** A console over sockets, with a fake controller behind it. */
final class ShownCluster implements AutoCloseable {
    static final NodeId SELF = new NodeId("n0");
    private static final long TERM = 7;

    final FakeControllerService service = new FakeControllerService();
    final EventHistory history = service.history;
    private final EventLoops loops = EventLoops.start("console-test", 1);
    private final Console console;
    private final HttpServer server;
    private ClusterMetadata metadata = ClusterMetadata.EMPTY;
    private final SortedMap<GroupKey, SortedMap<BrokerId, Life>> lives = new TreeMap<>();
    private boolean leading = true;
    private long index;

    /** One that only reads. */
    ShownCluster() throws IOException {
        this(Optional.empty(), System::nanoTime);
    }

    ShownCluster(Optional<PasswordHash> password, LongSupplier nanos) throws IOException {
        console = Console.start(
                new ConsoleSources(
                        "shown",
                        "1.2.3",
                        ShownCluster::status,
                        TreeMap::new,
                        new NoOthers(),
                        () -> ControllerView.EMPTY,
                        () -> CompletableFuture.completedFuture(overview()),
                        new ProblemReporter(() -> ControllerView.EMPTY, group -> false, System::currentTimeMillis),
                        history,
                        List.of(),
                        service,
                        new OperatorActions(SELF, service)),
                password,
                AccessControl.open(),
                nanos);
        server = HttpServer.start("127.0.0.1", 0, loops, console.site());
    }

    /** None of them answers. */
    private static final class NoOthers implements OtherControllers {
        @Override
        public String leaderUrl() {
            return "";
        }

        @Override
        public Map<NodeId, Boolean> answering() {
            return Map.of();
        }

        @Override
        public CompletionStage<Optional<BrokersReport>> brokers() {
            return CompletableFuture.completedFuture(Optional.empty());
        }

        @Override
        public CompletionStage<Optional<GroupsReply>> groups(GroupsRequest request) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
    }

    /** What is told to have happened, the oldest first. */
    List<Event> told() {
        return history.all();
    }

    int port() {
        return server.port();
    }

    static GroupKey group(int number) {
        return new GroupKey("DefaultCluster", String.format("broker-%05d", number));
    }

    /** Three replicas that are alive and in sync; 1 is master. */
    synchronized void addGroup(GroupKey key) {
        metadata = metadata.replay(new MetadataRecord.GroupCreated(key, 1, 0, 0));
        SortedMap<BrokerId, Life> alive = new TreeMap<>();
        TreeSet<BrokerId> ids = new TreeSet<>();
        for (long value = 1; value <= 3; value++) {
            BrokerId id = new BrokerId(value);
            ids.add(id);
            alive.put(id, new Life(true, 0, 0, ""));
            metadata = metadata.replay(
                    new MetadataRecord.ReplicaAdded(key, id, "10.0.0." + value + ":10911", "x", value + 1, true));
        }
        lives.put(key, alive);
        metadata = metadata.replay(new MetadataRecord.MasterChanged(
                key, Optional.of(new BrokerId(1)), 1, new SyncStateSet(ids, 1), ElectionReason.FIRST, false));
    }

    synchronized void setLife(GroupKey key, long id, Life life) {
        lives.get(key).put(new BrokerId(id), life);
    }

    /** Another master, under the next epoch, with an event. */
    void elect(GroupKey key, long master) {
        BrokerGroup before;
        BrokerGroup after;
        synchronized (this) {
            BrokerGroup group = metadata.group(key).orElseThrow();
            before = group;
            BrokerId elected = new BrokerId(master);
            metadata = metadata.replay(new MetadataRecord.MasterChanged(
                    key,
                    Optional.of(elected),
                    group.masterEpoch() + 1,
                    group.syncStateSet().shrunkTo(elected),
                    ElectionReason.MASTER_DEAD,
                    false));
            group = metadata.group(key).orElseThrow();
            after = group;
            index++;
        }
        history.add(EventCause.MASTER_DEAD
                .event(EventKind.MASTER_CHANGED)
                .setIndex(index)
                .setTerm(TERM)
                .setGroup(StateMessages.of(key))
                .setMasterBefore(StateMessages.id(before.master()))
                .setMaster(master)
                .setMasterEpoch(after.masterEpoch())
                .addInputs("2: alive")
                .setDurationMs(12)
                .build());
    }

    synchronized void replay(MetadataRecord record) {
        metadata = metadata.replay(record);
    }

    synchronized void remove(GroupKey key) {
        lives.remove(key);
        metadata = metadata.replay(new MetadataRecord.GroupRemoved(key, new Tombstone(9, 9, 9)));
    }

    synchronized void stopLeading() {
        leading = false;
    }

    private synchronized GroupsOverview overview() {
        SortedMap<GroupKey, SortedMap<BrokerId, Life>> known = new TreeMap<>();
        if (leading) {
            lives.forEach((key, of) -> known.put(key, new TreeMap<>(of)));
        }
        return new GroupsOverview(metadata, leading, TERM, Optional.of(SELF), known);
    }

    private static RaftStatus status() {
        LogPosition last = new LogPosition(TERM, 100);
        return new RaftStatus(
                SELF,
                RoleName.LEADER,
                true,
                TERM,
                Optional.of(SELF),
                100,
                100,
                last,
                100,
                new LogPosition(0, 0),
                0,
                List.of(),
                StoreHealth.SOUND,
                Configuration.ofVoters(List.of(SELF, new NodeId("n1"), new NodeId("n2"))),
                1,
                true);
    }

    @Override
    public void close() {
        server.close();
        console.close();
        loops.close();
    }
}
