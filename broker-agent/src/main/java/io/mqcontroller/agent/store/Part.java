package io.mqcontroller.agent.store;

import io.mqcontroller.shared.broker.BrokerState;
import io.mqcontroller.shared.broker.StoreFiles;
import io.mqcontroller.shared.files.Mounts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Describes a directory or file of a store that can lie on another volume than the store's root.
 *
 * @param name the same wherever the store lies; all directories of the commit log share one
 */
@NullMarked
record Part(Kind kind, String name, Path path) {
    static final String LOG_NAME = "commitlog";

    enum Kind {
        LOG,
        /** A file that a key places outside the root. */
        FILE,
        METADATA,
        /** Another directory of the root. A broker restores or recreates it if it is deleted. */
        OTHER
    }

    static List<Part> allOf(StoreFiles store) {
        List<Part> parts = new ArrayList<>();
        store.commitLogs().stream().distinct().forEach(log -> parts.add(new Part(Kind.LOG, LOG_NAME, log)));
        for (Path file : List.of(store.identity(), store.epochs())) {
            Part part = new Part(Kind.FILE, file.getFileName().toString(), file);
            if (!part.directory().equals(store.root().toAbsolutePath().normalize())) {
                parts.add(part);
            }
        }
        parts.add(new Part(Kind.METADATA, "config", store.config()));
        for (BrokerState item : BrokerState.values()) {
            for (String name : item.paths()) {
                Path path = store.root().resolve(name);
                if (item != BrokerState.COMMIT_LOG && (Files.isDirectory(path) || isDangling(path))) {
                    parts.add(new Part(Kind.OTHER, name, path));
                }
            }
        }
        return parts;
    }

    static boolean isDangling(Path path) {
        return Files.isSymbolicLink(path) && !Files.exists(path);
    }

    /** Carries the label. A file would lose it whenever it is replaced. */
    Path directory() {
        return kind == Kind.FILE
                ? Objects.requireNonNull(path.toAbsolutePath().normalize().getParent())
                : path;
    }

    /** Whether its absence means that a volume is absent. */
    boolean isRequired() throws IOException {
        return kind != Kind.OTHER || Files.isSymbolicLink(path) || Mounts.isMountPoint(path);
    }

    boolean hasData() throws IOException {
        if (kind == Kind.FILE) {
            return Files.exists(path) || Files.exists(StoreRepair.backupOf(path));
        } else if (!Files.isDirectory(path)) {
            return false;
        }
        try (Stream<Path> entries = Files.list(path)) {
            return entries.anyMatch(kind == Kind.LOG ? StoreFiles::isSegment : StoreFiles::isData);
        }
    }
}
