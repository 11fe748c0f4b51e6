package io.mqcontroller.wire.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads PEM files as editors, YAML and shells leave them. */
@NullMarked
class PemFilesTest {
    private static final Path CERTIFICATE = CertificateTemplateTest.RELEASED.resolve("ca/cert.pem");
    private static final Path KEY = CertificateTemplateTest.RELEASED.resolve("ca/key.pem");

    @Test
    void theLayoutDoesNotMatter(@TempDir Path directory) throws IOException {
        CertifiedKey expected = CertifiedKey.read(CERTIFICATE, KEY, Optional.empty());
        String both = Files.readString(CERTIFICATE) + expected.writtenKey();
        for (String text : List.of(
                "\uFEFF" + both,
                both.replace("\n", "\r\n"),
                both.replace("\n", " "),
                both.replace("\n", ""),
                both.indent(4),
                both.replaceAll("(?m)^", "# ") + both,
                both + both.substring(0, 100))) {
            Path file = Files.writeString(directory.resolve("both.pem"), text);
            assertEquals(expected, CertifiedKey.read(file, file, Optional.empty()), text);
        }
    }
}
