package io.mqcontroller.agent.rocketmq.queues;

import io.mqcontroller.agent.rocketmq.compat.QueueStorage;
import io.mqcontroller.agent.rocketmq.peers.GroupIdentity;
import io.mqcontroller.agent.runtime.BrokerAgent;
import io.netty.channel.ChannelHandlerContext;
import java.io.IOException;
import java.io.UncheckedIOException;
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
public final class ReplicatedQueues implements CommitLogDispatcher, NettyRequestProcessor {
    private final DefaultMessageStore store;
    private final QueueHost host;
    private final StoreQueues queues;
    private final QueueStartDispatcher dispatcher;
    private final QueueMaintenance maintenance;
    private final boolean supported;

    /** Null unless the store is master. */
    private volatile QueueServer server;
    /** Null unless the store is slave. */
    private volatile QueueFollower follower;

    private ReplicatedQueues(DefaultMessageStore store, QueueHost host) {
        this.store = store;
        this.host = host;
        queues = new StoreQueues(store);
        dispatcher = new QueueStartDispatcher(store, queues, host);
        maintenance = new QueueMaintenance(store, queues, dispatcher);
        supported = new QueueStorage(store).isSupported();
    }

    /** To be called after the topics are loaded, and before the store is. */
    public static void addTo(DefaultMessageStore store, QueueHost host) {
        ReplicatedQueues added = new ReplicatedQueues(store, host);
        try {
            MistypedQueues.setAside(store, added.queues);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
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
        if (supported) {
            dispatcher.dispatch(message);
        }
    }

    /** Neither serves nor follows from now on. Does not block. */
    public void leaveRole() {
        server = null;
        QueueFollower before = follower;
        follower = null;
        if (before != null) {
            before.end();
        }
    }

    /** Blocks until no queue is half rebuilt. A master must call it before it reads the ends of its queues. */
    public void finishRebuild() throws IOException {
        maintenance.finishRebuild(() -> false);
    }

    /** To be called when the whole log is dispatched, and before the first write. */
    public void lead() throws IOException {
        // RocksDB gives the next message the offset behind the last entry that it has written.
        queues.awaitReadable(dispatcher.dispatchedEnd());
        server = new QueueServer(store, queues, dispatcher);
    }

    /** To be called when the replication of the log has been switched to this master. */
    public void follow(String masterAddress, long brokerId) {
        if (supported) {
            GroupIdentity group = GroupIdentity.of(store.getBrokerConfig());
            follower = new QueueFollower(
                    store, queues, new MasterQueues(host, masterAddress, group, brokerId), maintenance);
            BrokerAgent.daemons("mqagent-compare-queues").newThread(follower).start();
        }
    }

    /** Why consumers might get other messages from this slave than from its master. */
    public Optional<String> problem() {
        return Optional.ofNullable(follower).flatMap(QueueFollower::problem);
    }

    /** Starts a comparison with the master's queues as they are now. The result tells whether it has finished. */
    public BooleanSupplier compareNow() {
        QueueFollower now = follower;
        if (now != null) {
            return now.compareNow();
        }
        // The metadata is followed a moment earlier. The first comparison will begin after this call.
        return () -> !supported || (follower != null && problem().isEmpty());
    }

    /** Whether this slave is still in its first comparison with this master. False for a slave that does not compare queues. */
    public boolean isComparing(long slaveId) {
        QueueServer now = server;
        return now != null && now.isComparing(slaveId);
    }

    /** Runs a truncation of the log while no rebuild runs. */
    public void truncate(long end, Runnable truncation) {
        maintenance.truncate(end, truncation);
    }

    /** No queue is rebuilt after the return. */
    public void close() {
        leaveRole();
        maintenance.close();
    }

    /** Reads from disk, and must be called on one thread only. */
    @Override
    public RemotingCommand processRequest(ChannelHandlerContext ctx, RemotingCommand request) {
        if (!supported) {
            return RemotingCommand.createResponseCommand(
                    ResponseCode.REQUEST_CODE_NOT_SUPPORTED, "queues are written twice here");
        }
        QueueServer serving = server;
        try {
            if (serving != null) {
                maintenance.openAll();
                byte[] body = serving.respond(request.getCode(), request.getBody());
                // A broker that has lost the role meanwhile may have truncated its queues.
                if (serving == server) {
                    RemotingCommand response = RemotingCommand.createResponseCommand(ResponseCode.SUCCESS, null);
                    response.setBody(body);
                    return response;
                }
            }
            return RemotingCommand.createResponseCommand(ResponseCode.SYSTEM_ERROR, "this broker is not master");
        } catch (IOException e) {
            return RemotingCommand.createResponseCommand(ResponseCode.SYSTEM_ERROR, e.toString());
        }
    }

    @Override
    public boolean rejectRequest() {
        return false;
    }
}
