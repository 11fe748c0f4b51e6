package io.mqcontroller.agent.runtime;

import io.mqcontroller.agent.core.reports.Work;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.GroupName;
import io.mqcontroller.proto.controller.ServerFrame;
import io.mqcontroller.proto.controller.StartingBroker;
import io.mqcontroller.proto.controller.WorkProgress;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/**
 * Tells all controllers how far a long start has come. The agent connects only when the broker can serve, so the broker would look dead
 * meanwhile. Nothing depends on these reports, so failures are ignored. For one thread.
 */
@NullMarked
public final class StartReporter implements Consumer<List<WorkProgress>> {
    private static final long PERIOD_MS = 5_000;

    /** Follows the id of the hello. */
    private static final long REQUEST_ID = 2;

    private final StartingBroker broker;
    private final Controllers controllers;
    private final ControllerAccess access;
    private final List<Report> open = new ArrayList<>();
    private long dueAfterMs = PERIOD_MS;

    public StartReporter(
            String cluster, String brokerName, String address, Controllers controllers, ControllerAccess access) {
        broker = StartingBroker.newBuilder()
                .setGroup(GroupName.newBuilder().setCluster(cluster).setBrokerName(brokerName))
                .setAddress(address)
                .build();
        this.controllers = controllers;
        this.access = access;
    }

    @Override
    public void accept(List<WorkProgress> steps) {
        long startedMs = steps.stream()
                .filter(step -> step.getCode().equals(Work.START.name()))
                .mapToLong(WorkProgress::getElapsedMs)
                .findFirst()
                .orElse(0);
        if (startedMs > 0 && startedMs < dueAfterMs) {
            return;
        }
        open.forEach(report -> report.connection.close());
        open.clear();
        if (startedMs > 0) {
            dueAfterMs = startedMs + PERIOD_MS;
            ClientFrame frame = ClientFrame.newBuilder()
                    .setRequestId(REQUEST_ID)
                    .setStarting(broker.toBuilder().addAllWork(steps))
                    .build();
            controllers.addresses().forEach(controller -> open.add(new Report(controller, frame)));
            open.forEach(report -> report.connection.open());
        }
    }

    private final class Report implements ControllerConnection.Listener {
        private final ControllerConnection connection;
        private final ClientFrame frame;

        Report(String controller, ClientFrame frame) {
            this.frame = frame;
            connection = new ControllerConnection(
                    controller, access, controllers.hello(controller, "starting broker"), this);
        }

        @Override
        public void greeted(ServerFrame hello) {
            connection.send(frame);
        }

        @Override
        public void received(ServerFrame response) {
            if (response.getRequestId() == REQUEST_ID) {
                connection.close();
            }
        }

        @Override
        public void lost(String reason) {}
    }
}
