package io.mqcontroller.agent.queues;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mqcontroller.agent.store.Deletion;
import io.mqcontroller.agent.store.Deletions;
import java.io.DataInput;
import java.io.EOFException;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Holds the bytes that agents of different releases exchange. */
class QueueProtocolTest {
    private static final QueueId QUEUE = new QueueId("t", 9);
    private static final String QUEUE_BYTES = "000174" + "00000009";

    private interface Reader {
        Object read(DataInput in) throws IOException;
    }

    @Test
    void statesKeepTheirBytes() throws IOException {
        QueueChanges.Cursor cursor = new QueueChanges.Cursor(5, 6);
        QueueProtocol.StatesRequest request = new QueueProtocol.StatesRequest(
                2, cursor, 4, true, new QueueProtocol.DeletionsRequest(7, Map.of(QUEUE, 8L)));
        assertBytes(
                longs(2, 5, 6, 4) + "01" + "01" + longs(7) + "00000001" + QUEUE_BYTES + longs(8),
                request,
                request::write,
                QueueProtocol.StatesRequest::read);

        Deletions.Page deletions = new Deletions.Page(7, true, 8, List.of(new Deletion(QUEUE.subject(), 9)));
        QueueProtocol.States response = new QueueProtocol.States(
                1,
                2,
                3,
                4,
                new QueueChanges.Page(cursor, true, Map.of(QUEUE, new QueueState(true, 7, 8, 9, 10))),
                Optional.of(deletions));
        assertBytes(
                longs(1, 2, 3, 4, 5, 6) + "01" + "00000001" + QUEUE_BYTES + "01" + longs(7, 8, 9, 10) + "01" + longs(7)
                        + "01" + longs(8) + "00000001" + QUEUE_BYTES + longs(9),
                response,
                response::write,
                QueueProtocol.States::read);
    }

    @Test
    void entriesKeepTheirBytes() throws IOException {
        QueueProtocol.EntriesRequest request = new QueueProtocol.EntriesRequest(QUEUE, 1);
        assertBytes(QUEUE_BYTES + longs(1), request, request::write, QueueProtocol.EntriesRequest::read);

        QueueProtocol.Entries response = new QueueProtocol.Entries(List.of(new QueueEntry(1, (short) 2, 3, 4, 5)));
        assertBytes(
                "00000001" + longs(1) + "0002" + longs(3) + "00000004" + longs(5),
                response,
                response::write,
                QueueProtocol.Entries::read);
    }

    private static void assertBytes(String hex, Object message, QueueProtocol.Part writer, Reader reader)
            throws IOException {
        assertEquals(hex, HexFormat.of().formatHex(QueueProtocol.encode(writer)));
        assertEquals(
                message,
                reader.read(QueueProtocol.decode(HexFormat.of().parseHex(hex + "ff"))),
                "with an appended field");
        assertThrows(
                EOFException.class,
                () -> reader.read(QueueProtocol.decode(HexFormat.of().parseHex(hex, 0, hex.length() - 2))));
    }

    private static String longs(long... values) {
        StringBuilder hex = new StringBuilder();
        for (long value : values) {
            hex.append(HexFormat.of().toHexDigits(value));
        }
        return hex.toString();
    }
}
