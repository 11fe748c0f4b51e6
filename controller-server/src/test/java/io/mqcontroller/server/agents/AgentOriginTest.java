package io.mqcontroller.server.agents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.TextFormat;
import io.mqcontroller.controller.api.ConnectionId;
import io.mqcontroller.controller.config.AccessSettings.Demand;
import io.mqcontroller.controller.state.Origin;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.StatusCode;
import io.mqcontroller.server.access.RemoteChannel;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests that each request of an agent reaches the controller with the host of its socket, and with the hash of its secret. */
class AgentOriginTest {
    private static final String SHA_256_OF_ABC = "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad";
    private static final String GROUP = "group { cluster: 'C' broker_name: 'b' }";

    @AfterEach
    void release() {
        AgentChannel.releaseAll();
    }

    private static AgentChannel from(String host) {
        AgentChannel agent = new AgentChannel(
                AgentSettings.DEFAULT, RemoteChannel.accessIn(Demand.PROTECTED), new RemoteChannel(host));
        agent.preface();
        ClientFrame.Builder hello = AgentChannel.hello().toBuilder();
        hello.getHelloBuilder().setReplicaSecret("abc");
        agent.call(hello.build());
        return agent;
    }

    private static StatusCode call(AgentChannel agent, String request) throws TextFormat.ParseException {
        return agent.call(TextFormat.parse("request_id: 2 " + request, ClientFrame.class))
                .getStatus()
                .getCode();
    }

    @Test
    void everyRequestCarriesItsOrigin() throws TextFormat.ParseException {
        AgentChannel agent = from("10.9.9.9");
        // The successor to which lost calls are pushed.
        agent.service.agentConnection = new ConnectionId(99);
        List<String> requests = List.of(
                "apply_broker_id { %s broker_id: 1 register_check_code: '127.0.0.1:1;1' }",
                "register { %s broker_id: 1 address: '127.0.0.1:1' }",
                "heartbeat { %s broker_id: 1 address: '127.0.0.1:1' role: MASTER }",
                "alter_sync_state_set { %s broker_id: 1 }",
                "elect_master { %s broker_id: 1 }",
                "broker_ended { %s broker_id: 1 }",
                "lost_calls { %s broker_id: 1 successor: 2 }",
                "starting { %s address: '127.0.0.1:1' }");
        for (String request : requests) {
            assertEquals(StatusCode.OK, call(agent, request.replace("%s", GROUP)), request);
        }

        assertEquals(requests.size(), agent.service.calls.size());
        String origin = new Origin("10.9.9.9", Origin.Trust.RESTRICTED, SHA_256_OF_ABC).toString();
        agent.service.calls.forEach(call -> assertTrue(call.toString().contains(origin), call::toString));
    }

    @Test
    void onlyATrustedHostAdmits() throws TextFormat.ParseException {
        String admit = "operator { admit_host { " + GROUP + " host: '[fd00::9]' } }";
        assertEquals(StatusCode.NO_PERMISSION, call(from("10.9.9.9"), admit));

        AgentChannel local = from("127.0.0.1");
        assertEquals(StatusCode.BAD_REQUEST, call(local, admit.replace("[fd00::9]", "a-name")));
        assertEquals(StatusCode.OK, call(local, admit));
        assertTrue(local.service.calls.toString().contains("host=fd00:0:0:0:0:0:0:9"));
    }
}
