package io.mqcontroller.controller.config;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the advice for files that were written for another program. */
class ConfigAdviceTest {
    @TempDir
    Path home;

    private ConfigLoader.Loaded load(String text) throws Exception {
        return ConfigLoader.load(
                Optional.of(Files.writeString(home.resolve("a.conf"), text)), Map.of(), home.toString());
    }

    @Test
    void aBrokersFileIsNamedAsSuch() {
        String message = assertThrows(InvalidConfigException.class, () -> load("brokerName = a"))
                .getMessage();
        assertTrue(message.contains("this is a broker's file"), message);
        assertFalse(message.contains("controllerDLeger"), message);
    }

    @Test
    void theRetryCountPointsToThePause() throws Exception {
        var loaded = load(
                "controllerDLegerGroup = c\ncontrollerDLegerPeers = n0-127.0.0.1:9877\ncontrollerDLegerSelfId = n0\nelectMasterMaxRetryCount = 0");
        assertTrue(loaded.notices().toString().contains("mqctl pause"));
        assertTrue(loaded.live()
                .wouldRefuse("electMasterMaxRetryCount", "0")
                .toString()
                .contains("mqctl pause"));
    }
}
