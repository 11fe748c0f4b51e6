package io.mqcontroller.server.access;

import static io.mqcontroller.shared.log.Quoted.quoted;

import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the result of a look-up that may block, and repeats it on another thread. A failure leaves the last result, so that an outage of
 * DNS does not separate the controllers. Any thread; never waits.
 */
@NullMarked
final class BackgroundLookUp {
    private static final Logger LOG = LoggerFactory.getLogger(BackgroundLookUp.class);

    private final Source source;
    private final Executor threads;
    private volatile List<InetAddress> addresses = List.of();
    private CompletableFuture<?> running;
    private long begunMs;

    @FunctionalInterface
    interface Source {
        List<InetAddress> find() throws IOException;
    }

    /** Begins the first look-up. */
    BackgroundLookUp(Source source, Executor threads, long nowMs) {
        this.source = source;
        this.threads = threads;
        begunMs = nowMs;
        running = CompletableFuture.runAsync(this::find, threads);
    }

    /** Empty until a look-up has succeeded. */
    List<InetAddress> addresses() {
        return addresses;
    }

    /** Returns the newest look-up. */
    synchronized CompletableFuture<?> repeatIfOlder(long ageMs, long nowMs) {
        if (running.isDone() && nowMs - begunMs >= ageMs) {
            begunMs = nowMs;
            running = CompletableFuture.runAsync(this::find, threads);
        }
        return running;
    }

    private void find() {
        try {
            addresses = source.find();
        } catch (IOException e) {
            LOG.atDebug().addKeyValue("cause", quoted(e.toString())).log("event=look_up_failed");
        }
    }
}
