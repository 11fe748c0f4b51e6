package io.mqcontroller.agent.companion;

import io.mqcontroller.agent.jobs.OwnThread;
import io.mqcontroller.agent.jobs.Wait;
import io.mqcontroller.agent.runtime.AgentFailure;
import java.io.IOException;
import java.nio.file.Path;

/**
 * The broker's side of the {@link Pulse}: shows that the process runs, on a thread that does nothing else. Whatever kept it waiting
 * would look as if the whole process stood still.
 */
final class Heart implements AutoCloseable {
    private final Runnable whenRevoked;
    private final Thread thread = OwnThread.PULSE.newThread(AgentFailure.ifEnds(this::beat));
    /** Null: nobody has listened yet. */
    private volatile Pulse pulse;

    /** @param whenRevoked is called when the write permit was ended because the process stood still */
    Heart(Runnable whenRevoked) {
        this.whenRevoked = whenRevoked;
    }

    /** Makes a file for the next process that listens. */
    Path share() throws IOException {
        Path file = Pulse.newFile();
        Pulse next = Pulse.open(file);
        next.revoke(revokedEpoch());
        pulse = next;
        if (thread.getState() == Thread.State.NEW) {
            thread.start();
        }
        return file;
    }

    /** Up to which masterEpoch the broker's write permits were ended. */
    long revokedEpoch() {
        Pulse now = pulse;
        return now == null ? 0 : now.revokedEpoch();
    }

    Pulse pulse() {
        return pulse;
    }

    private void beat() {
        long known = 0;
        try {
            while (true) {
                pulse.beat();
                long revoked = revokedEpoch();
                if (revoked > known) {
                    known = revoked;
                    whenRevoked.run();
                }
                Wait.pause(Pulse.BEAT_MS);
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
