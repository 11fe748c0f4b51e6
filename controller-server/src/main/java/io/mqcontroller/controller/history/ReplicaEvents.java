package io.mqcontroller.controller.history;

import io.mqcontroller.controller.liveness.LoopClock;
import io.mqcontroller.controller.liveness.ReplicaKey;
import io.mqcontroller.controller.liveness.ReplicaLiveness;
import io.mqcontroller.controller.replication.DecisionLog;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.Fitness;
import io.mqcontroller.controller.state.Observed;
import io.mqcontroller.controller.state.Replica;
import io.mqcontroller.proto.controller.Event;
import io.mqcontroller.proto.controller.EventKind;
import io.mqcontroller.proto.controller.Observation;
import io.mqcontroller.shared.text.Plural;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Makes the events of replicas that go down, return, become unfit or fit, or delete unconsumed messages. It compares a replica's
 * condition with the one that was last reported, so a change that a limit holds back is reported later if it lasts. Soft state of the
 * leader, which begins with what the history says.
 */
public final class ReplicaEvents {
    private static final String SOUND = "";
    private static final String DOWN = "DOWN";

    /** Slaves are often unfit for a moment after an election. */
    private static final long UNFIT_HOLD_MS = 5_000;

    /** By then the events of a failure are committed, and can be amended. */
    private static final long RECHECK_MS = 2_000;

    /** A heartbeat that was under way may arrive this long after the event that the failure has caused. */
    private static final long IN_FLIGHT_MS = 250;

    private static final long SUMMARY_MS = 5_000;
    private static final int MAX_SUMMARIES = 10;
    private static final long DELETION_INTERVAL_MS = 600_000;

    private final LoopClock clock;
    private final DecisionLog log;
    private final ReplicaLiveness liveness;
    private final Observations observations;
    private final NoteWriter notes;

    /** Only of replicas that are not sound, or have changed recently. */
    private final Map<ReplicaKey, State> states = new HashMap<>();

    private final Set<ReplicaKey> dirty = new LinkedHashSet<>();

    /** In the order of their times. */
    private final Map<ReplicaKey, Long> rechecks = new LinkedHashMap<>();

    /** Beyond this limit, the changes of all replicas are only counted. */
    private final TokenBucket singleEvents = new TokenBucket(20, 1_000);

    private final Map<Summary, Integer> summaries = new LinkedHashMap<>();
    private long summariesDueMs = Long.MAX_VALUE;

    /** The machines whose unfit replicas an earlier leader has counted; "" stands for any. */
    private final Set<String> countedAsUnfit = new HashSet<>();

    private long leadsSinceMs;

    private record Summary(EventKind kind, String machine) {}

    private static final class State {
        final TokenBucket limit = TokenBucket.forOneSubject();

        /** SOUND, DOWN, or the reason of its unfitness. */
        String reported = SOUND;

        long unfitSinceMs = Long.MAX_VALUE;
        long nextDeletionMs = Long.MIN_VALUE;
    }

    public ReplicaEvents(
            LoopClock clock, DecisionLog log, ReplicaLiveness liveness, Observations observations, NoteWriter notes) {
        this.clock = clock;
        this.log = log;
        this.liveness = liveness;
        this.observations = observations;
        this.notes = notes;
    }

    public void onLeading() {
        clear();
        leadsSinceMs = clock.nowMs();
        notes.history().all().forEach(this::recall);
    }

    private void recall(Event event) {
        EventKind kind = event.getKind();
        boolean sound = kind == EventKind.REPLICA_UP || kind == EventKind.REPLICA_FIT;
        if (event.hasGroup() && (sound || kind == EventKind.REPLICA_DOWN || kind == EventKind.REPLICA_UNFIT)) {
            ReplicaKey key = new ReplicaKey(EventFields.keyOf(event.getGroup()), new BrokerId(event.getBrokerId()));
            stateOf(key).reported =
                    sound ? SOUND : kind == EventKind.REPLICA_DOWN ? DOWN : reasonOf(event.getObserved());
        } else if (sound) {
            // A summary does not name its replicas. Any of them may be among those that have events of their own.
            states.entrySet()
                    .removeIf(one -> one.getValue().reported.equals(DOWN) == (kind == EventKind.REPLICA_UP)
                            && (event.getMachine().isEmpty()
                                    || event.getMachine().equals(machineOf(one.getKey()))));
            countedAsUnfit.remove(event.getMachine());
        } else if (kind == EventKind.REPLICA_UNFIT) {
            countedAsUnfit.add(event.getMachine());
        }
    }

    public void clear() {
        states.clear();
        dirty.clear();
        rechecks.clear();
        summaries.clear();
        countedAsUnfit.clear();
        summariesDueMs = Long.MAX_VALUE;
    }

    public void forget(ReplicaKey key) {
        states.remove(key);
    }

    /** Takes note of a heartbeat. That costs next to nothing for a replica that is sound, and was. */
    public void heard(ReplicaKey key, Fitness fitness) {
        if (fitness == Fitness.UNFIT || (!states.isEmpty() && states.containsKey(key))) {
            dirty.add(key);
        }
    }

    /** The replica has died, or there is more evidence of why it has. */
    public void onDown(ReplicaKey key) {
        dirty.add(key);
        recheck(key);
    }

    private void recheck(ReplicaKey key) {
        rechecks.putIfAbsent(key, clock.nowMs() + RECHECK_MS);
    }

    /** A master reports unconsumed messages that it has deleted. It repeats the same report for an hour. */
    public void onDeleted(BrokerGroup group, BrokerId id, String report) {
        ReplicaKey key = new ReplicaKey(group.key(), id);
        State state = stateOf(key);
        if (clock.nowMs() >= state.nextDeletionMs) {
            state.nextDeletionMs = clock.nowMs() + DELETION_INTERVAL_MS;
            Predicate<Event> same = event -> event.getKind() == EventKind.MESSAGES_DELETED
                    && event.getWhat().equals(report);
            if (notes.history().newest(Optional.of(group.key()), same).isEmpty()) {
                add(key, EventCause.OBSERVED.event(EventKind.MESSAGES_DELETED).setWhat(report));
            }
        }
    }

    /** Called in every turn of a leader, before its batches are proposed; the loop has several turns a second. */
    public void advance() {
        for (var due = rechecks.entrySet().iterator(); due.hasNext(); ) {
            Map.Entry<ReplicaKey, Long> next = due.next();
            if (next.getValue() > clock.nowMs()) {
                break;
            }
            dirty.add(next.getKey());
            due.remove();
        }
        if (!dirty.isEmpty()) {
            List<ReplicaKey> keys = List.copyOf(dirty);
            dirty.clear();
            keys.forEach(this::check);
        }
        if (clock.nowMs() >= summariesDueMs) {
            summaries.forEach(this::addSummary);
            summaries.clear();
            summariesDueMs = Long.MAX_VALUE;
        }
    }

    /** This runs before a failover is proposed. It has no lambdas, because the first use of each would take about half a millisecond. */
    private void check(ReplicaKey key) {
        // The committed group, which matches the history.
        Optional<BrokerGroup> group = log.committed().metadata().group(key.group());
        if (group.isEmpty() || !group.get().has(key.id())) {
            states.remove(key);
        } else if (!liveness.isRestarting(key)) {
            Optional<Observation> why = observations.whyDown(key);
            if (why.isPresent()) {
                checkDown(group.get(), key, stateOf(key), why.get());
            } else {
                checkAlive(key, stateOf(key));
            }
        }
    }

    private void checkDown(BrokerGroup group, ReplicaKey key, State state, Observation why) {
        long silentMs = liveness.silentMsOf(key.group(), key.id(), clock.nowMs());
        boolean heard = silentMs >= 0 && silentMs <= clock.nowMs() - leadsSinceMs;
        long sinceWallMs = heard ? clock.wallMs() - silentMs - IN_FLIGHT_MS : 0;
        // A silent replica that was already out of the set when this term began has been down for long, or an earlier
        // leader has counted it.
        boolean news = heard || group.syncStateSet().contains(key.id());
        for (Event event : notes.history().of(key.group())) {
            if (event.getTerm() == log.term() && event.getAtWallMs() >= sinceWallMs) {
                explain(event, key.id(), why);
                news |= event.getSyncStateSetBeforeList().contains(key.id().value());
            }
        }
        state.unfitSinceMs = Long.MAX_VALUE;
        if (!news) {
            state.reported = DOWN;
        } else if (!state.reported.equals(DOWN)) {
            report(key, state, DOWN, event(EventKind.REPLICA_DOWN, key).setObserved(why));
        }
    }

    /** Amends an event that the replica's failure has caused, if it was written with less evidence. */
    private void explain(Event event, BrokerId id, Observation why) {
        String known = event.getObserved().getCode();
        boolean saysMore = Observed.isSilence(known) && !Observed.isSilence(why.getCode());
        if (EventFields.hasLeft(event, id) && (saysMore || EventCause.SLAVE_BEHIND.isOf(event))) {
            notes.amend(
                    event, amendment -> EventCause.SLAVE_DOWN.setOn(amendment).setObserved(why));
        } else if (saysMore
                && (event.getKind() == EventKind.MASTER_CHANGED ? event.getMasterBefore() : event.getBrokerId())
                        == id.value()) {
            notes.amend(event, amendment -> amendment.setObserved(why));
        }
    }

    private void checkAlive(ReplicaKey key, State state) {
        long nowMs = clock.nowMs();
        Optional<Observation> unfit = observations.whyUnfit(key);
        state.unfitSinceMs = unfit.isPresent() ? Math.min(state.unfitSinceMs, nowMs) : Long.MAX_VALUE;
        String now = unfit.map(ReplicaEvents::reasonOf).orElse(SOUND);
        if (state.reported.equals(DOWN)) {
            report(key, state, SOUND, event(EventKind.REPLICA_UP, key));
        } else if (state.reported.equals(now)) {
            if (unfit.isEmpty() && state.limit.isFull(nowMs) && nowMs >= state.nextDeletionMs) {
                states.remove(key);
            }
        } else if (unfit.isEmpty()) {
            report(key, state, SOUND, event(EventKind.REPLICA_FIT, key));
        } else if (state.unfitSinceMs - leadsSinceMs < UNFIT_HOLD_MS
                && (countedAsUnfit.contains("") || countedAsUnfit.contains(machineOf(key)))) {
            state.reported = now;
        } else if (nowMs - state.unfitSinceMs >= UNFIT_HOLD_MS) {
            report(key, state, now, event(EventKind.REPLICA_UNFIT, key).setObserved(unfit.get()));
        }
    }

    private void report(ReplicaKey key, State state, String condition, Event.Builder event) {
        if (state.limit.tryTake(clock.nowMs())) {
            state.reported = condition;
            add(key, event);
        } else {
            recheck(key);
        }
    }

    private void add(ReplicaKey key, Event.Builder event) {
        if (singleEvents.tryTake(clock.nowMs())) {
            notes.add(event.setGroup(EventFields.nameOf(key.group()))
                    .setBrokerId(key.id().value()));
            return;
        }
        Summary summary = new Summary(event.getKind(), machineOf(key));
        boolean fits = summaries.size() < MAX_SUMMARIES || summaries.containsKey(summary);
        summaries.merge(fits ? summary : new Summary(event.getKind(), ""), 1, Integer::sum);
        summariesDueMs = Math.min(summariesDueMs, clock.nowMs() + SUMMARY_MS);
    }

    private void addSummary(Summary summary, int count) {
        String where = summary.machine().isEmpty() ? "" : " on " + summary.machine();
        notes.add(EventCause.OBSERVED
                .event(summary.kind())
                .setCount(count)
                .setMachine(summary.machine())
                .setWhat(Plural.count(count, "more replica") + where + " " + verbOf(summary.kind())));
    }

    private static Event.Builder event(EventKind kind, ReplicaKey key) {
        return EventCause.OBSERVED.event(kind).setWhat("replica " + key.id() + " " + verbOf(kind));
    }

    /** What happened to a replica, in words that also suit several. */
    public static String verbOf(EventKind kind) {
        return Map.of(
                        EventKind.REPLICA_DOWN, "went down",
                        EventKind.REPLICA_UP, "returned",
                        EventKind.REPLICA_UNFIT, "became unfit",
                        EventKind.REPLICA_FIT, "became fit again")
                .getOrDefault(kind, "deleted unconsumed messages");
    }

    private static String reasonOf(Observation unfit) {
        return unfit.getValuesOrDefault("reason", unfit.getCode());
    }

    private State stateOf(ReplicaKey key) {
        return states.computeIfAbsent(key, _ -> new State());
    }

    private String machineOf(ReplicaKey key) {
        return log.group(key.group())
                .map(group -> group.replicas().get(key.id()))
                .map(Replica::host)
                .orElse("");
    }
}
