package io.mqcontroller.server.remoting;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.controller.config.AccessSettings.Demand;
import io.mqcontroller.controller.state.Binding;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.ClusterMetadata;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.MetadataRecord;
import io.mqcontroller.controller.state.Origin;
import io.mqcontroller.server.access.AccessControl;
import io.mqcontroller.server.access.RemoteChannel;
import io.mqcontroller.wire.remoting.HeaderType;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that each request of an unmodified broker reaches the controller with the host of its socket, and with its trust. */
class RequestOriginTest {
    @ParameterizedTest
    @CsvSource({
        "PROTECTED, 10.9.9.9, RESTRICTED",
        "PROTECTED, fd00:0:0:0:0:0:0:9, RESTRICTED",
        "PROTECTED, 127.0.0.1, TRUSTED",
        "FALSE, 10.9.9.9, UNCHECKED"
    })
    void everyRequestCarriesItsOrigin(Demand mode, String host, Origin.Trust trust) {
        TestConnection connection =
                new TestConnection(RemotingSettings.DEFAULT, RemoteChannel.accessIn(mode), new RemoteChannel(host));
        String[] fields = ("clusterName C brokerName b brokerId 1 masterBrokerId 1 appliedBrokerId 1 masterEpoch 1"
                        + " brokerAddr 127.0.0.1:1 brokerAddress 127.0.0.1:1 registerCheckCode 127.0.0.1:1;1")
                .split(" ");
        List<Integer> codes = List.of(
                RequestCode.BROKER_HEARTBEAT,
                RequestCode.APPLY_BROKER_ID,
                RequestCode.REGISTER_BROKER,
                RequestCode.ELECT_MASTER,
                RequestCode.ALTER_SYNC_STATE_SET);
        for (int code : codes) {
            connection.call(Frames.request(
                    HeaderType.JSON, code, code, "{\"syncStateSet\":[1],\"syncStateSetEpoch\":1}", fields));
        }

        assertEquals(codes.size(), connection.service.calls.size());
        String origin = new Origin(host, trust, "").toString();
        connection.service.calls.forEach(call -> assertTrue(call.toString().contains(origin), call::toString));
        connection.channel.finishAndReleaseAll();
    }

    @ParameterizedTest
    @CsvSource({"10.0.0.1, 1", "127.0.0.1, 1", "10.9.9.9, 0"})
    void onlyAReplicasOwnHostOrATrustedOneTellsHowItConnects(String host, int plaintextBrokers) {
        GroupKey key = new GroupKey("C", "b");
        BrokerId id = new BrokerId(1);
        ClusterMetadata metadata = ClusterMetadata.EMPTY.replayAll(List.of(
                new MetadataRecord.AdmissionsBegan(1),
                new MetadataRecord.GroupCreated(key, 1, 0, 0),
                new MetadataRecord.ReplicaAdded(key, id, "broker-b:10911", "code", 2, false),
                new MetadataRecord.ReplicaBound(key, id, new Binding(List.of("10.0.0.1"), ""))));
        AccessControl access = RemoteChannel.accessIn(Demand.PROTECTED);
        access.watch(() -> metadata);
        TestConnection connection = new TestConnection(RemotingSettings.DEFAULT, access, new RemoteChannel(host));

        String[] fields = "clusterName C brokerName b brokerId 1 brokerAddr broker-b:10911".split(" ");
        connection.call(Frames.request(HeaderType.JSON, RequestCode.BROKER_HEARTBEAT, 1, "", fields));

        assertEquals(1, connection.service.calls.size());
        assertEquals(plaintextBrokers, access.plain().who().size());
        connection.channel.finishAndReleaseAll();
    }

    @Test
    void anotherGroupsClaimOfAnAddressDoesNotTurnTlsOff() {
        BrokerRoutes routes = new BrokerRoutes();
        routes.came(new GroupKey("C", "b"), "broker-b:10911", true);
        routes.came(new GroupKey("x", "b"), "broker-b:10911", false);
        assertTrue(routes.isWithTls(new GroupKey("C", "b"), "broker-b:10911"));
    }
}
