package io.mqcontroller.controller.history;

import io.mqcontroller.controller.state.ElectionReason;
import java.util.Objects;

/**
 * Identifies the cause of an event by a stable code, by which the console translates it.
 *
 * @param detail completes the code's text, for example with the ids of removed replicas; may be empty
 */
public record EventCause(Code code, String detail) {
    /** Kind of cause. Scripts may compare both the name and the text, so neither changes. */
    public enum Code {
        FIRST("first"),
        MASTER_DEAD("master dead"),
        MASTER_MISSING("master missing"),
        MASTER_RESTARTED("master restarted"),
        MASTER_LOST_ROLE("master lost its role"),
        MASTER_REMOVED("master removed"),
        MASTER_RESIGNED("master resigned"),
        MASTER_UNFIT("master unfit"),
        OPERATOR("operator"),
        SLAVE_CAUGHT_UP("slave caught up"),
        SLAVE_BEHIND("slave is behind"),
        SLAVE_DOWN("slave is down"),
        FAILOVER("failover"),
        RESENT("messages resent"),
        HARMLESS("nothing acknowledged"),
        PAUSE_EXPIRED("pause expired"),
        JOIN_REJECTED("a replica that should join is not alive, or has another log"),
        MEMBER_REMOVED("operator removed a replica"),
        REPLICAS_REMOVED("operator removed"),
        GROUP_REMOVED("operator removed it"),
        LEADER_ELECTED("elected by the controllers");

        private final String text;

        Code(String text) {
            this.text = text;
        }
    }

    public EventCause {
        Objects.requireNonNull(code, "code");
        Objects.requireNonNull(detail, "detail");
    }

    public static EventCause of(Code code) {
        return new EventCause(code, "");
    }

    public static EventCause of(ElectionReason reason) {
        return of(
                switch (reason) {
                    case FIRST -> Code.FIRST;
                    case MASTER_DEAD -> Code.MASTER_DEAD;
                    case MASTER_MISSING -> Code.MASTER_MISSING;
                    case MASTER_RESTARTED -> Code.MASTER_RESTARTED;
                    case MASTER_REMOVED -> Code.MASTER_REMOVED;
                    case MASTER_RESIGNED -> Code.MASTER_RESIGNED;
                    case MASTER_UNFIT -> Code.MASTER_UNFIT;
                    case OPERATOR -> Code.OPERATOR;
                });
    }

    /** The cause in a few English words. */
    public String text() {
        return detail.isEmpty() ? code.text : code.text + " " + detail;
    }
}
