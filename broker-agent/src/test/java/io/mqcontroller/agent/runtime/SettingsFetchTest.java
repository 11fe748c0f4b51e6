package io.mqcontroller.agent.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.agent.core.ControllerList;
import io.mqcontroller.proto.controller.CentralSettings;
import io.mqcontroller.proto.controller.CentralSettingsRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests what ends the wait of a starting broker for its central settings. */
@NullMarked
@Timeout(60)
class SettingsFetchTest {
    private static final long NEVER_MS = TimeUnit.HOURS.toMillis(1);
    private static final SettingsFetch.Result NOTHING = new SettingsFetch.Result(false, Optional.empty());

    private final FakeController first = new FakeController();
    private final FakeController second = new FakeController();
    private final Path store;

    SettingsFetchTest(@TempDir Path store) throws IOException {
        this.store = store;
    }

    @AfterEach
    void stop() throws IOException {
        first.close();
        second.close();
    }

    @Test
    void aFollowerLeadsToALeaderThatTheFileDoesNotName() {
        CentralSettings settings = CentralSettings.newBuilder().setRevision(1).build();
        first.follow(second.address());
        second.hold(settings);

        assertEquals(new SettingsFetch.Result(true, Optional.of(settings)), fetch(first.address(), NEVER_MS));
    }

    @Test
    void aFormerControllersAddressIsAskedOnlyIfNoMemberServesTheRequest() throws IOException {
        CentralSettings ofSeed = CentralSettings.newBuilder().setRevision(2).build();
        first.hold(ofSeed);
        new ControllersFile(store, List.of(first.address()))
                .write(new ControllerList("", List.of(second.address()), true));

        second.answer(false);
        assertEquals(NOTHING, fetch(first.address(), 1_000));

        second.end();
        assertEquals(new SettingsFetch.Result(true, Optional.of(ofSeed)), fetch(first.address(), NEVER_MS));
    }

    @Test
    void anOlderControllerEndsTheWaitForAHungController() {
        first.answer(false);

        assertEquals(NOTHING, fetch(first.address() + ";" + second.address(), NEVER_MS));
    }

    @Test
    void aRefusedConnectionAndALackOfALeaderCauseNoWait() throws IOException {
        first.end();
        second.follow("");

        assertEquals(NOTHING, fetch(first.address() + ";" + second.address(), NEVER_MS));
    }

    @Test
    void theWaitForAHungControllerIsBounded() {
        first.answer(false);

        assertEquals(NOTHING, fetch(first.address(), 50));
    }

    private SettingsFetch.Result fetch(String controllerAddr, long timeoutMs) {
        return SettingsFetch.run(
                new Controllers(() -> controllerAddr, false, store),
                ControllerAccess.PLAIN,
                CentralSettingsRequest.getDefaultInstance(),
                timeoutMs);
    }
}
