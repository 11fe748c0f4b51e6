package io.mqcontroller.controller.liveness;

import io.mqcontroller.controller.decide.NameServers;
import io.mqcontroller.proto.controller.AgentStatus;
import io.mqcontroller.proto.controller.DurabilitySettings;
import io.mqcontroller.proto.controller.FailedAddress;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/** Sums up which name servers the agents use, and which of them they cannot use now. */
@NullMarked
final class NameServerCensus {
    /** Bounds the work and the replies, whatever the agents report. A cluster usually has one list. */
    private static final int MAX_LISTS = 64;

    /** Equal settings are one object, whose hash code would cost more than the rest of this. */
    private final IdentityHashMap<DurabilitySettings, int[]> agents = new IdentityHashMap<>();

    private final Map<String, Integer> failures = new HashMap<>();

    void add(AgentStatus status) {
        agents.computeIfAbsent(status.getDurability(), _ -> new int[1])[0]++;
        for (FailedAddress failed : status.getHealth().getFailedChecksList()) {
            if (failed.getBrokerId() == 0) {
                failures.merge(failed.getAddress(), 1, Integer::sum);
            }
        }
    }

    /** One agent proves nothing: it may be partitioned, or may not have run its checks yet. */
    NameServers result(boolean awaited) {
        SortedMap<String, Integer> users = new TreeMap<>();
        agents.forEach((settings, count) ->
                settings.getNameServersList().forEach(address -> users.merge(address, count[0], Integer::sum)));
        users.entrySet().removeIf(used -> 2 * failures.getOrDefault(used.getKey(), 0) < used.getValue());
        List<List<String>> lists = agents.keySet().stream()
                .map(settings -> List.copyOf(settings.getNameServersList()))
                .filter(list -> !list.isEmpty())
                .distinct()
                .sorted(Comparator.comparing(list -> String.join(";", list)))
                .limit(MAX_LISTS)
                .toList();
        return new NameServers(lists, List.copyOf(users.keySet()), awaited);
    }
}
