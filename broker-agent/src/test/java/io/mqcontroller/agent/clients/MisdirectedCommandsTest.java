package io.mqcontroller.agent.clients;

import static io.mqcontroller.agent.clients.admission.RoutingFixture.request;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.clients.admission.RoutingFixture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import org.apache.rocketmq.common.AbortProcessException;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@NullMarked
class MisdirectedCommandsTest {
    private final MisdirectedCommands commands = new MisdirectedCommands(() -> RoutingFixture.MASTER);
    private final ChannelHandlerContext connection =
            new EmbeddedChannel(new ChannelInboundHandlerAdapter()).pipeline().firstContext();

    @ParameterizedTest
    @ValueSource(
            ints = {
                RequestCode.UPDATE_BROKER_CONFIG,
                RequestCode.GET_BROKER_RUNTIME_INFO,
                RequestCode.DELETE_EXPIRED_COMMITLOG,
                RequestCode.NOTIFY_BROKER_ROLE_CHANGED,
                30_000
            })
    void aCommandForOneBrokerIsServedOnlyOnADirectConnection(int code) {
        assertDoesNotThrow(() -> commands.execute(connection, request(code)));
        RoutingFixture.markAsForwarded(connection.channel());

        String error = assertThrows(AbortProcessException.class, () -> commands.execute(connection, request(code)))
                .getErrorMessage();
        assertTrue(error.contains("forwarded to " + RoutingFixture.MASTER), error);
    }

    @ParameterizedTest
    @ValueSource(
            ints = {
                RequestCode.SEND_MESSAGE_V2,
                RequestCode.LOCK_BATCH_MQ,
                RequestCode.UPDATE_AND_CREATE_TOPIC,
                RequestCode.GET_TOPIC_CONFIG,
                RequestCode.GET_SUBSCRIPTIONGROUP_CONFIG,
                RequestCode.AUTH_GET_USER,
                RequestCode.AUTH_GET_ACL
            })
    void aRequestForTheGroupMayBeForwarded(int code) {
        RoutingFixture.markAsForwarded(connection.channel());

        assertDoesNotThrow(() -> commands.execute(connection, request(code)));
    }
}
