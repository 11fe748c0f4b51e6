package io.mqcontroller.agent.core.replica;

/**
 * The role of a slave, which a replica is to take.
 *
 * @param brokerId the replica's own id
 * @param epoch masterEpoch of the master
 * @param masterAddress the master's port for clients
 * @param masterHaAddress from where to copy its log; empty when the controllers don't know it: the broker then finds it
 *     as it would without an agent
 * @param compareAfterMs how long the first comparison of tables and queues leaves the CPU to the master's first writes, unless the
 *     replication of a message needs it sooner
 */
public record SlaveRole(
        long brokerId, int epoch, long masterId, String masterAddress, String masterHaAddress, long compareAfterMs) {
    public SlaveRole(long brokerId, int epoch, long masterId, String masterAddress, String masterHaAddress) {
        this(brokerId, epoch, masterId, masterAddress, masterHaAddress, 0);
    }
}
