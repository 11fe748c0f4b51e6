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

    private final AtomicReference<String> master = new AtomicReference<>("");
    private final List<Future<?>> refreshes = new ArrayList<>();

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
        clients.forEach(ClientWatch::refreshRoutes);
        scheduleRefreshes(Math.min(nextMs, refreshIntervalMs));
        CommandReport.line("ROUTE " + clients.get(0).findBrokerAddressInPublish(options.watch()));
    }

    /** Moves both clients to the name server on this host, if there is one. Their own choice is random. */
    void preferNameServer(String host) {
        List<String> addresses = List.of(producer.getNamesrvAddr().split(";"));
        if (addresses.stream().noneMatch(address -> address.startsWith(host + ":"))) {
            return;
        }
        for (MQClientInstance client : clients) {
            AtomicReference<?> chosen =
                    (AtomicReference<?>) field(client.getMQClientAPIImpl().getRemotingClient(), "namesrvAddrChoosed");
            for (int i = 0;
                    i < addresses.size() && !String.valueOf(chosen.get()).startsWith(host + ":");
                    i++) {
                // The client then takes the next one of its list.
                chosen.set(null);
                refreshRoutes(client);
            }
        }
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

    /** Uses each client's own timer, where a refresh waits behind a heartbeat to a lost machine. */
    private void scheduleRefreshes(long firstMs) {
        refreshes.forEach(refresh -> refresh.cancel(false));
        refreshes.clear();
        for (MQClientInstance client : clients) {
            ScheduledExecutorService timer = (ScheduledExecutorService) field(client, "scheduledExecutorService");
            refreshes.add(timer.scheduleAtFixedRate(
                    () -> refreshRoutes(client), firstMs, refreshIntervalMs, TimeUnit.MILLISECONDS));
        }
    }

    private static void refreshRoutes(MQClientInstance client) {
        try {
            client.updateTopicRouteInfoFromNameServer();
        } catch (IllegalStateException nameServerIsSilent) {
            // RocketMQ's own timer continues too.
            CommandReport.line("RETRY " + nameServerIsSilent);
        }
    }

    private static Object field(Object owner, String name) {
        try {
            Field field = owner.getClass().getDeclaredField(name);
            field.setAccessible(true);
            return field.get(owner);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this release of the client has no field " + name, e);
        }
    }

    /** RocketMQ offers no listener for a producer's connections. */
    private void reportConnections(Object remotingClient) {
        Bootstrap bootstrap = (Bootstrap) field(remotingClient, "bootstrap");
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
                    && !(producer.getNamesrvAddr() + ";").contains(":" + peer.getPort() + ";")) {
                CommandReport.line("OPENED " + System.currentTimeMillis() + " " + peer);
                context.channel()
                        .closeFuture()
                        .addListener(closed -> CommandReport.line("CLOSED " + System.currentTimeMillis() + " " + peer));
            }
            context.fireChannelActive();
        }
    }
}
