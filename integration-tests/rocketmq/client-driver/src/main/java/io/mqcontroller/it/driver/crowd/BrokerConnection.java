package io.mqcontroller.it.driver.crowd;

import io.mqcontroller.it.driver.auth.Credentials;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoop;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.security.cert.CertificateException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.rocketmq.common.MQVersion;
import org.apache.rocketmq.common.utils.NetworkUtil;
import org.apache.rocketmq.remoting.RPCHook;
import org.apache.rocketmq.remoting.netty.NettyDecoder;
import org.apache.rocketmq.remoting.netty.NettyEncoder;
import org.apache.rocketmq.remoting.netty.TlsHelper;
import org.apache.rocketmq.remoting.netty.TlsSystemConfig;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;

/** Carries one client's requests to one broker, with the TLS and the credentials of RocketMQ's client. Runs on one event loop. */
final class BrokerConnection {

    /** In place of a response code, after a timeout or without a connection. */
    static final int NO_RESPONSE = -1;

    private static final Optional<SslContext> TLS = clientTls();
    private static final Optional<RPCHook> SIGNATURE = Optional.ofNullable(Credentials.hook());

    private final ChannelFuture connected;
    private final Map<Integer, CompletableFuture<Integer>> pending;

    private BrokerConnection(ChannelFuture connected, Map<Integer, CompletableFuture<Integer>> pending) {
        this.connected = connected;
        this.pending = pending;
    }

    static BrokerConnection open(EventLoop loop, String address, Consumer<RemotingCommand> onRequest) {
        Map<Integer, CompletableFuture<Integer>> pending = new HashMap<>();
        ChannelFuture connected = new Bootstrap()
                .group(loop)
                .channel(NioSocketChannel.class)
                .handler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        TLS.ifPresent(tls -> channel.pipeline().addLast(tls.newHandler(channel.alloc())));
                        channel.pipeline()
                                .addLast(new NettyEncoder(), new NettyDecoder(), new Reader(pending, onRequest));
                    }
                })
                .connect(NetworkUtil.string2SocketAddress(address));
        connected
                .channel()
                .closeFuture()
                .addListener(
                        closed -> List.copyOf(pending.values()).forEach(response -> response.complete(NO_RESPONSE)));
        return new BrokerConnection(connected, pending);
    }

    private static Optional<SslContext> clientTls() {
        try {
            return TlsSystemConfig.tlsEnable ? Optional.of(TlsHelper.buildSslContext(true)) : Optional.empty();
        } catch (IOException | CertificateException e) {
            throw new IllegalStateException("the TLS settings are unusable", e);
        }
    }

    boolean isClosed() {
        return !connected.channel().isOpen();
    }

    /** Returns the response code. */
    CompletableFuture<Integer> call(int code, Map<String, String> fields, byte[] body, long timeoutMs) {
        RemotingCommand request = RemotingCommand.createRequestCommand(code, null);
        request.setVersion(MQVersion.CURRENT_VERSION);
        request.setExtFields(new HashMap<>(fields));
        request.setBody(body.length == 0 ? null : body);
        SIGNATURE.ifPresent(hook -> hook.doBeforeRequest("", request));
        CompletableFuture<Integer> response = new CompletableFuture<>();
        Channel channel = connected.channel();
        pending.put(request.getOpaque(), response);
        Future<?> timeout =
                channel.eventLoop().schedule(() -> response.complete(NO_RESPONSE), timeoutMs, TimeUnit.MILLISECONDS);
        connected.addListener(done -> {
            if (done.isSuccess()) {
                channel.writeAndFlush(request);
            } else {
                response.complete(NO_RESPONSE);
            }
        });
        return response.whenComplete((received, failure) -> {
            timeout.cancel(false);
            pending.remove(request.getOpaque());
        });
    }

    private static final class Reader extends SimpleChannelInboundHandler<RemotingCommand> {

        private final Map<Integer, CompletableFuture<Integer>> pending;
        private final Consumer<RemotingCommand> onRequest;

        Reader(Map<Integer, CompletableFuture<Integer>> pending, Consumer<RemotingCommand> onRequest) {
            this.pending = pending;
            this.onRequest = onRequest;
        }

        @Override
        protected void channelRead0(ChannelHandlerContext ctx, RemotingCommand command) {
            if (command.isResponseType()) {
                Optional.ofNullable(pending.get(command.getOpaque()))
                        .ifPresent(response -> response.complete(command.getCode()));
            } else {
                onRequest.accept(command);
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
            ctx.close();
        }
    }
}
