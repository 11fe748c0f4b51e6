package io.mqcontroller.wire.json;

import io.mqcontroller.proto.controller.DurabilitySettings;

/** Shows a broker's durability settings with the keys and values of {@code broker.conf}. */
public final class DurabilityView {

    private DurabilityView() {}

    public static JsonView<DurabilitySettings> create() {
        return JsonView.of(DurabilitySettings.getDefaultInstance())
                .rename("allAck", "allAckInSyncStateSet")
                .rename("syncFlush", "flushDiskType")
                .set("flushDiskType", DurabilityView::flushDiskType)
                .rename("cleanForcibly", "cleanFileForciblyEnable")
                .rename("fileReservedHours", "fileReservedTime")
                .rename("leaseMode", "masterLeaseMode")
                .rename("resendTruncated", "resendTruncatedMessages")
                .omit("aclEnabled", "clientFailover", "unreplicatedFeatures", "clientSettings", "leaseMs");
    }

    public static String flushDiskType(DurabilitySettings settings) {
        return settings.getSyncFlush() ? "SYNC_FLUSH" : "ASYNC_FLUSH";
    }
}
