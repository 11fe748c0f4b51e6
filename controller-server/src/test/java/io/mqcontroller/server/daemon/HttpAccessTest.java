package io.mqcontroller.server.daemon;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.wire.tls.CertificateFolder;
import io.mqcontroller.wire.tls.CertifiedKey;
import io.mqcontroller.wire.tls.ToolTls;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who sees what on the HTTP port where logins and TLS are demanded. */
@Tag("extended")
class HttpAccessTest {
    private static final String[] CLOSED = {
        "authenticationEnabled=force",
        "httpTlsMode=enforcing",
        "initAuthenticationUser={\"username\":\"alice\",\"password\":\"of-alice\"}",
    };

    @TempDir
    Path folder;

    private TestDaemons daemons;

    /** An answer with its status line and headers. */
    private String ask(boolean encrypted, Optional<CertifiedKey> own, String request) throws IOException {
        int port = daemons.httpPorts.get(0);
        try (Socket plain = new Socket("127.0.0.1", port);
                Socket socket = encrypted
                        ? ToolTls.context(List.of(), own)
                                .getSocketFactory()
                                .createSocket(plain, "127.0.0.1", port, true)
                        : plain) {
            socket.setSoTimeout(20_000);
            String text = request.replace("\n", "\r\n");
            socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static String get(String path, String... headers) {
        return "GET " + path + " HTTP/1.1\nHost: 127.0.0.1:9880\n" + String.join("", headers) + "Connection: close\n\n";
    }

    private static void assertStatus(int status, String answer) {
        assertTrue(answer.startsWith("HTTP/1.1 " + status), answer);
    }

    @Test
    void aReaderNeedsALoginAndProbesNeedNothing() throws Exception {
        try (TestDaemons one = new TestDaemons(folder, 1, CLOSED)) {
            daemons = one;
            assertStatus(200, ask(false, Optional.empty(), get("/livez")));
            String moved = ask(false, Optional.empty(), get("/metrics"));
            assertStatus(308, moved);
            assertTrue(
                    moved.toLowerCase(java.util.Locale.ROOT).contains("location: https://127.0.0.1:9880/metrics"),
                    moved);

            assertStatus(200, ask(true, Optional.empty(), get("/metrics")));
            assertStatus(200, ask(true, Optional.empty(), get("/")));
            assertStatus(401, ask(true, Optional.empty(), get("/api/v1/state")));
            String foreign = get("/api/v1/state").replace("127.0.0.1:9880", "evil.example");
            assertStatus(421, ask(true, Optional.empty(), foreign));

            String signedIn = signIn("of-alice");
            assertStatus(200, signedIn);
            Matcher cookie = Pattern.compile("(?i)set-cookie: ([^;]+);.*HttpOnly.*Secure")
                    .matcher(signedIn);
            assertTrue(cookie.find(), signedIn);
            assertStatus(200, ask(true, Optional.empty(), get("/api/v1/state", "Cookie: " + cookie.group(1) + "\n")));
            assertStatus(403, signIn("guessed"));
            assertEquals(List.of(), one.faults);
        }
    }

    @Test
    void byDefaultTheConsoleAnswersOnlyUnderItsOwnNamesAndMetricsUnderAny() throws Exception {
        try (TestDaemons one = new TestDaemons(folder, 1)) {
            daemons = one;
            Map.of("127.0.0.1", 200, "Localhost:80", 200, "evil.example", 421)
                    .forEach((host, status) -> assertStatus(status, askUnder(host, "/api/v1/state")));
            assertStatus(200, askUnder("evil.example", "/metrics"));
        }
    }

    private String askUnder(String host, String path) {
        return assertDoesNotThrow(() -> ask(false, Optional.empty(), get(path).replace("127.0.0.1:9880", host)));
    }

    private String signIn(String password) throws IOException {
        String body = "{\"name\":\"alice\",\"password\":\"" + password + "\"}";
        return ask(
                true,
                Optional.empty(),
                "POST /api/v1/session HTTP/1.1\nHost: 127.0.0.1:9880\nOrigin: https://127.0.0.1:9880\n"
                        + "Content-Type: application/json\nContent-Length: " + body.length()
                        + "\nConnection: close\n\n" + body);
    }

    @Test
    void aCertificateOfAReaderIsALoginToo() throws Exception {
        CertificateFolder certificates = new CertificateFolder(folder.resolve("tls"), "test", 30);
        certificates.makeIssuer();
        certificates.add("controller", "n0", Optional.of("127.0.0.1"));
        certificates.add("reader", "prometheus", Optional.empty());
        certificates.write();
        Path reader = folder.resolve("tls/reader-prometheus");
        CertifiedKey key = CertifiedKey.read(reader.resolve("cert.pem"), reader.resolve("key.pem"), Optional.empty());
        try (TestDaemons one = new TestDaemons(
                folder,
                1,
                "authenticationEnabled=force",
                "tls.config.file=" + folder.resolve("tls/controller-n0/tls.properties"))) {
            daemons = one;
            assertStatus(401, ask(true, Optional.empty(), get("/api/v1/state")));
            assertStatus(200, ask(true, Optional.of(key), get("/api/v1/state")));
        }
    }
}
