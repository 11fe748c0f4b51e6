package io.mqcontroller.agent.addresses;

import io.mqcontroller.agent.addresses.ConfirmedRoutes.Registrant;
import io.mqcontroller.agent.addresses.ConfirmedRoutes.TopicRoute;
import io.mqcontroller.agent.jobs.JobKind;
import io.mqcontroller.agent.jobs.TaskQueue;
import io.mqcontroller.agent.jobs.Wait;
import io.mqcontroller.agent.jobs.logging.BrokerLog;
import io.mqcontroller.agent.peers.NameServers;
import io.mqcontroller.agent.runtime.Clock;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.BrokerConfig;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.common.UtilAll;
import org.apache.rocketmq.common.constant.PermName;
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
    /** Covers a period of RocketMQ's scan of the name servers, and its connection attempt. */
    private static final long UNSCANNED_MS = 10_000;

    private final BrokerController broker;
    private final BooleanSupplier stopped;
    private final Function<String, List<String>> replacedBy;
    private final Function<String, Optional<String>> tunnelTo;
    private final LongSupplier slaveId;
    private final NameServers nameServers;
    private final NameServerCalls calls;
    private final AtomicLong lastVersionWallMs = new AtomicLong();
    /** By name server: the registered address, once those that it replaces are unregistered. */
    private final Map<String, String> completed = new ConcurrentHashMap<>();

    private final Map<String, ConfirmedRoutes> routesByNameServer = new ConcurrentHashMap<>();
    private final TaskQueue updates = new TaskQueue(JobKind.UPDATE_ROUTES, 1);
    private volatile Added added = new Added(List.of(), 0);
    private volatile long masterRouteDueNanos = System.nanoTime();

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
        nameServers = new NameServers(broker);
        calls = new NameServerCalls(broker);
    }

    /** Makes registrations as master wait for so long from now. Any thread. */
    public void delayMasterRoute(long ms) {
        masterRouteDueNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(ms);
    }

    /** Waits out a delay. Returns false if the registration is outdated by then. */
    private boolean awaitTurn(Registrant sender) {
        return Wait.until(
                        () -> !isCurrent(sender)
                                || sender.brokerId() != MixAll.MASTER_ID
                                || System.nanoTime() - masterRouteDueNanos >= 0,
                        Wait.UNLIMITED)
                && isCurrent(sender);
    }

    /** @param oneway whether to return immediately; the name servers still respond, so that a missed call is known */
    public List<RegisterBrokerResult> register(TopicConfigSerializeWrapper topics, boolean oneway) {
        BrokerConfig config = broker.getBrokerConfig();
        Registration registration = new Registration(TopicConfigAndMappingSerializeWrapper.from(topics));
        try {
            return calls.callAll(
                    targets(),
                    address -> awaitTurn(registration.sender)
                                    && nameServers.configured().contains(address)
                            ? send(address, registration)
                            : Optional.empty(),
                    oneway ? 0 : config.getRegisterBrokerTimeoutMills());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return List.of();
        }
    }

    /** RocketMQ finds out only every few seconds which name servers it can reach, so a new one counts as reachable meanwhile. */
    private List<String> targets() {
        List<String> available = broker.getBrokerOuterAPI().getRemotingClient().getAvailableNameSrvList();
        Added recent = added;
        return nameServers.configured().stream()
                .filter(address -> available.contains(address) || recent.includes(address))
                .distinct()
                .toList();
    }

    /** Brings the routes up to date with the keys that have changed in the running broker. Does not block. */
    public void onSettingsChanged(Set<String> keys) {
        if (keys.contains("namesrvAddr") || keys.contains("brokerPermission")) {
            updates.replaceOldestIfFull(this::followSettings);
        }
    }

    /**
     * Closes the connections to removed name servers last, which makes those drop the broker. An unregistration could overtake the new
     * registration, if the list has only got another name for the same server.
     */
    private void followSettings() {
        if (stopped.getAsBoolean()) {
            return;
        }
        List<String> before = nameServers.configured();
        Map<String, Optional<String>> tunnels = new HashMap<>();
        before.forEach(address -> tunnels.put(address, tunnelTo.apply(address)));
        nameServers.reconfigure();
        List<String> now = nameServers.configured();
        added = new Added(
                now.stream()
                        .filter(address -> !before.contains(address) || added.includes(address))
                        .toList(),
                System.nanoTime());
        if (!broker.isIsolated()) {
            broker.registerBrokerAll(true, false, true);
        }
        tunnels.keySet().removeIf(now::contains);
        tunnels.forEach((removed, tunnel) -> {
            tunnel.ifPresent(nameServers::disconnect);
            nameServers.disconnect(removed);
            routesByNameServer.remove(removed);
            completed.remove(removed);
        });
    }

    /** The name servers that the last change of the list has added. */
    private record Added(List<String> addresses, long atNanos) {
        boolean includes(String address) {
            return addresses.contains(address) && Clock.msSince(atNanos) < UNSCANNED_MS;
        }
    }

    /** Registers one topic, as {@code enableSingleTopicRegister} asks. */
    public void registerAlone(TopicConfig topic) {
        TopicConfig permitted = new TopicConfig(topic);
        int allowed = broker.getBrokerConfig().getBrokerPermission();
        if (!PermName.isReadable(allowed) || !PermName.isWriteable(allowed)) {
            permitted.setPerm(topic.getPerm() & allowed);
        }
        nameServers.registerEverywhere(permitted);
    }

    /** Holds a copy of what one call registers. RocketMQ changes its table and version while the call waits for a name server. */
    private final class Registration {
        private final TopicConfigAndMappingSerializeWrapper topics = new TopicConfigAndMappingSerializeWrapper();
        private final long unseenWallMs =
                lastVersionWallMs.updateAndGet(last -> Math.max(last + 1, System.currentTimeMillis()));
        private final Map<Long, byte[]> bodiesByVersion = new HashMap<>();
        private final Map<String, TopicRoute> routes;
        private final Registrant sender;

        Registration(TopicConfigAndMappingSerializeWrapper given) {
            topics.setTopicConfigTable(new ConcurrentHashMap<>(given.getTopicConfigTable()));
            topics.setTopicQueueMappingInfoMap(given.getTopicQueueMappingInfoMap());
            topics.getDataVersion().assignNewOne(given.getDataVersion());
            routes = ConfirmedRoutes.routesOf(topics);
            sender = new Registrant(
                    broker.getBrokerAddr(),
                    broker.getBrokerConfig().getBrokerId(),
                    topics.getDataVersion().getStateVersion());
        }

        /** Name servers that have missed nothing share one body. */
        synchronized byte[] body(long versionWallMs) {
            return bodiesByVersion.computeIfAbsent(versionWallMs, timestamp -> {
                topics.getDataVersion().setTimestamp(timestamp);
                RegisterBrokerBody content = new RegisterBrokerBody();
                content.setTopicConfigSerializeWrapper(topics);
                return content.toJson().getBytes(StandardCharsets.UTF_8);
            });
        }
    }

    private RegisterBrokerRequestHeader headerOf(Registrant sender, byte[] body) {
        BrokerConfig config = broker.getBrokerConfig();
        RegisterBrokerRequestHeader header = new RegisterBrokerRequestHeader();
        header.setClusterName(config.getBrokerClusterName());
        header.setBrokerName(config.getBrokerName());
        header.setBrokerId(sender.brokerId());
        header.setBrokerAddr(sender.address());
        header.setHaServerAddr(broker.getHAServerAddr());

        header.setBodyCrc32(UtilAll.crc32(body));
        header.setEnableActingMaster(config.isEnableSlaveActingMaster());
        if (config.isEnableSlaveActingMaster()) {
            header.setHeartbeatTimeoutMillis(config.getBrokerNotActiveTimeoutMillis());
        }
        return header;
    }

    /**
     * A request may have waited for its name server. Each change of the role or the address brings a new one. Before its first role a
     * broker has the id -1, with which it would be the group's acting master for a name server, and make the routes read-only.
     */
    private boolean isCurrent(Registrant sender) {
        return !stopped.getAsBoolean()
                && sender.brokerId() >= MixAll.MASTER_ID
                && sender.brokerId() == broker.getBrokerConfig().getBrokerId()
                && sender.address().equals(broker.getBrokerAddr());
    }

    private Optional<RegisterBrokerResult> send(String address, Registration registration) {
        Registrant sender = registration.sender;
        ConfirmedRoutes routes = routesByNameServer.computeIfAbsent(address, first -> new ConfirmedRoutes());
        byte[] body = registration.body(routes.onSending(sender, registration.routes, registration.unseenWallMs));
        boolean unchanged = sender.address().equals(completed.remove(address));
        try {
            RegisterBrokerResult result = deliver(address, sender, body);
            routes.onConfirmed(
                    registration.routes,
                    broker.getTopicConfigManager().getTopicConfigTable().keySet());
            if (unchanged || unregisterReplaced(address, sender)) {
                completed.put(address, sender.address());
            }
            return Optional.of(result);
        } catch (IOException | IllegalStateException e) {
            new BrokerLog().warn("the registration with the name server " + address + " failed", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return Optional.empty();
    }

    /** Prefers the companion's connection, which keeps the route if this process is killed. */
    private RegisterBrokerResult deliver(String nameServer, Registrant sender, byte[] body)
            throws IOException, InterruptedException {
        RegisterBrokerRequestHeader header = headerOf(sender, body);
        Optional<String> tunnel = tunnelTo.apply(nameServer);
        if (tunnel.isPresent()) {
            try {
                return nameServers.register(tunnel.get(), header, body);
            } catch (IOException e) {
                if (!isCurrent(sender)) {
                    throw e;
                }
            }
        }
        return nameServers.register(nameServer, header, body);
    }

    /**
     * Clients would take the slave that this master was for another broker. And when a former master's entry expires, the name server
     * closes its connection, which can drop that broker's current entry from the routes.
     *
     * @return false if the next registration has to try again
     */
    private boolean unregisterReplaced(String nameServer, Registrant sender) throws InterruptedException {
        for (String replaced : replacedBy.apply(sender.address())) {
            if (!isCurrent(sender)) {
                return false;
            }
            try {
                // Name servers before 5.0 remove by id, so it must not be the master's.
                nameServers.unregister(nameServer, replaced, slaveId.getAsLong());
            } catch (IOException e) {
                new BrokerLog().warn("cannot unregister " + replaced + " from the name server " + nameServer, e);
                return false;
            }
        }
        return true;
    }
}
