package io.mqcontroller.controller.state;

import io.mqcontroller.controller.decide.Decision;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Fixtures for groups and the liveness of their replicas. */
public final class Groups {
    public static final GroupKey KEY = new GroupKey("C", "g");

    private Groups() {}

    public static SortedSet<BrokerId> ids(long... values) {
        SortedSet<BrokerId> ids = new TreeSet<>();
        for (long value : values) {
            ids.add(new BrokerId(value));
        }
        return ids;
    }

    public static BrokerId id(long value) {
        return new BrokerId(value);
    }

    /** Replicas 1 to {@code size}; {@code master} 0 means none; masterEpoch 5, syncStateSetEpoch 8. */
    public static BrokerGroup group(int size, long master, long... syncStateSet) {
        return group(
                replicas(size),
                size + 1L,
                master == 0 ? Optional.empty() : Optional.of(id(master)),
                5,
                new SyncStateSet(ids(syncStateSet), 8));
    }

    public static BrokerGroup neverElected(int size) {
        return group(replicas(size), size + 1L, Optional.empty(), 0, SyncStateSet.EMPTY);
    }

    /** A group that was elected before if its masterEpoch is above 0. */
    public static BrokerGroup group(
            SortedMap<BrokerId, Replica> replicas,
            long nextBrokerId,
            Optional<BrokerId> master,
            int masterEpoch,
            SyncStateSet set) {
        return new BrokerGroup(
                KEY,
                replicas,
                nextBrokerId,
                masterEpoch > 0,
                master,
                masterEpoch,
                set,
                AckRule.WEAKER,
                Optional.empty());
    }

    public static Replica replica(long id, String address, boolean agent) {
        return new Replica(id(id), address, address + ";1", agent, false, OptionalLong.empty(), LogMark.NONE, 0);
    }

    private static SortedMap<BrokerId, Replica> replicas(int size) {
        SortedMap<BrokerId, Replica> replicas = new TreeMap<>();
        for (long value = 1; value <= size; value++) {
            replicas.put(id(value), replica(value, "h:" + value, false));
        }
        return replicas;
    }

    /** Liveness in which these replicas are alive, with equal reports. */
    public static LivenessView alive(long... values) {
        SortedMap<BrokerId, ReplicaReport> reports = new TreeMap<>();
        for (long value : values) {
            reports.put(id(value), report(5, 100, Integer.MAX_VALUE));
        }
        return new LivenessView(reports);
    }

    public static ReplicaReport report(int epoch, long maxOffset, int priority) {
        return new ReplicaReport(true, epoch, epoch, maxOffset, priority, 0, Fitness.FIT, Candidacy.UNKNOWN, 0, false);
    }

    /** {@code live} with one more report. */
    public static LivenessView with(LivenessView live, long id, ReplicaReport report) {
        SortedMap<BrokerId, ReplicaReport> reports = new TreeMap<>(live.reports());
        reports.put(id(id), report);
        return new LivenessView(reports);
    }

    public static <R> Refusal refusalOf(Decision<R> decision) {
        if (decision instanceof Decision.Refused<R> refused) {
            return refused.refusal();
        }
        throw new AssertionError("not refused: " + decision);
    }

    public static <R> Decision.Accepted<R> accepted(Decision<R> decision) {
        if (decision instanceof Decision.Accepted<R> accepted) {
            return accepted;
        }
        throw new AssertionError("not accepted: " + decision);
    }
}
