package io.mqcontroller.agent.metadata;

import io.mqcontroller.agent.jobs.JobKind;
import io.mqcontroller.agent.peers.GroupIdentity;
import io.mqcontroller.agent.peers.Peers;
import io.mqcontroller.agent.runtime.AgentRequest;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.apache.rocketmq.remoting.CommandCustomHeader;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Sends a slave's requests for broker metadata to its master. No method blocks. */
@NullMarked
public record MasterRequests(Peers peers, GroupIdentity group, String address) {
    /** A master of release 0.7.0 confirms changes without a slave whose requests lack this field. */
    private static final String FOLLOWS_ENTRIES = "followsEntries";

    /** Longer than a response waits for a change. */
    static final long TIMEOUT_MS = 5_000;

    /** Turns a response into a value. */
    public interface Decoder<R, T> {
        T decode(R response) throws IOException;
    }

    /** Sends a request that only an agent serves. The result completes on a shared thread. */
    public CompletableFuture<RemotingCommand> call(AgentRequest kind, byte[] body) {
        return peers.call(address, requestOf(kind, body), TIMEOUT_MS);
    }

    /** The decoder gets the response, whatever its code is. */
    public <T> CompletableFuture<T> call(AgentRequest kind, byte[] body, Decoder<RemotingCommand, T> decoder) {
        return send(requestOf(kind, body), TIMEOUT_MS, decoder);
    }

    private RemotingCommand requestOf(AgentRequest kind, byte[] body) {
        RemotingCommand request = group.request(kind.code());
        request.addExtField(FOLLOWS_ENTRIES, "true");
        request.setBody(body);
        return request;
    }

    /** Sends one of RocketMQ's requests. The decoder gets the body of a successful response. */
    public <T> CompletableFuture<T> fetch(int code, Decoder<byte[], T> decoder) {
        return send(code, null, response -> decoder.decode(bodyOf(response)));
    }

    public <T> CompletableFuture<T> send(
            int code, @Nullable CommandCustomHeader header, Decoder<RemotingCommand, T> decoder) {
        return send(RemotingCommand.createRequestCommand(code, header), TIMEOUT_MS, decoder);
    }

    /** Decodes in a lane, because a table can have megabytes. */
    public <T> CompletableFuture<T> send(RemotingCommand request, long timeoutMs, Decoder<RemotingCommand, T> decoder) {
        return peers.call(address, request, timeoutMs)
                .thenApplyAsync(
                        response -> {
                            try {
                                return decoder.decode(response);
                            } catch (IOException e) {
                                throw new CompletionException(e);
                            }
                        },
                        JobKind.DECODE_METADATA);
    }

    public byte[] bodyOf(RemotingCommand response) throws Peers.RejectedException {
        return Peers.bodyOf(address, response);
    }
}
