package io.mqcontroller.controller.replication;

import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.ClusterMetadata;
import io.mqcontroller.controller.state.MetadataRecord;
import io.mqcontroller.proto.release.Release;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/** Tells which storage format a record or a state needs. That is never less than the format which every member reads. */
@NullMarked
public final class StorageFormat {
    /** Adds the minimum of a group, and the admission of hosts. */
    public static final int MINIMUMS_AND_ADMISSIONS = 9;

    /** Adds the drains of controllers and name servers. */
    public static final int SERVER_DRAINS = 9;

    /** Adds the central settings of brokers. */
    public static final int BROKER_SETTINGS = 9;

    private StorageFormat() {}

    static int of(MetadataRecord record) {
        return switch (record) {
            case MetadataRecord.MinimumChanged _,
                    MetadataRecord.AdmissionsBegan _,
                    MetadataRecord.AdmissionChanged _,
                    MetadataRecord.ReplicaBound _ -> MINIMUMS_AND_ADMISSIONS;
            case MetadataRecord.ServerDrained _ -> SERVER_DRAINS;
            case MetadataRecord.SettingsChanged _ -> BROKER_SETTINGS;
            default -> Release.OLDEST_PEER_FORMAT;
        };
    }

    /** Visits all groups. */
    static int of(ClusterMetadata state) {
        if (!state.drainedServers().isEmpty()) {
            return SERVER_DRAINS;
        } else if (!state.settings().scopes().isEmpty()) {
            return BROKER_SETTINGS;
        }
        return state.admissionsSinceWallMs() != 0 || hasGroup(state, group -> group.minimum() > 1)
                ? MINIMUMS_AND_ADMISSIONS
                : Release.OLDEST_PEER_FORMAT;
    }

    static boolean hasGroup(ClusterMetadata state, Predicate<BrokerGroup> kind) {
        boolean[] found = new boolean[1];
        state.groups().forEach((key, group) -> found[0] |= kind.test(group));
        return found[0];
    }
}
