package io.mqcontroller.agent.services.timer;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@NullMarked
class TimerSlotsTest {
    /** Its slot must be one that a promotion would roll again, or one that has passed when this replica's comes. */
    @ParameterizedTest
    @ValueSource(longs = {60, 61, 172_800})
    void aMasterThatSchedulesWithinTheSlackIsNeverLaterThanTheSlack(long window) {
        TimerSlots slots = new TimerSlots(window * 1_000, 1_000);
        long slack = slots.slackMs() / 1_000;
        for (long boundary : List.of(window, window + window / 3)) {
            for (long due = boundary - 30; due <= boundary + 30; due++) {
                for (long lag = 0; lag <= slack; lag++) {
                    long ours = slots.slotOf(0, due * 1_000) / 1_000;
                    assertTrue(slotOfRocketMq(window, lag, due) <= ours + slack, "due " + due + ", lag " + lag);
                }
            }
        }
    }

    private static long slotOfRocketMq(long window, long now, long due) {
        if (due - now < window) {
            return due;
        }
        return now + (due - now - window < window / 3 ? window / 2 : window);
    }
}
