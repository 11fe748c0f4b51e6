package io.mqcontroller.mqctl;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.ConnectedClients;
import io.mqcontroller.proto.controller.ConnectionCount;
import io.mqcontroller.proto.controller.NodeRole;
import io.mqcontroller.proto.controller.OperatorReply;
import io.mqcontroller.proto.controller.ReplicaStatus;
import io.mqcontroller.proto.controller.Risk;
import io.mqcontroller.proto.controller.ServerFrame;
import io.mqcontroller.proto.controller.StatusCode;
import io.mqcontroller.wire.client.FakeController;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that {@code mqctl doctor} calls nothing "ok" that it could not check. */
@NullMarked
class DoctorCommandTest {
    private volatile boolean secured = true;
    private volatile String authentication = "false";
    private final List<ReplicaStatus> moreReplicas = new CopyOnWriteArrayList<>();
    private final List<Risk> risks = new CopyOnWriteArrayList<>();
    private final CtlHarness ctl = new CtlHarness(this::answer);

    @AfterEach
    void stop() {
        ctl.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aNameServerThatIsDownIsAProblem(boolean withCertificates) throws IOException {
        secured = withCertificates;
        try (Socket notListening = new Socket()) {
            notListening.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            String address = "127.0.0.1:" + notListening.getLocalPort();

            ctl.expect(1, "doctor --namesrv " + address, "FAIL   name servers: " + address + " does not respond");
            assertFalse(ctl.output().contains("required by"), ctl.output());
            assertFalse(ctl.output().contains("certificates: name server"), ctl.output());
        }
    }

    @Test
    void whatCannotBeReadIsAWarning() {
        ctl.expect(
                1,
                "doctor",
                "warn   name servers: not checked",
                "warn   not checked: n0 does not report its fsync latency or open file limit");
    }

    @ParameterizedTest
    @CsvSource({
        "false, any client on any host can change masters",
        "protected, every user of a trusted host can change masters",
        "true, registered replicas need no credentials until the grace period ends"
    })
    void theWarningSaysWhoNeedsNoCredentials(String mode, String exposure) {
        authentication = mode;
        ctl.expect(1, "doctor", "authentication is not enforced, so " + exposure);
    }

    @Test
    void eachBrokersTlsModeIsShownOrUnknown() {
        addReplica(2, ConnectedClients.newBuilder().setTlsRequired(true));
        addReplica(3, ConnectedClients.newBuilder());

        ctl.expect(
                1,
                "doctor",
                "warn   TLS: unknown for the brokers' client ports at 127.0.0.1:10911",
                "ok     TLS: required by the brokers' client ports at 127.0.0.2:10911",
                "warn   TLS: the brokers' client ports at 127.0.0.3:10911 accept plaintext",
                "warn   TLS: unknown for the name servers",
                "TLS: replication is not encrypted");
        assertFalse(ctl.output().contains(" clients: "), ctl.output());
    }

    @Test
    void eachReplicationLinkIsReported() {
        addLink(2, "permissive", "none", "");
        addLink(3, "permissive", "tls", "");
        addLink(4, "permissive", "plaintext", "its certificate has expired");
        moreReplicas.add(ReplicaStatus.newBuilder()
                .setBrokerId(5)
                .setAddress("older:1")
                .setAlive(true)
                .build());

        ctl.expect(
                1,
                "doctor",
                "ok     TLS: replication to b3:1 is encrypted, which replicationTls = enforcing would require",
                "warn   TLS: replication is not encrypted to b4:1, older:1",
                "warn   TLS: b4:1 cannot encrypt replication: its certificate has expired");
    }

    private void addLink(int id, String mode, String link, String problem) {
        ReplicaStatus.Builder replica = ReplicaStatus.newBuilder()
                .setBrokerId(id)
                .setAddress("b" + id + ":1")
                .setAlive(true);
        replica.getHealthBuilder()
                .getReplicationTlsBuilder()
                .setMode(mode)
                .setLink(link)
                .setProblem(problem);
        moreReplicas.add(replica.build());
    }

    @Test
    void connectionsAreAddedUpAndEachHostIsNamedOnce() {
        for (String code : List.of("CLIENTS_WITHOUT_TLS", "CLIENTS_WITH_FAILOVER_BUG")) {
            risks.add(Risk.newBuilder()
                    .setCode(code)
                    .setText(code)
                    .setRemedy("change them")
                    .build());
        }
        ConnectionCount.Builder java = ConnectionCount.newBuilder().setCount(1).addExamples("a (Java 5.5.1)");
        addReplica(2, ConnectedClients.newBuilder().setWithoutTls(java).setWithFailoverBug(java));
        addReplica(
                3, ConnectedClients.newBuilder().setWithoutTls(java.setCount(7).addExamples("b (GO)")));

        ctl.expect(
                1,
                "doctor",
                "warn   clients: /: CLIENTS_WITHOUT_TLS: 8 connections, for example from a (Java 5.5.1), b (GO)",
                "warn   clients: /: CLIENTS_WITH_FAILOVER_BUG: 1 connection, for example from a (Java 5.5.1)\n");
    }

    private void addReplica(int id, ConnectedClients.Builder clients) {
        ReplicaStatus.Builder replica =
                ReplicaStatus.newBuilder().setBrokerId(id).setAddress("127.0.0." + id + ":10911");
        replica.getHealthBuilder().setClients(clients);
        moreReplicas.add(replica.build());
    }

    private ServerFrame.Builder answer(ClientFrame request) {
        OperatorReply.Builder reply = OperatorReply.newBuilder();
        if (request.getOperator().hasNodeStatus()) {
            reply.getNodeStatusBuilder()
                    .setNodeId("n0")
                    .setRole(NodeRole.LEADER)
                    .setReady(true)
                    .setLeader("n0");
        } else if (request.getOperator().hasSecurity()) {
            reply.getSecurityBuilder().setDemand(authentication);
        } else if (request.getOperator().hasGroups()) {
            reply.getGroupsBuilder()
                    .addGroupsBuilder()
                    .setMaster(2)
                    .setState("ok")
                    .addAllRisks(risks)
                    .addAllReplicas(moreReplicas)
                    .addReplicasBuilder()
                    .setBrokerId(1)
                    .setAddress("127.0.0.1:10911")
                    .setCertificateExpiryMs(secured ? 1 : 0);
        }
        return FakeController.status(StatusCode.OK, "").setOperator(reply);
    }
}
