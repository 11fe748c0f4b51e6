package io.mqcontroller.agent.peers;

import io.mqcontroller.agent.jobs.JobKind;
import io.mqcontroller.agent.runtime.AgentRequest;
import io.mqcontroller.agent.runtime.Clock;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.rocketmq.remoting.RemotingClient;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.jspecify.annotations.NullMarked;

/**
 * Calls other brokers, with this broker's own connections and credentials. No call blocks, each has a deadline, and one that times out
 * leaves the connection to the others. A result is the response, whatever its code is, or an {@link UnreachableException}. It is completed
 * on a shared thread, so a continuation that may block must name its lane.
 */
@NullMarked
public final class Peers {
    /** Each new Pod has a new address. */
    static final int MAX_ADDRESSES = 64;

    private final Supplier<RemotingClient> client;
    private final LongSupplier nowMs;

    /** The least recently used comes first. */
    private final Map<String, PeerLink> links = new LinkedHashMap<>(MAX_ADDRESSES, 0.75f, true);

    /** Reports that no response arrived. The request may have been executed. */
    public static final class UnreachableException extends IOException {
        private final String why;

        public UnreachableException(String address, String why) {
            super(address + " does not respond: " + why);
            this.why = why;
        }

        public String why() {
            return why;
        }

        /** A failed connection has a cause, and a missing response has none. */
        boolean isTimeout() {
            return getCause() == null;
        }
    }

    /** Reports a response other than success. */
    public static final class RejectedException extends IOException {
        private final int code;
        private final String remark;

        public RejectedException(String address, RemotingCommand response) {
            super(address + " responded " + response.getCode() + " " + response.getRemark());
            code = response.getCode();
            remark = String.valueOf(response.getRemark());
        }

        public int code() {
            return code;
        }

        public String remark() {
            return remark;
        }
    }

    public Peers(Supplier<RemotingClient> client) {
        this(client, Clock::monotonicMs);
    }

    Peers(Supplier<RemotingClient> client, LongSupplier nowMs) {
        this.client = client;
        this.nowMs = nowMs;
    }

    /** Fails without an attempt shortly after a failed connection, so that callers can retry at their own pace. */
    public CompletableFuture<RemotingCommand> call(String address, RemotingCommand request, long timeoutMs) {
        Optional<UnreachableException> outage = linkTo(address).outage(nowMs.getAsLong());
        return outage.isPresent() ? CompletableFuture.failedFuture(outage.get()) : callNow(address, request, timeoutMs);
    }

    /** Always makes an attempt: for a lease, or for a check of the address. */
    public CompletableFuture<RemotingCommand> callNow(String address, RemotingCommand request, long timeoutMs) {
        return send(address, request, timeoutMs, linkTo(address));
    }

    /** Leaves it to the caller to close the connection, because a name server then drops this broker's routes. */
    public CompletableFuture<RemotingCommand> callNameServer(String address, RemotingCommand request, long timeoutMs) {
        return send(address, request, timeoutMs, new PeerLink(Long.MAX_VALUE));
    }

    private CompletableFuture<RemotingCommand> send(
            String address, RemotingCommand request, long timeoutMs, PeerLink link) {
        CompletableFuture<RemotingCommand> result = new CompletableFuture<>();
        if (AgentRequest.isReserved(request.getCode())) {
            PeerToken.addTo(request);
        }
        long sentMs = nowMs.getAsLong();
        Future<?> deadline = JobKind.CALL_DEADLINE.executeAfter(timeoutMs, () -> {
            result.completeExceptionally(new UnreachableException(address, "no response within " + timeoutMs + " ms"));
            if (link.onTimeout(sentMs, nowMs.getAsLong())) {
                disconnect(address);
            }
        });
        // RocketMQ notices its own timeout up to 2 s late, and by the wall clock.
        client.get().invoke(address, request, 2 * timeoutMs).whenComplete((response, failure) -> {
            boolean inTime = deadline.cancel(false);
            if (failure == null) {
                link.onResponse(nowMs.getAsLong());
                result.complete(response);
                return;
            }
            UnreachableException cause = new UnreachableException(address, "no connection");
            cause.initCause(failure);
            if (inTime) {
                link.onFailedConnection(cause, sentMs, nowMs.getAsLong());
            }
            result.completeExceptionally(cause);
        });
        return result;
    }

    void disconnect(String address) {
        client.get().closeChannels(List.of(address));
    }

    private synchronized PeerLink linkTo(String address) {
        PeerLink link = links.computeIfAbsent(address, first -> new PeerLink(PeerLink.DEAD_AFTER_MS));
        if (links.size() > MAX_ADDRESSES) {
            links.remove(links.keySet().iterator().next());
        }
        return link;
    }

    /** Waits for a call, in a lane that may block. */
    public static RemotingCommand await(CompletableFuture<RemotingCommand> call)
            throws UnreachableException, InterruptedException {
        try {
            return call.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof UnreachableException unreachable) {
                throw unreachable;
            }
            throw new IllegalStateException(e.getCause());
        }
    }

    /** Returns the body of a successful response, which may be empty. */
    public static byte[] bodyOf(String address, RemotingCommand response) throws RejectedException {
        if (response.getCode() != ResponseCode.SUCCESS) {
            throw new RejectedException(address, response);
        }
        return response.getBody() == null ? new byte[0] : response.getBody();
    }

    /**
     * Whether the response may come from an unmodified broker. From 5.5.1 on, authorization rejects every unknown code.
     * If a permission is really missing, RocketMQ's own requests fail next.
     */
    public static boolean lacksSupport(RemotingCommand response) {
        return response.getCode() == ResponseCode.REQUEST_CODE_NOT_SUPPORTED
                || response.getCode() == ResponseCode.NO_PERMISSION;
    }
}
