package io.mqcontroller.agent.companion;

import io.mqcontroller.agent.companion.LastWill.Login;
import io.mqcontroller.agent.runtime.ControllerAccess;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Asks the controllers for the group once while the broker lives. The first connection of a JVM takes longer than a whole election;
 * it must not be the one that tells of the broker's end.
 */
public final class ControllerKeepAlive implements Runnable {
    private static final long PAUSE_MS = 1_000;
    private static final long TRY_AGAIN_MS = 30_000;

    private final Supplier<LastWill> will;
    private final Function<Login, ControllerAccess> access;
    private final Consumer<String> log;

    /** @param will the newest one; null: none has come yet */
    public ControllerKeepAlive(Supplier<LastWill> will, Function<Login, ControllerAccess> access, Consumer<String> log) {
        this.will = will;
        this.access = access;
        this.log = log;
    }

    /** Until a controller has answered, or it is interrupted. */
    @Override
    public void run() {
        try {
            while (!isAnswered(awaitWill())) {
                Thread.sleep(TRY_AGAIN_MS);
            }
            ProcessHandle.current().parent().ifPresent(broker -> DiskWait.blocks(broker.pid())); // for its classes
            log.accept("the controllers respond, and will be told if the broker ends");
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
    }

    /** Does not wait for the master's role: during a promotion, the held sends need the CPU. */
    private LastWill awaitWill() throws InterruptedException {
        while (true) {
            LastWill now = will.get();
            Thread.sleep(PAUSE_MS);
            if (now != null) {
                return now;
            }
        }
    }

    private boolean isAnswered(LastWill current) throws InterruptedException {
        try (EndReport report = new EndReport(current, access.apply(current.login()))) {
            report.ask();
            Thread.sleep(PAUSE_MS);
            return report.isAnswered();
        }
    }
}
