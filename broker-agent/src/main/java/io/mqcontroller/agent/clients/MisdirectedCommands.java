package io.mqcontroller.agent.clients;

import io.mqcontroller.agent.clients.decide.RequestKind;
import io.mqcontroller.agent.clients.requests.RequestCodes;
import io.mqcontroller.agent.compat.ClientInternals;
import io.mqcontroller.agent.peers.ForwardedConnection;
import io.netty.channel.ChannelHandlerContext;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.rocketmq.common.AbortProcessException;
import org.apache.rocketmq.remoting.pipeline.RequestPipeline;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.jspecify.annotations.NullMarked;

/**
 * Rejects an {@linkplain RequestKind#ADMIN administrative request} that was forwarded here, because its caller means the broker that it
 * has addressed. The receiver checks this, because a companion cannot read TLS.
 */
@NullMarked
public final class MisdirectedCommands implements RequestPipeline {
    /** RocketMQ's proxy needs these entries of the group's metadata to serve its clients, and asks the master of its route. */
    private static final String FOR_PROXIES =
            "GET_TOPIC_CONFIG GET_SUBSCRIPTIONGROUP_CONFIG AUTH_GET_USER AUTH_GET_ACL";

    private final Set<Integer> forTheGroup = Stream.concat(
                    RequestCodes.where(kind -> kind != RequestKind.ADMIN).stream(),
                    Stream.of(FOR_PROXIES.split(" ")).flatMap(name -> ClientInternals.requestCode(name).stream()))
            .collect(Collectors.toUnmodifiableSet());
    private final Supplier<String> ownAddress;

    public MisdirectedCommands(Supplier<String> ownAddress) {
        this.ownAddress = ownAddress;
    }

    @Override
    public void execute(ChannelHandlerContext ctx, RemotingCommand request) {
        if (ForwardedConnection.isForwarded(ctx.channel()) && !forTheGroup.contains(request.getCode())) {
            throw new AbortProcessException(
                    ResponseCode.SERVICE_NOT_AVAILABLE,
                    "the command was not executed: the addressed broker has exited, and this connection is forwarded to "
                            + ownAddress.get() + "; repeat the command after the restart, or address that broker");
        }
    }
}
