package io.mqcontroller.controller.state;

import io.mqcontroller.proto.controller.Reason;
import java.util.Map;
import java.util.TreeMap;

/** Holds a reason in words, with its code and values for those who say it in another language. */
public record Explanation(Reason reason, String text) {
    public static final Explanation NONE = new Explanation(Reason.getDefaultInstance(), "");

    public static Explanation of(Why why, String text, Object... namesAndValues) {
        return new Explanation(
                Reason.newBuilder()
                        .setCode(why.name())
                        .putAllValues(values(namesAndValues))
                        .build(),
                text);
    }

    /** The variable parts of a text, from their names and values in turn. */
    public static Map<String, String> values(Object... namesAndValues) {
        Map<String, String> values = new TreeMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            values.put(namesAndValues[i].toString(), namesAndValues[i + 1].toString());
        }
        return values;
    }

    public boolean isEmpty() {
        return reason.getCode().isEmpty();
    }

    /** Reasons that pages show. Their names are codes that users rely on. */
    public enum Why {
        NOT_REGISTERED,
        SILENT,
        NEVER_HEARD,
        UNFIT,
        RESIGNED,
        LEARNER,
        NOT_IN_SET,
        LOG_LOST,
        DRAINED,

        NEVER_ELECTED,
        SET_EMPTY,
        SET_DEAD,
        SET_UNFIT,
        SET_LOST,
        ELECTION_WAITS,
        FIRST_ELECTION_WAITS,
        LEASE_RUNS,
        ELECTIONS_PAUSED,
        FLAPPING_BACKOFF,

        OTHER_MESSAGES,
        LOG_EMPTY,
        LOG_BEHIND,
        LOG_LONGER,
        LOG_NOT_COPIED,
        AGENT_SAYS
    }
}
