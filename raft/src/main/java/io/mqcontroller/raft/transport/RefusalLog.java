package io.mqcontroller.raft.transport;

import static io.mqcontroller.shared.log.Quoted.quoted;

import io.mqcontroller.shared.log.LogLimiter;
import io.netty.channel.Channel;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs why connections were refused: a reason once, and again after a minute if it goes on. Strangers choose the
 * reasons, so there are only so many lines a minute, whatever they try. Any thread.
 */
final class RefusalLog {
    private static final int MAX_REASONS = 16;

    private static final Logger LOG = LoggerFactory.getLogger(RefusalLog.class);
    private static final int MAX_SAID_CHARS = 400;

    private final LogLimiter limiter = new LogLimiter(MAX_REASONS, 60_000);

    /** Text from another node, made fit for a line of the log. */
    static String said(String text) {
        String part = text.length() > MAX_SAID_CHARS ? text.substring(0, MAX_SAID_CHARS) + "..." : text;
        return part.replaceAll("[\\p{Cntrl}\"]", " ");
    }

    void log(Channel channel, String reason) {
        if (limiter.admits(reason)) {
            LOG.atWarn()
                    .addKeyValue("remote", channel.remoteAddress())
                    .addKeyValue("reason", quoted(reason))
                    .log("event=peer_refused");
        }
    }
}
