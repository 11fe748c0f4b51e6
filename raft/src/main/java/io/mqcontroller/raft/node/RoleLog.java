package io.mqcontroller.raft.node;

import static io.mqcontroller.shared.log.Quoted.quoted;

import io.mqcontroller.raft.core.Effect;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * Writes the log lines for changes of role. A member that finds no leader tries again every second, for as long as a
 * majority is gone: that is logged with ever longer pauses. Owned by the Raft thread.
 */
final class RoleLog {
    private final Logger log;
    private Optional<Effect.RoleChanged> last = Optional.empty();
    private int repeated;

    RoleLog(Logger log) {
        this.log = log;
    }

    /** Logs the change, or nothing if it repeats the previous one and its pause has not ended. */
    void onChange(Effect.RoleChanged change) {
        repeated = last.equals(Optional.of(change)) ? repeated + 1 : 0;
        last = Optional.of(change);
        if (Integer.bitCount(repeated) > 1) {
            return;
        }
        LoggingEventBuilder event = log.atInfo()
                .addKeyValue("role", change.role())
                .addKeyValue("term", change.term())
                .addKeyValue("leader", change.leader().map(Object::toString).orElse("none"))
                .addKeyValue("cause", quoted(change.cause()));
        (repeated == 0 ? event : event.addKeyValue("repeated", repeated)).log("event=role_changed");
    }
}
