package io.mqcontroller.agent.health.probes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.agent.core.AckRule;
import io.mqcontroller.agent.core.AgentState;
import io.mqcontroller.agent.core.AgentStatus;
import io.mqcontroller.agent.core.SyncStateSet;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ProbeServerTest {
    private static final int EPOCH = 5;
    private static final AgentStatus MASTER = status(AgentState.MASTER, 1L, 2L);
    private static final AgentStatus SLAVE = status(AgentState.SLAVE, 1L, 2L);

    private volatile BrokerCondition condition;
    private ProbeServer server;

    @BeforeEach
    void start() throws IOException {
        server = new ProbeServer(new InetSocketAddress("127.0.0.1", 0), () -> Optional.ofNullable(condition));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void aBrokerThatRecoversItsStoreIsOnlyAlive() throws IOException {
        assertEquals("200 ok", call("GET /livez"));
        assertEquals("503 the broker is starting", call("GET /startupz"));
        assertEquals("503 the broker is starting", call("GET /readyz"));
        assertEquals("503 none", call("GET /role"));
    }

    @Test
    void startupAndLivenessNeedNoController() throws IOException {
        condition = new BrokerCondition(status(AgentState.DISCOVERING), false, false, 0, "");
        assertEquals("200 ok", call("GET /startupz"));
        assertEquals("200 ok", call("GET /livez"));
        assertEquals("503 the broker has no role", call("GET /readyz"));
    }

    @Test
    void aMasterCountsOnlyWhileItAcceptsWrites() throws IOException {
        condition = new BrokerCondition(MASTER, false, true, EPOCH, "");
        assertEquals("200 ok", call("GET /readyz?verbose"));
        assertEquals("200 master", call("OPTIONS /role"));
        assertEquals("200 ", call("HEAD /role"));

        condition = new BrokerCondition(MASTER, false, false, EPOCH, "");
        assertEquals("503 the master is fenced", call("GET /readyz"));
        assertEquals("503 none", call("GET /role"));
        assertEquals("200 ok", call("GET /livez"));
    }

    @Test
    void aSlaveIsReadyOnlyIfItCouldTakeOver() throws IOException {
        condition = new BrokerCondition(SLAVE, false, false, EPOCH, "");
        assertEquals("200 ok", call("GET /readyz"));
        assertEquals("503 slave", call("GET /role"));

        condition = new BrokerCondition(SLAVE, false, false, EPOCH, "disk full");
        assertEquals("503 the slave is unfit: disk full", call("GET /readyz"));
        condition = new BrokerCondition(SLAVE, false, false, EPOCH - 1, "");
        assertEquals("503 the slave is not replicating from the current master", call("GET /readyz"));
        condition = new BrokerCondition(status(AgentState.SLAVE, 2L), false, false, EPOCH, "");
        assertEquals("503 the slave is not in the SyncStateSet", call("GET /readyz"));
    }

    @Test
    void aFailedAgentAsksForARestart() throws IOException {
        condition = new BrokerCondition(SLAVE, true, false, EPOCH, "");
        assertEquals("503 the agent has failed; restart the broker", call("GET /livez"));
        assertEquals("503 the agent has failed", call("GET /readyz"));
    }

    @Test
    void anUnknownPathListsTheProbes() throws IOException {
        assertEquals("404 unknown path; expected one of [/startupz, /livez, /readyz, /role]", call("GET /livez/x"));
    }

    private static AgentStatus status(AgentState state, Long... inSync) {
        SyncStateSet set = SyncStateSet.of(1, List.of(inSync));
        return new AgentStatus(
                state, 1, EPOCH, EPOCH, 2, set, set.members(), AckRule.ALL_IN_SYNC, 0, 0, 0, 0, "", "", false);
    }

    private String call(String request) throws IOException {
        try (Socket socket = new Socket("127.0.0.1", server.port())) {
            socket.setSoTimeout(30_000);
            socket.getOutputStream().write((request + " HTTP/1.0\r\n\r\n").getBytes(StandardCharsets.UTF_8));
            String response = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return response.split(" ")[1] + " "
                    + response.substring(response.indexOf("\r\n\r\n")).strip();
        }
    }
}
