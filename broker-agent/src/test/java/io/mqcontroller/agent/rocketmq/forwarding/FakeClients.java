package io.mqcontroller.agent.rocketmq.forwarding;

import io.netty.channel.ChannelHandlerContext;
import java.lang.reflect.Proxy;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;

/** Clients that keep the answers that they get. */
final class FakeClients {
    final ConcurrentLinkedQueue<RemotingCommand> answers = new ConcurrentLinkedQueue<>();
    private final ChannelHandlerContext context = (ChannelHandlerContext) Proxy.newProxyInstance(
            FakeClients.class.getClassLoader(),
            new Class<?>[] {ChannelHandlerContext.class},
            (proxy, method, arguments) -> {
                answers.add((RemotingCommand) arguments[0]);
                return null;
            });

    ChannelHandlerContext context() {
        return context;
    }
}
