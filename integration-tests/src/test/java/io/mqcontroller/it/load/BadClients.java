package io.mqcontroller.it.load;

import io.mqcontroller.it.controller.ControllerClient;
import io.mqcontroller.it.process.Patience;
import io.mqcontroller.it.remoting.RemotingClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.awaitility.Awaitility;

/** Clients that controllers have to bear: some ask for much and never read the answers, others send what is no frame. */
public final class BadClients implements AutoCloseable {
    private static final int DEAF = 10;
    private static final int MAX_RUBBISH_BYTES = 64 * 1024;
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private final List<Thread> threads = new ArrayList<>();
    private final List<RemotingClient> open = new CopyOnWriteArrayList<>();
    private final AtomicInteger visits = new AtomicInteger();
    private volatile boolean ended;

    /** @param groups what the deaf ones ask for, all of them at a time */
    public BadClients(String controller, Collection<String> groups) {
        String question = ControllerClient.syncStateBody(groups);
        for (int i = 0; i < DEAF; i++) {
            start("deaf-" + i, () -> askWithoutReading(controller, question));
        }
        Random random = new Random(1);
        start("rubbish", () -> sendRubbish(controller, random));
    }

    private interface Visit {
        void run() throws IOException;
    }

    /** Comes back whenever the controller has had enough. */
    private void start(String name, Visit visit) {
        Thread thread = new Thread(
                () -> {
                    while (!ended) {
                        visits.incrementAndGet();
                        try {
                            visit.run();
                        } catch (IOException thrownOut) {
                            // What it deserves.
                        }
                        LockSupport.parkNanos(PAUSE_NANOS);
                    }
                },
                name);
        threads.add(thread);
        thread.start();
    }

    private void askWithoutReading(String controller, String question) throws IOException {
        RemotingClient client = new RemotingClient(controller);
        open.add(client);
        try (client) {
            while (!ended) {
                client.send(ControllerClient.GET_SYNC_STATE_DATA, Map.of(), question);
            }
        } finally {
            open.remove(client);
        }
    }

    private void sendRubbish(String controller, Random random) throws IOException {
        byte[] rubbish = new byte[1 + random.nextInt(MAX_RUBBISH_BYTES)];
        random.nextBytes(rubbish);
        try (RemotingClient client = new RemotingClient(controller)) {
            client.sendRaw(rubbish);
        }
    }

    /** Waits until they have come so many times. */
    public void awaitVisits(int count) {
        Awaitility.await(count + " visits of bad clients")
                .atMost(Patience.of(60))
                .until(() -> visits.get() >= count);
    }

    @Override
    public void close() {
        ended = true;
        try {
            for (Thread thread : threads) {
                while (thread.isAlive()) {
                    // One may have connected since the last look, and hang in a write.
                    open.forEach(RemotingClient::close);
                    thread.join(100);
                }
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
