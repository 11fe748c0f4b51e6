package io.mqcontroller.controller.config;

import io.mqcontroller.shared.files.FileSync;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * File with the configuration changes made at run time, beside the store, so that they outlive a restart. {@code
 * key=value} lines.
 */
record ChangesFile(Path path) {
    static ChangesFile in(Path store) {
        return new ChangesFile(store.resolve("changed-at-run-time.conf"));
    }

    String origin() {
        return "changed at run time, " + path;
    }

    /** The changed keys with their values; empty if nothing was ever changed. */
    SortedMap<String, String> read() throws IOException {
        SortedMap<String, String> changes = new TreeMap<>();
        try {
            for (String line : Files.readAllLines(path, StandardCharsets.UTF_8)) {
                int equals = line.indexOf('=');
                if (equals > 0 && !line.startsWith("#")) {
                    changes.put(line.substring(0, equals), line.substring(equals + 1));
                }
            }
        } catch (NoSuchFileException e) {
            return changes;
        } catch (AccessDeniedException e) {
            // Another user's "mqctl -c" needs no changes, and a controller cannot open a store that it cannot enter.
            if (Files.isExecutable(path.toAbsolutePath().getParent())) {
                throw e;
            }
        }
        return changes;
    }

    /** Replaces all changes, durably and all at once. Blocks for a sync. */
    void write(Map<String, String> changes) throws IOException {
        StringBuilder text =
                new StringBuilder("# Written by the daemon; overrides the configuration file and the environment.\n");
        new TreeMap<>(changes)
                .forEach((name, value) ->
                        text.append(name).append('=').append(value).append('\n'));
        FileSync.replace(path, text.toString().getBytes(StandardCharsets.UTF_8));
    }
}
