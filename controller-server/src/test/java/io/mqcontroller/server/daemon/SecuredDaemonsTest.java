package io.mqcontroller.server.daemon;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.mqctl.InProcessMqctl;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.ClusterRequest;
import io.mqcontroller.proto.controller.NodeKind;
import io.mqcontroller.proto.controller.OperatorRequest;
import io.mqcontroller.proto.controller.SecurityRequest;
import io.mqcontroller.proto.controller.StatusCode;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.raft.log.RocksLogStore;
import io.mqcontroller.raft.log.StoreOwner;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests controllers that require authentication, over restarts and changes of their users. */
@Tag("extended")
class SecuredDaemonsTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final String MEMBERS =
            "innerClientAuthenticationCredentials={\"accessKey\":\"inner\",\"secretKey\":\"of-the-brokers\"}";
    private static final String ADMIN = "initAuthenticationUser={\"username\":\"admin\",\"password\":\"of-the-admin\"}";
    private static final String MARKER = "authentication-in-force";

    @TempDir
    Path folder;

    @Test
    void theEndOfTheGracePeriodReachesAllControllersAndSurvivesARestart() throws Exception {
        Files.createFile(Files.createDirectories(folder.resolve("store-0")).resolve(MARKER));
        try (TestDaemons daemons = new TestDaemons(folder, 3, MEMBERS, ADMIN, "authenticationEnabled=true")) {
            await().atMost(PATIENCE)
                    .until(() -> Files.exists(folder.resolve("store-1/" + MARKER))
                            && Files.exists(folder.resolve("store-2/" + MARKER)));
            List.of(0, 1, 2).forEach(daemons::stop);
            daemons.start(2);
            try (RawClient admin = RawClient.as(daemons.ports.get(2), "admin", "of-the-admin")) {
                OperatorRequest.Builder security =
                        OperatorRequest.newBuilder().setSecurity(SecurityRequest.getDefaultInstance());
                assertTrue(admin.call(ClientFrame.newBuilder().setOperator(security))
                        .getOperator()
                        .getSecurity()
                        .getInForce());
            }
        }
    }

    @Test
    void aClusterWithForgedStoreNumbersIsRepairedOffline() throws Exception {
        try (TestDaemons daemons =
                new TestDaemons(folder, 3, MEMBERS, "authenticationEnabled=force", "raftElectionTimeoutMs=500")) {
            awaitOnAll(daemons, "\"status\":\"ok\"");
            List.of(0, 1, 2).forEach(daemons::stop);
            for (int node = 0; node < 3; node++) {
                forgeStoreNumbers(node);
                daemons.start(node);
            }
            awaitOnAll(daemons, "lost the store");
            List.of(0, 1, 2).forEach(daemons::stop);

            String numbers = IntStream.range(0, 3)
                    .mapToObj(node -> "n" + node + "=" + ownNumber(node))
                    .collect(Collectors.joining(","));
            assertEquals(2, peers(0, "--set", "n0=0000000000000007").exitCode(), "a wrong number for its own store");
            for (int node = 0; node < 3; node++) {
                InProcessMqctl.Result repaired = peers(node, "--set", numbers);
                assertEquals(0, repaired.exitCode(), repaired.text());
                assertFalse(repaired.text().contains("invented"), repaired.text());
                daemons.start(node);
            }
            awaitOnAll(daemons, "\"status\":\"ok\"");
        }
    }

    private static void awaitOnAll(TestDaemons daemons, String readiness) {
        for (int node : List.of(0, 1, 2)) {
            await().atMost(PATIENCE).until(() -> daemons.page(node, "/readyz"), page -> page.contains(readiness));
        }
    }

    /** As an older version did for a hello without a proof. */
    private void forgeStoreNumbers(int node) throws IOException {
        try (RocksLogStore store = RocksLogStore.open(
                folder.resolve("store-" + node + "/raft"), new StoreOwner("test", new NodeId("n" + node)))) {
            for (String id : List.of("n" + (node + 1) % 3, "n" + (node + 2) % 3, "invented")) {
                store.knownStores().isStoreOf(new NodeId(id), 7, true);
            }
        }
    }

    private String ownNumber(int node) {
        String shown = peers(node).text();
        Matcher own = Pattern.compile("(\\p{XDigit}{16})\\s+own").matcher(shown);
        assertTrue(own.find(), shown);
        return own.group(1);
    }

    private InProcessMqctl.Result peers(int node, String... more) {
        Stream<String> command = Stream.of(
                "store", "peers", "-c", folder.resolve("n" + node + ".conf").toString());
        return InProcessMqctl.run(Stream.concat(command, Stream.of(more)).toArray(String[]::new));
    }

    @Test
    void sessionsEndWithTheirUserOrRoleAndTheSampleSecretIsRejected() throws Exception {
        Path users = Files.createFile(
                folder.resolve("users"),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(
                users, "bob operator of-bob\neve operator of-eve\nann reader of-ann\nrocketmq reader 12345678\n");
        ClientFrame.Builder lookUp = ClientFrame.newBuilder().setCluster(ClusterRequest.getDefaultInstance());
        try (TestDaemons daemons =
                        new TestDaemons(folder, 1, "authenticationEnabled=force", "authenticationUserFile=" + users);
                RawClient bob = RawClient.as(daemons.ports.get(0), "bob", "of-bob");
                RawClient eve = RawClient.as(daemons.ports.get(0), "eve", "of-eve");
                RawClient ann = RawClient.as(daemons.ports.get(0), "ann", "of-ann");
                RawClient sample = RawClient.greet(daemons.ports.get(0), NodeKind.TOOL)) {
            assertEquals(StatusCode.NO_PERMISSION, sample.prove("rocketmq", "12345678"));
            assertTrue(daemons.page(0, "/readyz?verbose").contains("which is public: rocketmq"));
            int http = daemons.httpPorts.get(0);
            String cookie = signIn(http, "bob", "of-bob");
            assertTrue(http(http, "GET /api/v1/state", cookie, "").startsWith("HTTP/1.1 200"));

            Files.writeString(users, "eve reader of-eve\nann reader of-ann\n");
            await().atMost(PATIENCE).until(() -> bob.codeOf(lookUp) == StatusCode.NO_PERMISSION);
            assertEquals(-1, bob.in().read(), "the connection is closed");
            assertEquals(StatusCode.NO_PERMISSION, eve.codeOf(lookUp));
            assertEquals(StatusCode.OK, ann.codeOf(lookUp));
            assertTrue(http(http, "GET /api/v1/state", cookie, "").startsWith("HTTP/1.1 401"));
            assertTrue(http(http, "POST /api/v1/drain", cookie, "{\"machine\":\"10.0.0.1\"}")
                    .startsWith("HTTP/1.1 401"));
        }
    }

    private static String signIn(int port, String name, String password) throws IOException {
        String answer =
                http(port, "POST /api/v1/session", "", "{\"name\":\"" + name + "\",\"password\":\"" + password + "\"}");
        Matcher cookie = Pattern.compile("(?i)set-cookie: ([^;]+);").matcher(answer);
        assertTrue(cookie.find(), answer);
        return cookie.group(1);
    }

    private static String http(int port, String request, String cookie, String body) throws IOException {
        try (RawClient browser = new RawClient(port)) {
            browser.write((request
                            + " HTTP/1.1\r\nHost: 127.0.0.1\r\nOrigin: http://127.0.0.1\r\nContent-Type: application/json\r\nCookie: "
                            + cookie + "\r\nConnection: close\r\nContent-Length: " + body.length() + "\r\n\r\n" + body)
                    .getBytes(StandardCharsets.UTF_8));
            return new String(browser.in().readAllBytes(), StandardCharsets.ISO_8859_1);
        }
    }
}
