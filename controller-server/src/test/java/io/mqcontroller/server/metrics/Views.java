package io.mqcontroller.server.metrics;

import io.mqcontroller.controller.api.ClusterTotals;
import io.mqcontroller.controller.api.ControllerView;
import io.mqcontroller.controller.state.ClusterMetadata;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.status.StateMessages;
import io.mqcontroller.jsonviews.Fixture;
import io.mqcontroller.proto.controller.GroupStatus;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/** Makes views of the controller from given statuses. */
@NullMarked
final class Views {
    private Views() {}

    /** A group of the cluster c, with these fields in protobuf's text format. */
    static GroupStatus group(String name, String fields) {
        return Fixture.merge(
                        "group { cluster: 'c' broker_name: '" + name + "' } ever_elected: true " + fields,
                        GroupStatus.newBuilder())
                .build();
    }

    static ControllerView of(boolean leading, ClusterTotals totals, Collection<GroupStatus> statuses) {
        SortedMap<GroupKey, GroupStatus> groups = new TreeMap<>();
        statuses.forEach(status -> groups.put(StateMessages.keyOf(status.getGroup()), status));
        return new ControllerView(
                ClusterMetadata.EMPTY,
                leading,
                1,
                Optional.empty(),
                groups,
                _ -> groups.values().stream(),
                ControllerView.EMPTY.summary(),
                totals,
                Map.of(),
                List.of(),
                0,
                0);
    }
}
