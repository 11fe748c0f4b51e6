package io.mqcontroller.server.console;

import io.mqcontroller.controller.api.ControllerService;
import io.mqcontroller.controller.api.ControllerView;
import io.mqcontroller.controller.history.EventHistory;
import io.mqcontroller.controller.history.OperatorActions;
import io.mqcontroller.proto.controller.PlaceSurvival;
import io.mqcontroller.server.http.HealthCheck;
import io.mqcontroller.server.members.LeaderCalls;
import io.mqcontroller.server.port.ControllerMembers;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * Holds the sources of the console's data. Any thread may call them, and only {@code checks} may block.
 *
 * @param version of this software
 * @param quorum whether the controllers keep their majority without a place; empty unless this controller leads
 * @param checks the ones behind {@code /readyz}; they may take a second
 */
@NullMarked
public record ConsoleSources(
        String version,
        ControllerMembers members,
        LeaderCalls leader,
        Supplier<ControllerView> view,
        LongSupplier viewAgeMs,
        Supplier<List<PlaceSurvival>> quorum,
        EventHistory history,
        List<HealthCheck> checks,
        ControllerService service,
        OperatorActions actions) {
    public ConsoleSources {
        checks = List.copyOf(checks);
    }
}
