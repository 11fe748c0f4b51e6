package io.mqcontroller.server.port;

import static io.mqcontroller.shared.log.Quoted.quoted;

import io.mqcontroller.shared.log.LogLimiter;
import io.mqcontroller.wire.CloseReason;
import io.netty.channel.Channel;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs why connections of one protocol ended. Throttled, because strangers can cause it as often as they like. Any thread. */
public final class ConnectionLog {
    private static final Logger LOG = LoggerFactory.getLogger(ConnectionLog.class);
    private static final long INTERVAL_MS = 10_000;

    private final String cutEvent;
    private final String failedEvent;
    private final LogLimiter cuts = new LogLimiter(1, INTERVAL_MS);
    private final LogLimiter failures = new LogLimiter(1, INTERVAL_MS);

    /**
     * @param cutEvent name in the log of a connection that this side closed
     * @param failedEvent name in the log of a connection that ended by an error
     */
    public ConnectionLog(String cutEvent, String failedEvent) {
        this.cutEvent = cutEvent;
        this.failedEvent = failedEvent;
    }

    void cut(Channel channel, CloseReason reason, String detail) {
        if (reason != CloseReason.IDLE && cuts.admits()) {
            LOG.atWarn()
                    .addKeyValue("remote", channel.remoteAddress())
                    .addKeyValue("reason", reason)
                    .addKeyValue("detail", quoted(detail))
                    .addKeyValue("skipped", cuts.takeSkipped())
                    .log("event=" + cutEvent);
        }
    }

    void failed(Channel channel, Throwable cause) {
        if (failures.admits()) {
            LOG.atWarn()
                    .addKeyValue("remote", channel.remoteAddress())
                    .addKeyValue("skipped", failures.takeSkipped())
                    .setCause(cause)
                    .log("event=" + failedEvent);
        }
    }
}
