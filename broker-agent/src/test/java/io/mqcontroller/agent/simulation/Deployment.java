package io.mqcontroller.agent.simulation;

import io.mqcontroller.raft.simulation.Chance;
import io.mqcontroller.shared.net.Addresses;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Places the processes of a run on machines and in zones, and says which brokers use {@code SYNC_FLUSH}.
 *
 * @param brokerAddresses of one group after the other
 * @param controllerHosts by the controller's id
 * @param zones by host; empty if the machines are in no zones
 * @param unlocated the controllers whose machine and zone the leader cannot know
 * @param syncFlush the addresses of those brokers
 */
@NullMarked
record Deployment(
        List<String> brokerAddresses,
        SortedMap<String, String> controllerHosts,
        SortedMap<String, String> zones,
        List<String> unlocated,
        List<String> syncFlush) {

    /** Gives each process a machine of its own. */
    static final Deployment SEPARATE =
            new Deployment(List.of(), new TreeMap<>(), new TreeMap<>(), List.of(), List.of());

    static Deployment draw(Plan plan, Chance chance) {
        List<String> brokers = new ArrayList<>();
        for (int i = 0; i < plan.brokers(); i++) {
            brokers.add(Addresses.of(host(chance.permille(120) ? chance.below(i + 1) : i), 10_911 + 10 * i));
        }
        SortedMap<String, String> controllers = new TreeMap<>();
        int style = chance.below(4);
        for (int i = 0; i < plan.controllers(); i++) {
            controllers.put("n" + i, host(style < 2 ? i : style == 2 ? 4 + chance.below(3) : chance.below(5)));
        }
        SortedMap<String, String> zones = new TreeMap<>();
        int zoneCount = chance.oneOf(0, 2, 3, 3);
        for (int i = 0; i < 7 && zoneCount > 0; i++) {
            zones.put(host(i), "zone-" + i % zoneCount);
        }
        int syncPermille = chance.oneOf(0, 600, 1_000, 1_000);
        return new Deployment(
                brokers,
                controllers,
                zones,
                controllers.keySet().stream().filter(_ -> chance.permille(60)).toList(),
                brokers.stream().filter(_ -> chance.permille(syncPermille)).toList());
    }

    private static String host(int number) {
        return "10.0.0." + (number + 1);
    }

    String hostOf(SimProcess process) {
        return controllerHosts.getOrDefault(process.name, Addresses.host(process.name));
    }

    String zoneOf(SimProcess process) {
        return zones.getOrDefault(hostOf(process), "");
    }

    List<String> hosts() {
        return Stream.concat(brokerAddresses.stream().map(Addresses::host), controllerHosts.values().stream())
                .distinct()
                .toList();
    }

    /** The host of a controller, as its peers know it. */
    String reportedHostOf(String controller) {
        return unlocated.contains(controller) ? controller : controllerHosts.getOrDefault(controller, controller);
    }

    /** The value of {@code controllerZones}. */
    SortedMap<String, String> controllerZones() {
        SortedMap<String, String> listed = new TreeMap<>();
        controllerHosts.forEach((id, host) -> {
            if (zones.containsKey(host) && !unlocated.contains(id)) {
                listed.put(id, zones.get(host));
            }
        });
        return listed;
    }
}
