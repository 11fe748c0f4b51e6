package io.mqcontroller.agent.peers.tls;

import io.mqcontroller.agent.peers.GroupIdentity;
import io.netty.handler.ssl.util.SelfSignedCertificate;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.NullMarked;

/** Prints the CPU time of one replication frame and its confirmation, for master and slave together, with and without TLS. */
@NullMarked
@SuppressWarnings("deprecation") // The Netty of RocketMQ 5.3.0 has no other way to make a certificate.
final class LinkCost {
    private static final int ROUNDS = 9;
    private static final int FRAMES = 3_000;
    private static final int CONFIRMATION_BYTES = 12;

    private final Link master;
    private final Link slave;
    private final ByteBuffer buffer = ByteBuffer.allocate(32 * 1024);

    private LinkCost() throws IOException {
        try (ServerSocketChannel port = ServerSocketChannel.open()) {
            port.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            slave = new Link(SocketChannel.open(port.getLocalAddress()), 10_000);
            master = new Link(port.accept(), 10_000);
        }
    }

    public static void main(String[] args) throws Exception {
        LinkCost plain = new LinkCost();
        LinkCost encrypted = new LinkCost();
        encrypted.encrypt();
        for (int bytes : List.of(1_200, 32 * 1024)) {
            double[] without = new double[ROUNDS];
            double[] with = new double[ROUNDS];
            for (int round = 0; round < ROUNDS; round++) {
                without[round] = plain.microsPerFrame(bytes);
                with[round] = encrypted.microsPerFrame(bytes);
            }
            Arrays.sort(without);
            Arrays.sort(with);
            System.out.printf(
                    "%d bytes: %.1f us, and %.1f us with TLS%n", bytes, without[ROUNDS / 2], with[ROUNDS / 2]);
        }
    }

    private void encrypt() throws Exception {
        SelfSignedCertificate own = new SelfSignedCertificate("broker", "EC", 256);
        Path certificate = own.certificate().toPath();
        ReplicaCertificates certificates = ReplicaCertificates.load(
                new ReplicaCertificates.Files(certificate, own.privateKey().toPath(), null, certificate),
                new GroupIdentity("c", "a"));
        own.delete();
        FutureTask<Link> accepting = new FutureTask<>(() -> {
            certificates.accept(master, new byte[0]);
            return master;
        });
        new Thread(accepting).start();
        certificates.connect(slave);
        accepting.get().prepareForReplication();
        slave.prepareForReplication();
    }

    private double microsPerFrame(int bytes) throws IOException {
        long beganNanos = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        for (int i = 0; i < FRAMES; i++) {
            transfer(master, slave, bytes);
            transfer(slave, master, CONFIRMATION_BYTES);
        }
        return (ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - beganNanos) / 1e3 / FRAMES;
    }

    private void transfer(Link from, Link to, int bytes) throws IOException {
        from.writeNow(buffer.clear().limit(bytes));
        buffer.clear().limit(bytes);
        while (buffer.hasRemaining()) {
            to.readNow(buffer);
        }
    }
}
