package io.mqcontroller.agent.store;

import io.mqcontroller.shared.broker.StoreFiles;
import io.mqcontroller.shared.files.FileSync;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserDefinedFileAttributeView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/**
 * Labels each {@link Part} of a store with the store's random id, and lists the required parts in a file of the root. Neither names a
 * path or an offset, so they stay true whichever broker uses the store, and wherever it is moved.
 *
 * <p>A label is an extended attribute, because RocketMQ fails on an unknown file in several of its directories. The list carries a label
 * too, and is void without it: a copy that has dropped that label has dropped the others.
 *
 * @param required a name for each part that the last start has labelled, and that must be present
 */
@NullMarked
record StoreLabels(String storeId, List<String> required) {
    /** With this prefix, a rebuild by an earlier release sets the file aside too. */
    private static final String FILE = "checkpoint-parts";

    private static final String ATTRIBUTE = "mqcontroller.";
    private static final int FORMAT = 1;

    static Path fileOf(StoreFiles store) {
        return store.root().resolve(FILE);
    }

    /** Empty if the list is missing, corrupt or void. */
    static Optional<StoreLabels> read(StoreFiles store) throws IOException {
        List<DataInputStream> blocks = CheckedBlocks.read(fileOf(store), FORMAT);
        Optional<String> storeId = labelOf(fileOf(store), FILE);
        if (blocks.isEmpty() || storeId.isEmpty()) {
            return Optional.empty();
        }
        List<String> required = new ArrayList<>();
        while (blocks.get(0).available() > 0) {
            required.add(blocks.get(0).readUTF());
        }
        return Optional.of(new StoreLabels(storeId.get(), required));
    }

    boolean owns(Part part) {
        return labelOf(part.directory(), part.name()).filter(storeId::equals).isPresent();
    }

    boolean isForeign(Part part) {
        return labelOf(part.directory(), part.name()).isPresent() && !owns(part);
    }

    /** Writes only what has changed, and returns the paths that accept no label. */
    static List<Path> write(StoreFiles store) throws IOException {
        Optional<StoreLabels> previous = read(store);
        String storeId = previous.map(StoreLabels::storeId)
                .orElseGet(() -> UUID.randomUUID().toString());
        create(store.consumeQueues());
        List<String> required = new ArrayList<>();
        List<Path> unlabelled = new ArrayList<>();
        for (Part part : Part.allOf(store)) {
            if (!label(part.directory(), part.name(), storeId)) {
                unlabelled.add(part.directory());
            } else if (part.isRequired()) {
                required.add(part.name());
            }
        }
        // The list comes last, so that it requires no label that a crash has prevented.
        if (!previous.equals(Optional.of(new StoreLabels(storeId, required)))) {
            Path draft = Files.write(FileSync.draftOf(fileOf(store)), CheckedBlocks.encode(FORMAT, out -> {
                for (String name : required) {
                    out.writeUTF(name);
                }
            }));
            if (!label(draft, FILE, storeId)) {
                unlabelled = List.of(store.root());
            }
            FileSync.publish(draft, fileOf(store));
        }
        return unlabelled;
    }

    /** Returns whether the path durably has the label. */
    private static boolean label(Path path, String name, String storeId) throws IOException {
        Optional<String> old = labelOf(path, name);
        if (old.equals(Optional.of(storeId))) {
            return true;
        }
        try {
            create(path);
            attributesOf(path).write(ATTRIBUTE + name, StandardCharsets.US_ASCII.encode(storeId));
            FileSync.sync(path);
            return true;
        } catch (IOException e) {
            // A label that stays would make the part foreign at the next start.
            if (old.isPresent()) {
                throw e;
            }
            return false;
        }
    }

    private static void create(Path directory) throws IOException {
        Path parent = directory.toAbsolutePath().getParent();
        if (parent != null && !Files.exists(directory)) {
            create(parent);
            Files.createDirectories(directory);
            FileSync.sync(parent);
        }
    }

    private static Optional<String> labelOf(Path path, String name) {
        try {
            UserDefinedFileAttributeView attributes = attributesOf(path);
            ByteBuffer value = ByteBuffer.allocate(attributes.size(ATTRIBUTE + name));
            attributes.read(ATTRIBUTE + name, value);
            return Optional.of(StandardCharsets.US_ASCII.decode(value.flip()).toString());
        } catch (IOException absentOrUnsupported) {
            return Optional.empty();
        }
    }

    private static UserDefinedFileAttributeView attributesOf(Path path) throws IOException {
        return Optional.ofNullable(Files.getFileAttributeView(path, UserDefinedFileAttributeView.class))
                .orElseThrow(() -> new IOException(path + " has no extended attributes"));
    }
}
