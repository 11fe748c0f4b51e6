package io.mqcontroller.controller.loop;

import io.mqcontroller.controller.replication.ReplicatedState;
import io.mqcontroller.controller.replication.SnapshotCodec;
import io.mqcontroller.controller.state.AckRule;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.ClusterMetadata;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.SyncStateSet;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/** Program that writes a snapshot of groups with one large SyncStateSet, and prints its size. */
final class SnapshotWriterProgram {
    private SnapshotWriterProgram() {}

    /** Arguments: number of groups, number of members of the set. */
    public static void main(String[] args) throws IOException {
        TreeSet<BrokerId> members = new TreeSet<>();
        for (long id = 1; id <= Long.parseLong(args[1]); id++) {
            members.add(new BrokerId(id));
        }
        SyncStateSet set = new SyncStateSet(members, 1);
        PSortedMap<GroupKey, BrokerGroup> groups = TreePMap.empty();
        for (int i = 0; i < Integer.parseInt(args[0]); i++) {
            BrokerGroup group = group(new GroupKey("cluster", "group-" + i), set);
            groups = groups.plus(group.key(), group);
        }
        CountingOutputStream out = new CountingOutputStream();
        SnapshotCodec.write(
                new ReplicatedState(
                        new ClusterMetadata(groups, TreePMap.empty(), ClusterMetadata.INITIAL_MASTER_LEASE_MS), 1, 1),
                out);
        System.out.println(out.written);
    }

    private static BrokerGroup group(GroupKey key, SyncStateSet set) {
        return new BrokerGroup(
                key, new TreeMap<>(), 1, false, Optional.empty(), 0, set, AckRule.WEAKER, Optional.empty());
    }

    private static final class CountingOutputStream extends OutputStream {
        private long written;

        @Override
        public void write(int one) {
            written++;
        }

        @Override
        public void write(byte[] from, int offset, int length) {
            written += length;
        }
    }
}
