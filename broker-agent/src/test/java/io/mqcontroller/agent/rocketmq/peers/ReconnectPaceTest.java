package io.mqcontroller.agent.rocketmq.peers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.apache.rocketmq.remoting.exception.RemotingConnectException;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Checks when a replica that does not respond is tried again. */
@NullMarked
class ReconnectPaceTest {
    private final List<Long> attemptsMs = new ArrayList<>();
    private long nowMs;
    private boolean reachable;
    private final ReconnectPace pace = new ReconnectPace(() -> nowMs);

    @Test
    void aLongOutageIsProbedOnceASecond() throws InterruptedException {
        retryUntil(60_000);
        assertEquals(10, attemptsMs.stream().filter(atMs -> atMs >= 50_000).count());
    }

    @Test
    void aShortOutageIsProlongedByAQuarterAtMost() throws InterruptedException {
        retryUntil(400);
        reachable = true;
        nowMs = 500;
        assertTrue(call());
    }

    @Test
    void aResponseEndsTheOutage() throws InterruptedException {
        retryUntil(60_000);
        reachable = true;
        retryUntil(61_000);
        reachable = false;
        assertFalse(call());
        reachable = true;
        assertTrue(call());
    }

    @Test
    void aFailureLongAfterTheLastOneBeginsANewOutage() throws InterruptedException {
        retryUntil(60_000);
        nowMs = 120_000;
        assertFalse(call());
        reachable = true;
        assertTrue(call());
    }

    private void retryUntil(long endMs) throws InterruptedException {
        for (; nowMs < endMs; nowMs += 10) {
            call();
        }
    }

    private boolean call() throws InterruptedException {
        try {
            pace.attempt(() -> {
                attemptsMs.add(nowMs);
                if (!reachable) {
                    throw new Peer.UnreachableException("master", new RemotingConnectException("master"));
                }
                return RemotingCommand.createResponseCommand(ResponseCode.SUCCESS, null);
            });
            return true;
        } catch (Peer.UnreachableException e) {
            return false;
        }
    }
}
