package io.mqcontroller.agent.health;

import io.mqcontroller.agent.core.AgentState;
import io.mqcontroller.agent.core.ReplicaView;
import io.mqcontroller.agent.peers.GroupIdentity;
import io.mqcontroller.agent.peers.Peers;
import io.mqcontroller.agent.peers.authentication.CredentialsQuestion;
import io.mqcontroller.agent.peers.authentication.ReplicationProbe;
import io.mqcontroller.agent.runtime.AgentRequest;
import io.mqcontroller.agent.runtime.Clock;
import io.mqcontroller.proto.controller.FailedAddress;
import io.mqcontroller.shared.log.LogLimiter;
import io.mqcontroller.shared.net.Addresses;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.common.constant.PermName;
import org.apache.rocketmq.remoting.RemotingClient;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RemotingSerializable;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.apache.rocketmq.remoting.protocol.header.namesrv.GetRouteInfoRequestHeader;
import org.apache.rocketmq.remoting.protocol.route.TopicRouteData;

/** Tries the addresses that a master needs, with the broker's own connections and credentials. Each call blocks for seconds at most. */
final class AddressChecks {
    /** The {@code broker_id} in the failed check of a name server. */
    private static final long NAME_SERVER = 0;

    private static final int TIMEOUT_MS = 2_500;
    private static final long REGISTRATION_PERIOD_MS = 30_000;

    /** RocketMQ logs each connection to its client port. */
    private static final long NEW_CONNECTION_PERIOD_MS = 15_000;

    /** Takes the place of an empty list of name servers, so that the reports name it. */
    private static final String NO_NAME_SERVER = "(none)";

    private static final String MASTER_NOT_LISTED =
            "the master is not registered there; compare namesrvAddr on all replicas";

    private final BrokerController broker;
    private final Peers peers;
    private final ReplicationProbe probe;
    private final Set<String> withoutMaster = ConcurrentHashMap.newKeySet();
    private final Map<String, Long> connectedAtMs = new ConcurrentHashMap<>();
    private final LogLimiter registrations = new LogLimiter(16, REGISTRATION_PERIOD_MS);

    AddressChecks(BrokerController broker, Peers peers, ReplicationProbe probe) {
        this.broker = broker;
        this.peers = peers;
        this.probe = probe;
    }

    /** An unmodified broker would take the probe of its replication port for a slave, so only its client port is tried. */
    Optional<FailedAddress> ofReplica(ReplicaView replica) {
        String address = replica.address();
        try {
            RemotingCommand response = call(
                    address, GroupIdentity.of(broker.getBrokerConfig()).request(AgentRequest.AUTHENTICATES.code()));
            requireSuccessOr(ResponseCode.REQUEST_CODE_NOT_SUPPORTED, response);
            OptionalLong process = CredentialsQuestion.processIn(response);
            if (process.isPresent() && !replica.haAddress().isEmpty()) {
                address = replica.haAddress();
                probe.send(address, process.getAsLong(), CredentialsQuestion.tlsIn(response), TIMEOUT_MS);
            }
            address = replica.address();
            connectIfDue(address);
            return Optional.empty();
        } catch (IOException | RuntimeException e) {
            return failure(replica.brokerId(), address, e);
        }
    }

    /** The broker's own connection survives a new firewall rule, or a port that accepts no more connections. */
    private void connectIfDue(String address) throws IOException {
        long nowMs = Clock.monotonicMs();
        connectedAtMs.values().removeIf(atMs -> nowMs - atMs >= NEW_CONNECTION_PERIOD_MS);
        if (connectedAtMs.containsKey(address)) {
            return;
        }
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(new InetSocketAddress(Addresses.host(address), Addresses.port(address)), TIMEOUT_MS);
        } catch (IOException e) {
            throw new IOException("no new connection: " + e.getMessage(), e);
        }
        connectedAtMs.put(address, nowMs);
    }

    /** The replica's {@code maxMessageSize}; empty if it does not tell. */
    OptionalInt sizeLimitOf(ReplicaView replica) {
        try {
            RemotingCommand response =
                    call(replica.address(), RemotingCommand.createRequestCommand(RequestCode.GET_BROKER_CONFIG, null));
            Properties keys = MixAll.string2Properties(new String(response.getBody(), StandardCharsets.UTF_8));
            return OptionalInt.of(Integer.parseInt(keys.getProperty("maxMessageSize")));
        } catch (IOException | RuntimeException e) {
            return OptionalInt.empty();
        }
    }

    /** If so, the failure must not keep this slave from taking over. */
    static boolean mayBeMastersFault(FailedAddress failure) {
        return failure.getReason().equals(MASTER_NOT_LISTED);
    }

    /** Every broker has a topic with the name of its group, whose route is small in a cluster of any size. */
    Optional<FailedAddress> ofNameServer(String address, Predicate<AgentState> hasState) {
        try {
            if (address.equals(NO_NAME_SERVER)) {
                throw new IOException("namesrvAddr is not set");
            }
            // RocketMQ keeps connecting, and logs each attempt.
            if (!client().getAvailableNameSrvList().contains(address)) {
                throw new IOException("no connection");
            }
            GetRouteInfoRequestHeader header = new GetRouteInfoRequestHeader();
            header.setTopic(broker.getBrokerConfig().getBrokerName());
            RemotingCommand response = await(peers.callNameServer(
                    address,
                    RemotingCommand.createRequestCommand(RequestCode.GET_ROUTEINFO_BY_TOPIC, header),
                    TIMEOUT_MS));
            requireSuccessOr(ResponseCode.TOPIC_NOT_EXIST, response);
            TopicConfig topic = broker.getTopicConfigManager().selectTopicConfig(header.getTopic());
            TopicRouteData route = response.getCode() == ResponseCode.SUCCESS
                    ? RemotingSerializable.decode(response.getBody(), TopicRouteData.class)
                    : new TopicRouteData();
            if (topic != null && hasState.test(AgentState.MASTER)) {
                checkRoute(address, topic, route);
            } else if (topic != null
                    && hasState.test(AgentState.SLAVE)
                    && masterIn(route, header.getTopic()).isEmpty()) {
                throw new IOException(MASTER_NOT_LISTED);
            }
            return Optional.empty();
        } catch (IOException | RuntimeException e) {
            return failure(NAME_SERVER, address, e);
        }
    }

    private static Optional<String> masterIn(TopicRouteData route, String group) {
        return route.getBrokerDatas().stream()
                .filter(data -> group.equals(data.getBrokerName()))
                .flatMap(data -> Stream.ofNullable(data.getBrokerAddrs().get(MixAll.MASTER_ID)))
                .findFirst();
    }

    private void checkRoute(String nameServer, TopicConfig topic, TopicRouteData route) throws IOException {
        String group = topic.getTopicName();
        Optional<String> master = masterIn(route, group);
        if (master.isEmpty()) {
            // A restarted name server would wait for the periodic registration. At the first miss, one may be under
            // way.
            if (!withoutMaster.add(nameServer) && registrations.admits(nameServer)) {
                broker.registerBrokerAll(true, false, true);
            }
            throw new IOException("its route names no master");
        }
        withoutMaster.remove(nameServer);
        if (!master.get().equals(broker.getBrokerAddr())) {
            throw new IOException("its route names " + master.get() + " as master");
        }
        if (PermName.isWriteable(topic.getPerm() & broker.getBrokerConfig().getBrokerPermission())
                && route.getQueueDatas().stream()
                        .noneMatch(queues ->
                                group.equals(queues.getBrokerName()) && PermName.isWriteable(queues.getPerm()))) {
            throw new IOException("its route is read-only; mqadmin addWritePerm opens it");
        }
    }

    List<String> nameServers() {
        List<String> configured = Stream.ofNullable(client().getNameServerAddressList())
                .flatMap(List::stream)
                .filter(address -> !address.isBlank())
                .distinct()
                .sorted()
                .toList();
        return configured.isEmpty() ? List.of(NO_NAME_SERVER) : configured;
    }

    private RemotingCommand call(String address, RemotingCommand request) throws IOException {
        return await(peers.callNow(address, request, TIMEOUT_MS));
    }

    /** The report names the address itself. */
    private static RemotingCommand await(CompletableFuture<RemotingCommand> call) throws IOException {
        try {
            return Peers.await(call);
        } catch (Peers.UnreachableException e) {
            throw new IOException(e.why(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    private RemotingClient client() {
        return broker.getBrokerOuterAPI().getRemotingClient();
    }

    private static void requireSuccessOr(int harmless, RemotingCommand response) throws IOException {
        if (response.getCode() != ResponseCode.SUCCESS && response.getCode() != harmless) {
            throw new IOException("it rejects the request: " + response.getRemark());
        }
    }

    static FailedAddress failure(long brokerId, String address, String reason) {
        return FailedAddress.newBuilder()
                .setBrokerId(brokerId)
                .setAddress(address)
                .setReason(reason)
                .build();
    }

    private static Optional<FailedAddress> failure(long brokerId, String address, Exception e) {
        return Optional.of(failure(brokerId, address, Objects.requireNonNullElse(e.getMessage(), e.toString())));
    }
}
