package io.mqcontroller.controller.history;

import io.mqcontroller.controller.state.ElectionReason;
import io.mqcontroller.proto.controller.Event;
import io.mqcontroller.proto.controller.EventKind;
import io.mqcontroller.proto.controller.EventOrBuilder;

/** Lists the causes of events. Scripts may compare both the name and the text, so neither changes. */
public enum EventCause {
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
    LEADER_ELECTED("elected by the controllers"),
    /** The event's observation says what. */
    OBSERVED("observed by the leader");

    private final String text;

    EventCause(String text) {
        this.text = text;
    }

    static EventCause of(ElectionReason reason) {
        return switch (reason) {
            case FIRST -> FIRST;
            case MASTER_DEAD -> MASTER_DEAD;
            case MASTER_MISSING -> MASTER_MISSING;
            case MASTER_RESTARTED -> MASTER_RESTARTED;
            case MASTER_REMOVED -> MASTER_REMOVED;
            case MASTER_RESIGNED -> MASTER_RESIGNED;
            case MASTER_UNFIT -> MASTER_UNFIT;
            case OPERATOR -> OPERATOR;
        };
    }

    /** The cause in a few English words. */
    public String text() {
        return text;
    }

    /** Begins an event with this cause. */
    public Event.Builder event(EventKind kind) {
        return setOn(Event.newBuilder().setKind(kind));
    }

    Event.Builder setOn(Event.Builder event) {
        return event.setCauseCode(name()).setCause(text);
    }

    boolean isOf(EventOrBuilder event) {
        return name().equals(event.getCauseCode());
    }
}
