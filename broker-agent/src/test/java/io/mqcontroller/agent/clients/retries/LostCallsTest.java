package io.mqcontroller.agent.clients.retries;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.clients.admission.RoutingFixture;
import io.mqcontroller.agent.clients.decide.RequestKind;
import io.mqcontroller.agent.clients.requests.ForwardedRequests;
import io.mqcontroller.agent.companion.OpenCalls;
import io.mqcontroller.agent.core.LostCall;
import io.netty.channel.embedded.EmbeddedChannel;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.stream.IntStream;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.apache.rocketmq.remoting.protocol.heartbeat.ConsumerData;
import org.apache.rocketmq.remoting.protocol.heartbeat.HeartbeatData;
import org.apache.rocketmq.remoting.protocol.heartbeat.SubscriptionData;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Takes calls from the journal of one broker to the responses of its successor. */
@NullMarked
class LostCallsTest {
    private static final String HOST = "10.0.0.9";
    private static final String PROCESS = "0A00000900011A2B3C4D";

    private long nowMs;
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final OpenCalls table = new OpenCalls(ByteBuffer.allocateDirect(OpenCalls.BYTES));
    private final CallJournal journal = new CallJournal(() -> Optional.of(table), () -> nowMs);
    private final LostCalls master = broker();
    private final LostCalls successor = broker();

    @Test
    void aHeldPollIsAnsweredOnTheConsumersConnectionToTheSuccessor() {
        Client atSuccessor = new Client(successor, HOST).subscribe(100);
        Client atMaster = new Client(master, HOST).subscribe(100);
        atMaster.pull(5);
        atMaster.pull(6);
        atMaster.channel.writeAndFlush(responseTo(6));
        // Rebalances after the poll.
        atSuccessor.subscribe(101).subscribe(102);

        kill();

        RemotingCommand response = atSuccessor.channel.readOutbound();
        assertEquals(5, response.getOpaque());
        assertTrue(response.isResponseType());
        assertEquals(ResponseCode.PULL_RETRY_IMMEDIATELY, response.getCode());
        assertEquals("17", response.getExtFields().get("nextBeginOffset"));
        assertEquals(List.of(), atSuccessor.answered());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aHeldPollIsAnsweredOnceOnTheConsumersNextConnection(boolean connectsBeforeTheHandOver) {
        new Client(master, HOST).subscribe(100).pull(5);
        nowMs++;
        Client next = new Client(successor, HOST).throughCompanion();
        if (connectsBeforeTheHandOver) {
            next.subscribe(100, 9);
            kill();
        } else {
            kill();
            next.subscribe(100, 9);
        }
        runTasks();
        Client later = new Client(successor, HOST).subscribe(100, 12);
        runTasks();

        assertEquals(List.of(5), next.answered());
        assertEquals(List.of(), later.answered());
    }

    @Test
    void aConnectionThroughACompanionDoesNotMakeTheDirectOneAmbiguous() {
        Client direct = new Client(successor, HOST).subscribe(100);
        new Client(master, HOST).subscribe(100).pull(5);
        Client forwarded = new Client(successor, HOST).throughCompanion().subscribe(100, 9);

        kill();

        assertEquals(List.of(5), direct.answered());
        assertEquals(List.of(), forwarded.answered());
    }

    @Test
    void aHeartbeatWithoutTheTimeOfASubscriptionProvesNoLaterConnection() {
        new Client(master, HOST).subscribe(0).pull(5);
        kill();

        Client restarted = new Client(successor, HOST).subscribe(0, 9);
        runTasks();

        assertEquals(List.of(), restarted.answered());
    }

    @Test
    void anotherProcessWithTheSameClientIdGetsNoResponse() {
        Client subscribedLater = new Client(successor, HOST).subscribe(200);
        Client onAnotherHost = new Client(successor, "10.0.0.8").subscribe(100);
        new Client(master, HOST).subscribe(100).pull(5);
        nowMs++;
        Client restarted = new Client(successor, HOST).subscribe(100).subscribe(100, 9);
        Client restartedAndBusy = new Client(successor, HOST).subscribe(300, 9);

        kill();

        assertEquals(List.of(), subscribedLater.answered());
        assertEquals(List.of(), onAnotherHost.answered());
        assertEquals(List.of(), restarted.answered());
        assertEquals(List.of(), restartedAndBusy.answered());
    }

    @Test
    void twinsThatTheMasterCannotTellApartGetNoResponse() {
        Client atSuccessor = new Client(successor, HOST).subscribe(100);
        Client first = new Client(master, HOST).subscribe(100);
        Client twin = new Client(master, HOST).subscribe(100);
        first.send(PROCESS, 1);
        twin.send(PROCESS, 1);
        twin.send(PROCESS, 4);
        twin.pull(5);

        kill();
        atSuccessor.send(PROCESS, 9);
        runTasks();

        assertEquals(List.of(), atSuccessor.answered());
    }

    @Test
    void twinsAtTheSuccessorGetNoResponse() {
        Client first = new Client(successor, HOST).subscribe(100);
        Client second = new Client(successor, HOST).subscribe(100);
        new Client(master, HOST).subscribe(100).pull(5);

        kill();

        assertEquals(List.of(), first.answered());
        assertEquals(List.of(), second.answered());
    }

    @Test
    void aProducersNextConnectionEndsOnlyTheSendsThatTheMasterHasRecorded() {
        Client atMaster = new Client(master, HOST);
        IntStream.rangeClosed(Integer.MAX_VALUE - 3, Integer.MAX_VALUE - 1).forEach(n -> atMaster.send(PROCESS, n));
        atMaster.channel.writeAndFlush(responseTo(Integer.MAX_VALUE - 2));
        kill();

        // The numbers wrap around. Those in between may be open calls to other brokers.
        Client next = new Client(successor, HOST);
        next.send(PROCESS, Integer.MIN_VALUE + 2);
        next.send(PROCESS, Integer.MIN_VALUE + 1);
        runTasks();

        RemotingCommand error =
                (RemotingCommand) next.channel.outboundMessages().element();
        assertEquals(ResponseCode.SYSTEM_ERROR, error.getCode());
        assertTrue(error.getRemark().startsWith("the message may or may not be stored"), error.getRemark());
        assertEquals(List.of(Integer.MAX_VALUE - 1), next.answered());
    }

    @Test
    void aSendThatBothMarksProveIsAnsweredOnce() {
        Client atMaster = new Client(master, HOST).subscribe(100);
        atMaster.send(PROCESS, 1);
        atMaster.send(PROCESS, 2);
        kill();

        Client next = new Client(successor, HOST);
        next.send(PROCESS, 9);
        next.subscribe(100, 10);
        runTasks();

        assertEquals(List.of(1, 2), next.answered());
    }

    @Test
    void aSendIsAnsweredToNoOtherProcessAndNoForwardingBroker() {
        Client atMaster = new Client(master, HOST);
        atMaster.send(PROCESS, 500);
        atMaster.send(PROCESS, 501);
        kill();

        Client restarted = new Client(successor, HOST);
        restarted.send(PROCESS, 3);
        restarted.send(PROCESS, 502);
        Client other = new Client(successor, HOST);
        other.send("0A00000900021A2B3C4D", 502);
        Client forwarder = new Client(successor, HOST);
        RemotingCommand forwarded = ForwardedRequests.copyOf(sendOf(PROCESS, 0));
        forwarded.setOpaque(502);
        successor.processes().onSend(forwarder.channel, forwarded);
        runTasks();

        assertEquals(List.of(), restarted.answered());
        assertEquals(List.of(), other.answered());
        assertEquals(List.of(), forwarder.answered());
    }

    @Test
    void theSendsOfAProxyIdentifyNoProcess() {
        Client proxy = new Client(master, HOST);
        proxy.send(PROCESS, 1);
        proxy.send("0A00000900021A2B3C4D", 2);
        proxy.send(PROCESS, 3);

        assertTrue(table.lostAt(0).stream().noneMatch(call -> call.number() == 3));
    }

    private LostCalls broker() {
        return new LostCalls(() -> nowMs, (delayMs, task) -> {
            if (delayMs < LostCall.MAX_AGE_MS) {
                tasks.add(task);
            }
        });
    }

    private void kill() {
        nowMs += 500;
        successor.onHandOver(table.lostAt(nowMs));
        runTasks();
    }

    private void runTasks() {
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            task.run();
        }
    }

    private static RemotingCommand responseTo(int number) {
        RemotingCommand response = RemotingCommand.createResponseCommand(ResponseCode.SUCCESS, null);
        response.setOpaque(number);
        return response;
    }

    static RemotingCommand sendOf(String process, int number) {
        RemotingCommand send = RoutingFixture.request(
                RequestCode.SEND_MESSAGE_V2,
                "a",
                "group",
                "i",
                "UNIQ_KEY\1" + process + "%012X\2WAIT\1true".formatted(number));
        send.setOpaque(number);
        return send;
    }

    /** One connection. All clients have the same id. */
    private final class Client {
        final LostCalls broker;
        final EmbeddedChannel channel;

        Client(LostCalls broker, String host) {
            this.broker = broker;
            channel = new EmbeddedChannel() {
                @Override
                protected SocketAddress remoteAddress0() {
                    return new InetSocketAddress(host, 40_000);
                }
            };
        }

        Client throughCompanion() {
            RoutingFixture.markAsForwarded(channel);
            return this;
        }

        Client subscribe(long version) {
            return subscribe(version, 0);
        }

        Client subscribe(long version, int number) {
            SubscriptionData subscription = new SubscriptionData("t", "*");
            subscription.setSubVersion(version);
            ConsumerData consumer = new ConsumerData();
            consumer.setGroupName("g");
            consumer.getSubscriptionDataSet().add(subscription);
            HeartbeatData heartbeat = new HeartbeatData();
            heartbeat.setClientID("172.17.0.2@1");
            heartbeat.getConsumerDataSet().add(consumer);
            broker.processes().onHeartbeat(channel, heartbeat, number);
            return this;
        }

        void pull(int number) {
            RemotingCommand pull = RoutingFixture.longPull();
            pull.setOpaque(number);
            journal.onCall(RequestKind.PULL, channel, pull);
        }

        void send(String process, int number) {
            RemotingCommand send = sendOf(process, number);
            if (broker.equals(master)) {
                journal.onCall(RequestKind.SEND, channel, send);
            }
            broker.processes().onSend(channel, send);
        }

        List<Integer> answered() {
            return channel.outboundMessages().stream()
                    .map(response -> ((RemotingCommand) response).getOpaque())
                    .sorted()
                    .toList();
        }
    }
}
