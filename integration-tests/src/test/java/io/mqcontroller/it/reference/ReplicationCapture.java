package io.mqcontroller.it.reference;

import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.process.ManagedProcess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Records the loopback packets of a cluster's replication ports with {@code tcpdump}. */
@NullMarked
public final class ReplicationCapture implements AutoCloseable {
    /** The bodies of the reference application's most frequent messages. */
    private static final Pattern BODY = Pattern.compile("SYNC-\\d\\d");

    private final Path file;
    private final ManagedProcess tcpdump;

    /** Counts what a capture holds. */
    public record Content(long bytes, long bodies) {}

    public ReplicationCapture(TestCluster cluster, String name) {
        file = cluster.folder().resolve(name + ".pcap");
        String ports = cluster.brokers().stream()
                .map(broker -> "tcp port " + (broker.port() + 1))
                .collect(Collectors.joining(" or "));
        tcpdump = ManagedProcess.start(
                name,
                cluster.folder(),
                List.of("tcpdump", "-i", "lo", "-Z", "root", "-B", "65536", "-w", file.toString(), ports),
                Map.of());
        cluster.await("tcpdump listens", 30, () -> tcpdump.tail(5).contains("listening on"));
    }

    public Content finish() throws IOException {
        tcpdump.terminate(30);
        String packets = Files.readString(file, StandardCharsets.ISO_8859_1);
        return new Content(packets.length(), BODY.matcher(packets).results().count());
    }

    @Override
    public void close() {
        tcpdump.close();
    }
}
