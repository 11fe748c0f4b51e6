package io.mqcontroller.agent.truncated.resend;

import io.mqcontroller.agent.log.LogRecord;
import io.mqcontroller.agent.truncated.ResendTarget.Outcome;
import io.mqcontroller.agent.truncated.ResendTarget.Receipt;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Encodes the bodies of {@code RESEND_CHECK} and {@code RESEND_STORE}. A request is the master's offset, followed by commit log
 * records. A response is the end of the master's log, the reason for a rejection, and the name of each outcome.
 */
final class ResendProtocol {
    private static final int MAX_RECORDS = 1024;

    private ResendProtocol() {}

    record Batch(long masterOffset, List<LogRecord> records) {}

    static byte[] encode(Batch batch) {
        ByteBuffer out = ByteBuffer.allocate(
                Long.BYTES + batch.records().stream().mapToInt(LogRecord::size).sum());
        out.putLong(batch.masterOffset());
        batch.records().forEach(record -> out.put(record.bytes()));
        return out.array();
    }

    static byte[] encode(Receipt receipt) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        out.writeLong(receipt.logEnd());
        out.writeUTF(receipt.rejection());
        for (Outcome outcome : receipt.outcomes()) {
            out.writeUTF(outcome.name());
        }
        return bytes.toByteArray();
    }

    static Batch decodeBatch(byte[] body) throws IOException {
        if (body == null || body.length < Long.BYTES) {
            throw malformed();
        }
        ByteBuffer in = ByteBuffer.wrap(body);
        long masterOffset = in.getLong();
        List<LogRecord> records = new ArrayList<>();
        while (in.hasRemaining()) {
            int size = in.remaining() < Integer.BYTES ? 0 : in.getInt(in.position());
            if (size <= 0 || size > in.remaining() || records.size() == MAX_RECORDS) {
                throw malformed();
            }
            byte[] record = new byte[size];
            in.get(record);
            records.add(LogRecord.parse(record).orElseThrow(ResendProtocol::malformed));
        }
        return new Batch(masterOffset, records);
    }

    static Receipt decodeReceipt(byte[] body, int records) throws IOException {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(body == null ? new byte[0] : body));
        long logEnd = in.readLong();
        String rejection = in.readUTF();
        List<Outcome> outcomes = new ArrayList<>();
        try {
            while (outcomes.size() < records) {
                outcomes.add(Outcome.valueOf(in.readUTF()));
            }
        } catch (IllegalArgumentException e) {
            throw new IOException("the master reports an unknown outcome; upgrade this agent", e);
        }
        return new Receipt(logEnd, outcomes, rejection);
    }

    private static IOException malformed() {
        return new IOException("expected an offset and at most " + MAX_RECORDS + " intact commit log records");
    }
}
