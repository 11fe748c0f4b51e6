package io.mqcontroller.agent.simulation;

import io.mqcontroller.agent.metadata.Follower;
import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/** Drives a step function of the agent in virtual time, as a job does in a broker. */
@NullMarked
final class SimJob {
    private static final long MIN_PAUSE_US = 200;
    private static final long MAX_RETRY_MS = 200;

    private final SimBroker broker;
    private Follower work = () -> new Follower.Pause(0);
    private long retryMs = 16;
    private long pauses;
    private boolean awaiting;
    private boolean woken;
    private boolean ended;

    SimJob(SimBroker broker) {
        this.broker = broker;
    }

    void start(Follower steps) {
        work = steps;
        pause(0);
    }

    void wake() {
        woken = true;
        if (!awaiting) {
            pause(0);
        }
    }

    void end() {
        ended = true;
    }

    private void pause(long ms) {
        long pause = ++pauses;
        broker.after(Math.max(MIN_PAUSE_US, woken ? 0 : ms * 1_000), () -> {
            if (pause == pauses) {
                woken = false;
                step();
            }
        });
    }

    private void step() {
        if (ended) {
            return;
        }
        awaiting = false;
        try {
            Follower.Next next = work.step();
            if (next instanceof Follower.Await await) {
                awaiting = true;
                pauses++;
                await.response().whenComplete((result, failure) -> broker.after(0, this::step));
            } else {
                retryMs = MAX_RETRY_MS;
                pause(((Follower.Pause) next).ms());
            }
        } catch (IOException e) {
            retryMs = Math.min(MAX_RETRY_MS, retryMs + retryMs / 4);
            pause(retryMs);
        }
    }
}
