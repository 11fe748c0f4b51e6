package io.mqcontroller.agent.rocketmq.forwarding;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.mqcontroller.agent.rocketmq.tables.FollowedMaster;
import io.netty.channel.ChannelHandlerContext;
import java.util.List;
import java.util.Optional;
import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.junit.jupiter.api.Test;

class PopRequestProcessorTest {
    private static final String MASTER = "10.0.0.2:10911";
    private static final long LONG_MS = 60_000;
    private static final RemotingCommand SERVED_HERE = RemotingCommand.createResponseCommand(ResponseCode.SUCCESS, "");

    private final RemotingCommand ack = RemotingCommand.createRequestCommand(RequestCode.ACK_MESSAGE, null);
    private final FakeClients clients = new FakeClients();
    private final FakeMaster master = new FakeMaster(MASTER);
    private final SendRelay relay =
            new SendRelay(master, () -> Optional.of(MASTER), new SendRelay.Limits(LONG_MS, LONG_MS, 10));
    private boolean acceptsWrites;
    private Optional<FollowedMaster> following = Optional.empty();

    @Test
    void aMasterServesItsOwnClientsAndForwardedOnes() throws Exception {
        acceptsWrites = true;
        relay.open();
        assertSame(SERVED_HERE, process(ack));
        assertSame(SERVED_HERE, process(ProxyForwarder.copyOf(ack)));
    }

    @Test
    void aSlaveConfirmsOnlyWhatItsMasterHasConfirmed() throws Exception {
        following = Optional.of(new FollowedMaster(MASTER, true));
        master.refusals.set(1);
        assertNull(process(ack));
        assertNull(process(ack));
        assertEquals(List.of(ResponseCode.SERVICE_NOT_AVAILABLE, ResponseCode.SUCCESS), codes());
    }

    @Test
    void aRequestIsHeldDuringASwitchover() throws Exception {
        relay.open();
        assertNull(process(ack));
        assertEquals(List.of(), codes());
        Thread relaying = relay.start(LONG_MS);
        await().until(this::codes, List.of(ResponseCode.SUCCESS)::equals);
        relaying.interrupt();
    }

    @Test
    void aRequestIsNotForwardedTwice() throws Exception {
        following = Optional.of(new FollowedMaster(MASTER, true));
        assertEquals(
                ResponseCode.SERVICE_NOT_AVAILABLE,
                process(ProxyForwarder.copyOf(ack)).getCode());
    }

    @Test
    void aSlaveWithoutAReachableMasterServesConsumersItself() throws Exception {
        assertSame(SERVED_HERE, process(ack));
        following = Optional.of(new FollowedMaster(MASTER, false));
        assertSame(SERVED_HERE, process(ack));
    }

    private RemotingCommand process(RemotingCommand request) throws Exception {
        return new PopRequestProcessor(new Stock(), () -> acceptsWrites, relay::take, () -> following, master)
                .processRequest(clients.context(), request);
    }

    private List<Integer> codes() {
        return clients.answers.stream().map(RemotingCommand::getCode).toList();
    }

    private static final class Stock implements NettyRequestProcessor {
        @Override
        public RemotingCommand processRequest(ChannelHandlerContext ctx, RemotingCommand request) {
            return SERVED_HERE;
        }

        @Override
        public boolean rejectRequest() {
            return false;
        }
    }
}
