package io.mqcontroller.server.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.controller.config.ConfigLoader;
import io.mqcontroller.controller.config.ControllerConfig;
import io.mqcontroller.raft.log.DiskReserve;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
class ControllerStoreTest {
    @ParameterizedTest
    @CsvSource({"history, rwx------, rwxr-xr-x", "notes.txt, rwxr-xr-x, rwx------"})
    void anExistingStoreIsClosedToOtherUsers(String neighbour, String ofStore, String ofLog, @TempDir Path folder)
            throws Exception {
        Path store = folder.resolve("store");
        Path file = Files.writeString(
                folder.resolve("controller.conf"),
                "controllerDLegerGroup=g\ncontrollerDLegerPeers=n0-127.0.0.1:9877\ncontrollerDLegerSelfId=n0\n"
                        + "controllerStorePath=" + store);
        ControllerConfig config =
                ConfigLoader.load(Optional.of(file), Map.of(), "/nowhere").config();
        ControllerStore.open(config, new DiskReserve(store, 0)).close();
        Files.createFile(store.resolve(neighbour));
        Files.setPosixFilePermissions(store, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.setPosixFilePermissions(store.resolve("raft"), PosixFilePermissions.fromString("rwxr-xr-x"));

        ControllerStore.open(config, new DiskReserve(store, 0)).close();

        assertEquals(ofStore, modeOf(store));
        assertEquals(ofLog, modeOf(store.resolve("raft")));
    }

    private static String modeOf(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }
}
