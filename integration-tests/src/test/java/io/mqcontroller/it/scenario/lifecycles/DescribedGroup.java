package io.mqcontroller.it.scenario.lifecycles;

import io.mqcontroller.it.remoting.Json;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What {@code mqctl group describe} tells an operator about the group.
 *
 * @param master its address
 * @param electableSlaves their addresses
 * @param text the whole output
 */
record DescribedGroup(boolean ok, Optional<String> master, List<String> electableSlaves, String text) {
    static DescribedGroup parse(String json) {
        Map<?, ?> group = (Map<?, ?>) Json.parseObject(json).get("group");
        List<Map<?, ?>> replicas = ((List<?>) group.get("replicas"))
                .stream().<Map<?, ?>>map(replica -> (Map<?, ?>) replica).toList();
        Object master = group.get("master");
        return new DescribedGroup(
                "ok".equals(group.get("state")),
                replicas.stream()
                        .filter(replica -> replica.get("id").equals(master))
                        .map(DescribedGroup::addressOf)
                        .findFirst(),
                replicas.stream()
                        .filter(replica -> !replica.get("id").equals(master) && replica.get("notElectable") == null)
                        .map(DescribedGroup::addressOf)
                        .toList(),
                json.replaceAll("\\s+", " "));
    }

    private static String addressOf(Map<?, ?> replica) {
        return (String) replica.get("address");
    }

    /** The slaves that must be able to replace the master: the electable ones, but only while the group is ok. */
    List<String> promisedSlaves() {
        return ok ? electableSlaves : List.of();
    }
}
