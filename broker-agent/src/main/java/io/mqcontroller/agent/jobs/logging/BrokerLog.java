package io.mqcontroller.agent.jobs.logging;

import io.mqcontroller.agent.core.replica.AgentListener;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;

/** Writes the agent's messages to the broker's own log. */
public final class BrokerLog implements AgentListener {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");

    @Override
    public void info(String message) {
        LOG.info("agent: {}", message);
    }

    @Override
    public void warn(String message, Throwable cause) {
        LOG.warn("agent: " + message, cause);
    }
}
