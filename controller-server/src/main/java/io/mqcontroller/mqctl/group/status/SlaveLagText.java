package io.mqcontroller.mqctl.group.status;

import io.mqcontroller.mqctl.report.Cell;
import io.mqcontroller.mqctl.report.Cell.Tone;
import io.mqcontroller.mqctl.report.Table;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.LagSource;
import io.mqcontroller.proto.controller.ReplicaStatus;
import io.mqcontroller.proto.controller.SlaveLag;
import io.mqcontroller.shared.text.Plural;

/** Renders how far slaves are behind their master. */
public final class SlaveLagText {
    private SlaveLagText() {}

    static Cell cell(GroupStatus group, ReplicaStatus replica) {
        SlaveLag lag = replica.getLag();
        if (replica.getBrokerId() == group.getMaster()) {
            return Cell.of(Table.NOTHING);
        } else if (lag.getAheadBytes() > 0) {
            String shown = "diverged: " + Cell.bytes(lag.getAheadBytes()).shown() + " more than its master";
            return new Cell(shown, Table.NOTHING, Tone.BAD);
        }
        boolean cut = lag.getSource() == LagSource.NOT_CONNECTED;
        return new Cell(
                lag.hasBytes() ? amount(lag) + (cut ? ", not connected" : "") : cut ? "not connected" : Table.NOTHING,
                lag.hasBytes() ? Long.toString(lag.getBytes()) : Table.NOTHING,
                cut ? Tone.BAD : Tone.NONE);
    }

    private static String amount(SlaveLag lag) {
        String messages = lag.getMessages() > 0 ? Plural.count(lag.getMessages(), "message") + ", " : "";
        String bytes = Cell.bytes(lag.getBytes()).shown();
        if (lag.getSource() == LagSource.CONNECTED) {
            return messages + bytes + ", " + Cell.duration(lag.getMs()).shown();
        }
        return "about " + messages + bytes
                + (lag.getMs() > 0 ? ", " + Cell.duration(lag.getMs()).shown() : "");
    }
}
