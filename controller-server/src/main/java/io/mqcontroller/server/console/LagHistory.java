package io.mqcontroller.server.console;

import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.ReplicaStatus;
import io.mqcontroller.proto.controller.SlaveLag;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Remembers how far each replica was behind in the last half hour, for the page of its group. It keeps only changes of the rounded lag,
 * so that thousands of healthy groups cost nothing. Owned by the console's thread.
 */
@NullMarked
final class LagHistory {
    static final long KEPT_MS = TimeUnit.MINUTES.toMillis(30);

    /** A point takes about 50 bytes. */
    static final int MAX_POINTS = 100_000;

    private final Map<GroupKey, Map<Long, List<Point>>> changes = new HashMap<>();
    private long sinceWallMs = System.currentTimeMillis();
    private int count;

    /** Holds a rounded lag; -1 is not known. */
    record Lag(long ms, long bytes) {
        static Lag of(GroupStatus group, ReplicaStatus replica) {
            SlaveLag lag = replica.getRoughLag();
            return replica.getAlive() && replica.getBrokerId() == group.getMaster()
                    ? new Lag(0, 0)
                    : new Lag(lag.hasMs() ? lag.getMs() : -1, lag.hasBytes() ? lag.getBytes() : -1);
        }
    }

    /** Holds a replica's lag from this moment on. */
    record Point(long atWallMs, Lag lag) {}

    /** Forgets all changes, so that the present lags count from now on. */
    void startOver(long atWallMs) {
        changes.clear();
        count = 0;
        sinceWallMs = atWallMs;
    }

    /** @param before null for a new group */
    void add(GroupKey key, @Nullable GroupStatus before, GroupStatus now, long atWallMs) {
        Map<Long, Lag> earlier = new HashMap<>();
        if (before != null) {
            before.getReplicasList().forEach(replica -> earlier.put(replica.getBrokerId(), Lag.of(before, replica)));
        }
        for (ReplicaStatus replica : now.getReplicasList()) {
            Lag lag = Lag.of(now, replica);
            Lag last = earlier.get(replica.getBrokerId());
            if (!lag.equals(last)) {
                List<Point> points = changes.computeIfAbsent(key, _ -> new HashMap<>(4))
                        .computeIfAbsent(replica.getBrokerId(), _ -> new ArrayList<>(2));
                if (points.isEmpty() && last != null) {
                    points.add(new Point(sinceWallMs, last));
                    count++;
                }
                points.add(new Point(atWallMs, lag));
                count++;
            }
        }
        if (count > MAX_POINTS) {
            changes.values()
                    .forEach(replicas -> replicas.values().forEach(points -> dropOld(points, atWallMs - KEPT_MS)));
            if (count > MAX_POINTS / 2) {
                startOver(atWallMs);
            }
        }
    }

    /** Keeps the point that held at that time, and the later ones. */
    private void dropOld(List<Point> points, long beforeWallMs) {
        int old = 0;
        while (old + 1 < points.size() && points.get(old + 1).atWallMs() <= beforeWallMs) {
            old++;
        }
        points.subList(0, old).clear();
        count -= old;
    }

    void remove(GroupKey key) {
        Map<Long, List<Point>> replicas = changes.remove(key);
        if (replicas != null) {
            count -= replicas.values().stream().mapToInt(List::size).sum();
        }
    }

    /** At least one point; the oldest first. */
    List<Point> of(GroupKey key, GroupStatus group, ReplicaStatus replica) {
        List<Point> points = changes.getOrDefault(key, Map.of()).get(replica.getBrokerId());
        return points == null ? List.of(new Point(sinceWallMs, Lag.of(group, replica))) : List.copyOf(points);
    }
}
