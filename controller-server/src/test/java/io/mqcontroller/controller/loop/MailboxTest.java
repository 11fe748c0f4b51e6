package io.mqcontroller.controller.loop;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.controller.api.ConnectionId;
import io.mqcontroller.controller.api.ControllerService.Heartbeat;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.raft.core.Bytes;
import io.mqcontroller.raft.core.Entry;
import io.mqcontroller.raft.core.EntryKind;
import io.mqcontroller.raft.core.LogPosition;
import io.mqcontroller.raft.core.ProposalId;
import io.mqcontroller.raft.node.StateMachine;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

class MailboxTest {
    private final Mailbox mailbox = new Mailbox(2);

    @Test
    void committedCommandsAreAlwaysTakenAndSayWhenThereAreTooMany() {
        StateMachine machine = new LoopStateMachine(mailbox, () -> 8);
        long taken = 0;
        int command = 1 << 20;
        while (!machine.isBehind()) {
            machine.apply(List.of(entry(taken + 1, command)));
            taken++;
        }
        assertEquals(Mailbox.MAX_COMMITTED_BYTES / command, taken);
        machine.apply(List.of(entry(taken + 1, command)));
        assertTrue(machine.isBehind());

        assertEquals(2, mailbox.take(2, 0).size());
        assertFalse(machine.isBehind());
        assertEquals(taken - 1, mailbox.take(Integer.MAX_VALUE, 0).size());
        assertEquals(0, mailbox.depth());
    }

    /** An early return of the first call would have only the committed entries. */
    @Test
    void committedEntriesWaitForTheEventThatNeedsThem() throws Exception {
        FutureTask<List<ControllerEvent>> turn = new FutureTask<>(() -> mailbox.take(10, TimeUnit.HOURS.toMillis(1)));
        Thread loop = Thread.ofPlatform().daemon().start(turn);
        await().until(() -> LockSupport.getBlocker(loop) == mailbox);
        ControllerEvent committed = new ControllerEvent.Committed(List.of(entry(1, 1)));
        mailbox.put(committed);
        Thread.sleep(50);
        ControllerEvent leading = new ControllerEvent.Leading(2);
        mailbox.put(leading);

        assertEquals(List.of(committed, leading), turn.get());
    }

    private static Entry entry(long index, int bytes) {
        return Entry.create(
                Entry.CHAIN_START,
                new LogPosition(1, index),
                EntryKind.COMMAND,
                new ProposalId(1, index),
                Bytes.utf8("x".repeat(bytes)));
    }

    @Test
    void requestsAreRefusedWhenAsManyWait() {
        assertTrue(mailbox.offer(new ControllerEvent.ConnectionClosed(new ConnectionId(1))));
        assertTrue(mailbox.offer(new ControllerEvent.ConnectionClosed(new ConnectionId(2))));
        assertFalse(mailbox.offer(new ControllerEvent.ConnectionClosed(new ConnectionId(3))));
    }

    @Test
    void aRoundThatDoesNotEndKeepsNoRequestWaiting() {
        new Thread(() ->
                        mailbox.offer(new ControllerEvent.Ask<>(RequestHandler::commitNothing, List.of(), reply -> {})))
                .start();

        await().until(() ->
                mailbox.takeAfterRound(10, TimeUnit.HOURS.toMillis(1)).size() == 1);
    }

    @Test
    void heartbeatsWaitForOthersButNotForAnUrgentEvent() {
        Heartbeat heartbeat = new Heartbeat(
                new GroupKey("C", "a"), new BrokerId(1), "127.0.0.1:1", 0, 0, 0, 10_000, 1, new ConnectionId(1));
        mailbox.offer(new ControllerEvent.HeartbeatReceived(heartbeat));
        assertEquals(1, mailbox.take(10, TimeUnit.HOURS.toMillis(1)).size());
    }
}
