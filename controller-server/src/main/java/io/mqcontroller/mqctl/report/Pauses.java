package io.mqcontroller.mqctl.report;

import io.mqcontroller.mqctl.report.Cell.Tone;
import io.mqcontroller.proto.controller.ElectionPause;
import java.util.Map;

/** Renders a pause of automatic elections. */
public final class Pauses {
    private Pauses() {}

    public static Cell line(ElectionPause pause) {
        return Cell.of(
                "Automatic elections " + (pause.getAllGroups() ? "of all groups " : "") + "are paused until "
                        + Problems.since(pause.getUntilWallMs())
                        + (pause.getBy().isEmpty() ? "" : " by " + pause.getBy())
                        + (pause.getReason().isEmpty()
                                ? ""
                                : ": " + Cell.text(pause.getReason()).shown()),
                Tone.WARNING);
    }

    public static Map<String, Object> fields(ElectionPause pause) {
        return Report.object(
                "allGroups",
                pause.getAllGroups(),
                "since",
                Problems.time(pause.getSinceWallMs()),
                "until",
                Problems.time(pause.getUntilWallMs()),
                "by",
                pause.getBy(),
                "reason",
                pause.getReason());
    }
}
