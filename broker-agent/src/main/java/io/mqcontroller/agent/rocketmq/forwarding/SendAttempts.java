package io.mqcontroller.agent.rocketmq.forwarding;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Tracks which attempt of one send may have reached a commit log. For any thread. */
@NullMarked
final class SendAttempts {
    private final RemotingCommand send;
    private volatile @Nullable EarlierAttempt earlier;
    private volatile @Nullable LogTip servedAfter;
    private volatile OptionalLong joinedEnd = OptionalLong.empty();
    private @Nullable AtomicInteger identical;
    private boolean confirming;
    private long confirmationBeganMs = Long.MIN_VALUE;

    SendAttempts(RemotingCommand send) {
        this.send = send;
    }

    @Nullable
    EarlierAttempt earlier() {
        return earlier;
    }

    void follow(EarlierAttempt attempt) {
        earlier = attempt;
    }

    /** Set if a master got this very request, and did not say what became of it. */
    Optional<LogTip> lostAfter() {
        return Optional.ofNullable(earlier).filter(EarlierAttempt::sameRequest).map(EarlierAttempt::before);
    }

    void onServing(Optional<LogTip> tip) {
        servedAfter = tip.orElse(null);
    }

    boolean isServedHere() {
        return servedAfter != null;
    }

    void onJoined(long logEnd) {
        joinedEnd = OptionalLong.of(logEnd);
    }

    /** Where the copy of the earlier attempt ends, if the send has joined it. */
    OptionalLong joinedEnd() {
        return joinedEnd;
    }

    synchronized void onForwarding(IdenticalSends forwarded) {
        if (identical == null) {
            identical = forwarded.add(send);
        }
    }

    /** Notes that the forwarded send has no known outcome, and returns whether it may be repeated. */
    synchronized boolean onLost(LogTip before) {
        if (lostAfter().isEmpty()) {
            earlier = EarlierAttempt.of(send, before, true);
        }
        return identical != null && identical.get() == 1;
    }

    /**
     * The attempt that the client's retry may join at this master.
     *
     * @param mayBeStored false if this attempt was rejected
     */
    Optional<EarlierAttempt> forRetry(boolean mayBeStored) {
        LogTip before = servedAfter;
        if (before != null && mayBeStored && joinedEnd.isEmpty() && lostAfter().isEmpty()) {
            return Optional.of(EarlierAttempt.of(send, before, false));
        }
        // Another master may hand a lost attempt out too.
        return Optional.ofNullable(earlier)
                .filter(attempt -> !attempt.sameRequest() || before != null)
                .map(attempt -> new EarlierAttempt(attempt.before(), attempt.bornWallMs(), attempt.queueId(), false));
    }

    synchronized boolean isConfirming() {
        return confirming;
    }

    synchronized boolean hasAwaitedConfirmation() {
        return confirmationBeganMs != Long.MIN_VALUE;
    }

    /** Returns false if the last wait took no time, as in a store that is closing. */
    synchronized boolean beginConfirmation(long nowMs) {
        confirming = nowMs > confirmationBeganMs;
        confirmationBeganMs = nowMs;
        return confirming;
    }

    synchronized void endConfirmation() {
        confirming = false;
    }
}
