package io.mqcontroller.agent.companion;

import io.mqcontroller.agent.jobs.OwnThread;
import io.mqcontroller.agent.runtime.AgentFailure;
import io.mqcontroller.agent.runtime.Clock;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Shows in the {@link Pulse} that a master's process runs, on a thread that does nothing else. Whatever kept it waiting would look as if
 * the whole process hung. In any other role the thread rests.
 */
final class Heart implements AutoCloseable {
    private final Runnable whenRevoked;
    private final Thread thread = OwnThread.PULSE.newThread(AgentFailure.ifEnds(this::beat));
    /** Null: nobody has listened yet. */
    private volatile Pulse pulse;

    private boolean master;

    /** @param whenRevoked is called when the write permit was ended because the process stood still */
    Heart(Runnable whenRevoked) {
        this.whenRevoked = whenRevoked;
    }

    /** Makes a file for the next process that listens. */
    Path share() throws IOException {
        Path file = Pulse.newFile();
        Pulse next = Pulse.open(file);
        next.nameBroker(ProcessHandle.current().pid());
        next.revoke(revokedEpoch());
        next.beat(Pulse.RESTING);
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

    synchronized void setMaster(boolean isMaster) {
        if (master != isMaster) {
            master = isMaster;
            notifyAll();
        }
    }

    private synchronized void beat() {
        long known = 0;
        try {
            while (true) {
                pulse.beat(master ? Clock.monotonicMs() : Pulse.RESTING);
                long revoked = revokedEpoch();
                if (revoked > known) {
                    known = revoked;
                    whenRevoked.run();
                }
                wait(master ? Pulse.BEAT_MS : 0);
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
