package io.mqcontroller.agent.rocketmq.tables;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LogBarrierTest {
    private final List<Long> made = new ArrayList<>();

    private long copiedEnd;
    private final LogBarrier barrier = new LogBarrier(() -> copiedEnd, 0);

    @Test
    void aChangeWaitsForWhatWasWrittenBeforeIt() throws Exception {
        offer(100, 99);
        assertEquals(List.of(), made);

        offer(100, 100);
        assertEquals(List.of(100L), made);
    }

    @Test
    void aSlaveThatIsAlwaysBehindGetsOn() throws Exception {
        for (long end = 100; end <= 400; end += 100) {
            offer(end, end - 50);
        }

        assertEquals(List.of(100L, 300L), made);
    }

    @Test
    void whatTheMasterHasLostIsNotWaitedFor() throws Exception {
        offer(100, 50);
        offer(60, 60);

        assertEquals(List.of(60L), made);
    }

    /** A change is known by where the master's log ended when it was read. */
    private void offer(long ofMaster, long copied) throws Exception {

        copiedEnd = copied;
        barrier.offer(ofMaster, () -> made.add(ofMaster));
    }
}
