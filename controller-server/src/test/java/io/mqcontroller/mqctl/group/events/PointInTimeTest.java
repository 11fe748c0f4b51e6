package io.mqcontroller.mqctl.group.events;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mqcontroller.wire.client.CallException;
import java.time.Instant;
import java.time.ZonedDateTime;
import org.junit.jupiter.api.Test;

/** Tests the ways in which operators write a time in the past. */
class PointInTimeTest {
    private static final ZonedDateTime NOW = ZonedDateTime.parse("2026-11-21T03:00:00+01:00[Europe/Berlin]");

    private static String parsed(String text) throws CallException {
        return Instant.ofEpochMilli(PointInTime.parse(text, NOW)).toString();
    }

    @Test
    void whatOperatorsWriteIsUnderstood() throws CallException {
        assertEquals("2026-11-21T01:50:00Z", parsed("10m"));
        assertEquals("2026-11-19T02:00:00Z", parsed("2d"));
        assertEquals("2026-11-21T00:15:00Z", parsed("1:15"));
        assertEquals("2026-11-20T22:15:00Z", parsed("23:15"), "yesterday's");
        assertEquals("2026-11-20T23:30:00Z", parsed("2026-11-21T00:30"));
        assertEquals("2026-11-20T23:30:00Z", parsed("2026-11-20T23:30:00Z"));
        assertThrows(CallException.class, () -> parsed("tomorrow"));
        assertThrows(CallException.class, () -> parsed("25:00"));
    }
}
