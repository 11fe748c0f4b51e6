package io.mqcontroller.agent.boot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.config.BrokerArguments;
import io.mqcontroller.agent.config.BrokerSettings;
import io.mqcontroller.agent.config.CentralSettingsFile;
import io.mqcontroller.agent.runtime.ControllerAccess;
import io.mqcontroller.agent.runtime.FakeController;
import io.mqcontroller.proto.controller.CentralSetting;
import io.mqcontroller.proto.controller.CentralSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which central settings a start takes, by what the store holds and what the leader sends. */
@NullMarked
class SettingsPreparationTest {
    private final FakeController controller = new FakeController();
    private final List<String> said = new ArrayList<>();
    private final SettingsPreparation preparation;
    private final CentralSettingsFile copy;

    SettingsPreparationTest(@TempDir Path store) throws IOException {
        Path file = Files.writeString(store.resolve("broker.conf"), """
                enableControllerMode = true
                controllerAddr = %s
                rocketmqHome = /opt/rocketmq
                storePathRootDir = %s
                """.formatted(controller.address(), store));
        BrokerSettings settings = BrokerSettings.read(BrokerArguments.parse("-c", file.toString()));
        preparation = new SettingsPreparation(settings, said::add);
        copy = CentralSettingsFile.of(settings);
    }

    @AfterEach
    void stop() throws IOException {
        controller.close();
    }

    @Test
    void aNewReplicaStartsWithTheLeadersSettings() throws StartFailure {
        controller.hold(threads(5, 3));

        assertEquals(3, threadsAtStart());
        assertFalse(Files.exists(copy.path()), "only the running broker writes");
    }

    @Test
    void theLeadersNewerSettingsReplaceTheStoredOnes() throws Exception {
        copy.write(threads(5, 3));
        controller.hold(threads(6, 7));

        assertEquals(7, threadsAtStart());
    }

    @Test
    void controllersThatWereRestoredTakeNothingAway() throws Exception {
        copy.write(threads(5, 3));
        controller.hold(threads(4, 7));

        assertEquals(3, threadsAtStart());
    }

    @Test
    void theStoredSettingsApplyUnderAnOlderLeaderAndWithoutControllers() throws Exception {
        copy.write(threads(5, 3));
        assertEquals(3, threadsAtStart());

        controller.close();
        assertEquals(3, threadsAtStart());
        assertTrue(said.getFirst().startsWith("no controller has confirmed"), said::toString);
    }

    @Test
    void aCorruptCopyPreventsTheStartUntilTheLeaderSendsSettings() throws Exception {
        Files.write(copy.path(), new byte[64]);
        String error = assertThrows(StartFailure.class, this::threadsAtStart).getMessage();
        assertTrue(String.valueOf(error).startsWith(copy.path() + " is corrupt"), error);

        controller.hold(threads(5, 3));
        assertEquals(3, threadsAtStart());
        assertTrue(said.getFirst().startsWith(copy.path() + " is corrupt"), said::toString);
    }

    @Test
    void aPreviewReadsOnlyTheStore() throws IOException {
        copy.write(threads(5, 3));

        assertEquals(3, preparation.preview().settings().broker().getPullMessageThreadPoolNums());
        assertEquals(0, controller.connectionsMade());
    }

    private int threadsAtStart() throws StartFailure {
        return preparation
                .prepare(ControllerAccess.PLAIN)
                .overlay()
                .settings()
                .broker()
                .getPullMessageThreadPoolNums();
    }

    private static CentralSettings threads(long revision, int threads) {
        return CentralSettings.newBuilder()
                .setRevision(revision)
                .addSettings(CentralSetting.newBuilder()
                        .setKey("pullMessageThreadPoolNums")
                        .setValue(Integer.toString(threads)))
                .build();
    }
}
