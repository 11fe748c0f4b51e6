package io.mqcontroller.server.access;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.controller.state.Binding;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.ClusterMetadata;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.MetadataRecord;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RecordedNamesTest implements TrustedHosts.Resolver {
    private static final GroupKey GROUP = new GroupKey("C", "g");

    @Override
    public List<InetAddress> addressesOf(String name) throws IOException {
        if (name.equals("gone")) {
            throw new UnknownHostException(name);
        }
        return List.of(InetAddress.ofLiteral(name.contains(":") ? name : "10.0.0.2"));
    }

    @Override
    public List<InetAddress> ownAddresses() {
        return List.of();
    }

    @Test
    void resolvesAllNamesButThoseOfAgentsWithARecordedHost() {
        List<MetadataRecord> records = new ArrayList<>(List.of(new MetadataRecord.GroupCreated(GROUP, 1, 0, 0)));
        for (String host : List.of("bound", "10.0.0.1", "name", "gone", "[fd00::1]")) {
            records.add(new MetadataRecord.ReplicaAdded(
                    GROUP, new BrokerId(records.size()), host + ":1", "", 9, host.equals("bound")));
        }
        records.add(new MetadataRecord.ReplicaBound(GROUP, new BrokerId(1), new Binding(List.of("10.0.0.7"), "")));
        records.add(new MetadataRecord.ReplicaBound(GROUP, new BrokerId(3), new Binding(List.of("10.0.0.8"), "")));
        List<Map<String, List<String>>> told = new ArrayList<>();
        try (RecordedNames names = new RecordedNames(() -> ClusterMetadata.EMPTY.replayAll(records), this, told::add)) {
            names.lookUp();
            names.lookUp();
        }
        assertEquals(
                List.of(Map.of(
                        "name", List.of("10.0.0.2"), "gone", List.of(), "fd00::1", List.of("fd00:0:0:0:0:0:0:1"))),
                told);
    }
}
