package io.mqcontroller.shared.config;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;
import org.jspecify.annotations.NullMarked;

/**
 * Decodes a file that people edit. A byte-order mark names its encoding, and a file without one is UTF-8.
 *
 * @param mark the byte-order mark as {@code charset} decodes it, or ""
 * @param text the rest of the file. Bytes that are invalid in {@code charset} become U+FFFD, so that a comment can have any encoding
 */
@NullMarked
public record FileText(String mark, String text, Charset charset) {
    /**
     * Reads the text of a file of at most {@link ConfigFile#MAX_BYTES}.
     *
     * @throws IOException also if the file is too large or is not text; the message then names the file and the remedy
     */
    public static String read(Path file) throws IOException {
        try {
            return of(ConfigFile.bytesOf(file)).text();
        } catch (IllegalArgumentException e) {
            throw new IOException(file + ": " + e.getMessage(), e);
        }
    }

    /** @throws IllegalArgumentException if the bytes are not text; the message names the line and the remedy */
    public static FileText of(byte[] bytes) {
        return decode(bytes, StandardCharsets.UTF_8).rejectNul();
    }

    /** Returns what can be read of a file that {@link #of} may reject: its text without the NUL bytes. */
    public static String salvage(byte[] bytes) {
        return decode(bytes, StandardCharsets.UTF_8).text().replace("\0", "");
    }

    /** Takes ISO-8859-1 in place of UTF-8, as RocketMQ does. No byte is invalid then, so {@link #withText} keeps all unchanged lines. */
    public static FileText ofLatin1(byte[] bytes) {
        return decode(bytes, StandardCharsets.ISO_8859_1).rejectNul();
    }

    /** Whether all bytes of this part of a text were valid. */
    public static boolean isValid(String part) {
        return part.indexOf('\uFFFD') < 0;
    }

    /** Encodes another text with this file's mark and charset. */
    public byte[] withText(String changed) {
        return (mark + changed).getBytes(charset);
    }

    @SuppressWarnings("deprecation") // mqnamesrv runs this with RocketMQ's Commons IO, which may predate the builder.
    private static FileText decode(byte[] bytes, Charset eightBit) {
        try (BOMInputStream in = new BOMInputStream(
                new ByteArrayInputStream(bytes), ByteOrderMark.UTF_8, ByteOrderMark.UTF_16LE, ByteOrderMark.UTF_16BE)) {
            ByteOrderMark mark = in.getBOM();
            Charset charset = mark == null || mark.equals(ByteOrderMark.UTF_8)
                    ? eightBit
                    : Charset.forName(mark.getCharsetName());
            String text = new String(in.readAllBytes(), charset);
            return new FileText(mark == null ? "" : new String(mark.getBytes(), charset), text, charset);
        } catch (IOException e) {
            throw new UncheckedIOException("reading from memory", e);
        }
    }

    /** Every key would be unknown and every default would apply, so a broker would start on a new, empty store. */
    private FileText rejectNul() {
        int nul = text.indexOf('\0');
        if (nul >= 0) {
            throw new IllegalArgumentException(
                    "line " + text.substring(0, nul + 1).lines().count()
                            + " has a NUL byte, so the file is in UTF-16 without a byte-order mark, or is not text; save it as UTF-8");
        }
        return this;
    }
}
