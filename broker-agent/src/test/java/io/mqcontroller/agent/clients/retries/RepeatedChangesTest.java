package io.mqcontroller.agent.clients.retries;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.clients.admission.RoutingFixture;
import io.mqcontroller.agent.clients.requests.ForwardedRequests;
import io.mqcontroller.agent.compat.RequestFields;
import io.netty.channel.ChannelHandlerContext;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Set;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@NullMarked
class RepeatedChangesTest extends RoutingFixture {
    private final Set<String> users = new HashSet<>();

    @BeforeEach
    void lead() {
        slaves.lead();
        permit.grantWithoutEnd(1);
    }

    @Override
    public RemotingCommand processRequest(ChannelHandlerContext ctx, RemotingCommand request) {
        return users.add(RequestFields.get(request, "username"))
                ? RemotingCommand.createResponseCommand(ResponseCode.SUCCESS, null)
                : RemotingCommand.createResponseCommand(ResponseCode.SYSTEM_ERROR, "The user is existed");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aUserIsCreatedAtEveryReplicaInAnyOrder(boolean slaveFirst) throws Exception {
        assertTrue(create("secret", slaveFirst));
        assertTrue(create("secret", !slaveFirst));
        assertTrue(create("secret", true));

        assertFalse(create("another secret", true));
        nowMs.set(RepeatedChanges.REMEMBERED_MS + 1);
        assertFalse(create("secret", true));
    }

    @Test
    void aSecondCreationAtTheMasterFails() throws Exception {
        assertTrue(create("secret", false));
        assertFalse(create("secret", false));
    }

    private boolean create(String password, boolean atSlave) throws Exception {
        RemotingCommand request = request(RequestCode.AUTH_CREATE_USER, "username", "ann");
        request.setBody(password.getBytes(StandardCharsets.UTF_8));
        return codeFor(atSlave ? ForwardedRequests.copyOf(request) : request) == ResponseCode.SUCCESS;
    }
}
