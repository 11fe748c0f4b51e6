package io.mqcontroller.agent.rocketmq.routes;

import io.mqcontroller.agent.rocketmq.compat.ServiceInternals;
import io.mqcontroller.agent.rocketmq.logging.BrokerLog;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.common.BrokerConfig;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.common.UtilAll;
import org.apache.rocketmq.common.constant.PermName;
import org.apache.rocketmq.remoting.exception.RemotingException;
import org.apache.rocketmq.remoting.protocol.DataVersion;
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
public final class RouteRegistration {
    private static final int SINGLE_TOPIC_TIMEOUT_MS = 3_000;

    private final BrokerController broker;
    private final BooleanSupplier stopped;
    private final Function<String, List<String>> replacedBy;
    private final Function<String, Optional<String>> tunnelTo;
    private final LongSupplier slaveId;
    private final NameServerCalls calls;
    private final AtomicLong lastVersionWallMs = new AtomicLong();
    /** By name server: the registered address, once those that it replaces are unregistered. */
    private final Map<String, String> completed = new ConcurrentHashMap<>();

    public RouteRegistration(
            BrokerController broker,
            BooleanSupplier stopped,
            Function<String, List<String>> replacedBy,
            Function<String, Optional<String>> tunnelTo,
            LongSupplier slaveId) {
        this.broker = broker;
        this.stopped = stopped;
        this.replacedBy = replacedBy;
        this.tunnelTo = tunnelTo;
        this.slaveId = slaveId;
        calls = new NameServerCalls(broker);
    }

    public List<RegisterBrokerResult> register(TopicConfigSerializeWrapper topics, boolean oneway) {
        BrokerConfig config = broker.getBrokerConfig();
        RegisterBrokerBody content = new RegisterBrokerBody();
        TopicConfigAndMappingSerializeWrapper registered = TopicConfigAndMappingSerializeWrapper.from(topics);
        registered.setDataVersion(unseenVersion(topics.getDataVersion()));
        content.setTopicConfigSerializeWrapper(registered);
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

    /** Registers one topic, as {@code enableSingleTopicRegister} asks. */
    public void registerAlone(TopicConfig topic) {
        BrokerConfig config = broker.getBrokerConfig();
        TopicConfig permitted = new TopicConfig(topic);
        int allowed = config.getBrokerPermission();
        if (!PermName.isReadable(allowed) || !PermName.isWriteable(allowed)) {
            permitted.setPerm(topic.getPerm() & allowed);
        }
        broker.getBrokerOuterAPI().registerSingleTopicAll(config.getBrokerName(), permitted, SINGLE_TOPIC_TIMEOUT_MS);
    }

    /** A name server ignores changed topics under a version that it has seen, so a call that it missed would never be repaired. */
    private DataVersion unseenVersion(DataVersion ofTopics) {
        DataVersion version = new DataVersion();
        version.assignNewOne(ofTopics);
        version.setTimestamp(lastVersionWallMs.updateAndGet(last -> Math.max(last + 1, System.currentTimeMillis())));
        return version;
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
        boolean unchanged = header.getBrokerAddr().equals(completed.remove(address));
        try {
            Optional<RegisterBrokerResult> result = deliver(address, oneway, header, body);
            if (unchanged || result.isPresent() && unregisterReplaced(address, header)) {
                completed.put(address, header.getBrokerAddr());
            }
            return result;
        } catch (IllegalStateException e) {
            new BrokerLog().warn("the registration with the name server " + address + " failed", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return Optional.empty();
    }

    /** Prefers the companion's connection, which keeps the route if this process is killed. */
    private Optional<RegisterBrokerResult> deliver(
            String nameServer, boolean oneway, RegisterBrokerRequestHeader header, byte[] body) {
        Optional<String> tunnel = tunnelTo.apply(nameServer);
        if (tunnel.isPresent()) {
            try {
                return ServiceInternals.register(broker, tunnel.get(), oneway, header, body);
            } catch (IllegalStateException e) {
                if (!isCurrent(header)) {
                    throw e;
                }
            }
        }
        return ServiceInternals.register(broker, nameServer, oneway, header, body);
    }

    /**
     * Clients would take the slave that this master was for another broker. And when a former master's entry expires, the name server
     * closes its connection, which can drop that broker's current entry from the routes.
     *
     * @return false if the next registration has to try again
     */
    private boolean unregisterReplaced(String nameServer, RegisterBrokerRequestHeader header)
            throws InterruptedException {
        for (String replaced : replacedBy.apply(header.getBrokerAddr())) {
            if (!isCurrent(header)) {
                return false;
            }
            try {
                // Name servers before 5.0 remove by id, so it must not be the master's.
                broker.getBrokerOuterAPI()
                        .unregisterBroker(
                                nameServer,
                                header.getClusterName(),
                                replaced,
                                header.getBrokerName(),
                                slaveId.getAsLong());
            } catch (RemotingException | MQBrokerException e) {
                new BrokerLog().warn("cannot unregister " + replaced + " from the name server " + nameServer, e);
                return false;
            }
        }
        return true;
    }
}
