package io.mqcontroller.raft.transport;

import java.net.NoRouteToHostException;
import java.nio.channels.ClosedChannelException;

/** Says why a connection of Netty failed, also where its exception has no words. */
public final class ConnectionFailure {
    private ConnectionFailure() {}

    public static String inWords(Throwable cause) {
        if (cause instanceof NoRouteToHostException) {
            // With epoll its message is "null" and the address.
            return "No route to host";
        } else if (cause.getMessage() != null) {
            return cause.getMessage();
        }
        return cause instanceof ClosedChannelException ? "the connection was closed" : cause.toString();
    }
}
