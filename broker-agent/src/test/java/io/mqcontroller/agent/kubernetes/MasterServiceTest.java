package io.mqcontroller.agent.kubernetes;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.mqcontroller.agent.core.replica.AgentListener;
import io.mqcontroller.agent.runtime.AgentConfig;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the races that a real cluster rarely shows, against a mock that stores one EndpointSlice. */
@Tag("extended")
class MasterServiceTest implements AgentListener {
    private static final String EMPTY = "{\"metadata\": {\"resourceVersion\": \"0\"}, \"addressType\": \"IPv4\"}";
    private static final String SERVICE =
            "{\"spec\": {\"clusterIP\": \"%s\", \"ports\": [{\"port\": 10911}, {\"name\": \"alternate-1\"}, {\"name\": \"vip-0\"}]}}";
    private static final String OWN = "10.0.0.1";
    private static final MasterEndpoint NEWER = new MasterEndpoint(8, "10.0.0.2");

    private final List<String> logged = new CopyOnWriteArrayList<>();
    private final AtomicInteger registrations = new AtomicInteger();
    private final AtomicInteger requests = new AtomicInteger();
    private volatile String slice = EMPTY;
    private volatile String token = "first";
    private volatile String clusterIp = "10.96.0.5";
    private volatile String thirdPort = "vip-0";
    private volatile int failure;
    private volatile Runnable beforeUpdate = () -> {};
    private HttpServer server;
    private MasterService service;

    @TempDir
    Path account;

    @BeforeEach
    void start() throws IOException {
        Files.writeString(account.resolve("namespace"), "ns");
        Files.writeString(account.resolve("token"), token);
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext(
                "/apis/discovery.k8s.io/v1/namespaces/ns/endpointslices/a", exchange -> serve(exchange, slice));
        server.createContext(
                "/api/v1/namespaces/ns/services/a",
                exchange -> serve(exchange, SERVICE.replace("%s", clusterIp).replace("vip-0", thirdPort)));
        server.start();
        startService(10);
    }

    private void startService(long periodMs) {
        KubernetesApi api = new KubernetesApi(
                URI.create("http://127.0.0.1:" + server.getAddress().getPort()), account);
        service = new MasterService(api, new AgentConfig.Service("a", ""), OWN, registrations::incrementAndGet, this);
        service.start(periodMs);
        await().until(() -> service.address(0).equals("10.96.0.5:10911"));
    }

    @AfterEach
    void stop() {
        service.close();
        server.stop(0);
    }

    @Test
    void aNewMasterWritesItselfAndKeepsTheRestOfTheSlice() {
        assertFalse(service.isHeld());
        lead(7);
        assertEquals(new MasterEndpoint(7, OWN), stored());
        assertEquals("IPv4", JSON.parseObject(slice).getString("addressType"));
        assertEquals(0, registrations.get());
        service.letGo();
        assertFalse(service.isHeld());
    }

    @Test
    void aSlaveKeepsReadingTheServiceAndWritesNothing() {
        clusterIp = "10.96.0.6";
        await().until(() -> service.address(0).equals("10.96.0.6:10911"));
        failure = 503;
        int before = requests.get();
        await().until(() -> requests.get() > before + 3);
        assertEquals("10.96.0.6:10911", service.address(0));
        assertEquals(EMPTY, slice);
        assertEquals(0, registrations.get());
        assertEquals(List.of(), logged);
    }

    @Test
    void aPromotionNeedsOnlyTheSlice() {
        service.close();
        startService(TimeUnit.HOURS.toMillis(1));
        server.removeContext("/api/v1/namespaces/ns/services/a");
        lead(7);
        assertEquals(new MasterEndpoint(7, OWN), stored());
    }

    @Test
    void aMasterThatIsReplacedBetweenItsReadAndItsUpdateLoses() {
        beforeUpdate = () -> store(NEWER.writtenInto(JSON.parseObject(slice), Map.of()));
        service.take(7);
        awaitLogged("newer epoch 8");
        assertEquals(NEWER, stored());
        assertFalse(service.isHeld());
    }

    @Test
    void theFormerAddressIsNeverTheSuccessors() {
        lead(7);
        assertEquals(Optional.empty(), service.formerAddress());
        thirdPort = "alternate-2";
        await().until(() -> service.formerAddress().equals(Optional.of("10.96.0.5:10913")));
        assertEquals("10.96.0.5:10911", service.address(0));
    }

    @Test
    void aRoleSwitchDoesNotWaitForTheApiServer() {
        synchronized (this) {
            service.take(7);
            assertTrue(service.isHeld());
            assertEquals(EMPTY, slice);
        }
        awaitLogged("master_service_updated");
    }

    @Test
    void aMasterRegistersItsOwnAddressUntilItsUpdateSucceeds() throws IOException {
        token = "rotated";
        service.take(7);
        await().until(() -> registrations.get() == 1);
        assertFalse(service.isHeld());
        awaitLogged("status 401");

        Files.writeString(account.resolve("token"), token);
        await().until(() -> registrations.get() == 2);
        assertTrue(service.isHeld());
    }

    @Test
    void anOutageOfTheApiServerMattersOnlyIfAnotherBrokerMayHaveBeenMaster() {
        lead(7);
        failure = 503;
        service.take(8);
        int before = requests.get();
        await().until(() -> requests.get() > before + 3);
        assertTrue(service.isHeld());

        service.take(10);
        await().until(() -> !service.isHeld());
    }

    @Test
    void aSliceThatIsDeletedAndCreatedAgainIsRepaired() {
        lead(7);
        failure = 404;
        await().until(() -> !service.isHeld());
        slice = EMPTY;
        failure = 0;
        await().until(service::isHeld);
        assertEquals(new MasterEndpoint(7, OWN), stored());
    }

    @Test
    void aNewClusterIpIsRegistered() {
        lead(7);
        clusterIp = "10.96.0.6";
        await().until(() -> registrations.get() == 1);
        assertEquals("10.96.0.6:10911", service.address(0));
    }

    @Test
    void consecutiveEpochsRegisterDifferentPorts() {
        lead(7);
        assertEquals("10.96.0.5:10911", service.address(0));
        service.take(8);
        assertEquals("10.96.0.5:10912", service.address(0));
        assertEquals(
                "mq.example:30912",
                ServiceAddress.of(JSON.parseObject(SERVICE), "mq.example:30911")
                        .orElseThrow()
                        .inEpoch(8));
    }

    @Test
    void theEndpointNamesItsPodAndNode() {
        JSONObject endpoint = NEWER.writtenInto(JSON.parseObject(EMPTY), Map.of("POD_NAME", "a-0", "NODE_NAME", "n"))
                .getJSONArray("endpoints")
                .getJSONObject(0);
        assertEquals("n", endpoint.getString("nodeName"));
        assertEquals("a-0", endpoint.getJSONObject("targetRef").getString("name"));
    }

    @Test
    void outsideAPodTheErrorNamesWhatIsMissing() {
        String message = assertThrows(IllegalArgumentException.class, () -> KubernetesApi.of(Map.of(), account))
                .getMessage();
        assertTrue(message.contains("KUBERNETES_SERVICE_HOST"), message);
    }

    private void lead(int epoch) {
        service.take(epoch);
        awaitLogged("master_service_updated");
    }

    private void awaitLogged(String text) {
        await().untilAsserted(() -> assertTrue(logged.toString().contains(text), logged::toString));
    }

    private MasterEndpoint stored() {
        return MasterEndpoint.of(JSON.parseObject(slice));
    }

    private void store(JSONObject next) {
        next.getJSONObject("metadata").put("resourceVersion", versionOf(next) + "1");
        slice = next.toJSONString();
    }

    private static String versionOf(JSONObject object) {
        return object.getJSONObject("metadata").getString("resourceVersion");
    }

    private synchronized void serve(HttpExchange exchange, String object) throws IOException {
        try (exchange) {
            requests.incrementAndGet();
            exchange.sendResponseHeaders(apply(exchange), 0);
            exchange.getResponseBody().write(object.getBytes(StandardCharsets.UTF_8));
        }
    }

    private int apply(HttpExchange exchange) throws IOException {
        if (!exchange.getRequestHeaders().getFirst("Authorization").equals("Bearer " + token)) {
            return 401;
        }
        int status = failure;
        if (status != 0) {
            return status;
        }
        if (exchange.getRequestMethod().equals("PUT")) {
            beforeUpdate.run();
            JSONObject update = JSON.parseObject(exchange.getRequestBody().readAllBytes());
            if (!versionOf(update).equals(versionOf(JSON.parseObject(slice)))) {
                return 409;
            }
            store(update);
        }
        return 200;
    }

    @Override
    public void info(String message) {
        logged.add(message);
    }

    @Override
    public void warn(String message, Throwable cause) {
        logged.add(message);
    }
}
