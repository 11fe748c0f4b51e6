package io.mqcontroller.agent.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mqcontroller.agent.compatibility.FormatFacts;
import io.mqcontroller.proto.controller.CentralSetting;
import io.mqcontroller.proto.controller.CentralSettings;
import io.mqcontroller.proto.controller.GroupName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the copy of the central settings is written as before, and that no damage to it goes unnoticed. */
@NullMarked
class CentralSettingsFileGoldenTest {
    private static final GroupName GROUP =
            GroupName.newBuilder().setCluster("c").setBrokerName("g").build();
    private static final CentralSettings SETTINGS = CentralSettings.newBuilder()
            .setRevision(7)
            .addSettings(CentralSetting.newBuilder()
                    .setKey("k")
                    .setValue("v")
                    .setScope(GROUP)
                    .setAuthor("a")
                    .setAuthenticated(true)
                    .setAtWallMs(9))
            .build();

    private final Path store;
    private final CentralSettingsFile file;

    CentralSettingsFileGoldenTest(@TempDir Path store) throws IOException {
        this.store = store;
        file = new CentralSettingsFile(store.resolve("centralSettings"), GROUP);
        file.write(SETTINGS);
    }

    @Test
    void theFileKeepsItsBytes() throws IOException {
        FormatFacts facts = new FormatFacts();
        facts.addFiles("written", store);
        facts.assertStored("central-settings-file");
        assertEquals(SETTINGS, file.read());
    }

    @Test
    void everyChangedByteAndEveryTruncationIsAnError() throws IOException {
        byte[] intact = Files.readAllBytes(file.path());
        for (int position = 0; position < intact.length; position++) {
            byte[] changed = intact.clone();
            changed[position] ^= 1;
            Files.write(file.path(), changed);
            assertThrows(IOException.class, file::read);
            Files.write(file.path(), Arrays.copyOf(intact, position));
            assertThrows(IOException.class, file::read);
        }
    }

    @Test
    void theFileOfAnotherGroupCountsAsNone() throws IOException {
        CentralSettingsFile other = new CentralSettingsFile(
                file.path(), GROUP.toBuilder().setBrokerName("other").build());

        assertEquals(CentralSettings.getDefaultInstance(), other.read());
    }
}
