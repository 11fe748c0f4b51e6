package io.mqcontroller.server.daemon;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.mqctl.InProcessMqctl;
import io.mqcontroller.wire.tls.CertificateFolder;
import io.mqcontroller.wire.tls.CertifiedKey;
import io.mqcontroller.wire.tls.ToolTls;
import java.io.IOException;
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

/** Tests that the open connections of a client get nothing more once its certificate is revoked. */
@Tag("nightly")
class RevocationTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir
    Path folder;

    @Test
    void aRevocationEndsThePollsOfTheConsoleAndOfMqctl() throws Exception {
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
                Socket browser = ToolTls.context(List.of(), Optional.of(CertifiedKey.read(cert, key, Optional.empty())))
                        .getSocketFactory()
                        .createSocket("127.0.0.1", daemons.httpPorts.getFirst())) {
            browser.setSoTimeout((int) PATIENCE.toMillis());
            assertEquals("HTTP/1.1 200", poll(browser));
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

                await("a rejection on the same connection")
                        .atMost(PATIENCE)
                        .until(() -> poll(browser).equals("HTTP/1.1 401"));
                InProcessMqctl.Result ended = follow.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
                assertEquals(3, ended.exitCode(), ended.text());
                assertTrue(ended.text().contains("revoked"), ended.text());
            } finally {
                mqctl.interrupt();
            }
        }
    }

    /** Returns the start of the status line. A response to HEAD ends with its headers. */
    private static String poll(Socket browser) throws IOException {
        browser.getOutputStream()
                .write("HEAD /api/v1/state HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n".getBytes(StandardCharsets.UTF_8));
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            int next = browser.getInputStream().read();
            assertTrue(next >= 0, "the connection ended after " + head);
            head.append((char) next);
        }
        return head.substring(0, 12);
    }
}
