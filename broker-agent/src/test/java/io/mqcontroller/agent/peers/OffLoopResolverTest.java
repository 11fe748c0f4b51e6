package io.mqcontroller.agent.peers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.channel.DefaultEventLoop;
import io.netty.util.concurrent.Future;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Resolves on one event loop, with a name service that is silent about one name. */
@NullMarked
class OffLoopResolverTest {
    private final DefaultEventLoop loop = new DefaultEventLoop();
    private final Semaphore timeouts = new Semaphore(0);
    private final AtomicInteger silentLookups = new AtomicInteger();
    private final OffLoopResolver resolver = new OffLoopResolver(host -> {
        if (host.equals("silent")) {
            silentLookups.incrementAndGet();
            timeouts.acquireUninterruptibly();
            throw new UnknownHostException(host);
        }
        return new InetAddress[] {InetAddress.getLoopbackAddress()};
    });

    @AfterEach
    void stop() {
        timeouts.release(10);
        loop.shutdownGracefully(0, 0, TimeUnit.SECONDS);
    }

    @Test
    void aSilentNameHoldsUpNoOtherAndIsAskedOnceAtATime() throws Exception {
        Future<InetSocketAddress> first = resolve("silent");
        Future<InetSocketAddress> second = resolve("silent");

        assertTrue(resolve("healthy").get().getAddress().isLoopbackAddress());
        assertFalse(first.isDone());

        timeouts.release();
        assertInstanceOf(UnknownHostException.class, first.await().cause());
        assertInstanceOf(UnknownHostException.class, second.await().cause());
        assertEquals(1, silentLookups.get());

        timeouts.release();
        resolve("silent").await();
        assertEquals(2, silentLookups.get());
    }

    private Future<InetSocketAddress> resolve(String host) throws Exception {
        return loop.submit(() -> resolver.getResolver(loop).resolve(InetSocketAddress.createUnresolved(host, 1)))
                .get();
    }
}
