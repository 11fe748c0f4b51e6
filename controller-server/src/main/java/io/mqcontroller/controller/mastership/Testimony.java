package io.mqcontroller.controller.mastership;

import io.mqcontroller.controller.api.AgentRole;
import io.mqcontroller.controller.api.ControllerService.AgentHeartbeat;
import io.mqcontroller.controller.api.KnownState;
import io.mqcontroller.controller.decide.ElectMaster;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.ElectionReason;
import io.mqcontroller.controller.state.LivenessView;
import io.mqcontroller.controller.state.MetadataRecord;
import io.mqcontroller.controller.state.SyncStateSet;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Collects what the agents of one group report while its record is in doubt, and derives the corrected record from it. */
final class Testimony {
    /** Reports never raise an epoch beyond this, so that half of all epochs stay for real elections. */
    static final int MAX_EPOCH = Integer.MAX_VALUE / 2;

    /** Above what the controllers assign after a loss of their data. */
    private static final int MAX_SET_EPOCH = Integer.MAX_VALUE / 4 * 3;

    private final long sinceMs;
    private final SortedMap<BrokerId, AgentHeartbeat> newest = new TreeMap<>();

    /** The fields from here on outlast the agent that reported them. */
    private int newestEpoch;

    /** The newest masterEpoch under which a replica is known to have had a role or a view, and its SyncStateSet. */
    private int viewEpoch;

    private SyncStateSet set;
    private int highestSetEpoch;

    Testimony(BrokerGroup recorded, long sinceMs) {
        this.sinceMs = sinceMs;
        newestEpoch = recorded.masterEpoch();
        viewEpoch = recorded.masterEpoch();
        set = recorded.syncStateSet();
        highestSetEpoch = set.epoch();
    }

    /** Whether the heartbeat shows a state that is neither the recorded one nor an earlier one. */
    static boolean contradicts(AgentHeartbeat heartbeat, BrokerGroup group) {
        int recorded = group.masterEpoch();
        int reported = epochOf(heartbeat, group);
        if (reported > recorded) {
            return isBelievable(reported, group);
        }
        KnownState known = heartbeat.known();
        if (known.masterEpoch() == recorded && recorded > 0) {
            int setEpoch = known.syncStateSet().epoch();
            return !known.master().equals(group.master())
                    || setEpoch > group.syncStateSet().epoch() && setEpoch < MAX_SET_EPOCH;
        }
        AgentRole recordedRole = group.isMaster(heartbeat.id()) ? AgentRole.MASTER : AgentRole.SLAVE;
        return heartbeat.roleEpoch() == recorded
                && !heartbeat.resigns()
                && heartbeat.role() != AgentRole.FENCED
                && heartbeat.role() != recordedRole;
    }

    /** A restarted agent knows only the record, but its log still has the epoch. A log outside the set may be another group's. */
    private static int epochOf(AgentHeartbeat heartbeat, BrokerGroup group) {
        int ofLog = group.syncStateSet().contains(heartbeat.id()) ? heartbeat.lastEpoch() : 0;
        return Math.max(heartbeat.knownMasterEpoch(), ofLog);
    }

    private static boolean isBelievable(int epoch, BrokerGroup group) {
        return epoch - (long) group.masterEpoch() <= ElectMaster.MAX_EPOCH_LEAP && epoch < MAX_EPOCH;
    }

    long sinceMs() {
        return sinceMs;
    }

    int newestEpoch() {
        return newestEpoch;
    }

    /** Whether an election has overtaken all that was reported, as an operator's does. */
    boolean isSettledBy(BrokerGroup group) {
        return group.masterEpoch() > newestEpoch || !group.everElected();
    }

    void add(AgentHeartbeat heartbeat, BrokerGroup group) {
        newest.put(heartbeat.id(), heartbeat);
        KnownState known = heartbeat.known();
        int ofView = Math.max(known.masterEpoch(), heartbeat.roleEpoch());
        int reported = Math.max(epochOf(heartbeat, group), ofView);
        if (!isBelievable(reported, group) || known.syncStateSet().epoch() >= MAX_SET_EPOCH) {
            return;
        }
        boolean newerView = known.masterEpoch() > viewEpoch
                || known.masterEpoch() == viewEpoch && known.syncStateSet().epoch() > set.epoch();
        if (newerView) {
            set = known.syncStateSet();
        }
        newestEpoch = Math.max(newestEpoch, reported);
        viewEpoch = Math.max(viewEpoch, ofView);
        highestSetEpoch = Math.max(highestSetEpoch, known.syncStateSet().epoch());
    }

    /** Whether waiting can teach nothing more: all replicas have reported, and one of them is the real master. */
    boolean isComplete(BrokerGroup group, LivenessView live) {
        return newest.keySet().containsAll(group.replicas().keySet())
                && actingMaster(group, live).isPresent();
    }

    /**
     * The record that ends the doubt. A broker that acts as master has every acknowledged message, and the heartbeats of its slaves
     * can't show whether they have. So the set is that broker alone, which is then elected again.
     */
    MetadataRecord.MasterChanged correction(BrokerGroup group, LivenessView live) {
        SortedSet<BrokerId> members = new TreeSet<>(set.members());
        actingMaster(group, live).ifPresent(master -> {
            members.clear();
            members.add(master);
        });
        members.retainAll(group.replicas().keySet());
        return new MetadataRecord.MasterChanged(
                group.key(),
                Optional.empty(),
                Math.max(newestEpoch, group.masterEpoch()) + 1,
                new SyncStateSet(
                        members, Math.max(highestSetEpoch, group.syncStateSet().epoch()) + 1),
                ElectionReason.MASTER_UNFIT,
                false);
    }

    /** The live replica that is master under the newest epoch of any view, and of any member's log. */
    private Optional<BrokerId> actingMaster(BrokerGroup group, LivenessView live) {
        int epoch = newest.values().stream()
                .filter(heartbeat -> set.contains(heartbeat.id()))
                .mapToInt(AgentHeartbeat::lastEpoch)
                .reduce(viewEpoch, Math::max);
        return newest.values().stream()
                .filter(heartbeat -> heartbeat.role() == AgentRole.MASTER && heartbeat.roleEpoch() == epoch)
                .map(AgentHeartbeat::id)
                .filter(id -> group.has(id) && live.isAlive(id) && live.of(id).maxOffset() >= 0)
                .findFirst();
    }
}
