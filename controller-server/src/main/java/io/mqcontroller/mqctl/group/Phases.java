package io.mqcontroller.mqctl.group;

import io.mqcontroller.mqctl.report.Problems;
import io.mqcontroller.proto.controller.GroupLifecycle;
import io.mqcontroller.wire.json.GroupJson;
import io.mqcontroller.wire.json.JsonView;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Renders where a group stands between its addition and its retirement. */
@NullMarked
public final class Phases {

    private static final JsonView<GroupLifecycle> JSON = JsonView.of(GroupLifecycle.getDefaultInstance())
            .group("group", GroupLifecycle::getGroup)
            .set("phase", GroupJson::phaseOf)
            .time("sinceWallMs", "since")
            .omit("by");

    private Phases() {}

    public static String line(GroupLifecycle lifecycle) {
        return Groups.name(lifecycle.getGroup()) + " " + text(lifecycle);
    }

    /** Without the group's name. */
    public static String text(GroupLifecycle lifecycle) {
        String phase = switch (lifecycle.getPhase()) {
            case GROUP_PHASE_ADDING -> "is being added, and its new topics are read-only";
            case GROUP_PHASE_RETIRING -> "is being retired, and its topics are read-only";
            default -> "is " + GroupJson.phaseOf(lifecycle);
        };
        return phase + " (since " + Problems.since(lifecycle.getSinceWallMs()) + ", by " + lifecycle.getBy() + ")";
    }

    public static Map<String, Object> fields(GroupLifecycle lifecycle) {
        return JSON.fields(lifecycle);
    }
}
