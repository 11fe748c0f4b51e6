package io.mqcontroller.raft.node;

import static io.mqcontroller.shared.log.Quoted.quoted;

import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stops the node at the first fatal error, and tells the {@link FaultHandler} once. Any thread. */
final class Fault {
    private static final Logger LOG = LoggerFactory.getLogger(Fault.class);

    private final Mailbox mailbox;
    private final FaultHandler handler;
    private final AtomicBoolean met = new AtomicBoolean();

    Fault(Mailbox mailbox, FaultHandler handler) {
        this.mailbox = mailbox;
        this.handler = handler;
    }

    /**
     * Stops the node: the Raft thread takes in nothing more, for what it would answer could be untrue. While the node
     * is being closed the handler is not told: work that finds its store gone is no fault then.
     */
    void fatal(String what, Throwable cause) {
        boolean stopping = mailbox.isClosed();
        mailbox.close();
        if (stopping) {
            LOG.atDebug()
                    .addKeyValue("what", quoted(what))
                    .addKeyValue("cause", quoted(cause.toString()))
                    .log("event=raft_failed_while_stopping");
        } else if (met.compareAndSet(false, true)) {
            LOG.atError()
                    .addKeyValue("what", quoted(what))
                    .addKeyValue("cause", quoted(cause.toString()))
                    .setCause(cause)
                    .log("event=raft_fatal");
            handler.onFatal(what, cause);
        }
    }
}
