package io.mqcontroller.controller.liveness;

import io.mqcontroller.controller.api.WaitingHost;
import io.mqcontroller.controller.state.GroupKey;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import org.jspecify.annotations.NullMarked;

/** Remembers the hosts that wait for admission. Soft state of the leader: their brokers keep asking. */
@NullMarked
public final class WaitingHosts {
    /** Brokers ask again within 10 s. */
    public static final long FORGET_AFTER_MS = 30_000;

    public static final int MAX_HOSTS = 1_000;

    /** The one that has been silent the longest comes first. */
    private final SequencedMap<Key, Entry> entries = new LinkedHashMap<>();

    private record Key(GroupKey group, String host) {}

    private record Entry(WaitingHost waiting, long askedAtMs) {}

    /** Notes a rejected request. Returns whether its host was not waiting yet. */
    public boolean add(WaitingHost asking, long nowMs) {
        forgetSilent(nowMs);
        Key key = new Key(asking.group(), asking.host());
        Entry before = entries.remove(key);
        long sinceWallMs =
                before == null ? asking.sinceWallMs() : before.waiting().sinceWallMs();
        entries.put(key, new Entry(new WaitingHost(key.group(), key.host(), asking.replica(), sinceWallMs), nowMs));
        if (entries.size() > MAX_HOSTS) {
            entries.pollFirstEntry();
        }
        return before == null;
    }

    public void remove(GroupKey group, String host) {
        entries.remove(new Key(group, host));
    }

    public void clear() {
        entries.clear();
    }

    /** The one that has waited the longest comes first. */
    public List<WaitingHost> all(long nowMs) {
        forgetSilent(nowMs);
        return entries.values().stream()
                .map(Entry::waiting)
                .sorted(Comparator.comparingLong(WaitingHost::sinceWallMs).thenComparing(WaitingHost::host))
                .toList();
    }

    /** A host that waits for this group with the store of an earlier replica. */
    public Optional<WaitingHost> withStoreOf(GroupKey group, long nowMs) {
        forgetSilent(nowMs);
        return entries.values().stream()
                .map(Entry::waiting)
                .filter(waiting ->
                        waiting.group().equals(group) && waiting.replica().isPresent())
                .findFirst();
    }

    private void forgetSilent(long nowMs) {
        for (Map.Entry<Key, Entry> oldest = entries.firstEntry();
                oldest != null && nowMs - oldest.getValue().askedAtMs() >= FORGET_AFTER_MS;
                oldest = entries.firstEntry()) {
            entries.pollFirstEntry();
        }
    }
}
