package io.mqcontroller.agent.rocketmq.forwarding;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.mqcontroller.agent.rocketmq.fencing.WritesInProgress;
import io.mqcontroller.agent.rocketmq.tables.FollowedMaster;
import io.mqcontroller.agent.spi.WritePermit;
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
    private final WritePermit permit = new WritePermit();
    private Optional<FollowedMaster> following = Optional.empty();

    @Test
    void aMasterServesItsOwnClientsAndForwardedOnes() throws Exception {
        permit.grantWithoutEnd(1);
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
    void aSlaveWithoutAReachableMasterDeliversButConfirmsNothing() throws Exception {
        RemotingCommand pop = RemotingCommand.createRequestCommand(RequestCode.POP_MESSAGE, null);
        assertSame(SERVED_HERE, process(pop));
        following = Optional.of(new FollowedMaster(MASTER, false));
        assertSame(SERVED_HERE, process(pop));
        assertEquals(ResponseCode.SERVICE_NOT_AVAILABLE, process(ack).getCode());
    }

    private RemotingCommand process(RemotingCommand request) throws Exception {
        return new PopRequestProcessor(new Stock(), new WritesInProgress(permit), relay::take, () -> following, master)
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
