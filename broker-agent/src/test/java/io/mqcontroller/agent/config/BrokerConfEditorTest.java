package io.mqcontroller.agent.config;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.shared.broker.BrokerConf;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@NullMarked
class BrokerConfEditorTest {
    private static final Set<String> KEYS = Set.of("traceOn", "regionId");

    @ParameterizedTest
    @CsvSource({"UTF-8, false", "UTF-8, true", "GBK, false", "UTF-16LE, true", "UTF-16BE, true"})
    void aFileKeepsItsEncodingAndLineEnds(Charset charset, boolean marked) {
        String mark = marked ? "\uFEFF" : "";

        assertEquals(
                mark + "traceOn = false\r\n# 注释\r\nb=2\r\nregionId = r\r\n",
                edit(mark + "traceOn=true\r\n# 注释\r\nb=2", charset, Map.of("traceOn", "false", "regionId", "r")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "  TRACEON : true # on\n",
                "traceOn=tr\\\n  ue\n",
                "traceOn=true\ntraceOn=true\n",
                "traceOn true\n"
            })
    void eachSpellingOfTheKeyIsReplaced(String old) {
        assertEquals("a=1\ntraceOn = false\nb=2\n", edit("a=1\n" + old + "b=2\n", UTF_8, Map.of("traceOn", "false")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "# traceOn=true\n", "<!--\ntraceOn=true\n-->\n", "a=1\\\ntraceOn=true\n", "a=\\\\\n"})
    void whatOnlyLooksLikeTheKeyStays(String text) {
        assertEquals(text + "traceOn = false\n", edit(text, UTF_8, Map.of("traceOn", "false")));
    }

    @Test
    void aValueThatWouldBeReadDifferentlyIsNotWritten(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("broker.conf"), "regionId=r\n");

        assertThrows(
                IllegalArgumentException.class, () -> BrokerConfEditor.set(file, Map.of("regionId", "\"s\""), KEYS));

        assertEquals("regionId=r\n", Files.readString(file));
    }

    @Test
    void aLinkStaysALink(@TempDir Path directory) throws IOException {
        Path target = Files.writeString(directory.resolve("shared.conf"), "");
        Path link = Files.createSymbolicLink(directory.resolve("broker.conf"), target);

        BrokerConfEditor.set(link, Map.of("regionId", "a\nb"), KEYS);

        assertTrue(Files.isSymbolicLink(link));
        assertEquals(Map.of("regionId", "a\nb"), BrokerConf.readAsRocketMq(target));
    }

    private static String edit(String text, Charset charset, Map<String, String> changes) {
        return new String(BrokerConfEditor.edit(text.getBytes(charset), changes), charset);
    }
}
