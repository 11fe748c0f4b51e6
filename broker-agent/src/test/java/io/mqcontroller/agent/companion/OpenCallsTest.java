package io.mqcontroller.agent.companion;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.core.LostCall;
import io.mqcontroller.agent.core.LostCall.Kind;
import io.mqcontroller.agent.runtime.LostCallCodec;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class OpenCallsTest {
    private final OpenCalls calls = new OpenCalls(ByteBuffer.allocateDirect(OpenCalls.BYTES));

    private static LostCall call(Kind kind, int number) {
        return new LostCall(kind, number, 0, 7, 8, number);
    }

    @Test
    void theCompanionReadsWhatTheBrokerHasNotAnswered() throws IOException {
        Path file = Pulse.newFile();
        OpenCalls ofBroker = Pulse.open(file).calls();
        OpenCalls ofCompanion = Pulse.open(file).calls();
        Files.delete(file);

        ofBroker.add(1, call(Kind.PULL, -5), 1_000);
        ofBroker.add(2, call(Kind.OTHER, -5), 1_000);
        ofBroker.remove(2, -5);

        assertEquals(List.of(new LostCall(Kind.PULL, -5, 700, 7, 8, -5)), ofCompanion.lostAt(1_700));
    }

    @Test
    void heldPollsSurviveManyConcurrentSends() {
        IntStream.range(0, 10_000).forEach(number -> calls.add(1 + number % 500, call(Kind.PULL, number), 0));

        IntStream.range(0, 500_000).parallel().forEach(number -> {
            calls.add(1_000 + number % 7, call(Kind.OTHER, number), 1);
            calls.remove(1_000 + number % 7, number);
        });

        assertEquals(
                IntStream.range(0, 10_000)
                        .mapToObj(number -> call(Kind.PULL, number))
                        .collect(Collectors.toSet()),
                Set.copyOf(calls.lostAt(0)));
    }

    @Test
    void aFullTableTakesCallsAgainWhenItsEntriesHaveExpired() {
        IntStream.range(0, 2 * OpenCalls.SLOTS).forEach(number -> calls.add(1, call(Kind.POP, number), 0));
        assertEquals(OpenCalls.SLOTS, calls.lostAt(0).size());

        long laterMs = LostCall.MAX_AGE_MS + 1;
        calls.add(2, call(Kind.PULL, 3), laterMs);

        assertEquals(List.of(call(Kind.PULL, 3)), calls.lostAt(laterMs));
    }

    @Test
    void theLargestMessageFitsIntoAFrame() {
        LostCall largest = new LostCall(Kind.PULL, Integer.MIN_VALUE, LostCall.MAX_AGE_MS, -1, -1, Long.MIN_VALUE);

        int bytes = LostCallCodec.encode(Collections.nCopies(LostCallCodec.MAX_PER_MESSAGE, largest))
                .getSerializedSize();

        assertTrue(bytes < 60_000, bytes + " bytes");
    }
}
