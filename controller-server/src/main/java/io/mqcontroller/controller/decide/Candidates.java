package io.mqcontroller.controller.decide;

import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.Candidacy;
import io.mqcontroller.controller.state.Fitness;
import io.mqcontroller.controller.state.LivenessView;
import io.mqcontroller.controller.state.LogMark;
import io.mqcontroller.controller.state.Promotion;
import io.mqcontroller.controller.state.ReplicaReport;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Judges which replicas of a group hold every acknowledged message, and can therefore be elected cleanly.
 *
 * <p>Membership in the SyncStateSet says what a replica had. A member that has restarted since is compared with its {@link
 * LogMark}, in the way of Kafka's KIP-966. Members of the set before an open {@link Promotion} count as members still.
 */
public final class Candidates {
    /** What is known of the log of a member. */
    public enum Standing {
        /** It has all that it ever confirmed. With asynchronous replication it may lag. */
        INTACT,
        /** It has restarted, and may have lost what it had not flushed. */
        TAIL_IN_DOUBT,
        /** It has restarted, and has not reported its log yet. */
        UNREPORTED,
        /** It has returned with less than a crash can explain: its store was emptied, restored or rolled back. */
        LOST
    }

    private final BrokerGroup group;
    private final LivenessView live;
    private final SortedSet<BrokerId> members;

    public Candidates(BrokerGroup group, LivenessView live) {
        this.group = group;
        this.live = live;
        members = new TreeSet<>(group.syncStateSet().members());
        group.promotion().ifPresent(promotion -> {
            members.addAll(promotion.formerMembers());
            if (promotion.groupIsEmpty()) {
                group.replicas().keySet().stream().filter(this::isThereAndEmpty).forEach(members::add);
            }
        });
    }

    /** The members of the SyncStateSet, and the former members that have missed no write. */
    public SortedSet<BrokerId> members() {
        return new TreeSet<>(members);
    }

    /** Whether an operator may elect this replica without allowing a loss. */
    public boolean isClean(BrokerId id) {
        return members.contains(id) && (standing(id) == Standing.INTACT || standing(id) == Standing.TAIL_IN_DOUBT);
    }

    /** Whether this replica is a member that has returned with less than it had. */
    public boolean hasLost(BrokerId id) {
        return members.contains(id) && standing(id) == Standing.LOST;
    }

    /** Whether this replica may win an open election. */
    boolean mayWin(BrokerId id) {
        if (!isClean(id) || hasRestartedShorter(id)) {
            return false;
        }
        return group.isMaster(id) || resuming().map(id::equals).orElse(true);
    }

    /** Whether the replica may have lost a tail in a restart, and a live member has a longer log. */
    boolean hasRestartedShorter(BrokerId id) {
        return standing(id) == Standing.TAIL_IN_DOUBT && isShorterThanAnother(id);
    }

    /**
     * For how much longer an open election waits for {@link #awaited} members. It waits only if every candidate that has reported
     * may have lost its tail.
     */
    public long waitLeftMs() {
        boolean masterStays = group.master()
                .filter(id -> live.of(id).mayBeMaster() && standing(id) == Standing.INTACT)
                .isPresent();
        List<BrokerId> ready = ready();
        if (masterStays
                || ready.stream().anyMatch(id -> standing(id) == Standing.INTACT)
                || awaited().isEmpty()) {
            return 0;
        }
        return ready.stream().mapToLong(id -> live.of(id).waitLeftMs()).min().orElse(0);
    }

    /** The members that are no candidates now, and may have the longest log. */
    public SortedSet<BrokerId> awaited() {
        SortedSet<BrokerId> awaited = members();
        ready().forEach(awaited::remove);
        awaited.removeIf(this::hasLost);
        return awaited;
    }

    /** Whether a member has just registered, so that its first heartbeat is about to tell what it has. */
    boolean expectsReport() {
        return members.stream().anyMatch(id -> live.isAlive(id) && standing(id) == Standing.UNREPORTED);
    }

    /**
     * Whether the replica's log begins after messages that another member has, and that are neither consumed nor expired.
     * Consumers would skip them while that replica is master.
     */
    public boolean lacksBacklog(BrokerId id) {
        Candidacy log = live.of(id).candidacy();
        return members.stream()
                .anyMatch(member -> log.lacksBacklogOf(live.of(member).candidacy()));
    }

    /**
     * The stopped replicas whose return could avoid the loss of an unclean election: members, and other replicas whose last known
     * log is as new and as long as that of every member.
     */
    public List<BrokerId> stoppedWithEverything() {
        return group.replicas().keySet().stream()
                .filter(id -> !live.isAlive(id) && live.of(id).fitness() != Fitness.LEARNER)
                .filter(id -> members.contains(id) ? !hasLost(id) : matchesAllMembers(id))
                .toList();
    }

    private boolean matchesAllMembers(BrokerId id) {
        ReplicaReport report = live.of(id);
        long end = report.maxOffset() < 0 ? knownEnd(id) : report.maxOffset();
        return end > 0
                && members.stream()
                        .allMatch(member -> end >= knownEnd(member)
                                && (report.epoch() < 0
                                        || report.epoch() >= live.of(member).epoch()));
    }

    /** Whether the replica may have lost a tail that a member which is not back is known to have had. */
    boolean isShorterThanAnAbsentMember(BrokerId id) {
        return standing(id) == Standing.TAIL_IN_DOUBT
                && awaited().stream()
                        .anyMatch(member -> knownEnd(member) > live.of(id).maxOffset());
    }

    private long knownEnd(BrokerId id) {
        return LossAccounting.knownEnd(group.replicas().get(id), live.of(id));
    }

    Standing standing(BrokerId id) {
        LogMark mark = markOf(id);
        ReplicaReport report = live.of(id);
        if (!mark.hasRestarted()
                || group.promotion().filter(Promotion::groupIsEmpty).isPresent()) {
            return Standing.INTACT;
        }
        if (report.maxOffset() < 0) {
            return hadMessages() ? Standing.UNREPORTED : Standing.INTACT;
        }
        if (report.maxOffset() < mark.durableOffset() || report.maxOffset() == 0 && mayMessagesBeElsewhere()) {
            return Standing.LOST;
        }
        // An empty store may be a new one, which knows nothing of the last stop.
        boolean kept = report.candidacy().tailKept()
                && mark.restarts() < LogMark.MANY_RESTARTS
                && report.maxOffset() >= Math.max(1, mark.writtenOffset());
        return kept ? Standing.INTACT : Standing.TAIL_IN_DOUBT;
    }

    /** The group had messages, and not all members are back without them. */
    private boolean mayMessagesBeElsewhere() {
        return hadMessages() && !members.stream().allMatch(this::isThereAndEmpty);
    }

    private boolean hadMessages() {
        return members.stream().anyMatch(id -> markOf(id).writtenOffset() > 0);
    }

    private boolean isThereAndEmpty(BrokerId id) {
        return live.of(id).mayBeMaster() && live.of(id).maxOffset() == 0;
    }

    /** The clean candidates that are alive and have reported their log. */
    private List<BrokerId> ready() {
        return members.stream()
                .filter(id -> live.of(id).mayBeMaster() && live.of(id).maxOffset() >= 0 && isClean(id))
                .toList();
    }

    /** By offsets alone: an epoch file may outlive the messages of its newest epoch. */
    private boolean isShorterThanAnother(BrokerId id) {
        return ready().stream()
                .anyMatch(other -> live.of(other).maxOffset() > live.of(id).maxOffset());
    }

    /**
     * The old master of a switchover whose target has not begun, if it can take the role back. With asynchronous replication
     * only that replica is sure to have all that it acknowledged. The ranking could prefer another member, because the old master
     * is unfit until it has the metadata of the master that never began.
     */
    private Optional<BrokerId> resuming() {
        return group.promotion()
                .flatMap(Promotion::switchedFrom)
                .filter(old -> members.contains(old) && live.of(old).mayBeMaster() && standing(old) == Standing.INTACT)
                .filter(old -> live.of(old).maxOffset() < 0 || !isShorterThanAnother(old));
    }

    private LogMark markOf(BrokerId id) {
        return group.replicas().get(id).mark();
    }
}
