package io.mqcontroller.controller.replication;

import io.mqcontroller.controller.state.MetadataRecord;
import io.mqcontroller.proto.controller.Event;
import io.mqcontroller.proto.controller.Notes;
import io.mqcontroller.proto.controller.RecordNote;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/**
 * A batch of decisions, which is one entry of the log.
 *
 * @param decidedTerm term of the leader that decided
 * @param sequence from 1 on in each term, without a gap; 0 if it has only notes
 */
public record DecidedBatch(long decidedTerm, long sequence, List<MetadataRecord> records, Notes notes) {
    public DecidedBatch {
        records = List.copyOf(records);
    }

    /** A batch without notes. */
    public DecidedBatch(long decidedTerm, long sequence, List<MetadataRecord> records) {
        this(decidedTerm, sequence, records, Notes.getDefaultInstance());
    }

    /** The note of each record that has one. Two equal records may have different notes. */
    Map<MetadataRecord, Event> notesByRecord() {
        if (notes.getOfRecordsCount() == 0) {
            return Map.of();
        }
        IdentityHashMap<MetadataRecord, Event> byRecord = new IdentityHashMap<>();
        for (RecordNote note : notes.getOfRecordsList()) {
            // A faulty note must not stop every member, at each of its starts.
            int end = Math.min(records.size(), note.getFirst() + note.getCount());
            for (int position = Math.max(0, note.getFirst()); position < end; position++) {
                byRecord.merge(
                        records.get(position),
                        note.getFields(),
                        (earlier, later) -> earlier.toBuilder().mergeFrom(later).build());
            }
        }
        return Collections.unmodifiableMap(byRecord);
    }
}
