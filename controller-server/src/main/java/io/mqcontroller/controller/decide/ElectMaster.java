package io.mqcontroller.controller.decide;

import io.mqcontroller.controller.decide.ElectionPolicy.Ballot;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.ElectionReason;
import io.mqcontroller.controller.state.Fitness;
import io.mqcontroller.controller.state.LivenessView;
import io.mqcontroller.controller.state.MetadataRecord;
import io.mqcontroller.controller.state.Refusal;
import io.mqcontroller.controller.state.ReplicaReport;
import io.mqcontroller.controller.state.SyncStateSet;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;

/**
 * Decides elections of masters. A new master begins with its {@link FirstMembers}, under a masterEpoch above all that were
 * assigned or that a replica of the group has reported.
 */
public final class ElectMaster {
    /** A reported epoch that is further ahead than this is ignored: epochs are finite. */
    public static final int MAX_EPOCH_LEAP = 1_000_000;

    /**
     * Leap of the masterEpoch after the controllers lost their data: more than a group has masters in a row without a
     * message written.
     */
    static final int MASTER_EPOCHS_AFTER_LOSS = 1_000;

    /**
     * Lowest epoch of a SyncStateSet after the first loss of the controllers' data: more than a group has changes
     * before it.
     */
    private static final int SET_EPOCH_BASE_AFTER_LOSS = 1_000_000;

    /** More than a group has changes of its SyncStateSet between one loss and the next. */
    private static final int SET_EPOCHS_PER_MASTER_EPOCH = 10_000;

    /** Upper limit of the leap, so that epochs can still grow. */
    private static final int MAX_LEAPT_SET_EPOCH = Integer.MAX_VALUE / 2;

    private ElectMaster() {}

    /** @param changed false if the master stays, under its old epoch */
    public record Election(BrokerGroup group, boolean changed) {}

    /**
     * Elects a master if the group needs one: a live master stays, unless it reports that it is unfit; a dead, resigned
     * or missing one is replaced; if no replica is eligible, "no master" is recorded, once. Asking again changes
     * nothing.
     */
    public static Decision<Election> byNeed(BrokerGroup group, LivenessView live, ElectionPolicy policy) {
        Optional<ElectionPolicy.Choice> choice = policy.choose(group, live, Ballot.OPEN);
        if (choice.isPresent() && group.isMaster(choice.get().winner())) {
            return Decision.noChange(new Election(group, false));
        }
        if (choice.isPresent()) {
            return elected(group, live, choice.get(), reasonNow(group, live));
        }
        return group.master().isEmpty() ? nobody(group, live) : vacated(group, live, reasonNow(group, live));
    }

    /**
     * Replaces a live master by one of the former members that cannot reach it, or else elects {@link #byNeed}. They report themselves
     * unfit, because they have not compared their state with that master's.
     */
    public static Decision<Election> givingWay(
            BrokerGroup group, LivenessView live, ElectionPolicy policy, List<BrokerId> stranded) {
        for (BrokerId id : stranded) {
            Candidates candidates = new Candidates(group, live);
            if (live.isMasterAlive(group)
                    && live.of(id).mayBeMaster()
                    && live.of(id).candidacy().staysElectable()
                    && candidates.mayWin(id)
                    && !candidates.lacksBacklog(id)) {
                return elected(group, live, new ElectionPolicy.Choice(id, false), ElectionReason.MASTER_UNFIT);
            }
        }
        return byNeed(group, live, policy);
    }

    /** Records "no master". The former members return to the SyncStateSet. */
    private static Decision<Election> vacated(BrokerGroup group, LivenessView live, ElectionReason reason) {
        SyncStateSet set = group.syncStateSet();
        SortedSet<BrokerId> members = new Candidates(group, live).members();
        return recorded(
                group,
                new MetadataRecord.MasterChanged(
                        group.key(),
                        Optional.empty(),
                        nextEpoch(group, LivenessView.EMPTY),
                        members.equals(set.members()) ? set : set.changedTo(members),
                        reason,
                        false));
    }

    /**
     * Elects after a restart of the recorded master: its log may have lost its end, so it is ranked anew and never
     * keeps its epoch.
     */
    public static Decision<Election> afterRestart(BrokerGroup group, LivenessView live, ElectionPolicy policy) {
        return policy.choose(group, live, Ballot.RANKED)
                .map(choice -> elected(group, live, choice, ElectionReason.MASTER_RESTARTED))
                .orElseGet(() -> vacated(group, live, ElectionReason.MASTER_RESTARTED));
    }

    /** Holds the first election of a group: the registered live replica with the best log wins. */
    public static Decision<Election> first(BrokerGroup group, LivenessView live, ElectionPolicy policy) {
        return policy.choose(group, live, Ballot.RANKED)
                .map(choice -> elected(group, live, choice, ElectionReason.FIRST))
                .orElseGet(() -> nobody(group, live));
    }

    /** Elects {@code target} for an operator, or refuses. */
    public static Decision<Election> designated(
            BrokerGroup group, LivenessView live, ElectionPolicy policy, BrokerId target) {
        if (group.isMaster(target) && live.isAlive(target)) {
            return Decision.noChange(new Election(group, false));
        }
        if (group.has(target) && group.replicas().get(target).drained()) {
            return Decision.refused(
                    Refusal.NO_ELIGIBLE_REPLICA,
                    "replica " + target + " of " + group.key() + " is being drained; undrain it first");
        }
        return policy.choose(group, live, Ballot.only(target))
                .map(choice -> elected(group, live, choice, ElectionReason.OPERATOR))
                .orElseGet(() -> Decision.refused(Refusal.NO_ELIGIBLE_REPLICA, whyNot(group, live, target)));
    }

    /**
     * Elects {@code target} for an operator who has or has not allowed a loss of messages. With that permission any replica may
     * win where no master is alive, and a replica that lacks unconsumed messages may replace a live master.
     */
    public static Decision<Election> ordered(
            BrokerGroup group, LivenessView live, ElectionPolicy policy, BrokerId target, boolean mayLose) {
        if (!live.isMasterAlive(group)) {
            return designated(group, live, mayLose ? new UncleanPolicy() : policy, target);
        }
        if (!mayLose && !group.isMaster(target) && new Candidates(group, live).lacksBacklog(target)) {
            return Decision.refused(Refusal.NO_ELIGIBLE_REPLICA, EligibilityReport.lacksBacklog(group, live, target));
        }
        return designated(group, live, policy, target);
    }

    /**
     * Elects {@code heir}, which has the whole log of the stopped master. If the heir can't be elected any more, the
     * old master is, under a new epoch: under a weak rule for acknowledging, other replicas may lack messages.
     */
    public static Decision<Election> handedOver(
            BrokerGroup group, LivenessView live, ElectionPolicy policy, BrokerId heir) {
        BrokerId master = group.master().orElseThrow();
        return inSync(group, live, policy, heir)
                // The master's report may have been delayed beyond a power cut of the heir.
                .filter(_ -> !new Candidates(group, live).hasRestartedShorter(heir))
                .map(choice -> elected(group, live, choice, ElectionReason.OPERATOR))
                .or(() -> inSync(group, live, policy, master)
                        .map(choice -> elected(group, live, choice, ElectionReason.MASTER_RESIGNED)))
                .orElseGet(() -> byNeed(group, live, policy));
    }

    /**
     * Elects the successor that a stopping master has prepared, unless an ordinary election would avoid it. It has the master's whole
     * log, even if another replica's last heartbeat shows a longer one.
     */
    public static Decision<Election> afterStop(
            BrokerGroup group, LivenessView live, ElectionPolicy policy, BrokerId successor) {
        Candidates candidates = new Candidates(group, live);
        return inSync(group, live, policy, successor)
                .filter(choice -> candidates.standing(successor) == Candidates.Standing.INTACT
                        && !candidates.lacksBacklog(successor)
                        && !group.replicas().get(successor).drained()
                        && !live.of(successor).overdue())
                .map(choice -> elected(group, live, choice, reasonNow(group, live)))
                .orElseGet(() -> byNeed(group, live, policy));
    }

    private static Optional<ElectionPolicy.Choice> inSync(
            BrokerGroup group, LivenessView live, ElectionPolicy policy, BrokerId id) {
        return policy.choose(group, live, Ballot.only(id)).filter(choice -> !choice.unclean());
    }

    private static Decision<Election> elected(
            BrokerGroup group, LivenessView live, ElectionPolicy.Choice choice, ElectionReason reason) {
        int reportedNext = nextEpoch(group, live);
        // An epoch that was reported without an election known here: the controllers have lost their data.
        boolean lost = !group.everElected() && reportedNext > group.masterEpoch() + 1;
        int masterEpoch = lost ? epochAfterLoss(reportedNext) : reportedNext;
        SyncStateSet set = group.syncStateSet().changedTo(FirstMembers.of(group, live, choice));
        return recorded(
                group,
                new MetadataRecord.MasterChanged(
                        group.key(),
                        Optional.of(choice.winner()),
                        masterEpoch,
                        lost ? setAfterLoss(set, masterEpoch) : set,
                        reason,
                        choice.unclean()));
    }

    /**
     * A broker reports the newest epoch in its file, which lacks masters under which nothing was written. But it
     * ignores roles whose epoch is not above that of the last master that it followed. So the epoch leaps.
     */
    private static int epochAfterLoss(int reportedNext) {
        return Math.addExact(reportedNext, MASTER_EPOCHS_AFTER_LOSS);
    }

    /**
     * Brokers ignore a SyncStateSet whose epoch is not above the last one that they know, and never report that one. So
     * the epoch leaps, further after each loss.
     */
    private static SyncStateSet setAfterLoss(SyncStateSet next, int masterEpoch) {
        return new SyncStateSet(next.members(), setEpochAfterLoss(next.epoch(), masterEpoch));
    }

    static int setEpochAfterLoss(int epoch, int masterEpoch) {
        long leapt = SET_EPOCH_BASE_AFTER_LOSS + (long) SET_EPOCHS_PER_MASTER_EPOCH * masterEpoch;
        return (int) Math.max(epoch, Math.min(leapt, MAX_LEAPT_SET_EPOCH));
    }

    private static Decision<Election> recorded(BrokerGroup group, MetadataRecord.MasterChanged change) {
        return Decision.of(List.of(change), new Election(group.replay(change), true));
    }

    private static ElectionReason reasonNow(BrokerGroup group, LivenessView live) {
        if (!group.everElected()) {
            return ElectionReason.FIRST;
        }
        if (group.master().isEmpty()) {
            return ElectionReason.MASTER_MISSING;
        }
        ReplicaReport master = live.of(group.master().get());
        if (!master.alive()) {
            return ElectionReason.MASTER_DEAD;
        }
        return master.fitness() == Fitness.RESIGNED ? ElectionReason.MASTER_RESIGNED : ElectionReason.MASTER_UNFIT;
    }

    /** A broker ignores every role whose epoch is not above its own, so reported epochs count as assigned. */
    static int nextEpoch(BrokerGroup group, LivenessView live) {
        int highest = group.masterEpoch();
        for (ReplicaReport report : live.reports().values()) {
            if (report.highestEpoch() - (long) group.masterEpoch() <= MAX_EPOCH_LEAP) {
                highest = Math.max(highest, report.highestEpoch());
            }
        }
        return Math.addExact(highest, 1);
    }

    private static Decision<Election> nobody(BrokerGroup group, LivenessView live) {
        return Decision.refused(Refusal.NO_ELIGIBLE_REPLICA, EligibilityReport.nobodyIn(group, live));
    }

    private static String whyNot(BrokerGroup group, LivenessView live, BrokerId target) {
        return "replica " + target + " of " + group.key() + " cannot become master: "
                + EligibilityReport.whyNot(group, live, target);
    }
}
