package io.mqcontroller.agent.rocketmq;

import io.mqcontroller.agent.rocketmq.compat.ServiceInternals;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.BrokerConfig;
import org.apache.rocketmq.common.UtilAll;
import org.apache.rocketmq.remoting.protocol.body.RegisterBrokerBody;
import org.apache.rocketmq.remoting.protocol.body.TopicConfigAndMappingSerializeWrapper;
import org.apache.rocketmq.remoting.protocol.body.TopicConfigSerializeWrapper;
import org.apache.rocketmq.remoting.protocol.header.namesrv.RegisterBrokerRequestHeader;
import org.apache.rocketmq.remoting.protocol.namesrv.RegisterBrokerResult;
import org.jspecify.annotations.NullMarked;

/**
 * Registers the broker with the name servers. RocketMQ waits up to 24 s for the slowest one, and holds the broker's monitor
 * meanwhile. A name server that is lost together with the master would thus block the promotion, and then the new route.
 */
@NullMarked
final class RouteRegistration {
    private final BrokerController broker;
    private final BooleanSupplier stopped;
    private final NameServerCalls calls;

    RouteRegistration(BrokerController broker, BooleanSupplier stopped) {
        this.broker = broker;
        this.stopped = stopped;
        calls = new NameServerCalls(broker);
    }

    List<RegisterBrokerResult> register(TopicConfigSerializeWrapper topics, boolean oneway) {
        BrokerConfig config = broker.getBrokerConfig();
        RegisterBrokerBody content = new RegisterBrokerBody();
        content.setTopicConfigSerializeWrapper(TopicConfigAndMappingSerializeWrapper.from(topics));
        byte[] body = content.toJson().getBytes(StandardCharsets.UTF_8);
        RegisterBrokerRequestHeader header = headerOf(config, body);
        try {
            return calls.callAll(
                    broker.getBrokerOuterAPI().getRemotingClient().getAvailableNameSrvList(),
                    address -> isCurrent(header) ? send(address, oneway, header, body) : Optional.empty(),
                    config.getRegisterBrokerTimeoutMills());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return List.of();
        }
    }

    private RegisterBrokerRequestHeader headerOf(BrokerConfig config, byte[] body) {
        RegisterBrokerRequestHeader header = new RegisterBrokerRequestHeader();
        header.setClusterName(config.getBrokerClusterName());
        header.setBrokerName(config.getBrokerName());
        header.setBrokerId(config.getBrokerId());
        header.setBrokerAddr(broker.getBrokerAddr());
        header.setHaServerAddr(broker.getHAServerAddr());

        header.setBodyCrc32(UtilAll.crc32(body));
        header.setEnableActingMaster(config.isEnableSlaveActingMaster());
        if (config.isEnableSlaveActingMaster()) {
            header.setHeartbeatTimeoutMillis(config.getBrokerNotActiveTimeoutMillis());
        }
        return header;
    }

    /** A request may have waited for its name server. Each change of the role or the address brings a new one. */
    private boolean isCurrent(RegisterBrokerRequestHeader header) {
        return !stopped.getAsBoolean()
                && header.getBrokerId() == broker.getBrokerConfig().getBrokerId()
                && header.getBrokerAddr().equals(broker.getBrokerAddr());
    }

    private Optional<RegisterBrokerResult> send(
            String address, boolean oneway, RegisterBrokerRequestHeader header, byte[] body) {
        try {
            return ServiceInternals.register(broker, address, oneway, header, body);
        } catch (IllegalStateException e) {
            new BrokerLog().warn("the registration with the name server " + address + " failed", e);
            return Optional.empty();
        }
    }
}
