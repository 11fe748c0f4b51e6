package io.mqcontroller.agent.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DeletionsTest {
    private static final Deletion.Subject FIRST = new Deletion.Subject("t", 1);
    private static final Deletion.Subject SECOND = new Deletion.Subject("t", 2);
    private static final int MAX_RECORDS = 4;

    @TempDir
    Path store;

    private long logEnd = 100;

    private Deletions open() throws IOException {
        Deletions deletions = new Deletions(store, () -> logEnd, MAX_RECORDS);
        deletions.limitTo(logEnd);
        deletions.sync();
        return deletions;
    }

    @Test
    void formatOneIsRead() throws IOException {
        Files.write(
                store.resolve("deletions"),
                HexFormat.of()
                        .parseHex("00000024" + "0f9e3608" + "01" + "00000000000000010000000000000007" + "00000001"
                                + "00017400000001" + "0000000000000009"));

        assertEquals(new Deletions.Page(1, true, 7, List.of(new Deletion(FIRST, 9))), open().since(0, 10));
    }

    @Test
    void aLaterFormatIsRejected() throws IOException {
        Files.write(store.resolve("deletions"), CheckedBlocks.encode(2, out -> {}));

        assertTrue(
                assertThrows(IOException.class, this::open).getMessage().contains("start the release that wrote it"));
    }

    @Test
    void recordsSurviveATornFileAndAreNotAppendedToIt() throws IOException {
        open().record(FIRST);
        tear("deletions");
        Deletions reopened = open();
        assertEquals(100, reopened.position(FIRST));

        reopened.record(SECOND);
        tear("deletions.copy");

        assertEquals(100, open().position(SECOND));
    }

    private void tear(String name) throws IOException {
        byte[] content = Files.readAllBytes(store.resolve(name));
        content[content.length - 1] = 0;
        Files.write(store.resolve(name), content);
    }

    @Test
    void aTruncatedRecordDoesNotCoverTheNextMessages() throws IOException {
        Deletions deletions = open();
        deletions.record(FIRST);
        logEnd = 300;
        deletions.record(SECOND);

        deletions.limitTo(200);

        assertEquals(
                List.of(new Deletion(FIRST, 100), new Deletion(SECOND, 200)),
                open().since(0, 10).records());
    }

    @Test
    void theOldestRecordsMakeRoomAndAreNoLongerClaimedComplete() throws IOException {
        Deletions deletions = open();
        for (int number = 1; number <= 30; number++) {
            logEnd++;
            deletions.record(new Deletion.Subject("t", number));
        }
        deletions.sync();

        assertTrue(Files.size(store.resolve("deletions")) < 100);
        Deletions reopened = open();
        assertEquals(126, reopened.completeFrom());
        Deletions.Page first = reopened.since(0, MAX_RECORDS - 1);
        assertFalse(first.last());
        assertEquals(
                List.of(new Deletion(new Deletion.Subject("t", 30), 130)),
                reopened.since(first.cursor(), MAX_RECORDS).records());
    }
}
