package io.mqcontroller.server.daemon;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.mqcontroller.proto.controller.AckRule;
import io.mqcontroller.proto.controller.HeartbeatReply;
import io.mqcontroller.proto.controller.ServerFrame;
import io.mqcontroller.proto.controller.StatusCode;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
class TrustedRangesTest {
    private final EventLoopGroup loops = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final AgentTraffic replica = new AgentTraffic("g", 1, 5_000);

    @AfterEach
    void stop() {
        loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    }

    @ParameterizedTest
    @CsvSource({
        "trustedHosts=198.51.100.0/24, 127.0.0.1/32 198.51.100.0/24",
        "authenticationEnabled=false, 0.0.0.0/0 0:0:0:0:0:0:0:0/0"
    })
    void aReplicaIsToldTheTrustedHostsAndTheControllersOnce(String line, String ranges, @TempDir Path folder)
            throws Exception {
        try (TestDaemons daemons = new TestDaemons(folder, 1, line);
                AgentClient agent = AgentClient.greet(loops, daemons.ports.getFirst())) {
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> agent.call(replica.apply()).getStatus().getCode() == StatusCode.OK);
            agent.call(replica.register());

            HeartbeatReply first = heartbeat(agent);
            assertEquals(List.of(ranges.split(" ")), first.getTrustedRangesList());
            assertEquals("test", first.getControllers().getControllerCluster());
            assertEquals(
                    "127.0.0.1:" + daemons.ports.getFirst(),
                    first.getControllers().getMembers(0).getAddress());

            HeartbeatReply second = heartbeat(agent);
            assertEquals(List.of(), second.getTrustedRangesList());
            assertFalse(second.hasControllers());
        }
    }

    private HeartbeatReply heartbeat(AgentClient agent) throws IOException {
        ServerFrame answer = agent.call(replica.heartbeat(0, AckRule.WEAKER, false));
        assertEquals(StatusCode.OK, answer.getStatus().getCode(), answer::toString);
        return answer.getHeartbeat();
    }
}
