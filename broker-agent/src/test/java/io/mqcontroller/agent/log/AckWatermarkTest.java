package io.mqcontroller.agent.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AckWatermarkTest {
    @TempDir
    Path store;

    @Test
    void withAllAckOnlyOlderAndConfirmedMessagesCount() throws IOException {
        AckWatermark watermark = new AckWatermark(store);
        watermark.update(true, 0, 100);
        watermark.update(true, 0, 500);
        assertEquals(100, new AckWatermark(store).offset());

        watermark.update(true, 300, 500);
        assertEquals(300, new AckWatermark(store).offset());

        watermark.onTruncation(200);
        watermark.update(true, 0, 900);
        assertEquals(200, new AckWatermark(store).offset());
    }

    @Test
    void aWeakerRuleWaitsUntilTheClaimIsWithdrawn() throws IOException {
        AckWatermark watermark = new AckWatermark(store);
        watermark.update(true, 0, 100);
        Path file = store.resolve("ackWatermark");
        Files.delete(file);
        Files.createDirectory(file);
        assertThrows(IOException.class, () -> watermark.update(false, 0, 100));
        assertTrue(watermark.claimsAllAck());

        Files.delete(file);
        watermark.update(false, 0, 100);
        watermark.onTruncation(50);
        assertFalse(watermark.claimsAllAck());
        assertEquals(Long.MAX_VALUE, watermark.offset());
    }

    @Test
    void aCorruptFileProvesNothing() throws IOException {
        Files.write(store.resolve("ackWatermark"), new byte[16]);
        assertEquals(Long.MAX_VALUE, new AckWatermark(store).offset());
    }
}
