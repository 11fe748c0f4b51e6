package io.mqcontroller.controller.config;

import io.mqcontroller.raft.compatibility.KeyTables;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class ConfigurationDocumentTest {

    @Test
    void theTableOfKeysIsThatOfTheCode() throws IOException {
        KeyTables.assertDocumented("keys", Settings.ALL);
    }
}
