package io.mqcontroller.agent.compat;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.rocketmq.store.timer.TimerWheel;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
class BulkFlushWheelTest {
    /** The last block is incomplete. */
    private static final int SLOTS = 1_000;

    @Test
    void writesAndCountsAsRocketMq(@TempDir Path store) throws IOException {
        Path ours = store.resolve("ours");
        Path stock = store.resolve("stock");
        List<TimerWheel> wheels =
                List.of(new BulkFlushWheel(ours.toString(), SLOTS, 1), new TimerWheel(stock.toString(), SLOTS, 1));
        for (long slot : List.of(0L, 127L, 128L, 2L * SLOTS - 1, 2L * SLOTS + 5)) {
            for (Consumer<TimerWheel> change : List.<Consumer<TimerWheel>>of(
                    wheel -> wheel.reviseSlot(slot, 9, 9, true),
                    wheel -> wheel.putSlot(slot, 1, 2, 3, 4),
                    wheel -> wheel.putSlot(slot, 5, 6),
                    wheel -> wheel.reviseSlot(slot, 7, 8, false))) {
                wheels.forEach(change.andThen(TimerWheel::flush));

                assertArrayEquals(Files.readAllBytes(stock), Files.readAllBytes(ours));
                assertEquals(wheels.get(1).getAllNum(100), wheels.get(0).getAllNum(100));
            }
        }
        assertEquals(wheels.get(1).getAllNum(100), new BulkFlushWheel(ours.toString(), SLOTS, 1).getAllNum(100));
    }

    @Test
    void knowsTheSlotsThatNameATime(@TempDir Path store) throws IOException {
        BulkFlushWheel wheel = new BulkFlushWheel(store.resolve("wheel").toString(), SLOTS, 10);
        wheel.putSlot(70, 1, 2);
        wheel.putSlot(10L * (4 * SLOTS - 1), 3, 4);

        assertEquals(
                List.of(7, 2 * SLOTS - 1),
                IntStream.range(0, 2 * SLOTS).filter(wheel::hasTime).boxed().toList());
    }
}
