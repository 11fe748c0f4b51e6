package io.mqcontroller.agent.role;

import io.mqcontroller.agent.core.replica.MasterRole;
import io.mqcontroller.agent.core.replica.SlaveRole;
import io.mqcontroller.agent.log.LogTail;
import io.mqcontroller.agent.replication.AgentHaClient;
import io.mqcontroller.agent.replication.ConfirmedHaService;
import io.mqcontroller.agent.replication.TornTailRepair;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.config.BrokerRole;
import org.apache.rocketmq.store.ha.HAClient;
import org.apache.rocketmq.store.ha.HAConnectionState;
import org.rocksdb.RocksDBException;

/**
 * Switches a store between master and slave, and calls its replicated state and the {@link Broker} at the right steps. Switches come from one
 * thread; the role may be read from any. A switch that failed leaves no role, and can be repeated.
 */
public final class StoreRoleSwitch {
    private static final long NOTHING_WRITTEN = -1;

    private final DefaultMessageStore store;
    private final ConfirmedHaService replication;
    private final Broker broker;
    /** On a master: the end of its log when its disk was last found to take writes. */
    private volatile long readableUntil = NOTHING_WRITTEN;

    private volatile SlaveRole following;
    private volatile MasterRole leading;

    /** Of the master that is followed; empty if the controllers have not named it. */
    private String haAddress = "";

    /** The steps of a switch that lie outside the store. Each may block, and is safe to repeat. */
    public interface Broker {
        /** Returns when nothing can be appended any more, neither for a client nor by a service of the broker. */
        void stopWriting() throws InterruptedException;

        /** Prepares the services that begin to write as soon as the store has the master's role. */
        void prepareMasterServices();

        /** The services may start later, but not after {@link #stopWriting}. */
        void startMasterServices();

        /** Publishes the new role to name servers and clients. */
        void announce(int epoch, Optional<MasterRole> leading);

        /** Takes the broker out of the name servers' routes, and fences it as before its first role. */
        void withdraw();
    }

    public StoreRoleSwitch(DefaultMessageStore store, ConfirmedHaService replication, Broker broker) {
        this.store = store;
        this.replication = replication;
        this.broker = broker;
    }

    /** The role of this store as master; null: it has none. */
    public MasterRole leading() {
        return leading;
    }

    /** The role of this store as slave; null: it has none. */
    public SlaveRole following() {
        return following;
    }

    /**
     * The role as slave, once the log is known to share its master's history; else null. Only then is a difference between the two
     * logs corruption, which a repair may overwrite.
     */
    public SlaveRole followingWithCommonHistory() {
        SlaveRole role = following;
        return role != null && replication.isAlignedWith(role.masterAddress()) ? role : null;
    }

    /** The epoch under which this store leads, or replicates with nothing left to truncate; 0: it does neither. */
    public int alignedEpoch() {
        MasterRole master = leading;
        if (master != null) {
            return master.epoch();
        }
        SlaveRole slave = followingWithCommonHistory();
        HAClient client = replication.getHAClient();
        return slave != null && client != null && client.getCurrentState() == HAConnectionState.TRANSFER
                ? slave.epoch()
                : 0;
    }

    public void becomeMaster(MasterRole role) throws RocksDBException, IOException {
        replication.setLocalBrokerId(role.brokerId());
        boolean wasMaster = leading != null;
        leaveRole();
        if (wasMaster) {
            replication.states().beforeReelection();
            replication.setSyncStateSet(role.syncStateSet());
            require(replication.changeToMasterWhenLastRoleIsMaster(role.epoch()), "master", role.epoch());
        } else {
            // With a disconnected member RocketMQ would not dispatch the end of the log, and reuse its queue offsets.
            replication.setSyncStateSet(Set.of(role.brokerId()));
            replication.states().leaveRole();
            replication.states().beforeLead();
            require(replication.changeToMaster(role.epoch()), "master", role.epoch());
            replication.states().lead();
            keepMembers(role);
            store.getBrokerConfig().setBrokerId(MixAll.MASTER_ID);
            readableUntil = store.getMaxPhyOffset();
            broker.prepareMasterServices();
            store.getMessageStoreConfig().setBrokerRole(BrokerRole.SYNC_MASTER);
            broker.startMasterServices();
        }
        leading = role;
        replication.states().afterLead();
        broker.announce(role.epoch(), Optional.of(role));
    }

    private void keepMembers(MasterRole role) {
        Set<Long> slaves = new TreeSet<>(role.syncStateSet());
        slaves.remove(role.brokerId());
        replication.states().expect(slaves);
        replication.setSyncStateSet(role.syncStateSet());
    }

    public void becomeSlave(SlaveRole role) throws InterruptedException {
        SlaveRole before = following;
        leaveRole();
        replication.setLocalBrokerId(role.brokerId());
        if (before != null && hasSameMaster(before, role)) {
            require(
                    replication.changeToSlaveWhenMasterNotChange(role.masterAddress(), role.epoch()),
                    "slave",
                    role.epoch());
        } else {
            replication.states().leaveRole();
            // First: a write that has seen the permit must still wait for replicas, as on a master.
            broker.stopWriting();
            store.getMessageStoreConfig().setBrokerRole(BrokerRole.SLAVE);
            store.getBrokerConfig().setBrokerId(role.brokerId());
            replication.states().beforeFollow(role);
            truncateUnreadableTail();
            // Epochs that began in a part of the log that a crash has lost would count as written.
            replication.truncateEpochFileSuffix(store.getMaxPhyOffset() + 1);
            require(
                    replication.changeToSlave(role.masterAddress(), role.epoch(), role.brokerId()),
                    "slave",
                    role.epoch());
            replication.states().follow(role);
        }
        following = role;
        followHaAddress(role.masterHaAddress());
        broker.announce(role.epoch(), Optional.empty());
    }

    /** Ends the role permanently: the store neither replicates nor serves slaves any more. */
    public void leaveGroup() throws InterruptedException {
        leaveRole();
        HAClient client = replication.getHAClient();
        if (client != null) {
            client.shutdown();
        }
        replication.states().leaveGroup();
        broker.withdraw();
        broker.stopWriting();
        store.getMessageStoreConfig().setBrokerRole(BrokerRole.SLAVE);
        replication.destroyConnections();
    }

    /** Sets the address from which a slave replicates; an empty one is not known yet. */
    public synchronized void followHaAddress(String masterHaAddress) {
        haAddress = masterHaAddress.isEmpty() ? haAddress : masterHaAddress;
        assignMaster();
        if (!masterHaAddress.isEmpty()) {
            replication.updateHaMasterAddress(masterHaAddress);
            connectNow();
        }
    }

    /** Makes a disconnected slave connect now. RocketMQ waits 5 s between attempts; a new master is usually ready much sooner. */
    public synchronized void connectNow() {
        HAClient client = replication.getHAClient();
        if (following != null && client != null && client.getCurrentState() == HAConnectionState.READY) {
            // With enableSlaveActingMaster, RocketMQ clears or replaces both addresses by what a name server lists.
            client.updateMasterAddress(following.masterAddress());
            if (!haAddress.isEmpty()) {
                client.updateHaMasterAddress(haAddress);
            }
            client.wakeup();
        }
    }

    /** Records that the disk took a write after the log had reached this offset. */
    public synchronized void noteReadable(long end) {
        if (leading != null) {
            readableUntil = end;
        }
    }

    private synchronized void leaveRole() {
        following = null;
        leading = null;
        haAddress = "";
        assignMaster();
    }

    private void assignMaster() {
        if (replication.getHAClient() instanceof AgentHaClient client) {
            if (following == null) {
                client.assign(0, "", "");
            } else {
                client.assign(following.masterId(), following.masterAddress(), haAddress);
            }
        }
    }

    /** Checks only what was written as master: a slave's log grows in batches that end anywhere. */
    private void truncateUnreadableTail() {
        if (readableUntil == NOTHING_WRITTEN) {
            return;
        }
        LogTail.firstUnreadable(store, readableUntil)
                .ifPresent(from -> TornTailRepair.truncate(store, replication.savedRanges(), from));
        readableUntil = NOTHING_WRITTEN;
    }

    private static boolean hasSameMaster(SlaveRole before, SlaveRole now) {
        return before.masterId() == now.masterId()
                && before.masterAddress().equals(now.masterAddress())
                && before.masterHaAddress().equals(now.masterHaAddress());
    }

    private static void require(boolean done, String role, int epoch) {
        if (!done) {
            throw new IllegalStateException("replication did not switch to " + role + " under epoch " + epoch
                    + "; store.log has the cause, usually a newer epoch in the epoch file");
        }
    }
}
