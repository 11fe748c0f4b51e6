package io.mqcontroller.agent.compat;

import io.mqcontroller.agent.compat.CompatibilityTable.Hidden;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelOption;
import org.apache.rocketmq.remoting.RemotingClient;

/**
 * Makes a client discard unsent requests when it closes a connection. After a partition, the kernel would still deliver a former
 * master's registration, followed by the close. The name server would then drop the address that this broker shares with its successor.
 */
public final class AbortiveClose {
    private AbortiveClose() {}

    /** Applies to the connections that the client opens from now on. */
    public static void enable(RemotingClient client) {
        ((Bootstrap) HiddenAccess.get(Hidden.CLIENT_BOOTSTRAP, client)).option(ChannelOption.SO_LINGER, 0);
    }
}
