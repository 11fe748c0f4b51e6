package io.mqcontroller.agent.truncated;

import io.mqcontroller.agent.log.LogRecord;
import io.mqcontroller.agent.log.MessageKind;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * Finds the messages that a later record of the same tail makes obsolete: half messages whose transaction was decided, and timed
 * messages that were recalled. It remembers the result for one tail, up to a limit. A half message beyond that is resent as a half
 * message, so its producer decides again.
 */
final class SupersededMessages {
    private static final int MAX_ENTRIES = 200_000;

    private Set<UUID> superseded = Set.of();
    private String scanned = "";

    boolean contains(SavedTail tail, LogRecord record) throws IOException {
        MessageKind kind = record.kind();
        if (kind != MessageKind.HALF && kind != MessageKind.TIMED) {
            return false;
        }
        if (!scanned.equals(tail.id())) {
            superseded = scan(tail.read(0));
            scanned = tail.id();
        }
        return superseded.contains(kind == MessageKind.HALF ? transactionOf(record) : timerOf(record, record.id()));
    }

    private static Set<UUID> scan(TailReader reader) throws IOException {
        Set<UUID> found = new HashSet<>();
        Map<String, UUID> halvesByQueueOffset = new HashMap<>();
        for (LogRecord record = reader.next();
                record != null && found.size() + halvesByQueueOffset.size() < MAX_ENTRIES;
                record = reader.next()) {
            if (record.isHalf()) {
                halvesByQueueOffset.put(Long.toString(record.queueOffset()), transactionOf(record));
            } else if (record.storedTopic().equals(LogRecord.OUTCOME_TOPIC)) {
                for (String queueOffset : LogRecord.text(record.body()).split(",", -1)) {
                    Optional.ofNullable(halvesByQueueOffset.remove(queueOffset)).ifPresent(found::add);
                }
            } else if (record.kind() == MessageKind.COMMITTED) {
                found.add(transactionOf(record));
            } else if (record.kind() == MessageKind.RECALL) {
                // Depending on the release and its settings, the key is "id" or "topic+id".
                String key = record.property("TIMER_DEL_UNIQKEY");
                found.add(timerOf(record, key.substring(key.indexOf('+') + 1)));
            }
        }
        return found;
    }

    private static UUID transactionOf(LogRecord record) {
        return digest("transaction", record.topic(), Long.toString(record.bornWallMs()), record.id());
    }

    private static UUID timerOf(LogRecord record, String id) {
        return digest("timer", record.topic(), record.property("TIMER_OUT_MS"), id);
    }

    /** Has a fixed size, unlike the ids that clients choose. */
    private static UUID digest(String... parts) {
        return UUID.nameUUIDFromBytes(String.join(" ", parts).getBytes(StandardCharsets.UTF_8));
    }
}
