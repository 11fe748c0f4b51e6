package io.mqcontroller.agent.simulation;

import io.mqcontroller.agent.core.ControllerRequest;
import io.mqcontroller.agent.rocketmq.log.NumberLog;
import io.mqcontroller.agent.simulation.invariant.Invariant;
import io.mqcontroller.agent.simulation.invariant.LeaseWithinItsGrant;
import io.mqcontroller.agent.simulation.invariant.RoleOnlyAfterSwitch;
import io.mqcontroller.agent.simulation.invariant.SameEpochSameSet;
import io.mqcontroller.controller.loop.ControllerCore;
import io.mqcontroller.controller.loop.ControllerEvent;
import io.mqcontroller.controller.mastership.ControllerSettings;
import io.mqcontroller.controller.mastership.LeaseSettings;
import io.mqcontroller.controller.state.Candidacy;
import io.mqcontroller.raft.simulation.Chance;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** Mutants of agents, brokers and controllers: each breaks a rule of leases or SyncStateSets. */
enum Mutant {
    NONE,
    LEASE_COUNTED_FROM_THE_ANSWER(PermitMutants::leaseCountedFromTheAnswer),
    LEASE_TOO_LONG(PermitMutants::leaseTooLong) {
        @Override
        Set<Class<? extends Invariant>> without() {
            return Set.of(LeaseWithinItsGrant.class);
        }
    },
    PROMISE_FORGOTTEN(PermitMutants::promiseForgotten),
    PROMISE_TOO_SHORT(PermitMutants::promiseTooShort),
    NO_PROMISE_AT_START(PermitMutants::noPromiseAtStart),
    LEASE_GROUP_DOES_NOT_WAIT(PermitMutants::noPromiseBinds),
    PROMISE_ENDED_BY_SILENCE(PermitMutants::promiseEndedBySilence),
    ONE_PEER_IS_ENOUGH(PermitMutants::onePeerIsEnough),
    MEMBERS_WITHOUT_AGENT_NEED_NOT_CONFIRM(PermitMutants::onlyAgentsConfirm),
    UNION_LEFT_OUT(RoleMutants::unionLeftOut),
    SHRUNK_WITHOUT_CONFIRMATION(RoleMutants::shrunkWithoutConfirmation),
    JOINS_BEFORE_CAUGHT_UP(RoleMutants::joinsBeforeCaughtUp),
    DONE_BEFORE_THE_SWITCH(RoleMutants::doneBeforeTheSwitch) {
        @Override
        Set<Class<? extends Invariant>> without() {
            return Set.of();
        }
    },
    STALE_VIEW_FOLLOWED(RoleMutants::staleViewFollowed) {
        @Override
        Set<Class<? extends Invariant>> without() {
            return Set.of(RoleOnlyAfterSwitch.class, SameEpochSameSet.class);
        }
    },
    ALONE_WHILE_THE_SET_CHANGES(PermitMutants::aloneWhileTheSetChanges),
    ADMITS_WHILE_BOUND(PermitMutants::admitsWhileBound) {
        @Override
        Plan plan(Chance chance) {
            return Plan.quiet(false, 300);
        }

        @Override
        void addFaults(FaultInjector faults) {
            faults.replaceTwiceDuringAPromise();
        }
    },
    WEAKER_THAN_TOLD(RoleMutants::weakerThanTold),
    GOES_ON_AFTER_A_RESTART(RoleMutants::goesOnAfterARestart),
    PERMIT_NOT_CHECKED_AT_THE_ACKNOWLEDGEMENT {
        @Override
        boolean forgetsPermitAtAck() {
            return true;
        }
    },
    PERMIT_NOT_CHECKED_AT_THE_SOCKET {
        @Override
        boolean answersLate() {
            return true;
        }
    },
    ONE_COPY_IS_ENOUGH {
        @Override
        int heldByNeeded(int slowest, int fastest) {
            return fastest;
        }
    },
    EPOCH_WITHOUT_MESSAGES_GOES_ON {
        @Override
        BrokerLog.EpochRule epochRule() {
            return BrokerLog.EpochRule.ROCKETMQ;
        }

        /** The slave finds that its last common message differs, and never joins. */
        @Override
        boolean showsByStandstill() {
            return true;
        }
    },
    SHORT_EPOCH_NOT_HEARD_OF {
        @Override
        boolean readsEpochsOfHandshake() {
            return false;
        }
    },
    OLD_LOGS_COMPARED_BY_EPOCHS_ALONE {
        @Override
        boolean comparesMessages() {
            return false;
        }

        @Override
        Plan plan(Chance chance) {
            return Plan.draw(chance).with(new Upgrade(true, false));
        }
    },
    OLD_LOG_BELONGS_TO_NO_EPOCH {
        @Override
        boolean coversBeginning() {
            return false;
        }

        @Override
        Plan plan(Chance chance) {
            return Plan.draw(chance).with(new Upgrade(true, false));
        }

        @Override
        boolean showsByStandstill() {
            return true;
        }
    },
    EXPIRED_FILES_TAKEN_FOR_THERE {
        @Override
        NumberLog asKnown(NumberLog masters) {
            return new NumberLog(0, masters.messages(), masters.starts(), masters.leads());
        }

        @Override
        Plan plan(Chance chance) {
            return Plan.draw(chance).with(new Upgrade(true, false));
        }

        @Override
        boolean showsByStandstill() {
            return true;
        }
    },
    OLD_RELEASE_TOLD_OF_NO_NEWER_EPOCH {
        @Override
        boolean keepsSlavesOfOldReleases() {
            return true;
        }

        @Override
        boolean comparesMessages() {
            return false;
        }

        @Override
        Plan plan(Chance chance) {
            return Plan.cornered(chance, true, chance.oneOf(0, 50, 300))
                    .withSwitchOversEvery(500)
                    .with(new Upgrade(false, true));
        }
    },
    QUEUES_NOT_REBUILT {
        @Override
        boolean rebuildsQueues(boolean joined) {
            return false;
        }
    },
    QUEUES_COMPARED_AT_THE_JOIN_ONLY {
        @Override
        boolean rebuildsQueues(boolean joined) {
            return !joined;
        }

        @Override
        boolean showsByStandstill() {
            return true;
        }
    },
    EQUAL_EPOCHS_PROVE_A_COMMON_HISTORY {
        @Override
        boolean comparesMessages() {
            return false;
        }
    },
    TRUNCATES_WHAT_IT_COULD_NOT_SAVE {
        @Override
        boolean truncatesUnsaved() {
            return true;
        }
    },
    KEEPS_A_LOST_ID(IncidentMutants::keepsALostId, Incident.Kind.CLONED_STORE),
    ROLLED_BACK_SET_IS_TRUSTED(AgentInterference::new, Incident.Kind.ROLLED_BACK_CONTROLLERS) {
        @Override
        boolean checksRecordedSet() {
            return false;
        }

        @Override
        Set<Class<? extends Invariant>> without() {
            return Set.of(SameEpochSameSet.class);
        }
    },
    LEAVES_A_SLOW_LEADER(IncidentMutants::leavesASlowLeader, Incident.Kind.SLOW_LINE) {
        @Override
        boolean showsByStandstill() {
            return true;
        }
    },
    BELIEVES_CLAIMED_EPOCHS(IncidentMutants::believesClaimedEpochs, Incident.Kind.FALSE_EPOCHS) {
        @Override
        boolean showsByStandstill() {
            return true;
        }
    },
    ELECTS_FROM_OUTSIDE_THE_SET {
        @Override
        boolean electsFromOutside() {
            return true;
        }
    },
    HANDS_OVER_TOO_EARLY(RoleMutants::handsOverTooEarly),
    WRITES_AFTER_HANDING_OVER(RoleMutants::writesAfterHandingOver),
    ELECTS_ANOTHER_ONE_THAN_THE_HEIR {
        @Override
        long heir(long named) {
            return 0;
        }

        @Override
        Plan plan(Chance chance) {
            return Plan.draw(chance).withSwitchOversEvery(500);
        }
    },
    WRITES_BEFORE_ITS_FIRST_LEASE(PermitMutants::writesBeforeTheFirstLease),
    ROLLED_BACK_STORE_IS_TRUSTED {
        @Override
        Candidacy candidacy(Candidacy said) {
            return new Candidacy(said.minOffset(), 0, said.backlogOffset(), said.tailKept(), said.awaitsLease());
        }
    },
    FIRST_TO_RETURN_IS_ELECTED {
        @Override
        ControllerSettings controllerSettings(ControllerSettings sound) {
            return sound.withLiveness(sound.liveness().withRestartWaitMs(0));
        }
    },
    BEGINNING_OF_THE_LOG_IS_IGNORED {
        @Override
        Candidacy candidacy(Candidacy said) {
            return new Candidacy(-1, said.durableOffset(), -1, said.tailKept(), said.awaitsLease());
        }
    },
    ELECTED_AGAIN_WITHOUT_BACKOFF {
        @Override
        boolean resigns(ControllerRequest.Heartbeat heartbeat) {
            return heartbeat.resigns() && heartbeat.roleEpoch() == heartbeat.knownMasterEpoch();
        }

        @Override
        Plan plan(Chance chance) {
            return Plan.draw(chance).withPromotionsFailingEvery(1_000);
        }
    },
    LEADER_GRANTS_WITHOUT_PROOF {
        @Override
        boolean provesNothing() {
            return true;
        }
    },
    STANDS_STILL_WITH_ITS_PERMIT {
        @Override
        boolean companionGuesses() {
            return true;
        }
    },
    MASTER_LOSES_ITS_ADDRESS {
        @Override
        boolean putsAddressBack() {
            return false;
        }

        @Override
        boolean showsByStandstill() {
            return true;
        }
    },
    LEADER_DOES_NOT_WAIT {
        @Override
        ControllerSettings controllerSettings(ControllerSettings sound) {
            return sound.withLease(new LeaseSettings(1));
        }

        @Override
        long leaseTold(long leaseMs) {
            return leaseMs > 0 ? LeaseSettings.DEFAULT.leaseMs() : 0;
        }
    },
    NEW_LEADER_DOES_NOT_WAIT {
        @Override
        void afterTurn(ControllerCore core, List<ControllerEvent> events) {
            if (events.stream().anyMatch(ControllerEvent.Leading.class::isInstance)) {
                ForgottenLeases.forgetIn(core);
            }
        }
    },
    NEW_LEADER_TAKES_EVERY_RULE_FOR_THE_STRONGER {
        @Override
        void afterTurn(ControllerCore core, List<ControllerEvent> events) {
            if (events.stream().anyMatch(ControllerEvent.Leading.class::isInstance)) {
                ForgottenLeases.assumeStrongerRulesIn(core);
            }
        }
    },
    STRONGER_RULE_RECORDED_TOO_SOON {
        @Override
        void afterTurn(ControllerCore core, List<ControllerEvent> events) {
            ForgottenLeases.recordStrongerRulesIn(core);
        }
    },
    NO_LEASES_IN_MIXED_GROUPS {
        @Override
        void afterTurn(ControllerCore core, List<ControllerEvent> events) {
            core.state().metadata().groups().forEach((key, group) -> {
                if (group.isMixed()) {
                    ForgottenLeases.forgetIn(core);
                }
            });
        }
    },
    NEW_LEADER_GOES_BY_ITS_OWN_LEASE {
        @Override
        void afterTurn(ControllerCore core, List<ControllerEvent> events) {
            if (events.stream().anyMatch(ControllerEvent.Leading.class::isInstance)) {
                ForgottenLeases.assumeOwnIn(core);
            }
        }

        @Override
        Plan plan(Chance chance) {
            return super.plan(chance).withLeasesThatDiffer();
        }
    };

    private static final Set<Mutant> ABOUT_THE_SET =
            EnumSet.of(UNION_LEFT_OUT, SHRUNK_WITHOUT_CONFIRMATION, JOINS_BEFORE_CAUGHT_UP, ONE_COPY_IS_ENOUGH);

    private static final Set<Mutant> CORNERED = EnumSet.of(
            LEASE_COUNTED_FROM_THE_ANSWER,
            NO_PROMISE_AT_START,
            PROMISE_ENDED_BY_SILENCE,
            PROMISE_TOO_SHORT,
            ONE_PEER_IS_ENOUGH,
            ALONE_WHILE_THE_SET_CHANGES,
            PERMIT_NOT_CHECKED_AT_THE_ACKNOWLEDGEMENT,
            PERMIT_NOT_CHECKED_AT_THE_SOCKET,
            LEADER_GRANTS_WITHOUT_PROOF,
            STANDS_STILL_WITH_ITS_PERMIT,
            MEMBERS_WITHOUT_AGENT_NEED_NOT_CONFIRM,
            NO_LEASES_IN_MIXED_GROUPS,
            NEW_LEADER_DOES_NOT_WAIT,
            NEW_LEADER_TAKES_EVERY_RULE_FOR_THE_STRONGER,
            STRONGER_RULE_RECORDED_TOO_SOON,
            NEW_LEADER_GOES_BY_ITS_OWN_LEASE);

    private static final Set<Mutant> MIXED =
            EnumSet.of(MEMBERS_WITHOUT_AGENT_NEED_NOT_CONFIRM, NO_LEASES_IN_MIXED_GROUPS);

    private static final Set<Mutant> LIFECYCLE = EnumSet.of(
            QUEUES_NOT_REBUILT,
            QUEUES_COMPARED_AT_THE_JOIN_ONLY,
            EQUAL_EPOCHS_PROVE_A_COMMON_HISTORY,
            TRUNCATES_WHAT_IT_COULD_NOT_SAVE);

    private static final Map<Mutant, StoreLosses.Kind> STORE_LOSSES = Map.of(
            WRITES_BEFORE_ITS_FIRST_LEASE, StoreLosses.Kind.SUCCESSOR_UNHEARD,
            ROLLED_BACK_STORE_IS_TRUSTED, StoreLosses.Kind.ROLLED_BACK,
            FIRST_TO_RETURN_IS_ELECTED, StoreLosses.Kind.TAIL_LOST,
            BEGINNING_OF_THE_LOG_IS_IGNORED, StoreLosses.Kind.BEGINNING_DELETED);

    private final transient Supplier<AgentInterference> interference;

    /** The incident in which it shows; null: random faults find it. */
    private final Incident.Kind incident;

    Mutant() {
        this(AgentInterference::new);
    }

    Mutant(Supplier<AgentInterference> interference) {
        this(interference, null);
    }

    Mutant(Supplier<AgentInterference> interference, Incident.Kind incident) {
        this.interference = interference;
        this.incident = incident;
    }

    /** Makes a new one for each life of an agent. */
    AgentInterference interference() {
        return interference.get();
    }

    /** What it takes to see it, beside the seed. */
    Plan plan(Chance chance) {
        if (STORE_LOSSES.containsKey(this)) {
            return StoreLosses.plan();
        }
        if (LIFECYCLE.contains(this)) {
            return Lifecycle.plan(chance);
        }
        if (incident != null) {
            return Incident.plan(chance);
        }
        boolean aboutTheSet = ABOUT_THE_SET.contains(this);
        if (!aboutTheSet && !CORNERED.contains(this)) {
            return Plan.draw(chance);
        }
        Plan plan = Plan.cornered(chance, aboutTheSet, chance.oneOf(0, 50, 300));
        return MIXED.contains(this) ? plan.with(Mixture.draw(chance)) : plan;
    }

    /** Schedules faults that the plan would hardly ever draw. */
    void addFaults(FaultInjector faults) {
        if (STORE_LOSSES.containsKey(this)) {
            faults.addStoreLoss(STORE_LOSSES.get(this));
        }
        if (LIFECYCLE.contains(this)) {
            faults.addLifecycle();
        } else if (incident != null) {
            faults.add(incident);
        }
    }

    Set<Class<? extends Invariant>> without() {
        return Set.of();
    }

    ControllerSettings controllerSettings(ControllerSettings sound) {
        return sound;
    }

    void afterTurn(ControllerCore core, List<ControllerEvent> events) {}

    /** Whether a broker that stands still is said to take no writes, although it keeps its permit. */
    boolean companionGuesses() {
        return false;
    }

    /** Whether a master looks after the address that moves with its role, for others take it off as well. */
    boolean putsAddressBack() {
        return true;
    }

    boolean provesNothing() {
        return false;
    }

    /** Whether the leader compares its record with the SyncStateSet that agents know. */
    boolean checksRecordedSet() {
        return true;
    }

    long leaseTold(long leaseMs) {
        return leaseMs;
    }

    /** The broker that the leader elects when this one is named; 0: its own choice. */
    long heir(long named) {
        return named;
    }

    /** Whether the leader takes the sender for resigned. */
    boolean resigns(ControllerRequest.Heartbeat heartbeat) {
        return heartbeat.resigns();
    }

    /** What the leader takes an agent to report for elections. */
    Candidacy candidacy(Candidacy said) {
        return said;
    }

    boolean forgetsPermitAtAck() {
        return false;
    }

    /**
     * Whether an answer is on its way for a while after the last look at the permit, and does not stop for anything.
     */
    boolean answersLate() {
        return false;
    }

    /** Up to where the log is held by all whose copies are needed. */
    int heldByNeeded(int slowest, int fastest) {
        return slowest;
    }

    boolean electsFromOutside() {
        return false;
    }

    BrokerLog.EpochRule epochRule() {
        return BrokerLog.EpochRule.AGENT;
    }

    /** Whether agents go by more than epochs when they make a slave's log agree with its master's. */
    boolean comparesMessages() {
        return true;
    }

    /** Whether a slave's agent looks up the epoch of the first message that it will be sent. */
    boolean readsEpochsOfHandshake() {
        return true;
    }

    /** @param joined whether the slave's queues have been compared before over this connection */
    boolean rebuildsQueues(boolean joined) {
        return true;
    }

    boolean truncatesUnsaved() {
        return false;
    }

    /** What a slave takes its master's log for. */
    NumberLog asKnown(NumberLog masters) {
        return masters;
    }

    /** Whether a master's agent gives an epoch to what is older than epochs. */
    boolean coversBeginning() {
        return true;
    }

    /** Whether slaves stay connected that would not hear of a new epoch of their master. */
    boolean keepsSlavesOfOldReleases() {
        return false;
    }

    /** Whether it is found by a replica that never gets in sync. */
    boolean showsByStandstill() {
        return false;
    }
}
