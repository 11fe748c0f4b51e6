package io.mqcontroller.raft.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.shared.config.Setting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Compares a table of keys in the manual with the code. With {@code -Drewrite} it generates the table. */
@NullMarked
public final class KeyTables {

    private static final Path DOCUMENT = Path.of("..", "docs", "configuration.md");

    private KeyTables() {}

    /** @param name in the comment before the table */
    public static void assertDocumented(String name, List<Setting<?>> settings) throws IOException {
        String document = Files.readString(DOCUMENT);
        String marker = "<!-- " + name + ": made from the code -->\n";
        int begin = document.indexOf(marker) + marker.length();
        String expected = document.substring(0, begin)
                + "| key | default | range | notes | meaning |\n| --- | --- | --- | --- | --- |\n"
                + settings.stream().map(KeyTables::row).collect(Collectors.joining())
                + document.substring(document.indexOf("<!-- end of keys -->", begin));
        if (System.getProperty("rewrite") != null) {
            Files.writeString(DOCUMENT, expected);
        } else {
            assertEquals(expected, document, "run this test with -Drewrite to bring docs/configuration.md up to date");
        }
    }

    private static String row(Setting<?> setting) {
        String byDefault = setting.defaultText().isEmpty() ? "" : "`" + setting.defaultText() + "`";
        String notes = Stream.of(
                        setting.scope() == Setting.Scope.SAME_ON_ALL ? "shared" : "",
                        setting.changeable() ? "dynamic" : "")
                .filter(note -> !note.isEmpty())
                .collect(Collectors.joining(", "));
        return "| `%s` | %s | %s | %s | %s |\n"
                .formatted(
                        setting.name(),
                        setting.required() ? "required" : byDefault,
                        setting.type().range(),
                        notes,
                        setting.doc());
    }
}
