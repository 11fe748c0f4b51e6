package io.mqcontroller.agent.peers;

import java.lang.reflect.Proxy;
import java.util.concurrent.CompletableFuture;
import org.apache.rocketmq.remoting.RemotingClient;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.jspecify.annotations.NullMarked;

/** Makes {@link Peers} whose calls a function serves, on the caller's thread. */
@NullMarked
public final class FakePeers {
    /** An exception stands for a failed connection. */
    public interface Responder {
        RemotingCommand respond(RemotingCommand request) throws Exception;
    }

    private FakePeers() {}

    public static Peers of(Responder responder) {
        RemotingClient client = (RemotingClient) Proxy.newProxyInstance(
                FakePeers.class.getClassLoader(), new Class<?>[] {RemotingClient.class}, (proxy, method, arguments) -> {
                    try {
                        return CompletableFuture.completedFuture(responder.respond((RemotingCommand) arguments[1]));
                    } catch (Exception e) {
                        return CompletableFuture.failedFuture(e);
                    }
                });
        return new Peers(() -> client);
    }
}
