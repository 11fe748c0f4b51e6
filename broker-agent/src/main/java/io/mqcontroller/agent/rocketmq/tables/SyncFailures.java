package io.mqcontroller.agent.rocketmq.tables;

import io.mqcontroller.agent.rocketmq.peers.Peer;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.remoting.exception.RemotingConnectException;
import org.apache.rocketmq.remoting.exception.RemotingSendRequestException;
import org.apache.rocketmq.remoting.exception.RemotingTimeoutException;
import org.apache.rocketmq.remoting.protocol.ResponseCode;

/**
 * Judges a slave's copy of one table by the age of its last success, and names the cause of a failure. The slave of a dead master must
 * stay fit, so the age counts only up to the master's last sign of life on the replication connection. Times are monotonic. For any thread.
 */
final class SyncFailures {
    /** A master that stops gracefully closes its ports within this time of each other. */
    private static final long OUTDATED_AFTER_MS = 10_000;

    /** Leaves room for the advice: the controllers keep 255 characters of a cause. */
    private static final int MAX_REMARK_LENGTH = 60;

    private final String master;
    private Optional<Cause> cause = Optional.empty();
    private long currentAtMs;
    private boolean outdated;

    /** @param needsOperator whether a setting or the network is at fault, which also explains other symptoms */
    record Cause(String text, boolean needsOperator) {}

    SyncFailures(String master, long nowMs) {
        currentAtMs = nowMs;
        this.master = master;
    }

    /** @param nextDueMs now, or the end of a planned pause */
    synchronized void onSuccess(long nextDueMs) {
        currentAtMs = nextDueMs;
        cause = Optional.empty();
        outdated = false;
    }

    synchronized void onFailure(Throwable failure) {
        cause = Optional.of(causeOf(failure));
    }

    /** The cause of the last request's failure; empty: it succeeded. */
    synchronized Optional<Cause> cause() {
        return cause;
    }

    /** @param replicatedAtMs when the master last sent something of its commit log, or a heartbeat */
    synchronized boolean isOutdated(Optional<Long> replicatedAtMs) {
        outdated |= replicatedAtMs.isPresent() && replicatedAtMs.get() - currentAtMs > OUTDATED_AFTER_MS;
        return outdated;
    }

    private Cause causeOf(Throwable failure) {
        if (failure instanceof Peer.RejectedException rejected) {
            return causeOf(new MQBrokerException(rejected.code(), rejected.remark()));
        }
        if ((failure instanceof ExecutionException || failure instanceof Peer.UnreachableException)
                && failure.getCause() != null) {
            return causeOf(failure.getCause());
        }
        if (failure instanceof MQBrokerException response && response.getResponseCode() == ResponseCode.NO_PERMISSION) {
            String remark = String.valueOf(response.getErrorMessage());
            return new Cause(
                    "the master " + master + " rejects its credentials; check innerClientAuthenticationCredentials ("
                            + remark.substring(0, Math.min(remark.length(), MAX_REMARK_LENGTH)) + ")",
                    true);
        }
        if (failure instanceof RemotingConnectException
                || failure instanceof RemotingSendRequestException
                || failure instanceof RemotingTimeoutException
                || failure instanceof TimeoutException) {
            return new Cause(
                    "it cannot reach the master at " + master
                            + "; check firewalls, TLS settings, and the master's brokerIP1 and bindAddress",
                    true);
        }
        return new Cause(
                failure instanceof MQBrokerException response
                        ? "the master " + master + " responds: " + response.getErrorMessage()
                        : failure.toString(),
                false);
    }
}
