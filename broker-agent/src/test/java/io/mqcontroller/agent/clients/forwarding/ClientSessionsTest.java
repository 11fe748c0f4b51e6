package io.mqcontroller.agent.clients.forwarding;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.mqcontroller.agent.clients.admission.RoutingFixture;
import io.netty.channel.ChannelHandlerContext;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@NullMarked
@Tag("stores")
class ClientSessionsTest extends RoutingFixture {

    @Test
    void theSessionsOfAConsumerGroupAreCopiedTogether() throws Exception {
        for (String group : List.of("a", "b", "a", "b")) {
            arrive(newClient(), heartbeat(group, true));
        }
        forwarding.beginSwitchover();
        follow(true);
        forwarding.onRoleChange();

        for (String group : List.of("b", "b", "a", "a")) {
            assertArrayEquals(
                    heartbeat(group, true).getBody(), next(forwarded).request().getBody());
        }
    }

    @Test
    void aCopyAndItsPollsWaitForTheFirstWrites() throws Exception {
        ChannelHandlerContext consumer = newClient();
        arrive(consumer, heartbeat("g", true));
        next(responses);
        forwarding.beginSwitchover();
        follow(true);

        forwarding.onRoleChange(600_000);
        assertFalse(forwarding.sessions().turnOf(consumer.channel()).isDone());

        forwarding.onRoleChange(1);
        assertEquals(RequestCode.HEART_BEAT, next(forwarded).request().getCode());
    }

    @Test
    void aClientIsAskedForItsSubscriptionsUntilItsConnectionHasCarriedThem() throws Exception {
        follow(true);
        arrive(heartbeat("g", false));
        assertEquals(Map.of("IS_SUB_CHANGE", "true"), next(responses).getExtFields());

        RemotingCommand full = arrive(heartbeat("g", true));
        arrive(heartbeat("g", false));
        assertNull(next(responses).getExtFields());
        assertNull(next(responses).getExtFields());

        forwarding.beginSwitchover();
        forwarding.onRoleChange();
        assertSame(full, next(forwarded).request());
    }

    private static RemotingCommand heartbeat(String group, boolean withSubscriptions) {
        RemotingCommand heartbeat = request(RequestCode.HEART_BEAT);
        heartbeat.setBody("{\"consumerDataSet\": [{\"groupName\": \"%s\"}], \"withoutSub\": %s}"
                .formatted(group, !withSubscriptions)
                .getBytes(StandardCharsets.UTF_8));
        return heartbeat;
    }
}
