package io.mqcontroller.it.driver.send;

import io.mqcontroller.it.driver.read.ConsumeCommand;
import io.mqcontroller.it.driver.report.CommandReport;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import java.lang.reflect.Field;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.impl.MQClientManager;
import org.apache.rocketmq.client.impl.factory.MQClientInstance;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.SendResult;
import org.apache.rocketmq.client.producer.SendStatus;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Adds to a producer what the measurement of a failover needs: a push consumer with its own connections, and control over the phase of
 * both clients' route refreshes. Reports the producer's connections to brokers as {@code OPENED time address} and
 * {@code CLOSED time address}, and the first acknowledgement of another master as {@code MASTER time}.
 */
@NullMarked
final class ClientWatch {
    /** A message id is the storing broker's address, followed by a commit log offset of this length. */
    private static final int OFFSET_DIGITS = 16;

    private final DefaultMQProducer producer;
    private final SendOptions options;
    private final long refreshIntervalMs;
    private final List<MQClientInstance> clients = new ArrayList<>();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final AtomicReference<String> master = new AtomicReference<>("");
    private @Nullable Future<?> refreshes;

    /** @param producer not started yet */
    ClientWatch(DefaultMQProducer producer, SendOptions options) {
        this.producer = producer;
        this.options = options;
        refreshIntervalMs = producer.getPollNameServerInterval();
        producer.setPollNameServerInterval(Integer.MAX_VALUE);
    }

    /** Call after the producer's start, and before its first send. */
    void start(String topic) throws Exception {
        clients.add(MQClientManager.getInstance().getOrCreateMQClientInstance(producer));
        reportConnections(clients.get(0).getMQClientAPIImpl().getRemotingClient());
        DefaultMQPushConsumer consumer = ConsumeCommand.start(() -> {
            DefaultMQPushConsumer made =
                    ConsumeCommand.consumer(new String[] {producer.getNamesrvAddr(), topic, topic + "-consumer"});
            options.applyTo(made);
            made.setPollNameServerInterval(Integer.MAX_VALUE);
            return made;
        });
        clients.add(MQClientManager.getInstance().getOrCreateMQClientInstance(consumer));
        scheduleRefreshes(refreshIntervalMs);
    }

    /** Refreshes the routes now, after this delay, and from then on at the client's interval. Reports {@code ROUTE master}. */
    void refresh(long nextMs) {
        refreshRoutes();
        scheduleRefreshes(Math.min(nextMs, refreshIntervalMs));
        CommandReport.line("ROUTE " + clients.get(0).findBrokerAddressInPublish(options.watch()));
    }

    void onResponse(SendResult result) {
        if (result.getSendStatus() == SendStatus.SEND_OK) {
            String id = result.getOffsetMsgId();
            String broker = id.substring(0, id.length() - OFFSET_DIGITS);
            if (!broker.equals(master.getAndSet(broker))) {
                CommandReport.line("MASTER " + System.currentTimeMillis());
            }
        }
    }

    private void scheduleRefreshes(long firstMs) {
        if (refreshes != null) {
            refreshes.cancel(false);
        }
        refreshes = timer.scheduleAtFixedRate(this::refreshRoutes, firstMs, refreshIntervalMs, TimeUnit.MILLISECONDS);
    }

    private void refreshRoutes() {
        for (MQClientInstance client : clients) {
            try {
                client.updateTopicRouteInfoFromNameServer();
            } catch (IllegalStateException nameServerIsSilent) {
                // RocketMQ's own timer continues too.
                CommandReport.line("RETRY " + nameServerIsSilent);
            }
        }
    }

    /** RocketMQ offers no listener for a producer's connections. */
    private void reportConnections(Object remotingClient) throws ReflectiveOperationException {
        Field field = remotingClient.getClass().getDeclaredField("bootstrap");
        field.setAccessible(true);
        Bootstrap bootstrap = (Bootstrap) field.get(remotingClient);
        ChannelHandler original = bootstrap.config().handler();
        bootstrap.handler(new ChannelInitializer<Channel>() {
            @Override
            protected void initChannel(Channel channel) {
                channel.pipeline().addLast(original).addFirst(new ConnectionReport());
            }
        });
    }

    private final class ConnectionReport extends ChannelInboundHandlerAdapter {
        @Override
        public void channelActive(ChannelHandlerContext context) {
            if (context.channel().remoteAddress() instanceof InetSocketAddress peer
                    && !producer.getNamesrvAddr().endsWith(":" + peer.getPort())) {
                CommandReport.line("OPENED " + System.currentTimeMillis() + " " + peer);
                context.channel()
                        .closeFuture()
                        .addListener(closed -> CommandReport.line("CLOSED " + System.currentTimeMillis() + " " + peer));
            }
            context.fireChannelActive();
        }
    }
}
