package io.mqcontroller.it.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
class GrowingFileTest {
    @Test
    void aFileThatGrowsByteByByteYieldsOnlyCompleteLines(@TempDir Path directory) throws IOException {
        Path path = directory.resolve("output");
        GrowingFile file = new GrowingFile(path);
        List<String> lines = List.of("first", "", "主从切换", "unfinished");
        assertEquals(List.of(), file.lines());

        int complete = 0;
        for (byte next : String.join("\n", lines).getBytes(StandardCharsets.UTF_8)) {
            Files.write(path, new byte[] {next}, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            complete += next == '\n' ? 1 : 0;
            assertEquals(lines.subList(0, complete), file.lines());
        }
    }
}
