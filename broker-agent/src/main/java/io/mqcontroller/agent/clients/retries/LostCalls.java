package io.mqcontroller.agent.clients.retries;

import io.mqcontroller.agent.clients.consumers.LongPolls;
import io.mqcontroller.agent.clients.fencing.WriteAnswers;
import io.mqcontroller.agent.clients.retries.ClientProcesses.Connection;
import io.mqcontroller.agent.core.LostCall;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.jspecify.annotations.NullMarked;

/**
 * Answers the calls that a killed master had open. The Go client keeps such calls until their timeout, and the Java client does when it
 * misses the close. Both find a call by its number alone, whichever connection brings the response.
 *
 * <p>It answers only the calls that the master has recorded: any other number may be an open call to another broker. A number also means
 * another call in another process, so a response needs one of two proofs:
 *
 * <ul>
 *   <li>The connection is the only direct one with the call's session mark, and is older than the call. It is thus no restarted process.
 *   <li>The connection has one of the call's marks, and its numbers continue after the call's. A restarted process counts from 0 again.
 * </ul>
 */
@NullMarked
public final class LostCalls {
    /** More calls than a process makes during a failover. */
    private static final int MAX_DISTANCE = 1_000_000;

    private static final String WHY = "its master exited before it responded";

    private final ClientProcesses processes;
    private final LongSupplier nowMs;
    private final BiConsumer<Long, Runnable> later;

    /** The calls that await their process, under each of their marks. Only the tasks of {@link #later} change them. */
    private final Map<Long, Set<LostCall>> waiting = new ConcurrentHashMap<>();

    /** @param later runs tasks after a delay, one at a time */
    public LostCalls(LongSupplier nowMs, BiConsumer<Long, Runnable> later) {
        this.nowMs = nowMs;
        this.later = later;
        processes = new ClientProcesses(nowMs, this::onNewMark);
    }

    public ClientProcesses processes() {
        return processes;
    }

    /** For any thread; does not block. */
    public void onHandOver(List<LostCall> calls) {
        long receivedMs = nowMs.getAsLong();
        later.accept(0L, () -> {
            for (LostCall call : calls) {
                List<Connection> sessions = processes.withSession(call.session());
                if (sessions.size() == 1 && sessions.getFirst().knownSinceMs() <= receivedMs - call.ageMs()) {
                    respond(sessions.getFirst(), call);
                } else {
                    marksOf(call)
                            .forEach(mark -> waiting.computeIfAbsent(mark, _ -> new HashSet<>())
                                    .add(call));
                    marksOf(call).forEach(mark -> maybeAnswer(call, mark));
                }
            }
        });
        later.accept(LostCall.MAX_AGE_MS, () -> calls.forEach(this::forget));
    }

    private static LongStream marksOf(LostCall call) {
        return LongStream.of(call.session(), call.sender()).filter(mark -> mark != 0);
    }

    private void onNewMark(long mark) {
        if (waiting.containsKey(mark)) {
            later.accept(
                    0L,
                    () -> List.copyOf(waiting.getOrDefault(mark, Set.of())).forEach(call -> maybeAnswer(call, mark)));
        }
    }

    /** Answers on the connection with this mark whose numbers follow the call's most closely. */
    private void maybeAnswer(LostCall call, long mark) {
        if (!waiting.getOrDefault(mark, Set.of()).contains(call)) {
            return;
        }
        processes.withMark(mark).stream()
                .flatMap(connection -> connection.firstNumberWith(mark).stream()
                        .mapToObj(first -> new Candidate(connection, first - call.number())))
                .filter(next -> next.distance() > 0 && next.distance() <= MAX_DISTANCE)
                .min(Comparator.comparingInt(Candidate::distance))
                .ifPresent(next -> {
                    forget(call);
                    respond(next.connection(), call);
                });
    }

    private record Candidate(Connection connection, int distance) {}

    private void forget(LostCall call) {
        marksOf(call)
                .forEach(mark -> waiting.computeIfPresent(mark, (_, calls) -> {
                    calls.remove(call);
                    return calls.isEmpty() ? null : calls;
                }));
    }

    private static RemotingCommand responseTo(LostCall call) {
        return switch (call.kind()) {
            case PULL, POP, POP_NOTICE -> LongPolls.emptyResponse(call.kind(), Long.toString(call.queueOffset()));
            case OTHER -> WriteAnswers.unknown(WHY);
        };
    }

    private static void respond(Connection connection, LostCall call) {
        RemotingCommand response = responseTo(call);
        response.setOpaque(call.number());
        response.markResponseType();
        connection.channel().writeAndFlush(response);
    }
}
