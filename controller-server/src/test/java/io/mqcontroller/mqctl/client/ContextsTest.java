package io.mqcontroller.mqctl.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ContextsTest {
    @Test
    void theFileFollowsHomeUnlessOnlyTheAccountHasOne(@TempDir Path home, @TempDir Path account) throws IOException {
        Map<String, String> environment = Map.of("HOME", home.toString());
        assertEquals(home.resolve(".config/mqctl/contexts"), Contexts.fileFor(environment, account.toString()));
        Path earlier = Files.createFile(
                Files.createDirectories(account.resolve(".config/mqctl")).resolve("contexts"));
        assertEquals(earlier, Contexts.fileFor(environment, account.toString()));
    }
}
