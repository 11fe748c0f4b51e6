package io.mqcontroller.agent.core;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.agent.core.EpochHistory.Start;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class EpochHistoryTest {
    private static Start at(int epoch, long offset) {
        return new Start(epoch, offset);
    }

    @Test
    void epochBeginsBehindWhatWasWrittenUnderTheOneBefore() {
        assertEquals(List.of(at(1, 0), at(2, 50)), EpochHistory.begin(List.of(at(1, 0)), at(2, 50)));
        assertEquals(List.of(at(1, 0)), EpochHistory.begin(List.of(), at(1, 0)));
    }

    @Test
    void epochWithoutMessagesDoesNotGoOnToNameThoseOfItsSuccessor() {
        assertEquals(List.of(at(4, 50), at(6, 100)), EpochHistory.begin(List.of(at(4, 50), at(5, 100)), at(6, 100)));
    }

    @Test
    void atTheBeginningOfTheLogItStaysAsOneThatEndsThere() {
        assertEquals(List.of(at(1, 0), at(2, 0)), EpochHistory.begin(List.of(at(1, 0)), at(2, 0)));
        assertEquals(List.of(at(2, 0), at(3, 9)), EpochHistory.begin(List.of(at(2, 0)), at(3, 9)));
    }

    @Test
    void epochsOfWhatWasCutOffAreForgotten() {
        List<Start> known = List.of(at(4, 50), at(5, 100), at(8, 130));
        assertEquals(List.of(at(4, 50), at(6, 100)), EpochHistory.begin(known, at(6, 100)));
        assertEquals(List.of(at(4, 50), at(5, 100)), EpochHistory.begin(known, at(5, 100)));
    }

    @Test
    void knownOrOlderEpochChangesNothing() {
        List<Start> known = List.of(at(4, 50), at(5, 100));
        assertEquals(known, EpochHistory.begin(known, at(5, 100)));
        assertEquals(known, EpochHistory.begin(known, at(3, 70)));
        assertEquals(known, EpochHistory.begin(known, at(5, 120)));
    }

    @Test
    void copyingBeginsUnderTheEpochOfTheNextMessage() {
        List<Start> masters = List.of(at(1, 0), at(3, 50), at(4, 60));
        assertEquals(List.of(at(1, 0), at(3, 50)), EpochHistory.beforeCopying(List.of(at(1, 0)), 50, masters));
        assertEquals(List.of(at(1, 0)), EpochHistory.beforeCopying(List.of(at(1, 0), at(2, 40)), 40, masters));
        assertEquals(List.of(), EpochHistory.beforeCopying(List.of(at(1, 0)), 0, masters));
    }

    @Test
    void idleGroupThatChangesItsMasterOftenKeepsAShortHistory() {
        List<Start> known = new ArrayList<>();
        for (int epoch = 1; epoch <= 2 * EpochHistory.KEPT; epoch++) {
            known = EpochHistory.begin(known, at(epoch, 0));
        }
        assertEquals(EpochHistory.KEPT + 1, known.size());
        assertEquals(at(2 * EpochHistory.KEPT, 0), known.get(known.size() - 1));
    }

    /**
     * Found by reading: RocketMQ's handshake has room for a thousand, and a longer list was never copied from again.
     */
    @Test
    void oldestOfVeryManyEpochsAreTakenTogether() {
        List<Start> known = new ArrayList<>();
        for (int epoch = 1; epoch <= EpochHistory.LONGEST + 5; epoch++) {
            known = EpochHistory.begin(known, at(epoch, 10L * epoch));
        }
        assertEquals(EpochHistory.LONGEST, known.size());
        assertEquals(at(EpochHistory.BEFORE_CONTROLLERS, 0), known.get(0));
        assertEquals(at(7, 70), known.get(1));
        assertEquals(
                at(EpochHistory.LONGEST + 5, (EpochHistory.LONGEST + 5) * 10), known.get(EpochHistory.LONGEST - 1));
    }

    @Test
    void logsAgreeUntilTheFirstEndOfTheNewestCommonEpoch() {
        List<Start> slave = List.of(at(1, 0), at(2, 50));
        assertEquals(
                Optional.of(at(2, 80)),
                EpochHistory.agreement(slave, 80, List.of(at(1, 0), at(2, 50), at(3, 90)), 120));
        assertEquals(
                Optional.of(at(2, 60)),
                EpochHistory.agreement(slave, 80, List.of(at(1, 0), at(2, 50), at(3, 60)), 120));
        assertEquals(Optional.of(at(1, 40)), EpochHistory.agreement(slave, 80, List.of(at(1, 0), at(3, 40)), 120));
        assertEquals(Optional.empty(), EpochHistory.agreement(slave, 80, List.of(at(3, 40)), 120));
        assertEquals(Optional.empty(), EpochHistory.agreement(List.of(), 80, List.of(at(1, 0)), 120));
    }

    @Test
    void whatWasWrittenBeforeThereWereControllersBelongsToAnEpochToo() {
        Start before = at(EpochHistory.BEFORE_CONTROLLERS, 0);
        assertEquals(List.of(before), EpochHistory.withBeginning(List.of(), 0, 700));
        assertEquals(List.of(before, at(1, 700)), EpochHistory.withBeginning(List.of(at(1, 700)), 400, 900));
        assertEquals(List.of(), EpochHistory.withBeginning(List.of(), 0, 0));
        assertEquals(List.of(at(1, 0)), EpochHistory.withBeginning(List.of(at(1, 0)), 0, 900));
        assertEquals(List.of(at(5, 100)), EpochHistory.withBeginning(List.of(at(5, 100)), 400, 900));
    }
}
