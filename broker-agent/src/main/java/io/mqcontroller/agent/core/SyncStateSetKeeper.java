package io.mqcontroller.agent.core;

import io.mqcontroller.agent.core.AgentAction.Note.Kind;
import io.mqcontroller.agent.core.ControllerRequest.ElectableOffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Maintains the SyncStateSet of a master: slaves leave it as {@link Evictions} and {@link KeptMembers} decide, and slaves that have
 * caught up join it. One change at a time; from before it is asked for until its outcome is known, writes are acknowledged by the union of
 * all sets that may be in force.
 *
 * <p>A slave joins in three steps: it has reached the confirm offset, or {@linkplain SlaveWatch#keepsUp keeps up}; the broker
 * counts it from then on; it has also
 * reached what the broker held when it began to count it. So nothing was ever acknowledged that it lacks.
 *
 * <p>No slave joins while this broker is bound by a promise that it gave as slave. The old master may be acknowledging
 * until that promise is over. This broker waits for that, but a slave that is elected after it would not: so until then
 * no slave can be elected.
 */
final class SyncStateSetKeeper implements AgentTask {
    private static final long RETRY_MS = 1_000;

    /** Between two looks at slaves that are about to join. */
    private static final long LOOK_MS = 20;

    /** The same while a new master holds writes for them. */
    private static final long URGENT_LOOK_MS = 4;

    /** Between two measurements of the lag of a slave outside the set. */
    private static final long LAG_SAMPLE_MS = 100;

    /** After a rejected join below the minimum. A new leader rejects slaves until it has received their heartbeats. */
    private static final long URGENT_RETRY_MS = 100;

    private final SharedState shared;
    private final Requests requests;
    private final LeaderSearch search;
    private final Promises promises;
    private final FormerMembers former;
    private final List<SortedSet<Long>> inDoubt = new ArrayList<>();
    private SyncStateSet confirmed = SharedState.NOTHING_KNOWN.syncStateSet();
    private int epoch = SharedState.NO_EPOCH;
    private Evictions evictions;
    private KeptMembers kept;
    private long startedMs;
    private Joining joining;
    private Change sent;
    private long dueMs = SharedState.NEVER;
    private long joinDueMs = SharedState.NEVER;
    private long reportedMs;
    private SortedSet<Long> told = new TreeSet<>();
    private int toldCount;
    private boolean toldWithholds;

    /** @param markOffset what must be reached; -1 until the broker is known to count them */
    private record Joining(SortedSet<Long> slaves, long markOffset) {}

    /** @param certain no earlier request for the same set is in doubt */
    private record Change(long request, SortedSet<Long> set, boolean certain) {}

    SyncStateSetKeeper(SharedState shared, Requests requests, LeaderSearch search, Promises promises) {
        this.shared = shared;
        this.requests = requests;
        this.search = search;
        this.promises = promises;
        former = new FormerMembers(shared);
        evictions = new Evictions(shared);
        kept = new KeptMembers(shared, confirmed.members());
    }

    SyncStateSet confirmed() {
        return confirmed;
    }

    /** Whether a set other than the confirmed one may be in force. */
    boolean isChanging() {
        return !inDoubt.isEmpty();
    }

    /** Whether a member has yet to confirm the log with which this master began. */
    boolean awaitsMembers() {
        return kept.awaitsAny();
    }

    /** Whether a replica outside the set may be electable. */
    boolean withholds() {
        return isAtWork() && former.withholds();
    }

    /** The former members that may stay electable with the next lease. */
    Optional<ElectableOffer> offerWithLease() {
        return isAtWork() ? former.offerWithLease(confirmed.members().size()) : Optional.empty();
    }

    /** This master was granted a lease. The view in the response has been taken in. */
    void onLease(ControllerRequest.Heartbeat heartbeat, ControllerAnswer.Heartbeat answer) {
        boolean settled = inDoubt.isEmpty() && answer.group().syncStateSet().epoch() == confirmed.epoch();
        former.onLease(heartbeat.electable(), answer.hasFormerMembers(), settled);
        tellIfChanged();
    }

    /** The replicas whose confirmation counts. */
    SortedSet<Long> acking() {
        List<SortedSet<Long>> possible = new ArrayList<>(inDoubt);
        if (joining != null) {
            possible.add(joining.slaves);
        }
        return SafetyRules.acking(confirmed.members(), possible);
    }

    /** The broker is master under a new epoch. */
    void start() {
        epoch = shared.roleEpoch;
        evictions = new Evictions(shared);
        shared.isolated = false;
        startedMs = shared.nowMs;
        inDoubt.clear();
        joining = null;
        sent = null;
        dueMs = SharedState.NEVER;
        joinDueMs = SharedState.NEVER;
        reportedMs = shared.nowMs;
        confirmed = shared.view.syncStateSet();
        kept = new KeptMembers(shared, confirmed.members());
        former.onPromotion(confirmed.members().size());
        told = new TreeSet<>();
        tell();
    }

    private boolean isAtWork() {
        return shared.isMaster() && epoch == shared.roleEpoch;
    }

    /** A leader has told the recorded set. A set with a higher epoch settles whatever was in doubt. */
    void onView() {
        SyncStateSet recorded = shared.view.syncStateSet();
        if (!isAtWork() || shared.view.masterEpoch() != epoch || recorded.epoch() <= confirmed.epoch()) {
            return;
        }
        confirmed = recorded;
        former.onSetRecorded();
        kept.observe(confirmed.members(), Set.of());
        inDoubt.clear();
        joining = null;
        sent = null;
        shared.actions.note(Kind.SYNC_STATE_SET, confirmed.toString());
        tell();
    }

    private void tell() {
        SortedSet<Long> acking = acking();
        told = acking;
        toldCount = counted();
        toldWithholds = former.withholds();
        if (!kept.awaitsAny()) {
            former.onMembersPresent();
        }
        shared.actions.add(new AgentAction.UseSyncStateSet(epoch, confirmed, acking, toldCount, toldWithholds));
    }

    private void tellIfChanged() {
        if (!acking().equals(told) || counted() != toldCount || former.withholds() != toldWithholds) {
            tell();
        }
    }

    @Override
    public long dueMs() {
        if (!isAtWork() || shared.stopping) {
            return Long.MAX_VALUE;
        }
        if (joining != null && joining.markOffset < 0) {
            // The broker counts the slaves already, so the next report yields the mark.
            return reportedMs;
        }
        boolean holdsWrites = shared.nowMs < startedMs + WriteAdmission.HOLD_MS;
        if (kept.awaitsAny()) {
            return reportedMs + (holdsWrites ? URGENT_LOOK_MS : LOOK_MS);
        }
        long nextMs = evictions.sampleDueMs();
        if (sent == null && search.isWithLeader()) {
            if (isBelowMinimum() && holdsWrites) {
                return reportedMs + URGENT_LOOK_MS;
            }
            nextMs = Math.min(nextMs, changeDueMs());
            if (shared.report.slaves().stream().anyMatch(this::wantsToJoin)) {
                nextMs = Math.min(nextMs, reportedMs + LAG_SAMPLE_MS);
            }
        }
        return Math.max(nextMs, reportedMs + LOOK_MS);
    }

    private boolean wantsToJoin(SlaveProgress slave) {
        return slave.connected() && !slave.learner() && !confirmed.members().contains(slave.brokerId());
    }

    private long changeDueMs() {
        if (joining != null || suspectsExit()) {
            return SharedState.NEVER;
        }
        long askMs = inDoubt.isEmpty() ? Long.MAX_VALUE : dueMs;
        for (long member : confirmed.members()) {
            if (member != shared.brokerId) {
                askMs = Math.min(askMs, Math.max(dueMs, evictions.leaveDueMs(member)));
            }
        }
        return joinDueMs > shared.nowMs ? Math.min(askMs, joinDueMs) : askMs;
    }

    private boolean isBelowMinimum() {
        return counted() < shared.report.minInSyncReplicas();
    }

    private int counted() {
        return kept.presentOf(confirmed.members()).size();
    }

    /** See {@link Evictions#suspectsExit}. */
    boolean suspectsExit() {
        return isAtWork() && evictions.suspectsExit();
    }

    /** To be called only with a report that was made after the last step. */
    void onReport() {
        former.observeLog();
        if (!isAtWork() || shared.stopping) {
            return;
        }
        reportedMs = shared.nowMs;
        former.onReport();
        evictions.observe(kept.presentOf(confirmed.members()));
        if (kept.awaitsAny()) {
            kept.observe(confirmed.members(), reached(shared.report.maxOffset()));
        }
        shared.isolated = evictions.isIsolated();
        if (sent == null) {
            SortedSet<Long> leaving = leaving();
            if (!leaving.isEmpty() && joining != null) {
                joining = null;
            }
            if (inDoubt.isEmpty() && leaving.isEmpty()) {
                join();
            } else if (search.isWithLeader() && shared.nowMs >= dueMs) {
                propose(leaving);
            }
        }
        tellIfChanged();
    }

    /** How long the slave has been behind, for people. */
    long behindMs(long slave) {
        return evictions.watch(slave).behindMs(shared.nowMs);
    }

    private SortedSet<Long> leaving() {
        SortedSet<Long> leaving = new TreeSet<>(confirmed.members());
        leaving.remove(shared.brokerId);
        leaving.removeIf(id -> shared.nowMs < leaveDueMs(id));
        return leaving;
    }

    private long leaveDueMs(long member) {
        if (kept.awaits(member)) {
            return kept.leaveDueMs(member);
        }
        return evictions.suspectsOwnStore() ? Long.MAX_VALUE : evictions.leaveDueMs(member);
    }

    /**
     * Asks for the set without the slaves that leave; if none does, a change that is in doubt is asked for again until
     * it is settled.
     */
    private void propose(SortedSet<Long> leaving) {
        SortedSet<Long> wanted = new TreeSet<>(confirmed.members());
        wanted.removeAll(leaving);
        leaving.forEach(evictions::onEvicted);
        ask(wanted.equals(confirmed.members()) ? inDoubt.get(inDoubt.size() - 1) : wanted);
    }

    private void join() {
        if (joining == null) {
            SortedSet<Long> ready = reached(shared.report.confirmOffset());
            reached(shared.report.epochStartOffset()).stream()
                    .filter(id -> evictions.watch(id).keepsUp(shared.nowMs))
                    .forEach(ready::add);
            ready.removeIf(id -> confirmed.members().contains(id) || evictions.backsOff(id));
            if (!ready.isEmpty() && mayAddMembers()) {
                joining = new Joining(ready, -1);
            }
            return;
        }
        if (joining.markOffset < 0) {
            joining = new Joining(joining.slaves, shared.report.maxOffset());
        }
        SortedSet<Long> ready = reached(joining.markOffset);
        // The first slaves to arrive do not wait for the others, which try again.
        ready.retainAll(joining.slaves);
        if (!ready.isEmpty() && search.isWithLeader()) {
            SortedSet<Long> wanted = new TreeSet<>(confirmed.members());
            wanted.addAll(ready);
            joining = null;
            // In one change, so that a kept member that hangs costs no more than a join.
            ask(kept.areDispensableIn(wanted) ? kept.presentOf(wanted) : wanted);
        } else if (joining.slaves.stream().anyMatch(id -> shared.nowMs >= evictions.leaveDueMs(id))) {
            joining.slaves.forEach(evictions::onEvicted);
            joining = null;
            joinDueMs = shared.nowMs + (isBelowMinimum() ? URGENT_RETRY_MS : RETRY_MS);
        }
    }

    private boolean mayAddMembers() {
        return shared.nowMs >= joinDueMs && search.isWithLeader() && shared.nowMs >= promises.untilMs();
    }

    private SortedSet<Long> reached(long offset) {
        SortedSet<Long> reached = new TreeSet<>();
        for (SlaveProgress slave : shared.report.slaves()) {
            boolean inThisEpoch = slave.ackOffset() >= shared.report.epochStartOffset();
            if (slave.connected()
                    && !slave.learner()
                    && !evictions.watch(slave.brokerId()).hasOtherData()
                    && inThisEpoch
                    && slave.ackOffset() >= offset) {
                reached.add(slave.brokerId());
            }
        }
        return reached;
    }

    private void ask(SortedSet<Long> wanted) {
        boolean certain = !inDoubt.contains(wanted);
        if (certain) {
            inDoubt.add(wanted);
        }
        Optional<ElectableOffer> offer = former.offerWithSet(wanted.size(), soundMembersOutside(wanted));
        Requests.Sent request = requests.ask(
                new ControllerRequest.AlterSyncStateSet(shared.brokerId, epoch, wanted, confirmed.epoch(), offer));
        sent = new Change(request.number(), wanted, certain);
        shared.actions.note(Kind.SYNC_STATE_SET, "asks for " + wanted + " instead of " + confirmed);
    }

    private List<Long> soundMembersOutside(Set<Long> wanted) {
        List<Long> sound = new ArrayList<>();
        for (long member : kept.presentOf(confirmed.members())) {
            if (!wanted.contains(member) && !evictions.watch(member).hasOtherData()) {
                sound.add(member);
            }
        }
        return sound;
    }

    /** The answer itself was a view; if that did not settle the matter, the answer was an old one. */
    void onAltered(long request) {
        if (sent != null && sent.request == request) {
            sent = null;
            dueMs = shared.nowMs + RETRY_MS;
        }
    }

    /** Nothing was changed by this request. An earlier one for the same set may still have its effect. */
    void onRefused(long request, ControllerAnswer.NotDone answer) {
        if (sent == null || sent.request != request) {
            return;
        }
        Change refused = sent;
        sent = null;
        if (refused.certain) {
            inDoubt.remove(refused.set);
        }
        boolean soon = answer.reason() == ControllerAnswer.Reason.NOT_LEADER;
        boolean later = refused.certain && !soon && answer.reason() != ControllerAnswer.Reason.OVERLOADED;
        dueMs = soon ? SharedState.NEVER : shared.nowMs + RETRY_MS;
        joinDueMs = later ? shared.nowMs + shared.settings.get(AgentKeys.SET_RETRY_MS) : dueMs;
        if (isBelowMinimum() && answer.reason() == ControllerAnswer.Reason.REPLICA_NOT_ALIVE) {
            joinDueMs = shared.nowMs + URGENT_RETRY_MS;
        }
        if (!soon) {
            shared.actions.note(Kind.SYNC_STATE_SET, refused.set + " is rejected: " + answer.message());
        }
        tellIfChanged();
    }

    /** It is unknown whether the request had an effect: the union stays. */
    void onUnknown(long request) {
        if (sent != null && sent.request == request) {
            sent = null;
            dueMs = shared.nowMs + LOOK_MS;
        }
    }

    /**
     * Whether another member of the set has all that this broker has, or there is no other member. To be asked when
     * this broker takes no writes any more.
     */
    boolean somebodyElseHasAll() {
        SortedSet<Long> others = new TreeSet<>(confirmed.members());
        others.remove(shared.brokerId);
        return others.isEmpty() || reached(shared.report.maxOffset()).stream().anyMatch(others::contains);
    }
}
