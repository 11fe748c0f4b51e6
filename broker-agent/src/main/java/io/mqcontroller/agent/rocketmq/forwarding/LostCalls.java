package io.mqcontroller.agent.rocketmq.forwarding;

import io.mqcontroller.agent.core.LostCall;
import io.mqcontroller.agent.core.LostCall.Kind;
import io.mqcontroller.agent.rocketmq.fencing.WriteAnswers;
import io.mqcontroller.agent.rocketmq.forwarding.ClientProcesses.Connection;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.jspecify.annotations.NullMarked;

/**
 * Answers the calls that a killed master had open. The Go client keeps such calls until their timeout, and the Java client does when it
 * misses the close. Both find a call by its number alone, whichever connection brings the response.
 *
 * <p>A number means another call in another process, so a response needs one of two proofs:
 *
 * <ul>
 *   <li>The connection is the only one with the call's session mark, and is older than the call. It is thus no restarted process.
 *   <li>The connection has the call's sender mark, and its numbers continue after the call's. A restarted process counts from 0 again.
 * </ul>
 */
@NullMarked
final class LostCalls {
    /** Lets the sends arrive that a client has numbered before the first one on its new connection. */
    static final long SETTLE_MS = 250;

    /** More calls than a process makes during a failover. */
    static final int MAX_DISTANCE = 1_000_000;

    /** More callers than wait for one connection. The Java client logs each response that it does not expect. */
    static final int MAX_UNREAD = 512;

    private static final String WHY = "its master exited before it responded";

    private final ClientProcesses processes;
    private final LongSupplier nowMs;
    private final BiConsumer<Long, Runnable> later;
    private final Map<Long, List<LostCall>> bySender = new ConcurrentHashMap<>();

    /** @param later runs tasks after a delay, one at a time */
    LostCalls(LongSupplier nowMs, BiConsumer<Long, Runnable> later) {
        this.nowMs = nowMs;
        this.later = later;
        processes = new ClientProcesses(nowMs, this::onNewSender);
    }

    ClientProcesses processes() {
        return processes;
    }

    /** For any thread; does not block. */
    void onHandOver(List<LostCall> calls) {
        long receivedMs = nowMs.getAsLong();
        later.accept(0L, () -> {
            for (LostCall call : calls) {
                List<Connection> sessions = processes.withMark(call.session());
                if (sessions.size() == 1 && sessions.get(0).knownSinceMs() <= receivedMs - call.ageMs()) {
                    respond(sessions.get(0), call.number(), responseTo(call));
                } else if (call.sender() != 0) {
                    awaitSender(call);
                }
            }
        });
    }

    private void awaitSender(LostCall call) {
        List<LostCall> waiting = bySender.computeIfAbsent(call.sender(), first -> new ArrayList<>());
        waiting.add(call);
        if (waiting.size() == 1) {
            onNewSender(call.sender());
            later.accept(LostCall.MAX_AGE_MS, () -> bySender.remove(call.sender(), waiting));
        }
    }

    private void onNewSender(long mark) {
        if (bySender.containsKey(mark)) {
            later.accept(SETTLE_MS, () -> answerSender(mark));
        }
    }

    private void answerSender(long mark) {
        List<LostCall> waiting = bySender.getOrDefault(mark, new ArrayList<>());
        waiting.removeIf(call -> {
            Optional<Connection> next = processes.withMark(mark).stream()
                    .filter(connection -> distance(call, connection) > 0 && distance(call, connection) <= MAX_DISTANCE)
                    .min(Comparator.comparingInt(connection -> distance(call, connection)));
            next.ifPresent(connection ->
                    numbersOf(call, connection).forEach(number -> respond(connection, number, responseTo(call))));
            return next.isPresent();
        });
        if (waiting.isEmpty()) {
            bySender.remove(mark);
        }
    }

    private static int distance(LostCall call, Connection connection) {
        return connection.lowestNumber() - call.number();
    }

    /**
     * The kernel takes a while to close the sockets of a killed process, and a producer keeps writing meanwhile. Those sends have the
     * numbers before its next connection. So may its calls to other brokers, but these have ended by now unless they are long polls, and
     * a client with consumers gets no {@link Kind#LAST_SEND}.
     */
    private static IntStream numbersOf(LostCall call, Connection connection) {
        return call.kind() == Kind.LAST_SEND
                ? IntStream.rangeClosed(1, Math.min(MAX_UNREAD, distance(call, connection) - 1))
                        .map(step -> call.number() + step)
                : IntStream.of(call.number());
    }

    private static RemotingCommand responseTo(LostCall call) {
        return switch (call.kind()) {
            case PULL, POP, POP_NOTICE -> LongPolls.emptyResponse(call.kind(), Long.toString(call.queueOffset()));
            case OTHER, LAST_SEND -> WriteAnswers.unknown(WHY);
        };
    }

    private static void respond(Connection connection, int number, RemotingCommand response) {
        response.setOpaque(number);
        response.markResponseType();
        connection.channel().writeAndFlush(response);
    }
}
