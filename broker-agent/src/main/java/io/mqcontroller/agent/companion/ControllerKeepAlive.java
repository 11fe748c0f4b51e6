package io.mqcontroller.agent.companion;

import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Keeps the connections to the controllers open while the broker runs, because a TLS handshake takes longer than an election. It does
 * so beside a slave too: during a promotion, the held sends need the CPU.
 */
public final class ControllerKeepAlive implements Runnable {
    /** Below the shortest idle timeout that a controller can have. */
    private static final long PERIOD_MS = 4_000;

    private static final long RESPONSE_MS = 1_000;
    private static final long WILL_CHECK_MS = 100;

    private final Supplier<LastWill> will;
    private final ControllerLinks controllers;
    private final Consumer<String> log;

    /** @param will the newest one; null: none has come yet */
    public ControllerKeepAlive(Supplier<LastWill> will, ControllerLinks controllers, Consumer<String> log) {
        this.will = will;
        this.controllers = controllers;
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
                if (isAnswered() && !confirmed) {
                    confirmed = true;
                    // Loads its classes.
                    ProcessHandle.current().parent().ifPresent(broker -> ThreadStates.waitsForDisk(broker.pid()));
                    log.accept("the controllers respond, and will be told if the broker ends");
                }
                Thread.sleep(PERIOD_MS - RESPONSE_MS);
            }
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean isAnswered() throws InterruptedException {
        try (EndReport report = new EndReport(will.get(), controllers)) {
            report.ask();
            Thread.sleep(RESPONSE_MS);
            return report.isAnswered();
        }
    }
}
