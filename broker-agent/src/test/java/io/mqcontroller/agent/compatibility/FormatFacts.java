package io.mqcontroller.agent.compatibility;

import com.google.protobuf.Message;
import io.mqcontroller.raft.compatibility.GoldenFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/** Collects encoded messages and files as facts for a golden file. */
public final class FormatFacts {
    private final List<String> facts = new ArrayList<>();

    public void add(String name, Object value) {
        facts.add(name + " = " + value);
    }

    public void addBytes(String name, byte[] bytes) {
        add(name, HexFormat.of().formatHex(bytes));
    }

    /**
     * Adds a message to which a later release may append fields.
     *
     * @param length of the message in the recorded release
     * @return the message as that release sends it, for a test of the decoder
     */
    public byte[] addPrefix(String name, byte[] bytes, int length) {
        byte[] prefix = Arrays.copyOf(bytes, Math.min(length, bytes.length));
        addBytes(name, prefix);
        return prefix;
    }

    /** Adds the name and the bytes of every file below a directory. */
    public void addFiles(String name, Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                addBytes(name + ": " + directory.relativize(file), Files.readAllBytes(file));
            }
        }
    }

    /** Adds each field as a fact of its own, so that a new field passes. The golden file of the descriptors pins the encoding. */
    public void addMessage(String name, Message message) {
        facts.addAll(fields(name, message));
    }

    /** Adds only the fields that differ from another message. */
    public void addDifference(String name, Message message, Message base) {
        List<String> changed = fields(name, message);
        changed.removeAll(fields(name, base));
        facts.addAll(changed);
    }

    private static List<String> fields(String path, Object value) {
        List<String> lines = new ArrayList<>();
        if (value instanceof Message message) {
            lines.add(path + " is present");
            message.getAllFields()
                    .forEach((field, member) -> lines.addAll(fields(path + "." + field.getName(), member)));
        } else if (value instanceof List<?> list) {
            for (int i = 0; i < list.size(); i++) {
                lines.addAll(fields(path + "[" + i + "]", list.get(i)));
            }
        } else {
            lines.add(path + " = " + value);
        }
        return lines;
    }

    public void assertCompatible(String goldenFile) {
        GoldenFiles.assertCompatible(goldenFile, facts);
    }

    public void assertStored(String goldenFile) {
        GoldenFiles.assertStored(goldenFile, facts);
    }
}
