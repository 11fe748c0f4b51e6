package io.mqcontroller.mqctl.group;

import io.mqcontroller.mqctl.report.Cell;
import io.mqcontroller.mqctl.report.Cell.Tone;
import io.mqcontroller.mqctl.report.Table;
import io.mqcontroller.proto.config.Plural;
import io.mqcontroller.proto.controller.GroupDetails;
import io.mqcontroller.proto.controller.LagSource;
import io.mqcontroller.proto.controller.ReplicaDetails;
import io.mqcontroller.proto.controller.SlaveLag;
import java.util.Optional;

/** Renders how far slaves are behind their master. */
public final class SlaveLagText {
    private SlaveLagText() {}

    /** As the controllers say; of older ones, what can be told from their details. */
    static SlaveLag of(GroupDetails group, ReplicaDetails replica) {
        if (replica.hasLag()) {
            return replica.getLag();
        } else if (replica.getLagKnown()) {
            return SlaveLag.newBuilder()
                    .setBytes(replica.getLagBytes())
                    .setMs(replica.getLagMs())
                    .setSource(replica.getConnectedToMaster() ? LagSource.CONNECTED : LagSource.NOT_CONNECTED)
                    .build();
        }
        SlaveLag.Builder lag = SlaveLag.newBuilder().setSource(LagSource.HEARTBEATS);
        Optional<ReplicaDetails> master = GroupReports.masterOf(group);
        if (master.isPresent()
                && replica.getMaxOffset() >= 0
                && master.get().getMaxOffset() >= replica.getMaxOffset()) {
            lag.setBytes(master.get().getMaxOffset() - replica.getMaxOffset());
        }
        return lag.build();
    }

    static Cell cell(GroupDetails group, ReplicaDetails replica) {
        SlaveLag lag = of(group, replica);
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
