package io.mqcontroller.agent.companion;

import com.google.protobuf.InvalidProtocolBufferException;
import io.mqcontroller.agent.core.LostCall;
import io.mqcontroller.agent.runtime.ControllerAccess;
import io.mqcontroller.proto.controller.BrokerEnd;
import io.mqcontroller.proto.controller.GroupReply;
import io.mqcontroller.proto.controller.GroupView;
import io.mqcontroller.proto.controller.Redundancy;
import io.mqcontroller.proto.controller.ReplicaView;
import io.mqcontroller.proto.controller.ServerFrame;
import io.mqcontroller.shared.net.Addresses;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.NullMarked;

/**
 * Runs a whole {@link Succession} on the loopback interface, without a controller, so that the real one loads and links no code. Each step
 * waits for the one before it, because a companion starts beside a starting broker, when CPU time is scarce.
 */
@NullMarked
final class SuccessionWarmUp {
    /** Bounds the delay of the companion's start if the loopback interface drops packets. */
    private static final int STEP_MS = 3_000;

    private static final LastWill WILL = new LastWill(
            "",
            "",
            1,
            1,
            List.of(),
            new LastWill.Login(false, Map.of(), Optional.empty()),
            List.of(),
            new LastWill.Port("", 0, "", STEP_MS),
            List.of(),
            false,
            List.of());

    private SuccessionWarmUp() {}

    /** @param calls is only read */
    static void run(OpenCalls calls) throws InterruptedException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (ClientPorts ports = new ClientPorts(new InetSocketAddress(loopback, 0));
                ServerSocket successor = new ServerSocket(0, 1, loopback);
                Socket client = new Socket(Proxy.NO_PROXY);
                EndReport report = new EndReport(WILL, new ControllerLinks(_ -> ControllerAccess.PLAIN))) {
            AtomicBoolean done = new AtomicBoolean();
            Succession succession = new Succession(WILL, BrokerEnd.BROKER_EXITED, report, ports, done::get, _ -> {});
            succession.begin();
            client.connect(ports.address(), STEP_MS);
            // The connection waits for the election, as a real one does.
            ports.work(1);
            report.onResponse(electionOf(Addresses.of(loopback.getHostAddress(), successor.getLocalPort())));
            report.handOver(List.of(new LostCall(LostCall.Kind.OTHER, 0, 0, 0, 0, 0)));
            CompanionMain.start("warm-up", () -> {
                call(client, successor);
                done.set(true);
            });
            succession.forward(calls, Optional.empty());
        } catch (IOException noLoopback) {
            // The real succession is only slower then.
        }
    }

    private static GroupReply electionOf(String successor) throws InvalidProtocolBufferException {
        ServerFrame response = ServerFrame.newBuilder()
                .setGroup(GroupReply.newBuilder()
                        .setGroup(GroupView.newBuilder()
                                .setMaster(2)
                                .setMasterEpoch(2)
                                .addReplicas(
                                        ReplicaView.newBuilder().setBrokerId(2).setAddress(successor)))
                        .setRedundancy(Redundancy.newBuilder().addDispensable(1)))
                .build();
        return ServerFrame.parseFrom(response.toByteArray()).getGroup();
    }

    /** Plays both ends of one forwarded call. */
    private static void call(Socket client, ServerSocket successor) {
        try (client) {
            client.setSoTimeout(STEP_MS);
            successor.setSoTimeout(STEP_MS);
            client.getOutputStream().write("any first request".getBytes(StandardCharsets.US_ASCII));
            try (Socket forwarded = successor.accept()) {
                forwarded.setSoTimeout(STEP_MS);
                forwarded.getOutputStream().write(forwarded.getInputStream().read());
                var _ = client.getInputStream().read();
            }
        } catch (IOException tooSlow) {
            // The real succession is only slower then.
        }
    }
}
