package io.mqcontroller.mqctl.roll;

import io.mqcontroller.mqctl.client.ChildProcess;
import io.mqcontroller.mqctl.client.Session;
import io.mqcontroller.mqctl.client.Waiting;
import io.mqcontroller.mqctl.report.Units;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.ExitCode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Takes one target through a roll: drain, command, recovery, undrain.
 *
 * @param prefix begins each line of progress
 * @param atMost limits each step
 */
record Restart(Session session, RollProgress progress, RollTarget target, String prefix, Duration atMost) {
    /** @param settle the time that clients get to leave the drained target */
    void run(List<String> command, Duration settle) throws CallException {
        if (progress.executedAtWallMs(target).isEmpty() || checkRestarted().isPresent()) {
            drain(settle);
            say("running " + String.join(" ", command));
            long startedAtWallMs = System.currentTimeMillis();
            ChildProcess.run(command, atMost, session.err());
            progress.executed(target, startedAtWallMs);
        }
        finish();
    }

    /** Drains the target, and leaves its restart to the caller of {@code mqctl}. */
    void release(Duration settle) throws CallException {
        drain(settle);
        progress.executed(target, System.currentTimeMillis());
    }

    void finish() throws CallException {
        say("waiting until it has restarted and is in sync");
        await(this::checkRestarted);
        await(target::checkRecovered);
        await(() -> {
            target.undrain();
            return Optional.empty();
        });
        progress.finish(target);
        say("done");
    }

    private void drain(Duration settle) throws CallException {
        say("checking the rest of the cluster");
        await(target::checkOthers);
        progress.begin(target);
        say("draining");
        // A role can return while clients move: a drained replica is elected if its successor fails.
        do {
            await(target::drain);
            if (target.mayBeInRoutes(settle)) {
                say("waiting " + Units.duration(settle.toMillis()) + " for clients to refresh their routes");
                if (!session.pause(settle.toMillis())) {
                    throw new CallException(ExitCode.FAILED, "interrupted");
                }
            }
            await(target::checkOthers);
        } while (Waiting.patiently(target::drain).look().isPresent());
    }

    /** A command may return before the old process has stopped, so only the uptime proves a restart. */
    private Optional<String> checkRestarted() throws CallException {
        return target.checkRestarted(
                System.currentTimeMillis() - progress.executedAtWallMs(target).orElseThrow());
    }

    private void await(Waiting.Step step) throws CallException {
        session.waiting().poll(Waiting.patiently(step), atMost, "--wait sets this limit");
    }

    private void say(String text) {
        session.err().println(prefix + target.name() + ": " + text);
    }
}
