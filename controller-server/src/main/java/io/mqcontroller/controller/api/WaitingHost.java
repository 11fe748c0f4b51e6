package io.mqcontroller.controller.api;

import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.GroupKey;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * Describes a host whose broker waits for admission to a group.
 *
 * @param replica the id that its store has; empty if it applies for a new one
 */
@NullMarked
public record WaitingHost(GroupKey group, String host, Optional<BrokerId> replica, long sinceWallMs) {
    private static final Pattern PLAIN = Pattern.compile("\\w[\\w./%-]*");

    /** The command that admits the host. Anybody can name a group, and an operator pastes this into a shell. */
    public String command() {
        String name = group.toString();
        String word = PLAIN.matcher(name).matches() ? name : "-- '" + name.replace("'", "'\\''") + "'";
        return "mqctl group admit " + word + " " + host;
    }
}
