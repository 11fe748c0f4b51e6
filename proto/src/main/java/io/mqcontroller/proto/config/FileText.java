package io.mqcontroller.proto.config;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Decoder for the bytes of a configuration file, whose encoding nothing names. */
final class FileText {
    private static final String LINE_ENDS = "\r\n|\r|\n";

    private static final int UTF_8_MARK_LENGTH = 3;

    private FileText() {}

    /**
     * The lines of the file; those of remarks are empty.
     *
     * @throws IllegalArgumentException that says what is wrong with the file, and what would be right
     */
    static List<String> lines(byte[] bytes) {
        Charset marked = markedAs(bytes);
        if (marked != null) {
            return withoutRemarks(new String(bytes, marked).replace("\uFEFF", ""));
        }
        try {
            return withoutRemarks(StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString());
        } catch (CharacterCodingException notUtf8) {
            return asciiOnly(withoutRemarks(new String(bytes, StandardCharsets.ISO_8859_1)));
        }
    }

    /** The same lines with the given encoding for a file that is not UTF-16. */
    static List<String> lines(byte[] bytes, Charset eightBit) {
        Charset marked = markedAs(bytes);
        if (marked != null && marked != StandardCharsets.UTF_8) {
            return lines(bytes);
        }
        int from = marked == null ? 0 : UTF_8_MARK_LENGTH;
        return withoutRemarks(new String(bytes, from, bytes.length - from, eightBit));
    }

    /** A charset in which the file can be decoded and encoded again without a change. */
    static Charset losslessCharset(byte[] bytes) {
        Charset marked = markedAs(bytes);
        return marked == null || marked == StandardCharsets.UTF_8 ? StandardCharsets.ISO_8859_1 : marked;
    }

    /** The mark at the beginning of a text that was decoded with {@link #losslessCharset}, or "". */
    static String byteOrderMark(String text) {
        return Stream.of("\uFEFF", "\u00EF\u00BB\u00BF")
                .filter(text::startsWith)
                .findFirst()
                .orElse("");
    }

    /** By the byte-order mark, or by the zeros that UTF-16 has beside each ASCII letter; null: neither is there. */
    private static Charset markedAs(byte[] bytes) {
        int first = bytes.length > 0 ? bytes[0] & 0xFF : -1;
        int second = bytes.length > 1 ? bytes[1] & 0xFF : -1;
        if (first == 0xFE && second == 0xFF || first == 0 && second > 0) {
            return StandardCharsets.UTF_16BE;
        } else if (first == 0xFF && second == 0xFE || first > 0 && second == 0) {
            return StandardCharsets.UTF_16LE;
        } else if (first == 0xEF && second == 0xBB && bytes.length > 2 && (bytes[2] & 0xFF) == 0xBF) {
            return StandardCharsets.UTF_8;
        }
        return null;
    }

    /** Remarks may be in any encoding. A key or value is not guessed: the same bytes are other letters in another one. */
    private static List<String> asciiOnly(List<String> lines) {
        for (int i = 0; i < lines.size(); i++) {
            if (lines.get(i).chars().anyMatch(letter -> letter > 0x7F)) {
                throw new IllegalArgumentException(
                        "line " + (i + 1) + " has letters that are not UTF-8; save the file as UTF-8");
            }
        }
        return lines;
    }

    private static List<String> withoutRemarks(String text) {
        List<String> lines = new ArrayList<>();
        int openedAt = 0;
        for (String line : text.split(LINE_ENDS, -1)) {
            String rest = line.strip();
            if (openedAt == 0 && rest.startsWith("<!--")) {
                openedAt = lines.size() + 1;
                rest = rest.substring(4);
            }
            if (openedAt > 0) {
                int end = rest.indexOf("-->");
                rest = end < 0 ? "" : rest.substring(end + 3).strip();
                openedAt = end < 0 ? openedAt : 0;
                lines.add(rest);
            } else {
                lines.add(rest.startsWith("#") || rest.startsWith("!") ? "" : withoutLastRemark(line));
            }
        }
        if (openedAt > 0) {
            throw new IllegalArgumentException(
                    "line " + openedAt + " begins a comment with <!-- that does not end; close it with -->");
        }
        return lines;
    }

    /** A value has no blank before a #: what follows is a remark, as {@code mqcontroller -p} writes it. */
    private static String withoutLastRemark(String line) {
        for (int i = 1; i < line.length(); i++) {
            if (line.charAt(i) == '#' && Character.isWhitespace(line.charAt(i - 1))) {
                return line.substring(0, i).stripTrailing();
            }
        }
        return line;
    }
}
