package io.mqcontroller.agent.peers.authentication;

import io.mqcontroller.shared.log.LogLimiter;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;

/** Logs rejections, each reason at most once in a period, so that a client cannot fill the disk. */
public final class RejectionLog {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");

    private final LogLimiter limiter = new LogLimiter(16, 10_000);

    /** @param reason one of a few constant texts */
    public void rejected(String what, String reason) {
        if (limiter.admits(reason)) {
            LOG.warn("agent: rejected {}: {}", what, reason);
        }
    }
}
