package io.mqcontroller.benchmark.datapath;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.remoting.netty.NettyClientConfig;
import org.apache.rocketmq.remoting.netty.NettyRemotingClient;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.SerializeType;

/**
 * Sends requests through RocketMQ's remoting client, over one connection per broker. Responses are handled on its event loop,
 * because every thread switch here takes CPU time from the brokers.
 */
final class Client implements AutoCloseable {
    static final int TIMEOUT_MS = 20_000;

    private final NettyRemotingClient remoting;
    private final SerializeType header;
    private final Access access;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

    Client(SerializeType header, Access access) {
        this.access = access;
        this.header = header;
        NettyClientConfig config = new NettyClientConfig();
        config.setUseTLS(access.usesTls());
        config.setDisableCallbackExecutor(true);
        config.setDisableNettyWorkerGroup(true);
        remoting = new NettyRemotingClient(config);
        remoting.start();
    }

    CompletableFuture<RemotingCommand> call(String address, RemotingCommand request) {
        request.setSerializeTypeCurrentRPC(header);
        access.sign(address, request);
        return remoting.invoke(address, request, TIMEOUT_MS);
    }

    BrokerAdmin admin(String address) {
        return new BrokerAdmin(address, access);
    }

    void schedule(Runnable task, long delayNanos) {
        timer.schedule(task, delayNanos, TimeUnit.NANOSECONDS);
    }

    @Override
    public void close() {
        timer.shutdownNow();
        remoting.shutdown();
    }
}
