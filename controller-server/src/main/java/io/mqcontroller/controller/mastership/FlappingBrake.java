package io.mqcontroller.controller.mastership;

import io.mqcontroller.controller.liveness.LoopClock;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.ClusterMetadata;
import io.mqcontroller.controller.state.ElectionReason;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.MetadataRecord;
import io.mqcontroller.controller.state.Replica;
import io.mqcontroller.proto.controller.Flapping;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Counts each group's recent unplanned elections, and derives how much longer a late master is waited for. An election whose old
 * master turns out to have restarted was necessary, and adds no backoff.
 *
 * <p>Every member counts from the committed records, because an overloaded cluster also changes its leader often.
 */
public final class FlappingBrake {
    public static final long WINDOW_MS = 600_000;

    private static final int THRESHOLD = 3;
    private static final long FIRST_BACKOFF_MS = 2_000;
    private static final int MAX_REMEMBERED = 32;

    private final LoopClock clock;
    private final long maxBackoffMs;
    private final Map<GroupKey, Deque<Deposed>> recent = new HashMap<>();

    private record Deposed(BrokerId master, long atMs, boolean restarted) {}

    public FlappingBrake(LoopClock clock, long maxBackoffMs) {
        this.clock = clock;
        this.maxBackoffMs = maxBackoffMs;
    }

    /** Takes in a committed record, with the state before its batch. */
    public void onCommitted(MetadataRecord record, ClusterMetadata before) {
        switch (record) {
            case MetadataRecord.MasterChanged changed
            when isUnplanned(changed.reason()) ->
                before.group(changed.group())
                        .flatMap(BrokerGroup::masterReplica)
                        .ifPresent(master -> add(changed.group(), master));
            case MetadataRecord.ReplicaLogMarked marked
            when marked.mark().hasRestarted() -> {
                Deque<Deposed> known = recent.get(marked.group());
                if (known != null && known.getLast().master.equals(marked.id())) {
                    known.addLast(new Deposed(marked.id(), known.removeLast().atMs, true));
                }
            }
            case MetadataRecord.GroupRemoved removed -> recent.remove(removed.group());
            default -> {}
        }
    }

    private static boolean isUnplanned(ElectionReason reason) {
        return reason == ElectionReason.MASTER_DEAD
                || reason == ElectionReason.MASTER_RESTARTED
                || reason == ElectionReason.MASTER_UNFIT;
    }

    private void add(GroupKey group, Replica master) {
        Deque<Deposed> known = recent.computeIfAbsent(group, key -> new ArrayDeque<>(1));
        if (known.size() == MAX_REMEMBERED) {
            known.removeFirst();
        }
        known.addLast(new Deposed(master.id(), clock.nowMs(), master.mark().hasRestarted()));
    }

    public Flapping of(GroupKey group) {
        Deque<Deposed> known = recent.get(group);
        if (known == null) {
            return Flapping.getDefaultInstance();
        }
        List<Deposed> counted = known.stream().filter(this::isRecent).toList();
        long excess = counted.stream().filter(deposed -> !deposed.restarted).count() - THRESHOLD;
        return Flapping.newBuilder()
                .setElections(counted.size())
                .setWindowMs(WINDOW_MS)
                .setFlapping(counted.size() >= THRESHOLD)
                .setBackoffMs(excess < 0 ? 0 : Math.min(maxBackoffMs, FIRST_BACKOFF_MS << excess))
                .build();
    }

    /** Forgets the groups without a recent election. */
    public void forgetOld() {
        recent.values().removeIf(known -> !isRecent(known.getLast()));
    }

    private boolean isRecent(Deposed deposed) {
        return clock.nowMs() - deposed.atMs < WINDOW_MS;
    }
}
