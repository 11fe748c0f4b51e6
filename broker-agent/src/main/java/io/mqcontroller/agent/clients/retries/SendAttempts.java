package io.mqcontroller.agent.clients.retries;

import io.mqcontroller.agent.peers.ForwardedConnection;
import io.netty.channel.Channel;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Tracks where one request to send may have reached a commit log. For any thread. */
@NullMarked
public final class SendAttempts {
    private final RemotingCommand send;
    private volatile @Nullable LogTip lostAfter;
    private volatile Optional<InetSocketAddress> namedClient = Optional.empty();
    private volatile boolean servedHere;
    private volatile OptionalLong joinedEnd = OptionalLong.empty();
    private @Nullable BooleanSupplier unique;
    private boolean confirming;
    private long confirmationBeganMs = Long.MIN_VALUE;

    public SendAttempts(RemotingCommand send) {
        this.send = send;
    }

    /** Takes the tip that a forwarder has named in its {@link RepeatedSend}, and the connection on which that has arrived. */
    public void onRepeated(LogTip before, Channel connection) {
        lostAfter = before;
        namedClient = ForwardedConnection.clientBehindTwo(connection);
    }

    /**
     * The client of a repetition that has passed the killed master's companion, and so has the companion's {@code bornHost}. A client
     * that forges it can only have its own send joined to a copy with the same time, id and content.
     */
    Optional<InetSocketAddress> namedClient() {
        return namedClient;
    }

    /** Set if a master got this very request, and did not say what became of it. */
    public Optional<LogTip> lostAfter() {
        return Optional.ofNullable(lostAfter);
    }

    public void setServedHere(boolean served) {
        servedHere = served;
    }

    public boolean isServedHere() {
        return servedHere;
    }

    void onJoined(long logEnd) {
        joinedEnd = OptionalLong.of(logEnd);
    }

    /** Where the copy of the lost attempt ends, if the send has joined it. */
    public OptionalLong joinedEnd() {
        return joinedEnd;
    }

    public synchronized void onForwarding(IdenticalSends forwarded) {
        if (unique == null) {
            unique = forwarded.add(send);
        }
    }

    /** Notes that the forwarded send has no known outcome, and returns whether it may be repeated. */
    public synchronized boolean onLost(LogTip before) {
        if (lostAfter == null) {
            lostAfter = before;
        }
        return unique != null && unique.getAsBoolean();
    }

    public synchronized boolean isConfirming() {
        return confirming;
    }

    public synchronized boolean hasAwaitedConfirmation() {
        return confirmationBeganMs != Long.MIN_VALUE;
    }

    /** Returns false if the last wait took no time, as in a store that is closing. */
    public synchronized boolean beginConfirmation(long nowMs) {
        confirming = nowMs > confirmationBeganMs;
        confirmationBeganMs = nowMs;
        return confirming;
    }

    public synchronized void endConfirmation() {
        confirming = false;
    }
}
