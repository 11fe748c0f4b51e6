package io.mqcontroller.agent.queues.follow;

import io.mqcontroller.agent.compat.QueueRemovals;
import io.mqcontroller.agent.compat.QueueStorage;
import io.mqcontroller.agent.core.ledger.SlaveLedger;
import io.mqcontroller.agent.core.replica.SlaveRole;
import io.mqcontroller.agent.core.reports.Work;
import io.mqcontroller.agent.metadata.SharedLedger;
import io.mqcontroller.agent.peers.GroupIdentity;
import io.mqcontroller.agent.queues.DeletedMessageFilter;
import io.mqcontroller.agent.queues.QueueHost;
import io.mqcontroller.agent.queues.QueueId;
import io.mqcontroller.agent.queues.QueueProtocol;
import io.mqcontroller.agent.queues.QueueStartDispatcher;
import io.mqcontroller.agent.queues.QueueTypeHook;
import io.mqcontroller.agent.queues.StoreQueues;
import io.mqcontroller.agent.queues.recover.DispatchStart;
import io.mqcontroller.agent.queues.recover.KeyIndexCatchUp;
import io.mqcontroller.agent.queues.recover.MistypedQueues;
import io.mqcontroller.agent.queues.recover.QueueMaintenance;
import io.mqcontroller.agent.queues.recover.RecoveryGap;
import io.mqcontroller.agent.queues.recover.UnusedLogFiles;
import io.mqcontroller.agent.runtime.AgentRequest;
import io.mqcontroller.agent.runtime.ReplicatedState;
import io.mqcontroller.agent.runtime.WorkMonitor;
import io.mqcontroller.agent.store.Deletions;
import io.netty.channel.ChannelHandlerContext;
import java.io.DataInput;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.apache.rocketmq.store.CommitLogDispatcher;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.DispatchRequest;
import org.rocksdb.RocksDBException;

/**
 * Replicates the consume queues of a store: as master it serves them, as slave it follows them. Role changes come from one thread. It
 * sits among the store's dispatchers, where {@link #of} finds it.
 */
public final class ReplicatedQueues implements ReplicatedState, CommitLogDispatcher, NettyRequestProcessor {
    private final DefaultMessageStore store;
    private final QueueHost host;
    private final Deletions deletions;
    private final StoreQueues queues;
    private final QueueStartDispatcher dispatcher;
    private final QueueMaintenance maintenance;
    private final LackingQueues lacking;
    private final EntryComparison entries;
    private final KeyIndexCatchUp keyIndex;
    private final RecoveryGap gap;
    private final boolean supported;
    private final SharedLedger slaves;

    /** Null unless the store is master. */
    private volatile QueueServer server;
    /** Null unless the store is slave. */
    private volatile QueueFollower follower;

    private ReplicatedQueues(DefaultMessageStore store, QueueHost host, SharedLedger slaves) {
        this.store = store;
        this.host = host;
        this.slaves = slaves;
        try {
            deletions =
                    new Deletions(Path.of(store.getMessageStoreConfig().getStorePathRootDir()), store::getMaxPhyOffset);
        } catch (IOException e) {
            throw new UncheckedIOException("the records of deletions cannot be read: " + e.getMessage(), e);
        }
        queues = new StoreQueues(store, deletions);
        lacking = new LackingQueues(queues::deletedBefore, store::getMinPhyOffset, System::nanoTime);
        dispatcher = new QueueStartDispatcher(store, queues, host);
        maintenance = new QueueMaintenance(store, queues, dispatcher);
        entries = new EntryComparison(
                queues,
                maintenance,
                () -> Optional.ofNullable(follower)
                        .filter(QueueFollower::hasEqualStates)
                        .map(QueueFollower::master));
        keyIndex = new KeyIndexCatchUp(store, queues);
        gap = new RecoveryGap(store);
        supported = new QueueStorage(store).isSupported();
    }

    /** To be called after the topics are loaded, and before the store is. */
    public static void addTo(DefaultMessageStore store, QueueHost host, SharedLedger slaves) {
        ReplicatedQueues added = new ReplicatedQueues(store, host, slaves);
        try {
            UnusedLogFiles.delete(
                    store.getMessageStoreConfig(),
                    added.maintenance.checkpoints().file());
        } catch (IOException e) {
            throw new UncheckedIOException("the first files of the commit log cannot be checked: " + e, e);
        }
        try {
            MistypedQueues.setAside(store, added.queues);
        } catch (Exception e) {
            throw new IllegalStateException("queues of the wrong type could not be set aside: " + e, e);
        }
        try {
            added.keyIndex.install(added.maintenance.checkpoints().file());
        } catch (IOException e) {
            throw new UncheckedIOException("the index of keys cannot be repaired; check the disk: " + e, e);
        }
        if (added.supported) {
            DeletedMessageFilter.addTo(store, added.queues);
            QueueRemovals.addTo(store, (topic, number) -> added.deletions.record(new QueueId(topic, number).subject()));
            store.getPutMessageHookList().add(new QueueTypeHook(added.queues));
        }
        store.getDispatcherList().addFirst(added);
    }

    public static ReplicatedQueues of(DefaultMessageStore store) {
        return store.getDispatcherList().stream()
                .filter(ReplicatedQueues.class::isInstance)
                .map(ReplicatedQueues.class::cast)
                .findFirst()
                .orElseThrow();
    }

    @Override
    public void dispatch(DispatchRequest message) throws RocksDBException {
        gap.beforeDispatch(message);
        if (supported && !maintenance.replay().defers(message)) {
            dispatcher.dispatch(message);
        }
    }

    /** To be called when the store is loaded, and before its dispatcher starts. */
    public void onLoaded() throws IOException {
        new DispatchStart(store, queues).advance(maintenance.checkpoints().file());
    }

    /** Rebuilds damaged queues from the commit log. To be called when the dispatcher runs, and before the store has a role. */
    public void start() {
        // After RocketMQ's hooks, which give a delayed message another queue.
        store.getPutMessageHookList().add(lacking);
        maintenance.start();
        entries.start();
        keyIndex.start();
    }

    public void reportTo(WorkMonitor monitor) {
        monitor.watch(Work.LOAD_QUEUES, queues::unloaded);
        monitor.watch(Work.RESTORE_QUEUES, queues::unscannedBytes);
        monitor.watch(
                Work.REBUILD_QUEUES,
                () -> Optional.ofNullable(follower)
                        .map(QueueFollower::queuesToRebuild)
                        .orElse(0));
        monitor.watch(Work.INDEX_KEYS, keyIndex::unindexedBytes);
        monitor.watch(Work.COMPARE_QUEUES, entries::uncomparedEntries);
    }

    /** Whether the index by key still lacks messages, as it does for a while after a crash. */
    public static boolean isIndexingKeys(DefaultMessageStore store) {
        return store.getDispatcherList().stream()
                .anyMatch(any -> any instanceof ReplicatedQueues queues && queues.keyIndex.isBehind());
    }

    /** Continues the comparison of all entries now, which otherwise rests most of the time. */
    public void compareEntries() {
        entries.wake();
    }

    /** Writes the checkpoint of the queues now, which otherwise happens periodically. */
    public void checkpoint() {
        maintenance.checkpoints().update();
    }

    @Override
    public synchronized void leaveRole() {
        server = null;
        QueueFollower before = follower;
        follower = null;
        if (before != null) {
            before.end();
        }
    }

    /** Blocks until no queue is half rebuilt, because a master reads the ends of its queues. */
    @Override
    public void beforeLead() throws IOException {
        maintenance.finishRebuild(() -> false);
    }

    /** How many entries and messages all rebuilds have processed. Does not block. */
    public long rebuildSteps() {
        return maintenance.rebuildSteps();
    }

    @Override
    public void lead() throws IOException {
        // RocksDB gives the next message the offset behind the last entry that it has written.
        queues.awaitReadable(dispatcher.dispatchedEnd());
        deletions.limitTo(store.getMaxPhyOffset());
        lacking.clear();
        server = new QueueServer(store, queues, dispatcher, slaves);
    }

    @Override
    public void follow(SlaveRole role) {
        maintenance.beforeFollow();
        if (supported) {
            GroupIdentity group = GroupIdentity.of(store.getBrokerConfig());
            follow(new MasterQueues(host, role.masterAddress(), group, role.brokerId()), role.compareAfterMs());
        }
    }

    private synchronized void follow(MasterQueues master, long afterMs) {
        follower = new QueueFollower(store, queues, master, maintenance);
        follower.startAfter(afterMs);
    }

    private synchronized void compareAllAgain() {
        if (follower != null) {
            follower.end();
            follow(follower.master(), 0);
        }
    }

    @Override
    public Optional<String> problem() {
        return server != null
                ? lacking.problem()
                : Optional.ofNullable(follower).flatMap(QueueFollower::problem);
    }

    @Override
    public Optional<String> problemAsMaster() {
        return problem();
    }

    /** Starts a comparison with the master's queues as they are now. The result tells whether it has finished. */
    public BooleanSupplier compareNow() {
        QueueFollower now = follower;
        BooleanSupplier finished = now == null ? () -> false : now.compareNow();
        // The first comparison of a later follower begins after this call too.
        return () -> !supported || finished.getAsBoolean() || isComparedByAnother(now);
    }

    private boolean isComparedByAnother(QueueFollower earlier) {
        QueueFollower now = follower;
        return now != null && now != earlier && now.problem().isEmpty();
    }

    /** Blocks until the deletions so far are on the disk. Returns the mark from which on a slave has followed all changes of queues. */
    public long storeDeletions() throws IOException {
        deletions.sync();
        if (!supported) {
            return SlaveLedger.NO_MARK;
        }
        QueueServer serving = server;
        // During a role change, only the next server's states carry the mark.
        return serving == null
                ? slaves.ask(SlaveLedger::nextQueueMark)
                : serving.markAfter(deletions.highestPosition());
    }

    /** No rebuild runs meanwhile. */
    @Override
    public void truncate(long end, Runnable truncation) {
        maintenance.truncate(end, () -> {
            if (end < store.getReputFromOffset()) {
                // A queue that loses all its entries also loses its end. The new follower waits for the truncation.
                compareAllAgain();
            }
            truncation.run();
        });
    }

    /** No queue is rebuilt after the return. */
    public void close() {
        leaveRole();
        entries.close();
        keyIndex.close();
        maintenance.close();
    }

    /** Writes the last checkpoint. To be called when neither the commit log nor a queue grows any more. */
    public void onLogClosed() {
        maintenance.checkpoints().close();
    }

    /** Reads from disk, and must be called on one thread only. */
    @Override
    public RemotingCommand processRequest(ChannelHandlerContext ctx, RemotingCommand request) {
        if (!supported) {
            return RemotingCommand.createResponseCommand(
                    ResponseCode.REQUEST_CODE_NOT_SUPPORTED, "queues are written twice here");
        }
        try {
            RemotingCommand response = RemotingCommand.createResponseCommand(ResponseCode.SUCCESS, null);
            response.setBody(QueueProtocol.encode(respond(request.getCode(), QueueProtocol.decode(request.getBody()))));
            return response;
        } catch (EOFException e) {
            return RemotingCommand.createResponseCommand(ResponseCode.SYSTEM_ERROR, "the request's body is too short");
        } catch (IOException e) {
            return RemotingCommand.createResponseCommand(ResponseCode.SYSTEM_ERROR, e.getMessage());
        }
    }

    private QueueProtocol.Part respond(int code, DataInput body) throws IOException {
        QueueServer serving = server;
        QueueProtocol.Part response;
        if (code == AgentRequest.QUEUE_ENTRIES.code()) {
            requireMaster(serving);
            QueueProtocol.EntriesRequest request = QueueProtocol.EntriesRequest.read(body);
            // A slave that finds a difference requests the entries from there on.
            maintenance.correct(request.queue(), request.from());
            response = serving.entries(request)::write;
        } else {
            QueueProtocol.StatesRequest request = QueueProtocol.StatesRequest.read(body);
            // First, and also before the promotion has finished: the slave's log may catch up sooner than it gets a
            // response.
            lacking.onReport(request.brokerId(), request.deletions().lacking());
            slaves.tell(ledger -> ledger.onQueuesCompared(request.brokerId(), request.comparedMark()));
            maintenance.openAll();
            response = requireMaster(serving).states(request)::write;
        }
        // A broker that has lost the role meanwhile may have truncated its queues.
        requireMaster(serving);
        return response;
    }

    private QueueServer requireMaster(QueueServer serving) throws IOException {
        if (serving == null || serving != server) {
            throw new IOException("this broker is not master");
        }
        return serving;
    }

    @Override
    public boolean rejectRequest() {
        return false;
    }
}
