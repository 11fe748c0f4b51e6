package io.mqcontroller.agent.rocketmq.peers;

import io.mqcontroller.agent.runtime.AgentRequest;
import java.io.IOException;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.rocketmq.remoting.RemotingClient;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;

/**
 * Asks the agents of other replicas, through the client that the broker itself uses for calls to other brokers. That
 * client waits for a connection to be made, so it is called from threads of its own, one a peer at the most.
 */
public final class PeerClient {
    private static final int MAX_PEERS = 8;

    private final Supplier<RemotingClient> client;
    private final ThreadPoolExecutor threads;

    public PeerClient(Supplier<RemotingClient> client) {
        this.client = client;
        threads = new ThreadPoolExecutor(
                MAX_PEERS, MAX_PEERS, 30, TimeUnit.SECONDS, new ArrayBlockingQueue<>(MAX_PEERS), task -> {
                    Thread made = new Thread(task, "mqagent-ask-peer");
                    made.setDaemon(true);
                    return made;
                });
        threads.allowCoreThreadTimeOut(true);
    }

    public CompletionStage<byte[]> ask(String address, byte[] question, long timeoutMs) {
        CompletableFuture<byte[]> answer = new CompletableFuture<>();
        try {
            threads.execute(() -> call(address, question, timeoutMs, answer));
        } catch (RejectedExecutionException tooMany) {
            answer.completeExceptionally(tooMany);
        }
        return answer;
    }

    public void close() {
        threads.shutdownNow();
    }

    private void call(String address, byte[] question, long timeoutMs, CompletableFuture<byte[]> answer) {
        RemotingCommand request = RemotingCommand.createRequestCommand(AgentRequest.LEASE_QUESTION.code(), null);
        request.setBody(question);
        try {
            answer.complete(new Peer(client.get(), address, timeoutMs).fetch(request));
        } catch (IOException | RuntimeException e) {
            answer.completeExceptionally(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            answer.completeExceptionally(e);
        }
    }
}
