package io.mqcontroller.mqctl.report;

import io.mqcontroller.mqctl.report.Cell.Tone;
import io.mqcontroller.proto.controller.ElectionPause;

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
}
