package io.mqcontroller.controller.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.controller.state.MessageLoss.State;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the total of a group's losses. Every message has 100 bytes, and offsets are given in messages. */
@NullMarked
class LossTotalTest {
    private static final int SIZE = 100;

    /** A tail is written as its first and last epoch, its first offset and its end, its state, and how many messages were resent. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            value = {
                "two equal copies | 1 1 10 35 OPEN 0; 1 1 10 35 OPEN 0 | 25 | 25",
                "a shorter copy | 1 1 10 30 OPEN 0; 1 1 10 35 OPEN 0 | 25 | 25",
                "a copy that continues in a later epoch | 1 1 10 35 OPEN 0; 1 2 10 45 OPEN 0 | 35 | 35",
                "a tail within another | 1 1 10 35 OPEN 0; 1 1 20 35 OPEN 0 | 25 | 25",
                "tails that overlap | 1 1 10 30 OPEN 0; 1 1 20 35 OPEN 0 | 25 | 25",
                "separate parts of one epoch | 1 1 10 20 OPEN 0; 1 1 30 35 OPEN 0 | 15 | 15",
                "two incidents at the same offsets | 1 1 10 35 OPEN 0; 2 2 10 17 OPEN 0 | 32 | 32",
                "a branch beside a later history | 1 1 10 15 OPEN 0; 1 1 15 20 OPEN 0; 1 2 10 18 OPEN 0 | 13 | 13",
                "unknown epochs, same beginning | 0 0 10 35 OPEN 0; 0 0 10 35 OPEN 0 | 25 | 25",
                "unknown epochs, other beginnings | 0 0 10 35 OPEN 0; 0 0 20 35 OPEN 0 | 40 | 40",
                "a shorter copy was resent | 1 1 10 30 RECOVERED 20; 1 1 10 35 OPEN 0 | 5 | 5",
                "an equal copy was resent | 1 1 10 35 RECOVERED 25; 1 1 10 35 OPEN 0 | 0 | 0",
                "another incident was resent | 1 1 10 35 RECOVERED 25; 2 2 10 17 OPEN 0 | 7 | 7",
                "both copies are being resent | 1 1 10 35 OPEN 10; 1 1 10 35 OPEN 4 | 15 | 25",
                "a dismissed copy recovers nothing | 1 1 10 35 DISMISSED 0; 1 1 10 30 OPEN 0 | 20 | 20"
            })
    void aMessageCountsOnce(String story, String tails, long messages, long sizes) {
        List<MessageLoss> losses =
                Stream.of(tails.split("; ")).map(LossTotalTest::tail).toList();
        Optional<LossTotal> expected = Optional.of(new LossTotal(messages, true, sizes * SIZE, 2_000));
        assertEquals(expected, LossTotal.of(losses), story);
        assertEquals(expected, LossTotal.of(losses.reversed()), story);
    }

    @Test
    void resolvedLossesHaveNoTotal() {
        assertEquals(
                Optional.empty(), LossTotal.of(List.of(tail("1 1 10 35 RECOVERED 25"), tail("2 2 5 9 HARMLESS 0"))));
    }

    @Test
    void anEstimateIncludesWhatOtherReplicasTruncatedBecauseOfItsElection() {
        assertEquals(
                Optional.of(new LossTotal(20, false, 25 * SIZE, 1_000)),
                LossTotal.of(List.of(estimate(2, 1_000), tail("1 1 10 30 OPEN 0"))));
    }

    @Test
    void theEstimateOfALaterElectionAddsUp() {
        assertEquals(
                Optional.of(new LossTotal(20, false, 45 * SIZE, 2_000)),
                LossTotal.of(List.of(tail("1 1 10 30 OPEN 0"), estimate(3, 9_000))));
    }

    private static MessageLoss estimate(int election, long atWallMs) {
        return new MessageLoss(
                new BrokerId(2),
                State.OPEN,
                atWallMs,
                Optional.of(new MessageLoss.Estimate(election, 25 * SIZE, true)),
                Optional.empty());
    }

    private static MessageLoss tail(String text) {
        String[] words = text.split(" ", -1);
        long from = Long.parseLong(words[2]);
        long messages = Long.parseLong(words[3]) - from;
        Truncation tail = new Truncation(
                text,
                "",
                2_000,
                from * SIZE,
                Integer.parseInt(words[0]),
                Integer.parseInt(words[1]),
                messages,
                messages * SIZE,
                0,
                0,
                from,
                from + messages,
                List.of(),
                0,
                Truncation.Acknowledged.POSSIBLE,
                Truncation.State.OPEN,
                Long.parseLong(words[5]),
                "");
        return new MessageLoss(new BrokerId(1), State.valueOf(words[4]), 2_000, Optional.empty(), Optional.of(tail));
    }
}
