package io.mqcontroller.agent.rocketmq.forwarding;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.junit.jupiter.api.Test;

class ConsumerRelayTest {
    private static final String MASTER = "10.0.0.2:10911";

    private final FakeClients clients = new FakeClients();
    private final FakeMaster next = new FakeMaster(MASTER);
    private volatile Optional<String> successor = Optional.of(MASTER);
    private final ConsumerRelay relay =
            new ConsumerRelay(next, () -> successor, new HeldOffsetQueries(next, () -> successor, () -> 0));

    @Test
    void theNewMasterAnswersAConsumerThatStillAsksTheOldOne() throws InterruptedException {
        pull(7);
        assertEquals(
                List.of(7),
                clients.answers.stream().map(RemotingCommand::getOpaque).toList());
        assertEquals(List.of(ResponseCode.SUCCESS), codes());
    }

    @Test
    void aConsumerTriesLaterWhileThereIsNoMaster() throws InterruptedException {
        successor = Optional.empty();
        pull(1);
        successor = Optional.of(MASTER);
        next.failure = new Forwarder.NotSentException("cannot connect");
        pull(2);
        next.failure = null;
        next.refusals.set(1);
        pull(3);
        pull(4);
        int busy = ResponseCode.SYSTEM_BUSY;
        assertEquals(List.of(busy, busy, busy, ResponseCode.SUCCESS), codes());
    }

    @Test
    void aQuestionForAnOffsetWaitsForTheNextMaster() throws InterruptedException {
        successor = Optional.empty();
        relay.processRequest(
                clients.context(), RemotingCommand.createRequestCommand(RequestCode.QUERY_CONSUMER_OFFSET, null));
        assertEquals(List.of(), codes());

        successor = Optional.of(MASTER);
        await().until(this::codes, List.of(ResponseCode.SUCCESS)::equals);
        RemotingCommand queueEnd = RemotingCommand.createRequestCommand(RequestCode.GET_MAX_OFFSET, null);
        assertEquals(
                ResponseCode.SYSTEM_BUSY,
                relay.processRequest(clients.context(), queueEnd).getCode());
    }

    private List<Integer> codes() {
        return clients.answers.stream().map(RemotingCommand::getCode).toList();
    }

    private void pull(int opaque) throws InterruptedException {
        RemotingCommand request = RemotingCommand.createRequestCommand(RequestCode.PULL_MESSAGE, null);
        request.setOpaque(opaque);
        relay.processRequest(clients.context(), request);
    }
}
