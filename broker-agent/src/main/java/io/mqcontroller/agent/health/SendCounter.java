package io.mqcontroller.agent.health;

import io.mqcontroller.agent.core.reports.SendOutcome;
import io.mqcontroller.agent.health.decide.FailedMessages;
import io.mqcontroller.proto.controller.SendCounts;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLongArray;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.jspecify.annotations.Nullable;

/** Counts what happens to the sends of this broker's clients. For any thread; never blocks. */
public final class SendCounter {
    /** The oldest supported release does not have this code. */
    static final int INVALID_PARAMETER = 29;

    /** The errors of clients for which a supported release responds with SYSTEM_ERROR. */
    static final List<String> CLIENT_ERRORS = List.of(
            "request queueId[",
            "The specified topic",
            "RemotingCommandException",
            "NumberFormatException",
            "AclException",
            "accurate timer message is not enabled");

    /** A limit below this is a wrong unit or a typo: it leaves no room for a usual message. */
    private static final int ALWAYS_VALID_BYTES = 512;

    private final AtomicLongArray counts = new AtomicLongArray(SendOutcome.values().length);
    private final FailedMessages failed = new FailedMessages();
    private volatile String lastFailure = "";

    private volatile int sizeLimit = Integer.MAX_VALUE;
    private final AtomicInteger validBytes = new AtomicInteger(ALWAYS_VALID_BYTES);
    private final AtomicBoolean sawOversized = new AtomicBoolean();

    /** Takes in this broker's present {@code maxMessageSize}. */
    void onOwnLimit(int bytes) {
        sizeLimit = bytes;
        onOtherLimit(bytes);
    }

    void onOtherLimit(int bytes) {
        validBytes.accumulateAndGet(bytes, Math::max);
    }

    /** Whether a message was blamed on its client for its size since the last call. Another replica might have accepted it. */
    boolean takeOversized() {
        return sawOversized.getAndSet(false);
    }

    /** A message that is too large is the client's error, unless this broker once allowed its size, or another replica does. */
    public SendOutcome outcomeOf(RemotingCommand request, RemotingCommand response) {
        int bytes = request.getBody() == null ? 0 : request.getBody().length;
        // For a batch, RocketMQ throws an exception.
        boolean tooLarge = bytes > sizeLimit
                && (response.getCode() == ResponseCode.MESSAGE_ILLEGAL
                        || String.valueOf(response.getRemark()).contains("size exceeded"));
        if (!tooLarge) {
            return outcomeOf(response);
        } else if (bytes <= validBytes.get()) {
            return SendOutcome.REJECTED;
        }
        sawOversized.set(true);
        return SendOutcome.INVALID;
    }

    /** An unknown code is a failure. */
    public static SendOutcome outcomeOf(RemotingCommand response) {
        return switch (response.getCode()) {
            case ResponseCode.SUCCESS -> SendOutcome.ACKNOWLEDGED;
            case ResponseCode.FLUSH_DISK_TIMEOUT, ResponseCode.FLUSH_SLAVE_TIMEOUT -> SendOutcome.LATE;
            case ResponseCode.NO_PERMISSION,
                    ResponseCode.TOPIC_NOT_EXIST,
                    ResponseCode.MESSAGE_ILLEGAL,
                    ResponseCode.SUBSCRIPTION_GROUP_NOT_EXIST,
                    INVALID_PARAMETER -> SendOutcome.INVALID;
            default ->
                CLIENT_ERRORS.stream().anyMatch(String.valueOf(response.getRemark())::contains)
                        ? SendOutcome.INVALID
                        : SendOutcome.REJECTED;
        };
    }

    /** Notes a failed attempt, and returns whether it is the first of its send. */
    public synchronized boolean isNewFailure(Optional<String> message, long deadlineMs) {
        return message.map(id -> failed.add(id, deadlineMs)).orElse(true);
    }

    /** @param remark of the response, if there is one */
    public void count(SendOutcome outcome, @Nullable String remark) {
        if (outcome.isFailure()) {
            lastFailure = switch (outcome) {
                case LATE -> "the master and its in-sync replicas did not store the message in time";
                case ABANDONED -> "the client closed its connection before the response";
                default -> Objects.requireNonNullElse(remark, "the broker gave no reason");
            };
        }
        counts.incrementAndGet(outcome.ordinal());
    }

    public SendCounts total() {
        return SendCounts.newBuilder()
                .setAcknowledged(of(SendOutcome.ACKNOWLEDGED))
                .setLate(of(SendOutcome.LATE))
                .setRejected(of(SendOutcome.REJECTED))
                .setAbandoned(of(SendOutcome.ABANDONED))
                .setInvalid(of(SendOutcome.INVALID))
                .build();
    }

    private long of(SendOutcome outcome) {
        return counts.get(outcome.ordinal());
    }

    String lastFailure() {
        return lastFailure;
    }
}
