package io.mqcontroller.agent.clients.retries;

import io.mqcontroller.agent.clients.admission.Call;
import io.mqcontroller.agent.clients.decide.AdmissionQueue.Decision;
import io.mqcontroller.agent.clients.decide.RequestKind;
import io.mqcontroller.agent.clients.requests.ClientPolicy;
import io.mqcontroller.agent.companion.OpenCalls;
import io.mqcontroller.agent.core.Deadlines.Deadline;
import io.mqcontroller.agent.health.SendCounter;
import io.mqcontroller.agent.runtime.Clock;
import io.netty.channel.embedded.EmbeddedChannel;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.jspecify.annotations.NullMarked;

/** Prints the CPU time that it takes to count an acknowledged send, and to record it in the {@link CallJournal}. */
@NullMarked
final class SendCountingCost {
    private static final int SENDS = 200_000;
    private static final int IN_FLIGHT = 64;

    private SendCountingCost() {}

    private static final class NeverRun implements Call.Runner {
        @Override
        public void run(Decision<Call> decision) {}

        @Override
        public void submit(Decision<Call> decision) {}
    }

    public static void main(String[] args) {
        RemotingCommand request = RemotingCommand.createRequestCommand(RequestCode.SEND_MESSAGE_V2, null);
        request.addExtField("b", "topic");
        RemotingCommand response = RemotingCommand.createResponseCommand(ResponseCode.SUCCESS, null);
        Call.Arrival arrival = new Call.Arrival(
                RequestKind.SEND, ClientPolicy.JAVA, new EmbeddedChannel(), request, () -> {}, new NeverRun());
        for (int round = 0; round < 10; round++) {
            SendCounter sends = new SendCounter();
            List<Call> calls = Stream.generate(() -> new Call(arrival, true, Deadline.ofFirstAttempt(0, 0), false))
                    .limit(SENDS)
                    .toList();
            long beganNanos = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
            calls.forEach(call -> call.countIn(sends, SendCounter.outcomeOf(response), response.getRemark()));
            long tookNanos = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - beganNanos;
            System.out.println("for each send, " + tookNanos / sends.total().getAcknowledged() + " ns to count it, and "
                    + journalNanos() / SENDS + " ns to record it");
        }
    }

    private static long journalNanos() {
        OpenCalls table = new OpenCalls(ByteBuffer.allocateDirect(OpenCalls.BYTES));
        CallJournal journal = new CallJournal(() -> Optional.of(table), Clock::monotonicMs);
        ClientProcesses processes = new ClientProcesses(Clock::monotonicMs, mark -> {});
        EmbeddedChannel channel = new EmbeddedChannel();
        RemotingCommand send = LostCallsTest.sendOf("0A00000900011A2B3C4D", 0);
        long beganNanos = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        for (int number = 0; number < SENDS; number++) {
            send.setOpaque(number);
            journal.onCall(RequestKind.SEND, channel, send);
            processes.onSend(channel, send);
            table.remove(1, number - IN_FLIGHT);
        }
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - beganNanos;
    }
}
