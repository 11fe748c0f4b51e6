package io.mqcontroller.agent.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.proto.controller.ServerFrame;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class OldestControllerTest {
    @Test
    void aControllerOfAReleaseBefore070IsRejectedWithTheUpgradePath() throws Exception {
        String outcome = greet("0.6.0");
        assertTrue(outcome.contains("the controller runs 0.6.0, but 0.7.0 or later is needed; first upgrade"), outcome);
        assertEquals("greeted", greet("0.7.0"));
    }

    private static String greet(String version) throws Exception {
        CompletableFuture<String> outcome = new CompletableFuture<>();
        ControllerConnection.Listener listener = new ControllerConnection.Listener() {
            @Override
            public void greeted(ServerFrame hello) {
                outcome.complete("greeted");
            }

            @Override
            public void received(ServerFrame frame) {}

            @Override
            public void lost(String reason) {
                outcome.complete(reason);
            }
        };
        try (FakeController controller = new FakeController()) {
            controller.run(version);
            ControllerConnection connection = new ControllerConnection(
                    controller.address(), ControllerAccess.PLAIN, ControllerCodec.hello("0.8.0"), listener);
            connection.open();
            try {
                return outcome.get(1, TimeUnit.MINUTES);
            } finally {
                connection.close();
            }
        }
    }
}
