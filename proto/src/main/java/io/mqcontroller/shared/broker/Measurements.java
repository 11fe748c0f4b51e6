package io.mqcontroller.shared.broker;

import io.mqcontroller.proto.controller.OverdueAges;
import io.mqcontroller.proto.controller.SendCounts;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Interprets the measurements in an agent's status, in the same way for the agent and the controller. Pure. */
@NullMarked
public final class Measurements {
    private Measurements() {}

    /** A client's own errors are no failures. */
    public static long failed(SendCounts counts) {
        return counts.getLate() + counts.getRejected() + counts.getAbandoned();
    }

    /** The ages in milliseconds, by the names that users see. */
    public static Map<String, Long> byKind(OverdueAges ages) {
        Map<String, Long> kinds = new LinkedHashMap<>();
        kinds.put("timed", ages.getTimedMs());
        kinds.put("delayed", ages.getDelayedMs());
        kinds.put("popped", ages.getPoppedMs());
        kinds.put("transactional", ages.getTransactionalMs());
        return kinds;
    }

    /** The kind with the highest age, and that age. */
    public static Map.Entry<String, Long> mostOverdue(OverdueAges ages) {
        return Collections.max(byKind(ages).entrySet(), Map.Entry.comparingByValue());
    }
}
