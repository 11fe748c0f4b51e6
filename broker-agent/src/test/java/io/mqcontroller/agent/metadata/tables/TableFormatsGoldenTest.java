package io.mqcontroller.agent.metadata.tables;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.compatibility.FormatFacts;
import io.mqcontroller.agent.metadata.offsets.ChangesReply;
import io.mqcontroller.agent.metadata.offsets.ChangesRequest;
import io.mqcontroller.agent.metadata.offsets.OffsetChanges;
import io.mqcontroller.agent.metadata.offsets.Revision;
import io.mqcontroller.proto.controller.TableChangesReply;
import io.mqcontroller.proto.controller.TableChangesRequest;
import io.mqcontroller.raft.compatibility.ReleasedFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the messages and journals by which broker metadata is replicated. */
@NullMarked
class TableFormatsGoldenTest {
    private static final TableEntry ENTRY = new TableEntry("key", "value", 11);
    private static final TableEntry DELETION = new TableEntry("gone", null, 12);

    private final FormatFacts facts = new FormatFacts();

    @Test
    void entriesKeepTheirEncoding() throws IOException {
        EntryProtocol.Request request = new EntryProtocol.Request(
                "topics",
                1,
                List.of("topics", "users"),
                new Revision(2, 3),
                List.of(4L, 5L),
                List.of(ENTRY, DELETION),
                true);
        EntryProtocol.Page page =
                new EntryProtocol.Page(new Revision(2, 3), List.of(4, 5), List.of(ENTRY, DELETION), true, false);

        assertEquals(request, EntryProtocol.Request.parse(facts.addPrefix("request", request.toBytes(), 114)));
        assertEquals(page, EntryProtocol.Page.parse(facts.addPrefix("page", page.toBytes(), 72)));
        // Master and slave compare these, so both must compute them alike.
        TableLedger ledger = new TableLedger();
        List.of(ENTRY, DELETION).forEach(ledger::put);
        List<Long> digests = ledger.digests();
        facts.add("buckets", digests.size());
        IntStream.range(0, digests.size())
                .filter(bucket -> digests.get(bucket) != 0)
                .forEach(bucket -> facts.add("digest of bucket " + bucket, digests.get(bucket)));
        facts.add("first stamp of epoch 3", TableEntry.firstStampOf(3));
        facts.assertCompatible("table-entries");
    }

    @Test
    void offsetChangesKeepTheirFields() throws IOException {
        ChangesRequest request = new ChangesRequest("the-cluster", "the-group", 1, new Revision(2, 3), 4, 5);
        Map<String, Map<Integer, Long>> changed =
                Map.of("T@committed", Map.of(6, 7L), "reset T@rewound", Map.of(8, 9L));
        ChangesReply reply = new ChangesReply(new OffsetChanges.Page(new Revision(2, 3), changed, true), 4);

        assertEquals(request, ChangesRequest.parse(request.toBytes()));
        assertEquals(reply, ChangesReply.parse(reply.toBytes()));
        facts.addMessage("request", TableChangesRequest.parseFrom(request.toBytes()));
        facts.addMessage("reply", TableChangesReply.parseFrom(reply.toBytes()));
        facts.assertCompatible("offset-changes");
    }

    @Test
    void theJournalKeepsItsBytes(@TempDir Path directory) throws IOException {
        Journal.Line changed = new Journal.Line(ENTRY, TableEntry.hash("value"), true);
        Journal.Line deleted = new Journal.Line(DELETION, 0, false);
        TableJournal journal = new TableJournal(directory.resolve("topics.journal"));
        journal.rewrite(List.of(changed));
        journal.append(List.of(deleted));

        assertEquals(Map.of("key", changed, "gone", deleted), journal.read());
        facts.addFiles("written", directory);
        facts.assertStored("table-journal");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.4.0", "0.5.0", "0.6.0", "0.7.0"})
    void releasedJournalsAreRead(String release, @TempDir Path directory) throws IOException {
        new ReleasedFiles(release).unpackBrokers(directory, "b1/config/");
        assertTrue(new TableJournal(directory.resolve("b1/config/topics.journal"))
                .read()
                .containsKey("T1"));
        assertTrue(new TableJournal(directory.resolve("b1/config/subscriptionGroup.journal"))
                .read()
                .containsKey("reader"));
    }
}
