package io.mqcontroller.agent.truncated.resend;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.agent.compatibility.FormatFacts;
import io.mqcontroller.agent.log.LogRecord;
import io.mqcontroller.agent.truncated.ResendTarget.Outcome;
import io.mqcontroller.agent.truncated.ResendTarget.Receipt;
import io.mqcontroller.agent.truncated.TailBuilder;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Checks the messages by which a replica resends truncated messages to its master. */
@NullMarked
class ResendProtocolGoldenTest {
    @Test
    void messagesKeepTheirEncoding() throws IOException {
        FormatFacts facts = new FormatFacts();
        LogRecord record = new TailBuilder(1_000_000).add("T", "body", "KEYS=key");
        byte[] batch = ResendProtocol.encode(new ResendProtocol.Batch(11, List.of(record)));
        facts.addBytes("batch", batch);
        assertEquals(11, ResendProtocol.decodeBatch(batch).masterOffset());
        assertEquals(
                record.bytes(),
                ResendProtocol.decodeBatch(batch).records().get(0).bytes());

        for (Outcome outcome : Outcome.values()) {
            Receipt receipt = new Receipt(12, List.of(outcome), "why");
            facts.addBytes("receipt " + outcome, ResendProtocol.encode(receipt));
            assertEquals(receipt, ResendProtocol.decodeReceipt(ResendProtocol.encode(receipt), 1));
        }
        facts.assertCompatible("resend-messages");
    }
}
