package io.mqcontroller.controller.liveness;

import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.proto.controller.StartingBroker;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import org.jspecify.annotations.NullMarked;

/** Remembers the recent reports of brokers that are loading their stores. Soft state of the leader, which only operators see. */
@NullMarked
public final class StartingBrokers {
    /** Three reports. */
    private static final long SHOWN_MS = 15_000;

    private static final int MAX_REPORTS = 1_000;

    /** Oldest first. */
    private final Map<Key, Report> reports = new LinkedHashMap<>();

    private record Key(GroupKey group, String address) {}

    private record Report(StartingBroker broker, long atMs) {}

    public void take(GroupKey group, StartingBroker broker, long nowMs) {
        Key key = new Key(group, broker.getAddress());
        reports.remove(key);
        reports.put(key, new Report(broker, nowMs));
        if (reports.size() > MAX_REPORTS) {
            reports.remove(reports.keySet().iterator().next());
        }
    }

    /** @param silentMs since the last heartbeat from this address, which has ended an earlier start; negative if none has come */
    public Optional<StartingBroker> at(GroupKey group, String address, long silentMs, long nowMs) {
        long maxAgeMs = silentMs < 0 ? SHOWN_MS : Math.min(SHOWN_MS, silentMs);
        return Optional.ofNullable(reports.get(new Key(group, address)))
                .filter(report -> nowMs - report.atMs() < maxAgeMs)
                .map(Report::broker);
    }

    /** @param wanted takes the group and the address */
    public List<StartingBroker> matching(BiPredicate<GroupKey, String> wanted, long nowMs) {
        reports.values().removeIf(report -> nowMs - report.atMs() >= SHOWN_MS);
        return reports.entrySet().stream()
                .filter(entry ->
                        wanted.test(entry.getKey().group(), entry.getKey().address()))
                .map(entry -> entry.getValue().broker())
                .toList();
    }
}
