package io.mqcontroller.agent.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.agent.compatibility.FormatFacts;
import io.mqcontroller.agent.core.ControllerList;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the file of controllers is written and read as before. */
@NullMarked
class ControllersFileGoldenTest {
    @Test
    void theFileKeepsItsNameAndBytes(@TempDir Path store) throws IOException {
        ControllersFile file = new ControllersFile(store, List.of("b:2", "a:1"));
        ControllerList controllers = new ControllerList("c", List.of("b:2", "[::1]:3"), true);
        file.write(controllers);

        FormatFacts facts = new FormatFacts();
        facts.addFiles("version 1", store);
        facts.assertStored("controllers-file");
        assertEquals(controllers, file.read());
    }
}
