package io.mqcontroller.agent.rocketmq.admission;

import io.mqcontroller.agent.runtime.Clock;
import java.util.HashMap;
import java.util.Map;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;

/** Logs rejections, each reason at most once in a period, so that a client cannot fill the disk. */
final class RejectionLog {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");
    private static final long PERIOD_MS = 10_000;

    private final Map<String, Long> loggedNanos = new HashMap<>();

    /** @param reason one of a few constant texts */
    void rejected(String what, String reason) {
        if (isDue(reason)) {
            LOG.warn("agent: rejected {}: {}", what, reason);
        }
    }

    private synchronized boolean isDue(String reason) {
        Long last = loggedNanos.get(reason);
        if (last != null && Clock.msSince(last) < PERIOD_MS) {
            return false;
        }
        loggedNanos.put(reason, System.nanoTime());
        return true;
    }
}
