package io.mqcontroller.server.console;

import io.mqcontroller.controller.api.ControllerService;
import io.mqcontroller.controller.api.ControllerView;
import io.mqcontroller.controller.api.GroupsOverview;
import io.mqcontroller.controller.history.EventHistory;
import io.mqcontroller.controller.history.OperatorActions;
import io.mqcontroller.controller.reports.ProblemReporter;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.raft.core.RaftStatus;
import io.mqcontroller.server.http.HealthCheck;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Data sources of the console. Any thread may call them, and only {@code checks} may block.
 *
 * @param cluster name of the cluster of controllers
 * @param version of this software
 * @param addresses where brokers and tools reach the controllers
 * @param others for the page of one that does not lead
 * @param view the controller's counts as of about a second ago
 * @param overview all groups
 * @param problems what is wrong with groups
 * @param checks the ones behind {@code /readyz}; may take a second
 * @param actions is told what is done from the console
 */
public record ConsoleSources(
        String cluster,
        String version,
        Supplier<RaftStatus> raft,
        Supplier<SortedMap<NodeId, String>> addresses,
        OtherControllers others,
        Supplier<ControllerView> view,
        Supplier<CompletionStage<GroupsOverview>> overview,
        ProblemReporter problems,
        EventHistory history,
        List<HealthCheck> checks,
        ControllerService service,
        OperatorActions actions) {
    public ConsoleSources {
        checks = List.copyOf(checks);
    }
}
