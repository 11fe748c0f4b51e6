package io.mqcontroller.agent.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.core.EpochHistory.Start;
import io.mqcontroller.agent.log.NumberLog.Aligned;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class LogAlignmentTest {
    private static final List<Start> EPOCHS = List.of(new Start(1, 0));
    private static final NumberLog SLAVE = new NumberLog(0, List.of(1L, 2L, 3L), EPOCHS, false);

    /**
     * The broker was master, and has come back with another disk, or without messages that had not reached its disk:
     * the slave may have the only copy.
     */
    @Test
    void cutsNothingForABrokerThatIsNoMasterAnyMore() {
        assertEquals(Optional.empty(), SLAVE.alignedWith(new NumberLog(0, List.of(), List.of(), false)));
        assertEquals(Optional.empty(), SLAVE.alignedWith(new NumberLog(0, List.of(1L), EPOCHS, false)));
    }

    /** An empty broker was started first, and elected at once: the group's messages are all here. */
    @Test
    void cutsNoOldLogAwayForAMasterThatBeganWithNothing() {
        NumberLog old = new NumberLog(0, List.of(1L, 2L, 3L), List.of(), false);
        assertEquals(Optional.empty(), old.alignedWith(new NumberLog(0, List.of(), EPOCHS, true)));
        assertEquals(Optional.empty(), old.alignedWith(new NumberLog(0, List.of(9L), EPOCHS, true)));
        List<Start> before = List.of(new Start(0, 0), new Start(1, 1));
        assertEquals(
                Optional.of(new Aligned(0, List.of(), false)),
                old.alignedWith(new NumberLog(0, List.of(9L, 8L), before, true)),
                "who was elected had messages, too");
    }

    @Test
    void aReplicaThatJoinedLateAndWasAwayForLongReplicatesAgainFromTheStart() {
        NumberLog late = new NumberLog(2, List.of(0L, 0L, 3L), List.of(new Start(2, 1)), false);
        NumberLog master =
                new NumberLog(4, List.of(0L, 0L, 0L, 0L, 5L), List.of(new Start(1, 0), new Start(2, 1)), true);
        assertEquals(Optional.of(new Aligned(0, List.of(), true)), late.alignedWith(master));
    }

    /** Each group begins with epoch 1 at offset 0. */
    @Test
    void equalEpochsWithOtherMessagesAreNeitherAcceptedNorTruncated() {
        assertEquals(Optional.empty(), SLAVE.alignedWith(new NumberLog(0, List.of(7L, 8L, 9L, 10L), EPOCHS, true)));
        assertEquals(Optional.empty(), SLAVE.alignedWith(new NumberLog(0, List.of(1L, 2L, 9L, 10L), EPOCHS, true)));
        assertEquals(Optional.empty(), SLAVE.alignedWith(new NumberLog(0, List.of(7L), EPOCHS, true)));
    }

    @Test
    void aLastCommonMessageThatHasExpiredOnTheMasterIsNoMismatch() {
        NumberLog master = new NumberLog(3, List.of(0L, 0L, 0L, 4L), EPOCHS, true);
        assertEquals(Optional.of(new Aligned(3, EPOCHS, true)), SLAVE.alignedWith(master));
    }

    @Test
    void cutsNothingForABrokerThatLosesTheRoleDuringTheComparison() throws Exception {
        NumberLog before = new NumberLog(0, List.of(1L), EPOCHS, true);
        MasterLog demoted = (MasterLog) Proxy.newProxyInstance(
                MasterLog.class.getClassLoader(),
                new Class<?>[] {MasterLog.class},
                (proxy, method, arguments) ->
                        method.getName().equals("leads") ? false : method.invoke(before, arguments));
        assertEquals(Optional.empty(), new LogAlignment(SLAVE, EPOCHS, demoted).plan());
    }

    @Test
    void cutsWhatTheMasterDoesNotHave() {
        NumberLog master = new NumberLog(0, List.of(1L, 2L, 4L), List.of(new Start(1, 0), new Start(2, 2)), true);
        assertEquals(Optional.of(new Aligned(2, EPOCHS, false)), SLAVE.alignedWith(master));
    }

    @Test
    void aLogThatHasForgottenItsFirstEpochIsNotFromBeforeControllers() {
        NumberLog slave = new NumberLog(2, List.of(0L, 0L, 3L), List.of(new Start(2, 1)), false);
        NumberLog master = new NumberLog(0, List.of(1L, 8L, 9L), List.of(new Start(1, 0), new Start(3, 1)), true);
        assertEquals(Optional.of(new Aligned(0, List.of(), false)), slave.alignedWith(master));
    }

    @Test
    void anOldLogThatTheMasterHasWhollyIsNotRead() throws Exception {
        List<Long> messages =
                LongStream.rangeClosed(1, 10L * NumberLog.FILE_SIZE).boxed().toList();
        NumberLog old = new NumberLog(0, messages, List.of(), false);
        NumberLog master = new NumberLog(0, messages, List.of(new Start(0, 0), new Start(1, messages.size())), true);
        AtomicInteger reads = new AtomicInteger();
        OwnLog counted = (OwnLog) Proxy.newProxyInstance(
                OwnLog.class.getClassLoader(), new Class<?>[] {OwnLog.class}, (proxy, method, arguments) -> {
                    reads.addAndGet(method.getName().equals("sizeAt") ? 1 : 0);
                    return method.invoke(old, arguments);
                });

        assertFalse(new LogAlignment(counted, List.of(), master)
                .plan()
                .orElseThrow()
                .cuts());
        assertTrue(reads.get() <= 1, reads + " messages were read");
    }
}
