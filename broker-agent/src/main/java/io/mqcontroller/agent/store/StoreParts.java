package io.mqcontroller.agent.store;

import io.mqcontroller.agent.store.QueueSamples.Verdict;
import io.mqcontroller.shared.broker.StoreFiles;
import io.mqcontroller.shared.broker.StoreSetAside;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.NullMarked;

/**
 * Checks that the parts of a store are present and belong together. RocketMQ would adapt them to each other: it deletes all consume
 * queues if it finds no commit log, and serves whichever log it finds.
 *
 * <p>The {@link StoreLabels} identify volumes. The content is compared too, because a store of another release or a copy may have no
 * labels, and files can be replaced within a labelled directory.
 */
@NullMarked
public final class StoreParts {
    /** In RocketMQ's file {@code checkpoint}. */
    private static final int CONFIRM_OFFSET_POSITION = 32;

    /**
     * Names a part that is missing or foreign.
     *
     * @param evidence how that is known
     */
    public record Fault(Path path, boolean foreign, String evidence) {
        public String text() {
            return path + (foreign ? " belongs to another store: " : " is missing or incomplete: ") + evidence;
        }
    }

    private final StoreFiles store;
    private final List<Part> parts;
    private final List<Part> logParts;
    private final Optional<StoreLabels> labels;
    private final Segments log;
    private final QueueSamples queues;
    private final Path checkpoint;

    /** The parts that look like a mount point without its volume: they have neither data nor this store's label. */
    private final List<Part> blank = new ArrayList<>();

    private final Map<Path, Fault> faults = new LinkedHashMap<>();

    private StoreParts(StoreFiles store) throws IOException {
        this.store = store;
        parts = Part.allOf(store);
        logParts = parts.stream().filter(part -> part.kind() == Part.Kind.LOG).toList();
        labels = StoreLabels.read(store);
        log = Segments.in(store.commitLogs());
        queues = new QueueSamples(store);
        checkpoint = store.root().resolve("checkpoint");
        for (Part part : parts) {
            if (!isLabelled(part) && !part.hasData()) {
                blank.add(part);
            }
        }
    }

    /**
     * Only reads. Empty for a complete store, and for a new one.
     *
     * @param group {@code cluster#brokerName}, as configured
     */
    public static List<Fault> check(StoreFiles store, String group) throws IOException {
        StoreParts check = new StoreParts(store);
        check.checkLinks();
        check.checkGroup(group);
        // An operator who empties a store by hand may leave the list of its parts.
        if (check.labels.isPresent() && !check.isEmptied()) {
            check.checkLabels(check.labels.get());
        }
        // A rebuild may have moved any of the files, and the queues of DLedger mode point into another log.
        boolean comparable = new StoreSetAside(store).pending().isEmpty()
                && (store.dledgerLog().isEmpty() || Files.exists(store.identity()));
        if (comparable) {
            check.checkRoot();
            check.checkLogIsComplete();
            check.checkLogIsOwn();
        }
        return List.copyOf(check.faults.values());
    }

    /** Records that the parts of a checked, closed store belong together. Returns the paths that accept no label. */
    public static List<Path> label(StoreFiles store) throws IOException {
        return StoreLabels.write(store);
    }

    /**
     * Sets aside what is left of a closed store that has lost a part, and returns the directory. Safe to repeat after a crash.
     *
     * @throws IllegalArgumentException if nothing is lost, or if that would move another store's files
     */
    public static Path reset(StoreFiles store, String group, Instant now) throws IOException {
        requireResettable(store, group);
        if (!Files.isDirectory(store.root())) {
            Files.createDirectories(store.root());
        }
        StoreSetAside setAside = new StoreSetAside(store);
        setAside.request(setAside.plan(0, false, now), false);
        return setAside.complete().orElseThrow();
    }

    /** Throws as {@link #reset} would, and changes nothing. */
    public static void requireResettable(StoreFiles store, String group) throws IOException {
        List<Fault> faults = check(store, group);
        for (Fault fault : faults) {
            if (fault.foreign() || Part.isDangling(fault.path())) {
                throw new IllegalArgumentException(
                        fault.text() + "; put an empty volume in its place, and repeat the command");
            }
        }
        if (faults.isEmpty() && new StoreSetAside(store).pending().isEmpty()) {
            throw new IllegalArgumentException("the store " + store.root()
                    + " lacks no part, and was not changed; start the broker, or use mqctl group rebuild");
        }
    }

    private boolean isEmptied() throws IOException {
        return log.isEmpty() && !Files.exists(checkpoint) && !queues.haveMessages();
    }

    private void checkLinks() {
        List<Path> paths = new ArrayList<>(List.of(store.root()));
        parts.forEach(part -> paths.add(part.directory()));
        paths.stream()
                .filter(Part::isDangling)
                .forEach(link -> missing(link, "the target of this link does not exist"));
    }

    private void checkGroup(String group) throws IOException {
        byte[] bytes = Files.isRegularFile(store.identity()) ? Files.readAllBytes(store.identity()) : new byte[0];
        String identity = new String(bytes, StandardCharsets.UTF_8).strip();
        if (SmallFile.IDENTITY.isWhole(bytes) && !identity.startsWith(group + "#")) {
            foreign(store.identity(), "it names " + identity + ", but brokerClusterName and brokerName are " + group);
        }
    }

    private void checkLabels(StoreLabels own) throws IOException {
        List<String> present = parts.stream()
                .filter(part -> !blank.contains(part))
                .map(Part::name)
                .toList();
        for (Part part : parts) {
            if (!blank.contains(part)) {
                if (own.isForeign(part)) {
                    foreign(part.path(), "its label differs from that of " + store.root());
                }
            } else if (Collections.frequency(present, part.name())
                    < Collections.frequency(own.required(), part.name())) {
                missing(part.path(), "it has no data, and is not the volume that " + store.root() + " last used");
            }
        }
    }

    private void checkRoot() throws IOException {
        boolean hasMessages = log.hasMessages();
        boolean hasRoot = Files.exists(checkpoint)
                || Files.exists(store.config().resolve("topics.json"))
                || queues.haveMessages();
        if (!hasRoot && hasMessages) {
            missing(store.root(), "it has no checkpoint, topics or queues, but the commit log has messages");
        } else if (!hasRoot && Files.exists(store.epochs()) && !store.epochs().startsWith(store.root())) {
            missing(store.root(), "it has no checkpoint, topics or queues, but " + store.epochs() + " exists");
        }
        // An earlier release of the agent has run here, and has left files in each of these directories.
        if (hasMessages
                && Files.exists(store.root().resolve("queueCheckpoint"))
                && !Files.exists(StoreLabels.fileOf(store))) {
            for (Part part : blank) {
                if ((part.kind() == Part.Kind.FILE || part.kind() == Part.Kind.METADATA)
                        && StoreFiles.list(part.directory(), StoreFiles::isData).isEmpty()) {
                    missing(part.path(), "its directory is empty, but the store has messages");
                }
            }
        }
    }

    /** A log whose directories are all present may lack files: replication repairs a gap, and a power cut can lose the end. */
    private void checkLogIsComplete() throws IOException {
        List<Part> empty = new ArrayList<>();
        for (Part part : logParts) {
            if (!part.hasData()) {
                empty.add(part);
            }
        }
        boolean dropped = labels.isPresent()
                && logParts.size() < Collections.frequency(labels.get().required(), Part.LOG_NAME);
        // A truncation shortens the queues before the log, but the checkpoint after it.
        boolean mayLackEnd = Files.exists(store.abortMarker()) && !dropped && Collections.disjoint(empty, blank);
        OptionalLong lacking = dropped || !empty.isEmpty() ? log.firstGap() : OptionalLong.empty();
        if ((log.isEmpty() && queues.haveMessages()) || (confirmOffset() > log.end() && !mayLackEnd)) {
            lacking = OptionalLong.of(log.end());
        }
        if (lacking.isPresent()) {
            String evidence = log.isEmpty()
                    ? "the commit log has no files, but " + store.root() + " records messages"
                    : "no directory of the commit log has the file at offset " + lacking.getAsLong();
            (empty.isEmpty() ? logParts : empty).forEach(part -> missing(part.path(), evidence));
        }
    }

    private void checkLogIsOwn() throws IOException {
        boolean matches = false;
        for (Part part : logParts) {
            Segments files = Segments.in(List.of(part.path()));
            Verdict verdict = files.isEmpty() ? Verdict.UNKNOWN : queues.compareWith(files);
            matches |= verdict == Verdict.MATCH;
            if (verdict == Verdict.MISMATCH) {
                foreign(part.path(), "its messages are not those in " + store.consumeQueues());
            }
            for (Map.Entry<Long, Path> file : files.files().entrySet()) {
                Path twin = log.files().getOrDefault(file.getKey(), file.getValue());
                if (!twin.equals(file.getValue())
                        && files.hasMessageAt(file.getKey())
                        && log.hasMessageAt(file.getKey())) {
                    foreign(part.path(), "it has a file with the same name as " + twin);
                }
            }
        }
        long confirmed = confirmOffset();
        if (!matches && faults.isEmpty() && confirmed > 0 && (confirmed < log.begin() || confirmed > log.end())) {
            logParts.stream()
                    .filter(part -> !isLabelled(part) && !blank.contains(part))
                    .forEach(part ->
                            foreign(part.path(), "the commit log lacks the offset " + confirmed + " of " + checkpoint));
        }
    }

    /** 0 outside controller mode, where RocketMQ does not maintain it, and for a corrupt checkpoint. */
    private long confirmOffset() throws IOException {
        byte[] bytes = new byte[CONFIRM_OFFSET_POSITION + Long.BYTES];
        ByteBuffer fields = Segments.read(checkpoint, 0, bytes.length).get(bytes);
        boolean usable = Files.exists(store.epochs()) && SmallFile.CHECKPOINT.isWhole(bytes);
        return usable ? fields.getLong(CONFIRM_OFFSET_POSITION) : 0;
    }

    private boolean isLabelled(Part part) {
        return labels.isPresent() && labels.get().owns(part);
    }

    private void missing(Path path, String evidence) {
        faults.putIfAbsent(path, new Fault(path, false, evidence));
    }

    /** Overrules a finding of missing files, so that a reset leaves the part alone. */
    private void foreign(Path path, String evidence) {
        faults.put(path, new Fault(path, true, evidence));
    }
}
