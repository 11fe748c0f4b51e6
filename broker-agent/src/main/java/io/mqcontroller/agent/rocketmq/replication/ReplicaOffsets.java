package io.mqcontroller.agent.rocketmq.replication;

import java.util.Map;
import java.util.Set;
import org.apache.rocketmq.common.MixAll;

/**
 * Decides whether enough replicas have a message.
 *
 * @param members the SyncStateSet, with the master
 * @param confirmed what each connected slave has confirmed, by its broker id
 */
record ReplicaOffsets(Set<Long> members, Map<Long, Long> confirmed) {
    /** @param replicas how many must have the log up to {@code end}, with the master; or RocketMQ's value for all members */
    boolean cover(long end, int replicas) {
        boolean allMembers = replicas == MixAll.ALL_ACK_IN_SYNC_STATE_SET;
        int missing = (allMembers ? members.size() : replicas) - 1;
        for (Map.Entry<Long, Long> slave : confirmed.entrySet()) {
            if (slave.getValue() >= end && (!allMembers || members.contains(slave.getKey()))) {
                missing--;
            }
        }
        return missing <= 0;
    }
}
