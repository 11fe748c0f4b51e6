package io.mqcontroller.controller.decide;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Describes the name servers as the agents report them.
 *
 * @param lists the distinct values of {@code namesrvAddr}. Each needs one name server that runs.
 * @param unavailable the addresses whose check fails for at least half of the agents that use them
 * @param awaited whether there are live agents, but none has reported to this leader yet
 */
@NullMarked
public record NameServers(List<List<String>> lists, List<String> unavailable, boolean awaited) {
    public NameServers {
        lists = List.copyOf(lists);
        unavailable = List.copyOf(unavailable);
    }

    public List<String> addresses() {
        return lists.stream().flatMap(List::stream).distinct().sorted().toList();
    }
}
