package io.mqcontroller.agent.companion;

import io.mqcontroller.agent.runtime.Clock;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Keeps the connections to the controllers open while the broker runs, because a TLS handshake takes longer than an election. It does
 * so beside a slave too: during a promotion, the held sends need the CPU. Each response of the leader confirms that the
 * companion is ready.
 */
public final class ControllerKeepAlive implements Runnable {
    /** Below the shortest idle timeout that a controller can have. */
    private static final long PERIOD_MS = 4_000;

    /** A confirmation is valid for so long. One lost response and a new connection fit into that time. */
    static final long READY_MS = 3 * PERIOD_MS + 1_000;

    private static final long WILL_CHECK_MS = 100;

    private final Supplier<LastWill> will;
    private final ControllerLinks controllers;
    private final Runnable confirmReady;
    private final Consumer<String> log;

    /** @param will the newest one; null: none has come yet */
    public ControllerKeepAlive(
            Supplier<LastWill> will, ControllerLinks controllers, Runnable confirmReady, Consumer<String> log) {
        this.will = will;
        this.controllers = controllers;
        this.confirmReady = confirmReady;
        this.log = log;
    }

    /** Until it is interrupted. */
    @Override
    public void run() {
        try {
            while (will.get() == null) {
                Thread.sleep(WILL_CHECK_MS);
            }
            boolean confirmed = false;
            while (true) {
                long beganNanos = System.nanoTime();
                if (isAnswered()) {
                    if (!confirmed) {
                        confirmed = true;
                        // Loads its classes.
                        ProcessHandle.current().parent().ifPresent(broker -> ThreadStates.waitsForDisk(broker.pid()));
                        log.accept("the controllers respond, and will be told if the broker ends");
                    }
                    confirmReady.run();
                }
                Thread.sleep(Math.max(0, PERIOD_MS - Clock.msSince(beganNanos)));
            }
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean isAnswered() throws InterruptedException {
        try (EndReport report = new EndReport(will.get(), controllers)) {
            report.ask();
            return report.awaitResponse(PERIOD_MS);
        }
    }
}
