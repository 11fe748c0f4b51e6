package io.mqcontroller.agent.compat;

import io.mqcontroller.agent.compat.CompatibilityTable.Hidden;
import io.mqcontroller.agent.compat.RocketMqRelease.Trait;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.resolver.AddressResolverGroup;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.client.ClientChannelInfo;
import org.apache.rocketmq.broker.client.ProducerManager;
import org.apache.rocketmq.broker.longpolling.PopLongPollingService;
import org.apache.rocketmq.broker.longpolling.PopRequest;
import org.apache.rocketmq.remoting.RemotingClient;
import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.remoting.netty.RequestTask;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.jspecify.annotations.NullMarked;

/** Reaches what RocketMQ keeps about connected clients and their long polls. */
@NullMarked
@SuppressWarnings("unchecked") // The generic types of hidden fields.
public final class ClientInternals {
    private ClientInternals() {}

    /** Empty if the running release has no such request. */
    public static Optional<Integer> requestCode(String name) {
        try {
            return Optional.of(RequestCode.class.getField(name).getInt(null));
        } catch (ReflectiveOperationException ofLaterRelease) {
            return Optional.empty();
        }
    }

    public static Channel channelOf(RequestTask task) {
        return (Channel) HiddenAccess.get(Hidden.TASK_CHANNEL, task);
    }

    public static RemotingCommand requestOf(RequestTask task) {
        return (RemotingCommand) HiddenAccess.get(Hidden.TASK_REQUEST, task);
    }

    public static Collection<ClientChannelInfo> connectionsOf(ProducerManager producers, String group) {
        return ((Map<String, Map<Channel, ClientChannelInfo>>) HiddenAccess.get(Hidden.PRODUCERS, producers))
                .getOrDefault(group, Map.of())
                .values();
    }

    public static void sendRepliesTo(ProducerManager producers, ClientChannelInfo client) {
        ((Map<String, Channel>) HiddenAccess.get(Hidden.REPLY_CHANNELS, producers))
                .put(client.getClientId(), client.getChannel());
    }

    /** Wraps the processors that RocketMQ calls directly when a held pop or notification wakes. */
    public static void wrapWokenPolls(
            BrokerController broker,
            UnaryOperator<NettyRequestProcessor> pops,
            UnaryOperator<NettyRequestProcessor> notices) {
        wrap(Hidden.WOKEN_POPS, broker.getPopMessageProcessor().getPopLongPollingService(), pops);
        wrap(Hidden.WOKEN_POPS, broker.getNotificationProcessor().getPopLongPollingService(), notices);
        litePolling(broker).ifPresent(service -> wrap(Hidden.WOKEN_LITE_POPS, service, pops));
    }

    private static void wrap(Hidden processor, Object service, UnaryOperator<NettyRequestProcessor> wrapper) {
        HiddenAccess.set(
                processor, service, wrapper.apply((NettyRequestProcessor) HiddenAccess.get(processor, service)));
    }

    /** Wakes all held pulls, pops and notifications. */
    public static void wakePolls(BrokerController broker) {
        for (PopLongPollingService service : List.of(
                broker.getPopMessageProcessor().getPopLongPollingService(),
                broker.getNotificationProcessor().getPopLongPollingService())) {
            drain(HiddenAccess.get(Hidden.HELD_POPS, service), service::wakeUp);
        }
        litePolling(broker)
                .ifPresent(service -> drain(
                        HiddenAccess.get(Hidden.HELD_LITE_POPS, service),
                        pop -> HiddenAccess.call(Hidden.WAKE_LITE_POP, service, pop)));
        broker.getPullRequestHoldService().notifyMasterOnline();
    }

    /** RocketMQ counts its held pops again every two seconds. */
    private static void drain(Object table, Consumer<PopRequest> wake) {
        for (NavigableSet<PopRequest> pops : ((Map<String, NavigableSet<PopRequest>>) asMap(table)).values()) {
            for (int left = pops.size(); left > 0; left--) {
                Optional.ofNullable(pops.pollFirst()).ifPresent(wake);
            }
        }
    }

    /** Later releases use a Caffeine cache. */
    static Object asMap(Object table) {
        try {
            return table instanceof Map
                    ? table
                    : Class.forName("com.github.benmanes.caffeine.cache.Cache")
                            .getMethod("asMap")
                            .invoke(table);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(
                    "the held pops cannot be read from a " + table.getClass().getName(), e);
        }
    }

    static Optional<Object> litePolling(BrokerController broker) {
        return litePops(broker).map(pops -> HiddenAccess.get(Hidden.LITE_POLLING, pops));
    }

    static Optional<Object> litePops(BrokerController broker) {
        return RocketMqRelease.running().has(Trait.LITE_TOPICS) && Feature.LITE_TOPICS.isAvailable()
                ? Optional.of(HiddenAccess.get(Hidden.LITE_POPS, broker))
                : Optional.empty();
    }

    /** Applies to the connections that the client opens from now on. */
    public static void resolveWith(RemotingClient client, AddressResolverGroup<?> resolver) {
        ((Bootstrap) HiddenAccess.get(Hidden.CLIENT_BOOTSTRAP, client)).resolver(resolver);
    }
}
