package io.mqcontroller.agent.clients.retries;

import io.mqcontroller.agent.clients.consumers.LongPolls;
import io.mqcontroller.agent.clients.decide.RequestKind;
import io.mqcontroller.agent.clients.fencing.CallsInFlight;
import io.mqcontroller.agent.clients.requests.ForwardedRequests;
import io.mqcontroller.agent.clients.retries.ClientProcesses.Connection;
import io.mqcontroller.agent.companion.OpenCalls;
import io.mqcontroller.agent.core.LostCall;
import io.mqcontroller.agent.core.LostCall.Kind;
import io.netty.channel.Channel;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.jspecify.annotations.NullMarked;

/** Records each call in the {@link OpenCalls} until its response, so that {@link LostCalls} can answer it after a kill. For any thread. */
@NullMarked
public final class CallJournal {
    private final Supplier<Optional<OpenCalls>> table;
    private final LongSupplier nowMs;

    public CallJournal(Supplier<Optional<OpenCalls>> table, LongSupplier nowMs) {
        this.table = table;
        this.nowMs = nowMs;
    }

    /** Takes a poll on its arrival, or a request that is {@linkplain RequestKind#isAnsweredByDeadline answered by a deadline}. */
    public void onCall(RequestKind kind, Channel channel, RemotingCommand request) {
        Connection connection = ClientProcesses.find(channel).orElse(null);
        OpenCalls calls = table.get().orElse(null);
        // A broker that forwards a request has given it another number, and notices the exit itself.
        if (connection == null || calls == null || ForwardedRequests.isForwarded(request)) {
            return;
        }
        long session = connection.session();
        // A poll is answered only on the stronger evidence, because its response moves a consumer.
        long sender = kind.isPoll() ? 0 : connection.sender();
        if (session == 0 && sender == 0) {
            return;
        }
        int number = request.getOpaque();
        CallsInFlight.of(channel).observeResponses(answered -> onResponse(connection, answered));
        calls.add(
                connection.id(),
                kind.isPoll()
                        ? LongPolls.asLost(kind, request, session)
                        : new LostCall(Kind.OTHER, number, 0, session, sender, 0),
                nowMs.getAsLong());
    }

    private void onResponse(Connection connection, int number) {
        table.get().ifPresent(calls -> calls.remove(connection.id(), number));
    }
}
