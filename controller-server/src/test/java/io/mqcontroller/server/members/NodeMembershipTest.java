package io.mqcontroller.server.members;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.controller.api.ControllerObserver;
import io.mqcontroller.controller.decide.InSyncFirstPolicy;
import io.mqcontroller.controller.loop.ControllerLoop;
import io.mqcontroller.controller.mastership.ControllerSettings;
import io.mqcontroller.raft.core.MembershipRejection;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.raft.core.RaftSettings;
import io.mqcontroller.raft.log.DiskReserve;
import io.mqcontroller.raft.log.RocksLogStore;
import io.mqcontroller.raft.log.StoreOwner;
import io.mqcontroller.raft.node.MemberState;
import io.mqcontroller.raft.node.MembershipResult;
import io.mqcontroller.raft.node.RaftListener;
import io.mqcontroller.raft.node.RaftNode;
import io.mqcontroller.raft.node.RaftNodeConfig;
import io.mqcontroller.raft.transport.EventLoops;
import io.mqcontroller.raft.transport.NettyTransport;
import io.mqcontroller.raft.transport.PeerSettings;
import io.mqcontroller.raft.transport.PeerStores;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A controller opens its port before its Raft node has read the log. */
class NodeMembershipTest {
    private static final NodeId SELF = new NodeId("n0");

    @TempDir
    Path folder;

    @Test
    void requestsAreAnsweredBeforeTheNodeIsStarted() throws IOException {
        try (EventLoops loops = EventLoops.start("test", 1);
                RaftNode node = notStarted(loops)) {
            NodeMembership membership = new NodeMembership(node, node::status);

            assertEquals(MemberState.FORMING, membership.state());
            assertEquals(
                    new MembershipResult.NotDone(MembershipRejection.NOT_LEADER, Optional.empty()),
                    membership
                            .addLearner(new NodeId("n1"), "127.0.0.1:9878")
                            .toCompletableFuture()
                            .join());
        }
    }

    private RaftNode notStarted(EventLoops loops) throws IOException {
        var members = new TreeMap<>(Map.of(SELF, new InetSocketAddress("127.0.0.1", 9877)));
        ControllerLoop loop = new ControllerLoop(
                SELF,
                ControllerSettings.DEFAULT,
                new InSyncFirstPolicy(),
                (address, group) -> {},
                ControllerObserver.NONE,
                () -> 0,
                (what, cause) -> {});
        return new RaftNode(
                RaftNodeConfig.of(RaftSettings.defaults(SELF, List.of(SELF), 500), 1, 1),
                RocksLogStore.open(folder, new StoreOwner("test", SELF)),
                new DiskReserve(folder, 0),
                new NettyTransport(PeerSettings.of("test", SELF, members, 1_000, PeerStores.FORGETFUL), loops),
                loop.stateMachine(),
                RaftListener.NONE,
                (what, cause) -> {});
    }
}
