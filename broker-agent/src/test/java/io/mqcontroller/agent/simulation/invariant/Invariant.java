package io.mqcontroller.agent.simulation.invariant;

import io.mqcontroller.agent.core.AckRule;
import io.mqcontroller.agent.core.AgentStatus;
import io.mqcontroller.agent.core.BrokerReport;
import io.mqcontroller.agent.core.SyncStateSet;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.ElectionReason;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.raft.simulation.invariant.InvariantViolation;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;

/** A rule that must hold at every moment. Each method throws {@link InvariantViolation} when it does not. */
public interface Invariant {
    /** A controller has replayed committed records; {@code before} is as it was then, empty for a new group. */
    default void onReplayed(String controller, Optional<BrokerGroup> before, BrokerGroup after) {}

    /** A leader's own decision on a master is committed, for this reason; before it is replayed anywhere else. */
    default void onElected(GroupKey group, ElectionReason reason) {}

    /** The broker's switch to master has succeeded, under its {@code roleEpoch}. */
    default void onMaster(Broker broker) {}

    /** The agent has taken in an event, and its actions were carried out. */
    default void afterStep(Broker broker, AgentStatus status) {}

    /** The agent has told the broker to become master. */
    default void onPromotionBegun(Broker broker) {}

    /** The agent is about to take in this report, at this time of its own clock. */
    default void onReport(Broker broker, BrokerReport report, long ownMs) {}

    /** A client's write has reached the broker. */
    default void onWrite(Broker broker, long message) {}

    /** The broker has decided to keep writes waiting before the append. */
    default void onWritesHeld(Broker broker) {}

    /** The agent asks for this set. */
    default void onSetAsked(Broker broker, SortedSet<Long> set) {}

    /** The agent takes this set for the recorded one. */
    default void onSetConfirmed(Broker broker, int masterEpoch, SyncStateSet set) {}

    /** The master tells a client that its message is safe by this rule, counting these members. */
    default void onAcknowledged(Broker broker, int offset, long message, AckRule rule, SortedSet<Long> acking) {}

    /**
     * The agent has been granted a lease, for a heartbeat that it sent then, and now holds one until then, by true
     * time.
     */
    default void onLease(Broker broker, long sentUs, long grantedMs, long untilUs) {}

    /** The master under this epoch says that it has stopped, and that this replica is to be elected. */
    default void onHandedOver(Broker broker, int masterEpoch, long to) {}

    /** A stopping master has told the leader that this replica has everything. */
    default void onSuccessorNamed(Broker broker, int masterEpoch, long successor) {}

    /** The agent, in this life of its process, gives this epoch back without having been master under it. */
    default void onPromotionFailed(Broker broker, int life, int masterEpoch, long nowMs) {}

    /** The broker's machine has lost the end of the log, which had this size before. */
    default void onLogLost(Broker broker, int sizeBefore) {}

    /** An operator has given the broker another store while it was out of the set. */
    default void onStoreReplaced(Broker broker) {}

    /** The master has deleted its topic with the queue. */
    default void onTopicDeleted(Broker broker) {}

    /** The broker's process has started without an agent. */
    default void onStartWithoutAgent(Broker broker) {}

    /** An administrator has created or deleted this entry on a master. */
    default void onTableChanged(Broker master, String key) {}

    /** An all-ack master tells the administrator that the last change of this entry has succeeded. */
    default void onChangeConfirmed(Broker master, int masterEpoch, String key, boolean exists) {}

    /** The slave takes this consumer offset, a position of the log, from its master. */
    default void onOffsetTaken(Broker slave, long offset) {}

    /** The slave takes a progress that counts this message of its master's log as written. */
    default void onProgressTaken(Broker slave, int offset, long message) {}

    /** A master with this consumer offset hands over to a slave whose requests it receives. */
    default void onOffsetHandedOver(Broker successor, long offset) {}

    /** The broker is about to truncate its log to this size. */
    default void beforeCut(Broker broker, int keep) {}

    /** The broker has cut its log, which had this size before, to agree with its master's. */
    default void onCut(Broker broker, int sizeBefore) {}

    /** The broker has no agent, and its epoch file does not say what its log was written under. */
    default void onEpochMistaken(Broker broker) {}

    /** From now on, all brokers run and can reach the controllers, and no operator asks for an election. */
    default void onBrokersHealthy() {}

    /** The leader considers this broker dead. Only scenarios with healthy brokers report this. */
    default void onConsideredDead(String leader, Broker broker) {}

    /** All faults are over, every group has come together. */
    default void atEnd(List<? extends Broker> brokers) {}
}
