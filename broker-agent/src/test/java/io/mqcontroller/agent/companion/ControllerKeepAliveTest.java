package io.mqcontroller.agent.companion;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.mqcontroller.agent.runtime.ControllerAccess;
import io.mqcontroller.agent.runtime.FakeController;
import io.mqcontroller.proto.controller.BrokerEnd;
import io.mqcontroller.proto.controller.ClientFrame.KindCase;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("extended")
class ControllerKeepAliveTest {
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    @Timeout(120)
    void theControllersAreAskedAndToldOfNoEnd(int masterEpoch) throws Exception {
        try (FakeController controller = new FakeController();
                ControllerLinks links = new ControllerLinks(login -> ControllerAccess.PLAIN)) {
            controller.record(1, 1, List.of(1L, 2L));
            LastWill will = CompanionTest.underEpoch(masterEpoch, 0, controller.address());
            List<String> said = new CopyOnWriteArrayList<>();
            CountDownLatch ready = new CountDownLatch(1);

            Thread keepAlive = new Thread(new ControllerKeepAlive(() -> will, links, ready::countDown, said::add));
            keepAlive.start();
            try {
                ready.await();
            } finally {
                keepAlive.interrupt();
                keepAlive.join();
            }

            assertEquals(List.of("the controllers respond, and will be told if the broker ends"), said);
            assertFalse(controller.requests(KindCase.GROUP).isEmpty());
            assertEquals(List.of(), controller.requests(KindCase.BROKER_ENDED));

            reportUntilAnswered(will, links);
            assertEquals(1, controller.connectionsMade(), "the report uses the open connection");
            controller.dropConnections();
            reportUntilAnswered(will, links);
        }
    }

    private static void reportUntilAnswered(LastWill will, ControllerLinks links) throws InterruptedException {
        try (EndReport report = new EndReport(will, links)) {
            while (!report.isAnswered()) {
                report.send(BrokerEnd.BROKER_EXITED, 0);
                report.awaitChange(20);
            }
        }
    }
}
