package io.mqcontroller.controller.state;

import java.util.Arrays;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/** Names a group's condition for people, the worst first. Unlike {@link GroupProblem.State}, it also covers losses and pauses. */
@NullMarked
public enum GroupCondition {
    NONE("no master"),
    DEAD("master down"),
    REJECTS("no writes"),
    FAILING("sends fail"),
    STUCK("deliveries fail"),
    LOST("messages lost"),
    FRESH("not elected"),
    DAMAGED("log corrupt"),
    RISK("at risk"),
    PAUSED("failover paused"),
    SINGLE("one replica"),
    BEHIND("lagging"),
    DEGRADED("degraded"),
    UNKNOWN("unknown"),
    OK("ok");

    private final String word;
    private final String code = name().toLowerCase(Locale.ROOT);

    GroupCondition(String word) {
        this.word = word;
    }

    /** Returns {@link #UNKNOWN} for the empty code of an older leader, and for a code that only a newer one knows. */
    public static GroupCondition of(String code) {
        return Arrays.stream(values())
                .filter(condition -> condition.code.equals(code))
                .findFirst()
                .orElse(UNKNOWN);
    }

    /** The value of {@code GroupStatus.condition}. */
    public String code() {
        return code;
    }

    public String word() {
        return word;
    }
}
