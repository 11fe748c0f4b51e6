package io.mqcontroller.agent.companion;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.mqcontroller.agent.runtime.ControllerAccess;
import io.mqcontroller.agent.runtime.FakeController;
import io.mqcontroller.proto.controller.ClientFrame.KindCase;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("extended")
class ControllerKeepAliveTest {
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    @Timeout(120)
    void theControllersAreAskedAndToldOfNoEnd(int masterEpoch) throws IOException {
        try (FakeController controller = new FakeController()) {
            controller.record(1, 1, List.of(1L, 2L));
            LastWill will = CompanionTest.underEpoch(masterEpoch, 0, controller.address());
            List<String> said = new ArrayList<>();

            new ControllerKeepAlive(() -> will, login -> ControllerAccess.PLAIN, said::add).run();

            assertEquals(List.of("the controllers respond, and will be told if the broker ends"), said);
            assertFalse(controller.requests(KindCase.GROUP).isEmpty());
            assertEquals(List.of(), controller.requests(KindCase.BROKER_ENDED));
        }
    }
}
