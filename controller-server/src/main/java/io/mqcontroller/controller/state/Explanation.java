package io.mqcontroller.controller.state;

import java.util.Collections;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A reason in words, with its code and values for those who say it in another language.
 *
 * @param why empty: there is no reason
 * @param values by name
 */
public record Explanation(Optional<Why> why, SortedMap<String, String> values, String text) {
    public static final Explanation NONE = new Explanation(Optional.empty(), new TreeMap<>(), "");

    public Explanation {
        Objects.requireNonNull(why, "why");
        Objects.requireNonNull(text, "text");
        values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
    }

    /** @param namesAndValues in turn */
    public static Explanation of(Why why, String text, Object... namesAndValues) {
        SortedMap<String, String> values = new TreeMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            values.put(namesAndValues[i].toString(), namesAndValues[i + 1].toString());
        }
        return new Explanation(Optional.of(why), values, text);
    }

    public boolean isEmpty() {
        return why.isEmpty();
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
