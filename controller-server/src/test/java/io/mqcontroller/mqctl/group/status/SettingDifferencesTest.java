package io.mqcontroller.mqctl.group.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.proto.controller.GroupStatus;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class SettingDifferencesTest {
    private final GroupStatus.Builder group = GroupStatus.newBuilder();

    @Test
    void thePermissionIsComparedBetweenTheReplicasThatReportIt() {
        addReplica(1, Map.of("acl", "none", "brokerPermission", "4"));
        addReplica(2, Map.of("acl", "none"));
        assertEquals(Map.of(), SettingDifferences.in(group.build()));

        addReplica(3, Map.of("acl", "none", "brokerPermission", "6"));
        assertEquals(
                Map.of("brokerPermission", "brokerPermission is \"4\" on replica 1, and \"6\" on replica 3"),
                SettingDifferences.in(group.build()));
    }

    private void addReplica(long id, Map<String, String> settings) {
        group.addReplicasBuilder().setBrokerId(id).getDurabilityBuilder().putAllClientSettings(settings);
    }
}
