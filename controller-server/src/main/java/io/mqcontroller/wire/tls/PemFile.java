package io.mqcontroller.wire.tls;

import io.mqcontroller.shared.config.FileText;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.bouncycastle.util.encoders.DecoderException;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemReader;
import org.bouncycastle.util.io.pem.PemWriter;
import org.jspecify.annotations.NullMarked;

/** Reads and writes the blocks of PEM files. Text between blocks, such as {@code openssl} writes, is ignored. */
@NullMarked
final class PemFile {
    private PemFile() {}

    /** @throws IOException if the file cannot be read, has a corrupt block, or has none; the message names the file */
    static List<PemObject> read(Path file) throws IOException {
        if (!Files.isReadable(file)) {
            throw new IOException(file + (Files.exists(file) ? " cannot be read by this user" : " does not exist"));
        }
        String text = tidy(FileText.read(file));
        List<PemObject> blocks = new ArrayList<>();
        try (PemReader reader = new PemReader(new StringReader(text))) {
            for (PemObject block = reader.readPemObject(); block != null; block = reader.readPemObject()) {
                blocks.add(block);
            }
        } catch (IOException | DecoderException e) {
            throw new IOException(file + ": PEM block " + (blocks.size() + 1) + " is corrupt: " + e.getMessage(), e);
        }
        if (blocks.isEmpty()) {
            throw new IOException(file + " has no -----BEGIN …----- line; it must be a PEM file");
        }
        return blocks;
    }

    /**
     * The reader would silently skip a block that is indented, or that {@code cat} has joined to the line before. It would reject a block
     * that is commented out, and the beginning of one after the last whole block.
     */
    private static String tidy(String text) {
        return text.replaceAll("(?m)^\\h*#.*", "")
                .replaceAll("-----(BEGIN|END) [A-Z0-9 ]+-----", "\n$0\n")
                .replaceFirst("(?s)\\A(.*\n-----END [^\n]*).*", "$1")
                .lines()
                .map(String::strip)
                .collect(Collectors.joining("\n"));
    }

    static String write(String type, byte[] content) {
        StringWriter text = new StringWriter();
        try (PemWriter writer = new PemWriter(text)) {
            writer.writeObject(new PemObject(type, content));
        } catch (IOException e) {
            throw new UncheckedIOException("writing to memory", e);
        }
        return text.toString();
    }
}
