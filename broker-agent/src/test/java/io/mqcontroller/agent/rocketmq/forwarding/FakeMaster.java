package io.mqcontroller.agent.rocketmq.forwarding;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.netty.channel.ChannelHandlerContext;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.ResponseCode;

/** The next master, which answers at once: with the failure, or with as many refusals as are left, or with success. */
final class FakeMaster implements Forwarder {
    final ConcurrentLinkedQueue<RemotingCommand> passedOn = new ConcurrentLinkedQueue<>();
    final AtomicInteger refusals = new AtomicInteger();
    volatile Exception failure;
    private final String address;

    FakeMaster(String address) {
        this.address = address;
    }

    @Override
    public CompletableFuture<RemotingCommand> forward(
            ChannelHandlerContext client, RemotingCommand request, String broker, long timeoutMs) {
        assertEquals(address, broker);
        passedOn.add(ProxyForwarder.copyOf(request));
        if (failure != null) {
            return CompletableFuture.failedFuture(failure);
        }
        boolean done = refusals.getAndUpdate(left -> Math.max(0, left - 1)) == 0;
        return CompletableFuture.completedFuture(RemotingCommand.createResponseCommand(
                done ? ResponseCode.SUCCESS : ResponseCode.SERVICE_NOT_AVAILABLE, null));
    }
}
