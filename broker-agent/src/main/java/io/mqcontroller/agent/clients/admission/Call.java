package io.mqcontroller.agent.clients.admission;

import io.mqcontroller.agent.clients.decide.AdmissionQueue.Decision;
import io.mqcontroller.agent.clients.decide.ClientRequest;
import io.mqcontroller.agent.clients.decide.RequestKind;
import io.mqcontroller.agent.clients.fencing.WriteAnswers;
import io.mqcontroller.agent.clients.requests.ClientPolicy;
import io.mqcontroller.agent.clients.requests.ForwardedRequests;
import io.mqcontroller.agent.clients.requests.SendField;
import io.mqcontroller.agent.clients.retries.ClientProcesses;
import io.mqcontroller.agent.clients.retries.SendAttempts;
import io.mqcontroller.agent.core.Deadlines.Deadline;
import io.mqcontroller.agent.core.reports.SendOutcome;
import io.mqcontroller.agent.health.SendCounter;
import io.mqcontroller.agent.peers.ForwardedConnection;
import io.netty.channel.Channel;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Holds a client's request from its arrival to its response. */
@NullMarked
public final class Call implements ClientRequest {
    private static final int FIELD_OVERHEAD_BYTES = 128;
    private static final int MAX_MESSAGE_ID_LENGTH = 128;

    private final Arrival arrival;
    private final boolean isAsyncSend;
    private final Deadline deadline;
    private final boolean hasKnownTimeout;
    private final long bytes;
    private final Origin origin;
    private final SendAttempts attempts;
    private volatile boolean answered;
    private final AtomicBoolean counted = new AtomicBoolean();

    /** Runs a call's task once the {@link RequestAdmission} has decided. A call that returns to the queue runs again. */
    public interface Runner {
        /** Runs it on the calling thread. */
        void run(Decision<Call> decision);

        /** Runs it in RocketMQ's pool for its request code, or throws if that is full. */
        void submit(Decision<Call> decision);
    }

    /** @param task RocketMQ's task, which authenticates the request and calls its processor */
    public record Arrival(
            RequestKind kind,
            ClientPolicy client,
            Channel channel,
            RemotingCommand request,
            Runnable task,
            Runner runner) {
        /** Includes the client's host, so that no client can use up the time of another. */
        public Optional<String> messageId() {
            String properties = SendField.PROPERTIES.in(request);
            return Optional.ofNullable(
                            MessageDecoder.string2messageProperties(properties).get("UNIQ_KEY"))
                    .filter(id -> id.length() <= MAX_MESSAGE_ID_LENGTH)
                    .map(id -> ClientProcesses.hostOf(channel) + id);
        }

        /** Whether it is a send that comes from its client's own loop of retries. */
        public boolean isOwnSend() {
            return kind.isSend() && !ForwardedRequests.isForwarded(request);
        }
    }

    /** @param hasKnownTimeout whether the deadline comes from {@code producerTimeoutMillis} */
    public Call(Arrival arrival, boolean isAsyncSend, Deadline deadline, boolean hasKnownTimeout) {
        this.hasKnownTimeout = hasKnownTimeout;
        this.arrival = arrival;
        this.isAsyncSend = isAsyncSend;
        this.deadline = deadline;
        bytes = sizeOf(arrival.request());
        origin = originOf(arrival);
        attempts = new SendAttempts(arrival.request());
    }

    /** Looked up on the thread that has decoded the request. On the others, each lookup would miss the processor's cache. */
    private static Origin originOf(Arrival arrival) {
        if (ForwardedRequests.isForwarded(arrival.request())) {
            return Origin.FORMER_MASTER;
        }
        return ForwardedConnection.isForwarded(arrival.channel()) ? Origin.COMPANION : Origin.CLIENT;
    }

    public static long sizeOf(RemotingCommand request) {
        long bytes = FIELD_OVERHEAD_BYTES
                + (request.getBody() == null ? 0L : request.getBody().length)
                + lengthOf(request.getRemark());
        if (request.getExtFields() != null) {
            for (Map.Entry<String, String> field : request.getExtFields().entrySet()) {
                bytes += FIELD_OVERHEAD_BYTES + lengthOf(field.getKey()) + lengthOf(field.getValue());
            }
        }
        return bytes;
    }

    private static long lengthOf(@Nullable String text) {
        return text == null ? 0 : text.length();
    }

    public Arrival arrival() {
        return arrival;
    }

    Deadline deadline() {
        return deadline;
    }

    public SendAttempts attempts() {
        return attempts;
    }

    public RemotingCommand request() {
        return arrival.request();
    }

    /** If not, the deadline only limits the wait before the request starts. */
    public boolean isAnsweredByDeadline() {
        return arrival.kind().isAnsweredByDeadline() && !request().isOnewayRPC();
    }

    public boolean isAnswered() {
        return answered;
    }

    public void markAnswered() {
        answered = true;
    }

    /** Counts the first outcome of a producer's send. A message fails once, however often its client retries it. */
    public void countIn(SendCounter sends, SendOutcome outcome, @Nullable String remark) {
        if (kind() == RequestKind.SEND && !isForwarded() && counted.compareAndSet(false, true)) {
            SendOutcome seen = outcome != SendOutcome.INVALID && isAbandoned() ? SendOutcome.ABANDONED : outcome;
            if (!seen.isFailure() || (!deadline.ofRetry() && sends.isNewFailure(arrival.messageId(), deadlineMs()))) {
                sends.count(seen, remark);
            }
        }
    }

    public void respond(RemotingCommand response) {
        if (!answered) {
            WriteAnswers.send(arrival.channel(), request(), response);
        }
    }

    public boolean isForwarded() {
        return origin == Origin.FORMER_MASTER;
    }

    @Override
    public RequestKind kind() {
        return arrival.kind();
    }

    @Override
    public boolean isAsyncSend() {
        return isAsyncSend;
    }

    @Override
    public Origin origin() {
        return origin;
    }

    @Override
    public Channel connection() {
        return arrival.channel();
    }

    @Override
    public long bytes() {
        return bytes;
    }

    @Override
    public RemotingCommand content() {
        return request();
    }

    @Override
    public long deadlineMs() {
        return deadline.atMs();
    }

    @Override
    public boolean hasKnownTimeout() {
        return hasKnownTimeout;
    }

    @Override
    public boolean isAbandoned() {
        return !arrival.channel().isActive() && !request().isOnewayRPC();
    }
}
