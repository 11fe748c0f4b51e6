package io.mqcontroller.agent.peers.authentication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.peers.GroupIdentity;
import io.mqcontroller.agent.peers.tls.Link;
import io.mqcontroller.agent.peers.tls.ReplicationTls;
import io.mqcontroller.agent.runtime.ControllerAccess.User;
import io.mqcontroller.shared.broker.ReplicationTlsMode;
import io.mqcontroller.shared.net.Addresses;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.channels.ServerSocketChannel;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class ReplicationProbeTest {
    private static final GroupIdentity GROUP = new GroupIdentity("c", "g");
    private static final BrokerCredentials NONE = new BrokerCredentials(List.of());

    private static BrokerCredentials secret(String key) {
        return new BrokerCredentials(List.of(new User("broker", key)));
    }

    private static String probe(BrokerCredentials from, BrokerCredentials to, long process) throws Exception {
        try (ServerSocketChannel listener = ServerSocketChannel.open()) {
            ServerSocket port = listener.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                    .socket();
            String address = Addresses.of(port.getInetAddress().getHostAddress(), port.getLocalPort());
            CompletableFuture<String> outcome = CompletableFuture.supplyAsync(() -> {
                try {
                    ReplicationProbe probe = new ReplicationProbe(from, GROUP, ReplicationTls.off());
                    probe.send(address, process, ReplicationTlsMode.OFF, 60_000);
                    probe.take(address, (InetSocketAddress) port.getLocalSocketAddress(), false)
                            .orElseThrow()
                            .link()
                            .close();
                    return "accepted";
                } catch (IOException e) {
                    return e.toString();
                }
            });
            try (Link socket = new Link(listener.accept(), 60_000)) {
                ReplicaAuthenticator authenticator = new ReplicaAuthenticator(
                        to,
                        GROUP,
                        ReplicationTls.off(),
                        new KnownReplicas(List::of),
                        any -> CredentialsQuestion.Answer.NONE);
                assertEquals(Optional.empty(), authenticator.accept(socket), "a probe never replicates");
            }
            return outcome.get();
        }
    }

    @Test
    void succeedsWhereASlaveWouldBeAdmitted() throws Exception {
        for (BrokerCredentials from : List.of(NONE, secret("one"))) {
            for (BrokerCredentials to : List.of(NONE, secret("one"))) {
                assertEquals("accepted", probe(from, to, ReplicationProbe.PROCESS));
            }
        }
    }

    @Test
    void namesWrongCredentialsAndAnAddressOfAnotherBroker() throws Exception {
        assertTrue(probe(secret("one"), secret("two"), ReplicationProbe.PROCESS)
                .contains("innerClientAuthenticationCredentials"));
        assertTrue(probe(NONE, NONE, ReplicationProbe.PROCESS + 1).contains("brokerIP2"));
    }
}
