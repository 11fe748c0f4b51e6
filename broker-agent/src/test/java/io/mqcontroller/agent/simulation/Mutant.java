package io.mqcontroller.agent.simulation;

import io.mqcontroller.agent.core.CommitRule;
import io.mqcontroller.agent.core.ControllerRequest;
import io.mqcontroller.agent.core.WriteAdmission;
import io.mqcontroller.agent.core.ledger.Outcome;
import io.mqcontroller.agent.core.ledger.Standing;
import io.mqcontroller.agent.log.NumberLog;
import io.mqcontroller.agent.simulation.invariant.Invariant;
import io.mqcontroller.agent.simulation.invariant.LeaseWithinItsGrant;
import io.mqcontroller.agent.simulation.invariant.SameEpochSameSet;
import io.mqcontroller.controller.config.Settings;
import io.mqcontroller.controller.loop.ControllerCore;
import io.mqcontroller.controller.loop.ControllerEvent;
import io.mqcontroller.controller.mastership.ControllerSettings;
import io.mqcontroller.controller.mastership.LeaseSettings;
import io.mqcontroller.controller.state.Candidacy;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** Lists the mutants of agents, brokers and controllers. Each breaks one rule, and names the scenario in which that shows. */
enum Mutant implements Mutation {
    NONE,
    LEASE_COUNTED_FROM_THE_ANSWER(PermitMutants::leaseCountedFromTheAnswer, Scenario.CORNERED),
    LEASE_TOO_LONG(PermitMutants::leaseTooLong) {
        @Override
        Set<Class<? extends Invariant>> without() {
            return Set.of(LeaseWithinItsGrant.class);
        }
    },
    PROMISE_FORGOTTEN(PermitMutants::promiseForgotten, Scenario.of(LeaseRace.Kind.PROMISE_OUTSTANDING)),
    PROMISE_TOO_SHORT(PermitMutants::promiseTooShort, Scenario.of(LeaseRace.Kind.PROMISE_OUTSTANDING)),
    NO_PROMISE_AT_START(PermitMutants::noPromiseAtStart, Scenario.of(LeaseRace.Kind.RESTART_DURING_A_PROMISE)),
    LEASE_GROUP_DOES_NOT_WAIT(PermitMutants::noPromiseBinds, Scenario.of(LeaseRace.Kind.PROMISE_OUTSTANDING)),
    PROMISE_ENDED_BY_SILENCE(PermitMutants::promiseEndedBySilence, Scenario.of(LeaseRace.Kind.PROMISE_OUTSTANDING)),
    ONE_PEER_IS_ENOUGH(PermitMutants::onePeerIsEnough, Scenario.of(LeaseRace.Kind.ONE_PEER_STAYS)),
    MEMBERS_WITHOUT_AGENT_NEED_NOT_CONFIRM(PermitMutants::onlyAgentsConfirm, Scenario.CORNERED_MIXED),
    UNION_LEFT_OUT(RoleMutants::unionLeftOut, Scenario.CORNERED_ALL_ACK),
    SHRUNK_WITHOUT_CONFIRMATION(RoleMutants::shrunkWithoutConfirmation, Scenario.CORNERED_ALL_ACK),
    JOINS_BEFORE_CAUGHT_UP(RoleMutants::joinsBeforeCaughtUp, Scenario.CORNERED_ALL_ACK),
    DONE_BEFORE_THE_SWITCH(RoleMutants::doneBeforeTheSwitch),
    STALE_VIEW_FOLLOWED(RoleMutants::staleViewFollowed, Scenario.of(Incident.Kind.STALE_PUSH)),
    ALONE_WHILE_THE_SET_CHANGES(PermitMutants::aloneWhileTheSetChanges, Scenario.CORNERED),
    ADMITS_WHILE_BOUND(PermitMutants::admitsWhileBound, Scenario.of(LeaseRace.Kind.TWO_SUCCESSORS)),
    WEAKER_THAN_TOLD(RoleMutants::weakerThanTold),
    GOES_ON_AFTER_A_RESTART(RoleMutants::goesOnAfterARestart),
    PERMIT_NOT_CHECKED_AT_THE_ACKNOWLEDGEMENT(Scenario.CORNERED) {
        @Override
        public boolean forgetsPermitAtAck() {
            return true;
        }
    },
    PERMIT_NOT_CHECKED_AT_THE_SOCKET(Scenario.of(LeaseRace.Kind.MASTER_HANGS)) {
        @Override
        public boolean answersLate() {
            return true;
        }
    },
    ONE_COPY_IS_ENOUGH(Scenario.CORNERED_ALL_ACK) {
        @Override
        public long committedOffset(CommitRule rule, long logEnd, Map<Long, Long> confirmations) {
            return rule.committedOffset(
                    logEnd, confirmations, Math.min(2, rule.members().size()));
        }
    },
    MINIMUM_CHECKED_ONLY_AT_THE_APPEND(Scenario.of(ReplicationFaults.Kind.BOTH_SLAVES_DIE)) {
        @Override
        public long committedOffset(CommitRule rule, long logEnd, Map<Long, Long> confirmations) {
            return new CommitRule(rule.master(), rule.members(), rule.recorded(), 1)
                    .committedOffset(logEnd, confirmations);
        }
    },
    JOINING_SLAVE_COUNTS_TOWARDS_THE_MINIMUM(Scenario.of(ReplicationFaults.Kind.SWITCHOVER)) {
        @Override
        public CommitRule commitRule(CommitRule sound) {
            return new CommitRule(
                    sound.master(), sound.members(), sound.members().size(), sound.minimum());
        }
    },
    GROUP_MINIMUM_NOT_RECORDED(Scenario.UNSET_MINIMUM) {
        @Override
        public boolean recordsGroupMinimum() {
            return false;
        }
    },
    STRAGGLER_STAYS(Scenario.of(ReplicationFaults.Kind.SLAVE_HANGS)) {
        @Override
        public long stragglerMs(long sound) {
            return 0;
        }
    },
    KEPT_MEMBER_NOT_AWAITED(EvictionMutants::awaitsNoKeptMember, Scenario.of(ReplicationFaults.Kind.KEPT_MEMBER_LAGS)),
    FORMER_MEMBER_NOT_AWAITED(EvictionMutants::neverWithholds, Scenario.CHANGING_MINIMUM),
    CONSUMERS_READ_PAST_A_FORMER_MEMBER(Scenario.of(ReplicationFaults.Kind.ONLY_THE_SLAVES_RETURN)) {
        @Override
        public boolean withholdsFromConsumers() {
            return false;
        }
    },
    JOINING_STRAGGLER_STAYS(
            EvictionMutants::measuresOnlyMembers, Scenario.of(ReplicationFaults.Kind.JOINING_SLAVE_HANGS)),
    STRAGGLER_MEASURED_AGAINST_THE_MASTER(Scenario.of(ReplicationFaults.Kind.BOTH_SLAVES_DIE)) {
        @Override
        public long slaveNotCatchupMs(long sound) {
            return 400;
        }
    },
    FLOOR_IGNORES_THE_MINIMUM(Scenario.of(ReplicationFaults.Kind.TWO_OF_THREE_SLAVES_HANG)) {
        @Override
        public int reportedMinimum(int sound) {
            return 1;
        }
    },
    OWN_PAUSE_BLAMED_ON_A_SLAVE(EvictionMutants::ignoresOwnPauses, Scenario.of(ReplicationFaults.Kind.MASTER_STUTTERS)),
    ZONES_FORGOTTEN(EvictionMutants::forgetsZones, Scenario.of(ReplicationFaults.Kind.LAST_REMOTE_SLAVE_HANGS)),
    READMITTED_WITHOUT_BACKOFF(EvictionMutants::noBackoff, Scenario.of(ReplicationFaults.Kind.SLAVE_HANGS_REPEATEDLY)),
    BACKOFF_DOES_NOT_GROW(EvictionMutants::constantBackoff, Scenario.of(ReplicationFaults.Kind.SLAVE_HANGS_REPEATEDLY)),
    BACKOFF_NEVER_WAIVED(EvictionMutants::backoffNeverWaived, Scenario.of(ReplicationFaults.Kind.SLAVES_HANG_IN_TURN)),
    LATE_SLAVE_IS_WAITED_FOR(
            EvictionMutants::waitsForLateSlaves, Scenario.of(ReplicationFaults.Kind.PAIR_HAS_A_SLOW_SLAVE)),
    LATE_SLAVE_FLAPS(
            EvictionMutants::noBackoffForLateSlaves,
            Scenario.of(ReplicationFaults.Kind.PAIR_HAS_A_SLAVE_THAT_HANGS_REPEATEDLY)),
    DEAD_SLAVE_IS_WAITED_FOR(EvictionMutants::allSeemAlive, Scenario.of(ReplicationFaults.Kind.BOTH_SLAVES_DIE)),
    REJECTED_JOIN_RETRIED_LATE(EvictionMutants::retriesJoinsLate, Scenario.of(ReplicationFaults.Kind.JOIN_IS_REJECTED)),
    ISOLATED_MASTER_EVICTS_ITS_SLAVES(
            EvictionMutants::slavesSeemDead, Scenario.of(ReplicationFaults.Kind.REPLICATION_LINKS_LOST)),
    ISOLATED_MASTER_STAYS_FIT(
            EvictionMutants::isolationNeverLasts, Scenario.of(ReplicationFaults.Kind.REPLICATION_LINKS_LOST)),
    NEW_MASTER_HOLDS_NO_WRITE(Scenario.of(ReplicationFaults.Kind.SWITCHOVER)) {
        @Override
        public boolean holds(SimBroker broker, WriteAdmission admission, long arrivedMs) {
            return false;
        }
    },
    HOLD_COUNTED_FROM_EACH_WRITE(Scenario.of(ReplicationFaults.Kind.BOTH_SLAVES_DIE)) {
        @Override
        public boolean holds(SimBroker broker, WriteAdmission admission, long arrivedMs) {
            return broker.isMaster() && broker.nowMs() < arrivedMs + WriteAdmission.HOLD_MS;
        }
    },
    HELD_WRITES_ARE_OVERTAKEN(Scenario.of(ReplicationFaults.Kind.SWITCHOVER)) {
        @Override
        public boolean overtakesHeldWrites() {
            return true;
        }
    },
    EPOCH_WITHOUT_MESSAGES_GOES_ON {
        @Override
        public BrokerLog.EpochRule epochRule() {
            return BrokerLog.EpochRule.ROCKETMQ;
        }

        // The slave finds that its last common message differs, and never joins.
        @Override
        boolean showsByStandstill() {
            return true;
        }
    },
    SHORT_EPOCH_NOT_HEARD_OF {
        @Override
        public boolean readsEpochsOfHandshake() {
            return false;
        }
    },
    OLD_LOGS_COMPARED_BY_EPOCHS_ALONE(Scenario.OLD_LOGS) {
        @Override
        public boolean comparesMessages() {
            return false;
        }
    },
    OLD_LOG_BELONGS_TO_NO_EPOCH(Scenario.OLD_LOGS) {
        @Override
        public boolean coversBeginning() {
            return false;
        }

        @Override
        boolean showsByStandstill() {
            return true;
        }
    },
    EXPIRED_FILES_TAKEN_FOR_THERE(Scenario.OLD_LOGS) {
        @Override
        public NumberLog asKnown(NumberLog masters) {
            return new NumberLog(0, masters.messages(), masters.starts(), masters.leads());
        }

        @Override
        boolean showsByStandstill() {
            return true;
        }
    },
    OLD_RELEASE_TOLD_OF_NO_NEWER_EPOCH(Scenario.OLD_RELEASES) {
        @Override
        public boolean keepsSlavesOfOldReleases() {
            return true;
        }

        @Override
        public boolean comparesMessages() {
            return false;
        }
    },
    QUEUES_NOT_REBUILT(Scenario.LIFECYCLE) {
        @Override
        public boolean rebuildsQueues(boolean joined) {
            return false;
        }
    },
    QUEUES_COMPARED_AT_THE_JOIN_ONLY(Scenario.LIFECYCLE) {
        @Override
        public boolean rebuildsQueues(boolean joined) {
            return !joined;
        }

        @Override
        boolean showsByStandstill() {
            return true;
        }
    },
    EQUAL_EPOCHS_PROVE_A_COMMON_HISTORY(Scenario.LIFECYCLE) {
        @Override
        public boolean comparesMessages() {
            return false;
        }
    },
    TRUNCATES_WHAT_IT_COULD_NOT_SAVE(Scenario.LIFECYCLE) {
        @Override
        public boolean truncatesUnsaved() {
            return true;
        }
    },
    CHANGE_CONFIRMED_BY_THE_MASTER_ALONE(Scenario.METADATA) {
        @Override
        public boolean awaitsMembers() {
            return false;
        }
    },
    CHANGE_CONFIRMED_AT_ITS_DEADLINE(Scenario.METADATA) {
        @Override
        public boolean confirms(Outcome outcome) {
            return outcome != Outcome.NOT_MASTER;
        }
    },
    CHANGE_CONFIRMED_BY_A_DEMOTED_MASTER(Scenario.METADATA) {
        @Override
        public boolean confirms(Outcome outcome) {
            return outcome == Outcome.CONFIRMED || outcome == Outcome.NOT_MASTER;
        }
    },
    CHANGE_LEAVES_FORMER_MEMBERS_ELECTABLE(Scenario.METADATA) {
        @Override
        public boolean bindsFormerMembers() {
            return false;
        }
    },
    SILENT_SLAVE_PASSES_FOR_UNMODIFIED(Scenario.METADATA) {
        @Override
        public boolean isUnmodified(boolean recorded, boolean heard) {
            return !heard;
        }
    },
    JOINS_WITHOUT_A_CONFIRMED_CHANGE(Scenario.METADATA) {
        @Override
        public Standing standing(Standing sound) {
            return new Standing(true, sound.hasHandOver(), sound.lagMs());
        }
    },
    HANDS_OVER_WITHOUT_THE_OFFSETS(Scenario.METADATA) {
        @Override
        public Standing standing(Standing sound) {
            return new Standing(sound.mayJoin(), true, sound.lagMs());
        }
    },
    OFFSETS_OVERTAKE_THE_LOG(Scenario.METADATA) {
        @Override
        public long logEndWithOffsets(long sound) {
            return 0;
        }
    },
    KEEPS_A_LOST_ID(IncidentMutants::keepsALostId, Scenario.of(Incident.Kind.CLONED_STORE)),
    ROLLED_BACK_SET_IS_TRUSTED(Scenario.of(Incident.Kind.ROLLED_BACK_CONTROLLERS)) {
        @Override
        public boolean checksRecordedSet() {
            return false;
        }

        @Override
        Set<Class<? extends Invariant>> without() {
            return Set.of(SameEpochSameSet.class);
        }
    },
    LEAVES_A_SLOW_LEADER(IncidentMutants::leavesASlowLeader, Scenario.of(Incident.Kind.SLOW_LINE)) {
        @Override
        boolean showsByStandstill() {
            return true;
        }
    },
    BELIEVES_CLAIMED_EPOCHS(IncidentMutants::believesClaimedEpochs, Scenario.of(Incident.Kind.FALSE_EPOCHS)) {
        @Override
        boolean showsByStandstill() {
            return true;
        }
    },
    FORMER_LEADER_RELAYS_ITS_AGENTS(Scenario.of(LeaderChanges.Kind.TRANSFER)) {
        @Override
        public boolean relaysAgents() {
            return true;
        }
    },

    ELECTS_FROM_OUTSIDE_THE_SET {
        @Override
        public boolean electsFromOutside() {
            return true;
        }
    },
    HANDS_OVER_TOO_EARLY(RoleMutants::handsOverTooEarly, Scenario.SWITCHOVERS),
    WRITES_AFTER_HANDING_OVER(RoleMutants::writesAfterHandingOver, Scenario.SWITCHOVERS),
    ELECTS_ANOTHER_ONE_THAN_THE_HEIR(Scenario.SWITCHOVERS) {
        @Override
        public long heir(long named) {
            return 0;
        }
    },
    WRITES_BEFORE_ITS_FIRST_LEASE(
            PermitMutants::writesBeforeTheFirstLease, Scenario.of(StoreLosses.Kind.SUCCESSOR_UNHEARD)),
    ROLLED_BACK_STORE_IS_TRUSTED(Scenario.of(StoreLosses.Kind.ROLLED_BACK)) {
        @Override
        public Candidacy candidacy(Candidacy said) {
            return new Candidacy(said.minOffset(), 0, said.backlogOffset(), said.tailKept(), said.awaitsLease());
        }
    },
    FIRST_TO_RETURN_IS_ELECTED(Scenario.of(StoreLosses.Kind.TAIL_LOST)) {
        @Override
        public ControllerSettings controllerSettings(ControllerSettings sound) {
            return sound.with(Settings.RESTART_ELECTION_WAIT_MS, 0L);
        }
    },
    BEGINNING_OF_THE_LOG_IS_IGNORED(Scenario.of(StoreLosses.Kind.BEGINNING_DELETED)) {
        @Override
        public Candidacy candidacy(Candidacy said) {
            return new Candidacy(-1, said.durableOffset(), -1, said.tailKept(), said.awaitsLease());
        }
    },
    ELECTED_AGAIN_WITHOUT_BACKOFF(Scenario.FAILING_PROMOTIONS) {
        @Override
        public boolean resigns(ControllerRequest.Heartbeat heartbeat) {
            return heartbeat.resigns() && heartbeat.roleEpoch() == heartbeat.knownMasterEpoch();
        }
    },
    LEADER_GRANTS_WITHOUT_PROOF(Scenario.of(LeaseRace.Kind.DEPOSED_LEADER)) {
        @Override
        public boolean provesNothing() {
            return true;
        }
    },
    STANDS_STILL_WITH_ITS_PERMIT(Scenario.of(LeaseRace.Kind.MASTER_HANGS)) {
        @Override
        public boolean companionGuesses() {
            return true;
        }
    },
    MASTER_LOSES_ITS_ADDRESS {
        @Override
        public boolean putsAddressBack() {
            return false;
        }

        @Override
        boolean showsByStandstill() {
            return true;
        }
    },
    LEADER_DOES_NOT_WAIT {
        @Override
        public ControllerSettings controllerSettings(ControllerSettings sound) {
            return sound.with(Settings.MASTER_LEASE, 1L);
        }

        @Override
        public long leaseTold(long leaseMs) {
            return leaseMs > 0 ? LeaseSettings.DEFAULT.leaseMs() : 0;
        }
    },
    NEW_LEADER_DOES_NOT_WAIT(Scenario.of(LeaseRace.Kind.LEADER_DIES)) {
        @Override
        public void afterTurn(ControllerCore core, List<ControllerEvent> events) {
            if (events.stream().anyMatch(ControllerEvent.Leading.class::isInstance)) {
                ForgottenLeases.forgetIn(core);
            }
        }
    },
    NEW_LEADER_TAKES_EVERY_RULE_FOR_THE_STRONGER(Scenario.of(LeaseRace.Kind.LEADER_DIES)) {
        @Override
        public void afterTurn(ControllerCore core, List<ControllerEvent> events) {
            if (events.stream().anyMatch(ControllerEvent.Leading.class::isInstance)) {
                ForgottenLeases.assumeStrongerRulesIn(core);
            }
        }
    },
    STRONGER_RULE_RECORDED_TOO_SOON(Scenario.CORNERED) {
        @Override
        public void afterTurn(ControllerCore core, List<ControllerEvent> events) {
            ForgottenLeases.recordStrongerRulesIn(core);
        }
    },
    NO_LEASES_IN_MIXED_GROUPS(Scenario.CORNERED_MIXED) {
        @Override
        public void afterTurn(ControllerCore core, List<ControllerEvent> events) {
            core.state().metadata().groups().forEach((key, group) -> {
                if (group.isMixed()) {
                    ForgottenLeases.forgetIn(core);
                }
            });
        }
    },
    NEW_LEADER_GOES_BY_ITS_OWN_LEASE(Scenario.CORNERED_WITH_UNEQUAL_LEASES) {
        @Override
        public void afterTurn(ControllerCore core, List<ControllerEvent> events) {
            if (events.stream().anyMatch(ControllerEvent.Leading.class::isInstance)) {
                ForgottenLeases.assumeOwnIn(core);
            }
        }
    };

    private final transient Supplier<AgentInterference> interference;
    private final transient Scenario scenario;

    Mutant() {
        this(Scenario.RANDOM);
    }

    Mutant(Supplier<AgentInterference> interference) {
        this(interference, Scenario.RANDOM);
    }

    Mutant(Scenario scenario) {
        this(AgentInterference::new, scenario);
    }

    Mutant(Supplier<AgentInterference> interference, Scenario scenario) {
        this.interference = interference;
        this.scenario = scenario;
    }

    /** Makes a new one for each life of an agent. */
    AgentInterference interference() {
        return interference.get();
    }

    Scenario scenario() {
        return scenario;
    }

    /** The invariants that are turned off, so that another one must find this mutant. */
    Set<Class<? extends Invariant>> without() {
        return Set.of();
    }

    /** Whether it is found by a replica that never gets in sync. */
    boolean showsByStandstill() {
        return false;
    }
}
