package io.mqcontroller.jsonviews;

import io.mqcontroller.proto.metadata.RecordBatch;
import io.mqcontroller.raft.core.Bytes;
import io.mqcontroller.raft.core.Effect;
import io.mqcontroller.raft.core.Entry;
import io.mqcontroller.raft.core.EntryKind;
import io.mqcontroller.raft.core.HardState;
import io.mqcontroller.raft.core.LogPosition;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.raft.core.ProposalId;
import io.mqcontroller.raft.log.RocksLogStore;
import io.mqcontroller.raft.log.StoreOwner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** Writes the files and controller stores that the offline commands read. */
final class FixtureFiles {
    private static final Path GOLDEN = Path.of("src/test/resources/golden");
    private static final long TERM_OF_RECORDS = 2;

    private FixtureFiles() {}

    static void writeTo(Path directory, Path inputs, Placeholders placeholders) throws IOException {
        for (Map.Entry<String, String> file :
                Fixture.read(inputs.resolve("files.txt")).sections().entrySet()) {
            Path path = directory.resolve(file.getKey());
            Files.createDirectories(path.getParent());
            Files.writeString(path, placeholders.expand(file.getValue()) + "\n");
        }
        Files.copy(GOLDEN.resolve("certificates-0.3.0/n0.pem"), directory.resolve("certificate.pem"));
        String snapshot =
                Files.readString(GOLDEN.resolve("cluster-snapshot-v1.hex")).strip();
        Files.write(directory.resolve("old.snapshot"), HexFormat.of().parseHex(snapshot));
        Fixture records = Fixture.read(inputs.resolve("records.txt"));
        // The two logs diverge at entry 3, and n1 is recovering.
        writeStore(
                records,
                directory,
                "n0",
                new HardState(6, Optional.of(new NodeId("n2")), 4),
                "",
                "first",
                "second",
                "",
                "third");
        writeStore(records, directory, "n1", new HardState(6, Optional.empty(), 4, 1), "", "first", "", "second");
    }

    /** Each of the {@code batches} names a section of {@code records.txt}, or is empty for a leader's first entry. */
    private static void writeStore(Fixture records, Path directory, String id, HardState state, String... batches)
            throws IOException {
        List<Entry> entries = new ArrayList<>();
        long chain = Entry.CHAIN_START;
        for (String batch : batches) {
            Entry entry = Entry.create(
                    chain,
                    new LogPosition(TERM_OF_RECORDS, entries.size() + 1L),
                    batch.isEmpty() ? EntryKind.LEADER_START : EntryKind.COMMAND,
                    ProposalId.NONE,
                    batch.isEmpty()
                            ? Bytes.EMPTY
                            : Bytes.wrap(records.parse(batch, RecordBatch.newBuilder())
                                    .build()
                                    .toByteArray()));
            entries.add(entry);
            chain = entry.chain();
        }
        Path path = Files.createDirectories(directory.resolve(id)).resolve("raft");
        try (RocksLogStore store = RocksLogStore.open(path, new StoreOwner("stores", new NodeId(id)))) {
            store.write(List.of(new Effect.Persist(1, Optional.of(state), OptionalLong.empty(), entries)));
            store.knownStores().replaceMembers(Map.of(new NodeId("n2"), 0xabcdef12L));
        }
    }
}
