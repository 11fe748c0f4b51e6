package io.mqcontroller.mqctl.roll;

import io.mqcontroller.mqctl.machine.DrainClient;
import io.mqcontroller.proto.controller.DrainReply;
import io.mqcontroller.wire.client.CallException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Finds what would stop a roll halfway, before the roll changes anything.
 *
 * @param targets those that are not done
 */
@NullMarked
record Preflight(List<RollTarget> targets, RollProgress progress, boolean allowDowntime) {

    List<String> obstacles() {
        return targets.stream()
                .filter(target -> !progress.isUnfinished(target))
                .flatMap(target -> target.obstacles().stream())
                .toList();
    }

    /** Returns what is unhealthy, apart from the step at which an earlier run stopped. */
    Optional<String> checkHealth() throws CallException {
        List<RollTarget> unfinished =
                targets.stream().filter(progress::isUnfinished).toList();
        return targets.isEmpty()
                ? Optional.empty()
                : (unfinished.isEmpty() ? targets : unfinished)
                        .getFirst()
                        .checkOthers(RollTarget.replicasOf(unfinished));
    }

    /** Asks the leader whether each target may stop alone. Beside a step that is still drained, its answers would say nothing. */
    List<String> objections() throws CallException {
        List<String> objections = new ArrayList<>();
        if (!allowDowntime && progress.unfinished().isEmpty()) {
            for (RollTarget target : targets) {
                DrainClient client = target.client();
                DrainReply forecast = objections.isEmpty() ? client.decided(client::forecast) : client.forecast();
                if (forecast.getRejected()) {
                    objections.add(Roll.objection(target, forecast));
                }
            }
        }
        return objections;
    }
}
