package io.mqcontroller.agent.clients.retries;

import io.mqcontroller.agent.clients.requests.ForwardedRequests;
import io.mqcontroller.agent.compat.RequestFields;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.UUID;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.jspecify.annotations.NullMarked;

/**
 * Lets a master confirm a change of users or ACLs that it has just made for another replica. {@code mqadmin -c} sends the change to every
 * replica, slaves forward it, and RocketMQ rejects the second creation of a user or deletion of an ACL. For any thread.
 */
@NullMarked
public final class RepeatedChanges {
    /** Longer than {@code mqadmin} needs for all brokers of a cluster. */
    static final long REMEMBERED_MS = 60_000;

    private static final int MAX_REMEMBERED = 1_000;

    private final LongSupplier nowMs;
    private final Deque<Made> made = new ArrayDeque<>();

    /** @param subject names the body by a digest, because it can hold a password */
    private record Made(String subject, boolean forwarded, long atMs) {}

    /** @param nowMs a monotonic clock */
    public RepeatedChanges(LongSupplier nowMs) {
        this.nowMs = nowMs;
    }

    /** Whether RocketMQ has rejected a change only because its result holds already. */
    public static boolean isAlreadyMade(RemotingCommand request, RemotingCommand response) {
        String remark = String.valueOf(response.getRemark());
        return (request.getCode() == RequestCode.AUTH_CREATE_USER && remark.contains("user is existed"))
                || (request.getCode() == RequestCode.AUTH_DELETE_ACL && remark.contains("acl is not exist"));
    }

    /** Takes RocketMQ's response to a change, and turns it into a success if the change is a repetition. */
    public synchronized void onResponse(RemotingCommand request, RemotingCommand response) {
        Made now = new Made(subjectOf(request), ForwardedRequests.isForwarded(request), nowMs.getAsLong());
        made.removeIf(earlier -> now.atMs() - earlier.atMs() > REMEMBERED_MS);
        if (response.getCode() == ResponseCode.SUCCESS) {
            made.add(now);
            if (made.size() > MAX_REMEMBERED) {
                made.remove();
            }
        } else if (isAlreadyMade(request, response)
                && made.stream()
                        .anyMatch(earlier ->
                                earlier.subject().equals(now.subject()) && (earlier.forwarded() || now.forwarded()))) {
            response.setCode(ResponseCode.SUCCESS);
            response.setRemark(null);
        }
    }

    private static String subjectOf(RemotingCommand request) {
        return Stream.of("username", "subject", "policyType", "resource")
                .map(name -> RequestFields.get(request, name))
                .collect(Collectors.joining(
                        "\n",
                        request.getCode() + "\n",
                        "\n" + UUID.nameUUIDFromBytes(Objects.requireNonNullElse(request.getBody(), new byte[0]))));
    }
}
