package io.mqcontroller.shared.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ConfigFileTest {
    private static final Charset GBK = Charset.forName("GBK");

    @Test
    void aFileReadsAlikeInEveryEncoding() {
        String text = "# 备注\nname = group1\npath=/data/é\n";
        Map<String, String> expected = Map.of("name", "group1", "path", "/data/é");
        for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
            assertEquals(
                    expected,
                    ConfigFile.parse(("\uFEFF" + text).getBytes(charset)).values(),
                    charset + " with a mark");
        }
        assertEquals(expected, read(text));
    }

    @Test
    void utf16WithoutAMarkIsRejected() {
        for (Charset charset : List.of(StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
            assertEquals(
                    "line 1 has a NUL byte, so the file is in UTF-16 without a byte-order mark, or is not text; save it as UTF-8",
                    assertThrows(IllegalArgumentException.class, () -> ConfigFile.parse("a=1\n".getBytes(charset)))
                            .getMessage());
        }
    }

    /** Windows PowerShell appends in UTF-16, whatever the file has. */
    @Test
    void anAppendedLineInUtf16IsNamed() {
        String message = assertThrows(IllegalArgumentException.class, () -> read("a=1\r\n\r\nb\0=\0002\0"))
                .getMessage();

        assertTrue(message.startsWith("line 3 has a NUL byte"), message);
    }

    @Test
    void remarksMayBeInAnyEncodingButValuesMayNot() {
        assertEquals(
                Map.of("a", "1"),
                ConfigFile.parse("# 备注\r\na=1 # 说明\r\n".getBytes(GBK)).values());

        IllegalArgumentException refusal = assertThrows(
                IllegalArgumentException.class, () -> ConfigFile.parse("# 备注\r\na=1\r\nb=组\r\n".getBytes(GBK)));
        assertTrue(refusal.getMessage().startsWith("line 3 has letters that are not UTF-8"), refusal.getMessage());
    }

    @Test
    void lineEndsOfAllSystemsPartLines() {
        assertEquals(Map.of("a", "1", "b", "2", "c", "3", "d", "4"), read("a=1\r\nb=2\rc=3\nd=4"));
    }

    @Test
    void aHeadingBetweenTheMarksOfXmlIsARemark() {
        assertEquals(Map.of("a", "1", "b", "2"), read("<!--\n  Some = words\n  -->\na=1\n<!-- c=3 -->\nb=2\n"));

        IllegalArgumentException refusal =
                assertThrows(IllegalArgumentException.class, () -> read("a=1\n<!-- never closed\nb=2\n"));
        assertTrue(refusal.getMessage().startsWith("line 2 begins a comment"), refusal.getMessage());
    }

    @Test
    void blanksAndQuotesOfAllKindsAreLeftOut() {
        assertEquals(
                Map.of("a", "1", "b", "2", "c", "x y", "d", "4", "e", "5"),
                read("\u00A0a\u3000=\u00A01\u200B\nb = \"2\"\nc='x y'\nd=“4”\ne＝5\n"));
    }

    @Test
    void aValueGoesOnInTheNextLineBehindABackslash() {
        assertEquals(Map.of("peers", "n0-a:1;n1-b:2"), read("peers=n0-a:1;\\\n   n1-b:2\n"));
    }

    @Test
    void twoValuesOfOneKeyAreNamed() {
        ConfigFile file = ConfigFile.parse("a=1\nb=2\na=3\nb=2\n".getBytes(StandardCharsets.UTF_8));

        assertEquals(List.of("a is given twice, as 1 and as 3: keep one"), file.repeated());
    }

    private static Map<String, String> read(String text) {
        return ConfigFile.parse(text.getBytes(StandardCharsets.UTF_8)).values();
    }
}
