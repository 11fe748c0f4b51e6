package io.mqcontroller.agent.metadata;

import io.mqcontroller.agent.peers.Peers;
import java.util.Optional;
import org.apache.rocketmq.remoting.protocol.ResponseCode;

/**
 * Judges a slave's copy of one table by the age of its last success, and names the cause of a failure. The slave of a dead master must
 * stay fit, so the age counts only up to the master's last sign of life on the replication connection. Times are monotonic. For any thread.
 */
public final class SyncFailures {
    /** A master that stops gracefully closes its ports within this time of each other. */
    private static final long OUTDATED_AFTER_MS = 10_000;

    /** Leaves room for the advice: the controllers keep 255 characters of a cause. */
    private static final int MAX_REMARK_LENGTH = 60;

    private final String master;
    private Optional<Cause> cause = Optional.empty();
    private long currentAtMs;
    private boolean outdated;

    /** @param needsOperator whether a setting or the network is at fault, which also explains other symptoms */
    public record Cause(String text, boolean needsOperator) {}

    public SyncFailures(String master, long nowMs) {
        currentAtMs = nowMs;
        this.master = master;
    }

    /** @param nextDueMs now, or the end of a planned pause */
    public synchronized void onSuccess(long nextDueMs) {
        currentAtMs = nextDueMs;
        cause = Optional.empty();
        outdated = false;
    }

    public synchronized void onFailure(Throwable failure) {
        cause = Optional.of(causeOf(failure));
    }

    /** The cause of the last request's failure; empty: it succeeded. */
    public synchronized Optional<Cause> cause() {
        return cause;
    }

    /** @param replicatedAtMs when the master last sent something of its commit log, or a heartbeat */
    public synchronized boolean isOutdated(Optional<Long> replicatedAtMs) {
        outdated |= replicatedAtMs.isPresent() && replicatedAtMs.get() - currentAtMs > OUTDATED_AFTER_MS;
        return outdated;
    }

    private Cause causeOf(Throwable failure) {
        if (failure instanceof Peers.UnreachableException) {
            return new Cause(
                    "it cannot reach the master at " + master
                            + "; check firewalls, TLS settings, and the master's brokerIP1 and bindAddress",
                    true);
        }
        if (!(failure instanceof Peers.RejectedException response)) {
            return new Cause(failure.toString(), false);
        }
        String remark = response.remark();
        return response.code() == ResponseCode.NO_PERMISSION
                ? new Cause(
                        "the master " + master
                                + " rejects its credentials; check innerClientAuthenticationCredentials ("
                                + remark.substring(0, Math.min(remark.length(), MAX_REMARK_LENGTH)) + ")",
                        true)
                : new Cause("the master " + master + " responds: " + remark, false);
    }
}
