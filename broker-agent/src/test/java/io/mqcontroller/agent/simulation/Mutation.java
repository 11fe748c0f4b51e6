package io.mqcontroller.agent.simulation;

import io.mqcontroller.agent.core.CommitRule;
import io.mqcontroller.agent.core.ControllerRequest;
import io.mqcontroller.agent.core.WriteAdmission;
import io.mqcontroller.agent.core.ledger.Outcome;
import io.mqcontroller.agent.core.ledger.Standing;
import io.mqcontroller.agent.log.NumberLog;
import io.mqcontroller.controller.loop.ControllerCore;
import io.mqcontroller.controller.loop.ControllerEvent;
import io.mqcontroller.controller.mastership.ControllerSettings;
import io.mqcontroller.controller.state.Candidacy;
import java.util.List;
import java.util.Map;

/** Declares the hooks by which a {@link Mutant} changes simulated brokers and controllers. The defaults change nothing. */
interface Mutation {
    default ControllerSettings controllerSettings(ControllerSettings sound) {
        return sound;
    }

    default void afterTurn(ControllerCore core, List<ControllerEvent> events) {}

    /** Whether a broker that stands still is said to take no writes, although it keeps its permit. */
    default boolean companionGuesses() {
        return false;
    }

    /** Whether a master looks after the address that moves with its role, for others take it off as well. */
    default boolean putsAddressBack() {
        return true;
    }

    /** Whether all controllers relay and accept the heartbeats and closed connections of agents. */
    default boolean relaysAgents() {
        return false;
    }

    default boolean provesNothing() {
        return false;
    }

    /** Whether the leader compares its record with the SyncStateSet that agents know. */
    default boolean checksRecordedSet() {
        return true;
    }

    default long leaseTold(long leaseMs) {
        return leaseMs;
    }

    /** The broker that the leader elects when this one is named; 0: its own choice. */
    default long heir(long named) {
        return named;
    }

    /** Whether the leader takes the sender for resigned. */
    default boolean resigns(ControllerRequest.Heartbeat heartbeat) {
        return heartbeat.resigns();
    }

    /** What the leader takes an agent to report for elections. */
    default Candidacy candidacy(Candidacy said) {
        return said;
    }

    default boolean withholdsFromConsumers() {
        return true;
    }

    default boolean forgetsPermitAtAck() {
        return false;
    }

    /**
     * Whether an answer is on its way for a while after the last look at the permit, and does not stop for anything.
     */
    default boolean answersLate() {
        return false;
    }

    /** The rule at the append and at the acknowledgement. */
    default CommitRule commitRule(CommitRule sound) {
        return sound;
    }

    /** Up to where an all-ack master acknowledges. */
    default long committedOffset(CommitRule rule, long logEnd, Map<Long, Long> confirmations) {
        return rule.committedOffset(logEnd, confirmations);
    }

    /** Whether the controllers record the minimum of a group, which otherwise lives only in its running brokers. */
    default boolean recordsGroupMinimum() {
        return true;
    }

    /** The {@code minInSyncReplicas} by which the agent maintains the SyncStateSet. */
    default int reportedMinimum(int sound) {
        return sound;
    }

    default long stragglerMs(long sound) {
        return sound;
    }

    default long slaveNotCatchupMs(long sound) {
        return sound;
    }

    /** Whether a write that cannot be appended keeps waiting. */
    default boolean holds(SimBroker broker, WriteAdmission admission, long arrivedMs) {
        return admission.holds(arrivedMs, broker.nowMs());
    }

    default boolean overtakesHeldWrites() {
        return false;
    }

    default boolean electsFromOutside() {
        return false;
    }

    default BrokerLog.EpochRule epochRule() {
        return BrokerLog.EpochRule.AGENT;
    }

    /** Whether agents go by more than epochs when they make a slave's log agree with its master's. */
    default boolean comparesMessages() {
        return true;
    }

    /** Whether a slave's agent looks up the epoch of the first message that it will be sent. */
    default boolean readsEpochsOfHandshake() {
        return true;
    }

    /** @param joined whether the slave's queues have been compared before over this connection */
    default boolean rebuildsQueues(boolean joined) {
        return true;
    }

    /** Whether an all-ack master waits for its members before it confirms a change of a table. */
    default boolean awaitsMembers() {
        return true;
    }

    default boolean bindsFormerMembers() {
        return true;
    }

    /** @param heard whether the master has received a request for tables from this slave */
    default boolean isUnmodified(boolean recorded, boolean heard) {
        return recorded;
    }

    /** Whether an administrator is told that a change with this outcome has succeeded. */
    default boolean confirms(Outcome outcome) {
        return outcome == Outcome.CONFIRMED;
    }

    /** What the agent is told of a slave. */
    default Standing standing(Standing sound) {
        return sound;
    }

    /** How far a slave's log must have got before it takes the offsets of a master with this log. */
    default long logEndWithOffsets(long sound) {
        return sound;
    }

    default boolean truncatesUnsaved() {
        return false;
    }

    /** What a slave takes its master's log for. */
    default NumberLog asKnown(NumberLog masters) {
        return masters;
    }

    /** Whether a master's agent gives an epoch to what is older than epochs. */
    default boolean coversBeginning() {
        return true;
    }

    /** Whether slaves stay connected that would not hear of a new epoch of their master. */
    default boolean keepsSlavesOfOldReleases() {
        return false;
    }
}
