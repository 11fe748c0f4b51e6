package io.mqcontroller.it.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class ManualPageTest {
    @Test
    void commandsAreToldFromKeysOutputsAndMentions() {
        ManualPage page = new ManualPage("""
                # Prose
                `mqctl` reads `key = value`, prints `to do`, and has [`mqctl roll`](mqctl.md).
                ## An application's `user`
                1. Run `mqctl group
                   list`, and `A=b /bin/c -d`.

                   ```
                   one
                   two
                   ```
                ### Steps only
                1. Wait.
                """);

        assertEquals(List.of("an-applications-user", "steps-only"), page.procedures());
        assertEquals(List.of("mqctl group list", "A=b /bin/c -d", "one\ntwo"), page.commands("an-applications-user"));
    }
}
