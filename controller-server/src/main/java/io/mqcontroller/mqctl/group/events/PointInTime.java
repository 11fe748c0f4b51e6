package io.mqcontroller.mqctl.group.events;

import io.mqcontroller.mqctl.client.Session;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.ExitCode;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZonedDateTime;
import java.time.format.DateTimeParseException;

/** Reads a time in the past as operators write it. */
final class PointInTime {
    private PointInTime() {}

    /**
     * In ms since 1970.
     *
     * @param text how long ago (10m), a time of day of the last 24 hours (01:15), a local time (2026-11-21T01:15), or one with
     *     its zone
     */
    static long parse(String text, ZonedDateTime now) throws CallException {
        try {
            if (text.matches("[0-9]+(ms|s|m|h|d)")) {
                return now.minus(new Session.TimeConverter().convert(text))
                        .toInstant()
                        .toEpochMilli();
            } else if (text.matches("[0-9]{1,2}:[0-9]{2}(:[0-9]{2})?")) {
                ZonedDateTime today = now.with(LocalTime.parse(text.indexOf(':') == 1 ? "0" + text : text));
                return (today.isAfter(now) ? today.minusDays(1) : today)
                        .toInstant()
                        .toEpochMilli();
            } else if (text.matches(".*(Z|[+-][0-9]{2}:?[0-9]{2})")) {
                return Instant.parse(text).toEpochMilli();
            }
            return LocalDateTime.parse(text.replace(' ', 'T'))
                    .atZone(now.getZone())
                    .toInstant()
                    .toEpochMilli();
        } catch (DateTimeParseException e) {
            throw new CallException(
                    ExitCode.USAGE,
                    "invalid time \"" + text + "\"; expected a value such as 10m, 2h, 01:15 or 2026-11-21T01:15");
        }
    }
}
