package io.mqcontroller.server.daemon;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.mqctl.InProcessMqctl;
import io.mqcontroller.wire.tls.CertificateFolder;
import io.mqcontroller.wire.tls.CertifiedKey;
import io.mqcontroller.wire.tls.ToolTls;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the streams of a client with a certificate end when it is revoked. */
@Tag("nightly")
class StreamsEndTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir
    Path folder;

    @Test
    void aRevocationEndsTheConsolesStreamAndMqctl() throws Exception {
        CertificateFolder certificates = new CertificateFolder(folder.resolve("tls"), "test", 30);
        certificates.makeIssuer();
        certificates.add("controller", "n0", Optional.of("127.0.0.1"));
        certificates.add("reader", "wall", Optional.empty());
        certificates.write();
        Path cert = folder.resolve("tls/reader-wall/cert.pem");
        Path key = cert.resolveSibling("key.pem");
        Path users = Files.createTempFile(folder, "users", "");
        try (TestDaemons daemons = new TestDaemons(
                        folder,
                        1,
                        "authenticationEnabled=force",
                        "authenticationUserFile=" + users,
                        "tls.config.file=" + folder.resolve("tls/controller-n0/tls.properties"));
                Socket events = ToolTls.context(List.of(), Optional.of(CertifiedKey.read(cert, key, Optional.empty())))
                        .getSocketFactory()
                        .createSocket("127.0.0.1", daemons.httpPorts.getFirst())) {
            events.setSoTimeout((int) PATIENCE.toMillis());
            events.getOutputStream()
                    .write("GET /api/v1/events HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n".getBytes(StandardCharsets.UTF_8));
            assertEquals("HTTP/1.1 200", new String(events.getInputStream().readNBytes(12), StandardCharsets.UTF_8));
            FutureTask<InProcessMqctl.Result> follow = new FutureTask<>(() -> InProcessMqctl.run(
                    "--endpoints=127.0.0.1:" + daemons.ports.getFirst(),
                    "--cert=" + cert,
                    "--key=" + key,
                    "events",
                    "--follow"));
            Thread mqctl = Thread.ofPlatform().daemon().start(follow);
            try {
                await("mqctl pauses between two polls")
                        .atMost(PATIENCE)
                        .until(() -> List.of(mqctl.getStackTrace()).toString().contains("EventFollower.follow"));

                Files.writeString(users, "#!revoked wall\n");

                await("the end of the event stream")
                        .atMost(PATIENCE)
                        .until(() -> events.getInputStream().read(new byte[1 << 16]) < 0);
                InProcessMqctl.Result ended = follow.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
                assertEquals(3, ended.exitCode(), ended.text());
                assertTrue(ended.text().contains("revoked"), ended.text());
            } finally {
                mqctl.interrupt();
            }
        }
    }
}
