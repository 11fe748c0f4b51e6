package io.mqcontroller.wire.tls;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One block of a PEM file. Whatever stands between blocks is a remark, such as the text that {@code openssl} writes.
 * Bouncy Castle's reader is no substitute: it silently skips blocks that are indented, follow a byte-order mark, or share a line.
 *
 * @param kind as in {@code -----BEGIN kind-----}
 * @param headers lines before the content, as old encrypted keys have them
 */
record PemBlock(String kind, String headers, byte[] content) {
    private static final Pattern BLOCK = Pattern.compile(
            "-----BEGIN ([A-Z0-9 ]+)-----\\s*((?:[A-Za-z-]+: .*\\n)*)([A-Za-z0-9+/=\\s]*)-----END \\1-----");

    /** The longest file that is read: hundreds of certificates. */
    private static final long MAX_FILE_BYTES = 1 << 20;

    /** @throws IOException if the file can't be read, or has no readable block; the message names it */
    static List<PemBlock> read(Path file) throws IOException {
        if (!Files.isReadable(file)) {
            throw new IOException(file + (Files.exists(file) ? " cannot be read by this user" : " does not exist"));
        }
        if (Files.size(file) > MAX_FILE_BYTES) {
            throw new IOException(file + " is too large for a PEM file");
        }
        List<PemBlock> blocks = new ArrayList<>();
        Matcher found = BLOCK.matcher(text(Files.readAllBytes(file)));
        while (found.find()) {
            try {
                byte[] content = Base64.getMimeDecoder().decode(found.group(3));
                blocks.add(new PemBlock(found.group(1), found.group(2), content));
            } catch (IllegalArgumentException e) {
                throw new IOException(file + ": the " + found.group(1) + " is corrupt: " + e.getMessage(), e);
            }
        }
        if (blocks.isEmpty()) {
            throw new IOException(file + " has no -----BEGIN …----- line; it must be a PEM file");
        }
        return blocks;
    }

    /** Windows saves text files in UTF-16 too. */
    private static String text(byte[] bytes) {
        boolean utf16 = bytes.length > 1 && (bytes[0] == (byte) 0xff || bytes[0] == (byte) 0xfe);
        return new String(bytes, utf16 ? StandardCharsets.UTF_16 : StandardCharsets.ISO_8859_1).replace("\r\n", "\n");
    }

    /** Writes a block as other programs do. */
    static String write(String kind, byte[] content) {
        return "-----BEGIN " + kind + "-----\n"
                + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content) + "\n-----END " + kind
                + "-----\n";
    }
}
