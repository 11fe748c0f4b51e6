package io.mqcontroller.agent.replication;

import java.util.Set;
import org.apache.rocketmq.remoting.protocol.body.HARuntimeInfo;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.config.BrokerRole;
import org.apache.rocketmq.store.ha.HAClient;
import org.jspecify.annotations.NullMarked;

/** Describes the replication for {@code mqadmin haStatus}. RocketMQ's own description knows only its own connections. */
@NullMarked
final class HaStatus {
    private HaStatus() {}

    static HARuntimeInfo of(ConfirmedHaService service, long logEnd) {
        DefaultMessageStore store = service.getDefaultMessageStore();
        HARuntimeInfo status = new HARuntimeInfo();
        status.setMaster(store.getMessageStoreConfig().getBrokerRole() != BrokerRole.SLAVE);
        HAClient client = service.getHAClient();
        if (status.isMaster()) {
            Set<Long> members = service.getSyncStateSet();
            status.setMasterCommitLogMaxOffset(logEnd);
            status.setInSyncSlaveNums(members.size() - 1);
            service.slaves().forEach(slave -> status.getHaConnectionInfo().add(describe(slave, members, logEnd)));
        } else if (client != null) {
            HARuntimeInfo.HAClientRuntimeInfo own = status.getHaClientRuntimeInfo();
            own.setMasterAddr(client.getHaMasterAddress());
            own.setMaxOffset(store.getMaxPhyOffset());
            own.setLastReadTimestamp(client.getLastReadTimestamp());
            own.setLastWriteTimestamp(client.getLastWriteTimestamp());
            own.setTransferredByteInSecond(client.getTransferredByteInSecond());
            own.setMasterFlushOffset(store.getMasterFlushedOffset());
        }
        return status;
    }

    private static HARuntimeInfo.HAConnectionRuntimeInfo describe(
            SlaveConnection slave, Set<Long> members, long logEnd) {
        HARuntimeInfo.HAConnectionRuntimeInfo status = new HARuntimeInfo.HAConnectionRuntimeInfo();
        long confirmed = slave.getSlaveAckOffset();
        // Without the leading slash of a socket address.
        status.setAddr(slave.getClientAddress().substring(1));
        status.setSlaveAckOffset(confirmed);
        status.setDiff(logEnd - confirmed);
        status.setInSync(members.contains(slave.slaveId()));
        status.setTransferredByteInSecond(slave.getTransferredByteInSecond());
        status.setTransferFromWhere(slave.getTransferFromWhere());
        return status;
    }
}
