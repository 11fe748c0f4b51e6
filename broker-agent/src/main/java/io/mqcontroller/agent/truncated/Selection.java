package io.mqcontroller.agent.truncated;

import io.mqcontroller.agent.log.LogRecord;
import io.mqcontroller.agent.log.MessageKind;
import io.mqcontroller.proto.controller.TruncationRequest;
import io.mqcontroller.proto.controller.TruncationResponse;
import java.io.IOException;
import java.util.Set;

/** Reads the messages of a saved tail that one request selects, and bounds the work of that request. */
final class Selection {
    private static final long MAX_SCANNED_BYTES = 64 << 20;

    private final TailReader reader;
    private final Set<String> topics;
    private final long limit;
    private long selected;
    private long scannedBytes;
    private long position;
    private boolean complete;

    Selection(SavedTail tail, TruncationRequest request) throws IOException {
        reader = tail.read(request.getPosition());
        topics = Set.copyOf(request.getTopicsList());
        limit = request.getLimit() > 0 ? request.getLimit() : Long.MAX_VALUE;
        position = request.getPosition();
    }

    /** Null when this request has no more. */
    LogRecord next() throws IOException {
        while (scannedBytes < MAX_SCANNED_BYTES) {
            LogRecord record = reader.next();
            if (record == null) {
                complete = true;
                return null;
            }
            boolean wanted =
                    record.kind() != MessageKind.INTERNAL && (topics.isEmpty() || topics.contains(record.topic()));
            if (wanted && selected == limit) {
                scannedBytes = MAX_SCANNED_BYTES;
                return null;
            }
            position = record.end();
            scannedBytes += record.size();
            if (wanted) {
                selected++;
                return record;
            }
        }
        return null;
    }

    /** Tells the client to continue after the last message that {@link #next} returned. */
    void writePositionTo(TruncationResponse.Builder response) {
        response.setNextPosition(position).setComplete(complete);
    }
}
