package io.mqcontroller.controller.state;

import java.util.List;

/**
 * Lists the saved tails that an agent reports.
 *
 * @param omitted how many more the replica keeps
 * @param countedEpoch the replica had followed this masterEpoch when all its tails were counted; 0: they are not counted yet
 */
public record Truncations(List<Truncation> tails, int omitted, int countedEpoch) {
    public Truncations {
        tails = List.copyOf(tails);
    }
}
