package io.mqcontroller.agent.peers;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.peers.Peers.UnreachableException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.rocketmq.remoting.RemotingClient;
import org.apache.rocketmq.remoting.exception.RemotingConnectException;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class PeersTest {
    private static final long NEVER_MS = 3_600_000;
    private static final RemotingCommand REQUEST = RemotingCommand.createRequestCommand(1, null);
    private static final RemotingCommand RESPONSE = RemotingCommand.createResponseCommand(0, null);

    private final UnreachableException refused = new UnreachableException("a", "refused");

    private final AtomicLong nowMs = new AtomicLong();
    private final List<CompletableFuture<RemotingCommand>> sent = new ArrayList<>();
    private final List<Object> closed = new CopyOnWriteArrayList<>();
    private final RemotingClient client = (RemotingClient) Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {RemotingClient.class}, (proxy, method, arguments) -> {
                if (method.getName().equals("closeChannels")) {
                    return closed.add(arguments[0]);
                }
                sent.add(new CompletableFuture<>());
                return sent.get(sent.size() - 1);
            });
    private final Peers peers = new Peers(() -> client, nowMs::get);

    @Test
    void aTimeoutAffectsNoOtherCall() throws Exception {
        CompletableFuture<RemotingCommand> poll = peers.call("a", REQUEST, NEVER_MS);
        assertThrows(UnreachableException.class, () -> Peers.await(peers.call("a", REQUEST, 1)));

        assertFalse(peers.call("a", REQUEST, NEVER_MS).isDone());
        sent.get(0).complete(RESPONSE);
        assertSame(RESPONSE, Peers.await(poll));
        assertEquals(List.of(), closed);
    }

    @Test
    void aSilentConnectionIsClosedUnlessItIsANameServers() {
        Peers slow = new Peers(() -> client, () -> nowMs.addAndGet(PeerLink.DEAD_AFTER_MS));
        assertThrows(UnreachableException.class, () -> Peers.await(slow.callNameServer("n", REQUEST, 1)));
        assertThrows(UnreachableException.class, () -> Peers.await(slow.call("a", REQUEST, 1)));

        await().until(() -> !closed.isEmpty());
        assertEquals(List.of(List.of("a")), closed);
    }

    @Test
    void aConnectionWithAnyResponseIsNotSilent() {
        PeerLink link = new PeerLink(PeerLink.DEAD_AFTER_MS);
        link.onResponse(9_000);
        assertFalse(link.onTimeout(0, 10_000));
        assertFalse(link.onTimeout(10_000, 11_000));
        assertTrue(link.onTimeout(11_000, 12_000));
        assertFalse(link.onTimeout(11_500, 12_500), "that call used the previous connection");
    }

    @Test
    void anOutagePausesOnlyTheCallsToItsAddress() {
        for (int i = 0; i < 2; i++) {
            CompletableFuture<RemotingCommand> call = peers.call("a", REQUEST, NEVER_MS);
            nowMs.addAndGet(400);
            sent.get(i).completeExceptionally(new RemotingConnectException("a"));
            assertThrows(UnreachableException.class, () -> Peers.await(call));
        }

        assertTrue(peers.call("a", REQUEST, NEVER_MS).isCompletedExceptionally());
        assertFalse(peers.call("b", REQUEST, NEVER_MS).isDone());
        assertFalse(peers.callNow("a", REQUEST, NEVER_MS).isDone());
        sent.get(3).complete(RESPONSE);
        assertFalse(peers.call("a", REQUEST, NEVER_MS).isDone());
    }

    @Test
    void aBrokenConnectionIsNotOpenedAgainDuringTheFailover() {
        PeerLink link = new PeerLink(PeerLink.DEAD_AFTER_MS);
        link.onResponse(900);

        link.onFailedConnection(refused, 900, 1_000);
        link.onFailedConnection(refused, 950, 1_001);

        assertTrue(link.outage(999 + PeerLink.BROKEN_PAUSE_MS).isPresent());
        assertTrue(link.outage(1_000 + PeerLink.BROKEN_PAUSE_MS).isEmpty());
    }

    @Test
    void aLongOutageGetsOneAttemptASecondAndAShortOneIsHardlyProlonged() {
        PeerLink link = new PeerLink(PeerLink.DEAD_AFTER_MS);
        List<Long> attempts = new ArrayList<>();
        for (long atMs = 0; atMs < 60_000; atMs += 10) {
            if (link.outage(atMs).isEmpty()) {
                link.onFailedConnection(refused, atMs, atMs);
                attempts.add(atMs);
            }
        }

        for (int i = 1; i < attempts.size(); i++) {
            long pauseMs = attempts.get(i) - attempts.get(i - 1);
            assertTrue(pauseMs <= Math.min(PeerLink.MAX_PAUSE_MS, attempts.get(i - 1) / 4 + 10), attempts::toString);
        }
        assertEquals(30, attempts.stream().filter(atMs -> atMs >= 30_000).count());

        link.onFailedConnection(refused, 90_000, 90_000);
        assertTrue(link.outage(90_000).isEmpty(), "an outage that no caller has watched begins again");
    }
}
