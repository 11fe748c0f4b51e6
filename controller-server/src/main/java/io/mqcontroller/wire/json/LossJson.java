package io.mqcontroller.wire.json;

import io.mqcontroller.proto.controller.GroupName;
import io.mqcontroller.proto.controller.MessageLoss;
import io.mqcontroller.proto.controller.TruncationSummary;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Lists where the JSON of a loss differs from its message. */
public final class LossJson {
    private static final JsonView<MessageLoss> LOSS = JsonView.of(MessageLoss.getDefaultInstance())
            .rename("brokerId", "replica")
            .set("state", loss -> loss.getState().toLowerCase(Locale.ROOT))
            .time("atWallMs", "time")
            .set("estimated", loss -> !loss.hasTruncation())
            .set("mayBeAcknowledged", loss -> !loss.getState().equals("HARMLESS"))
            .omit("masterEpoch", "truncation", "text");

    private static final JsonView<TruncationSummary> TAIL = JsonView.of(TruncationSummary.getDefaultInstance())
            .time("firstStoredWallMs", "firstStored")
            .time("lastStoredWallMs", "lastStored")
            .nullIfEmpty("resendError")
            .omit("id", "truncatedAtWallMs", "fromOffset", "firstEpoch", "lastEpoch", "bytes", "internalRecords")
            .omit("acknowledged", "state");

    private LossJson() {}

    public static Map<String, @Nullable Object> fields(GroupName group, MessageLoss loss) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("cluster", group.getCluster());
        fields.put("group", group.getBrokerName());
        fields.putAll(LOSS.fields(loss));
        TAIL.fields(loss.getTruncation())
                .forEach((name, value) -> fields.put(name, loss.hasTruncation() ? value : null));
        return fields;
    }
}
