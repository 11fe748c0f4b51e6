package io.mqcontroller.agent.rocketmq.health;

import io.mqcontroller.agent.core.ReplicaView;
import io.mqcontroller.agent.core.health.CheckFailure;
import io.mqcontroller.agent.rocketmq.admission.CredentialsQuestion;
import io.mqcontroller.agent.rocketmq.admission.ReplicationProbe;
import io.mqcontroller.agent.rocketmq.peers.GroupIdentity;
import io.mqcontroller.agent.runtime.AgentRequest;
import io.mqcontroller.proto.log.LogLimiter;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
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
    private static final int TIMEOUT_MS = 2_500;
    private static final long REGISTRATION_PERIOD_MS = 30_000;

    private final BrokerController broker;
    private final ReplicationProbe probe;
    private final Set<String> withoutMaster = ConcurrentHashMap.newKeySet();
    private final LogLimiter registrations = new LogLimiter(16, REGISTRATION_PERIOD_MS);

    AddressChecks(BrokerController broker, ReplicationProbe probe) {
        this.broker = broker;
        this.probe = probe;
    }

    /** An older agent would take the probe of its replication port for a slave, so only its client port is tried. */
    Optional<CheckFailure> ofReplica(ReplicaView replica) {
        String address = replica.address();
        try {
            RemotingCommand response = call(
                    address, GroupIdentity.of(broker.getBrokerConfig()).request(AgentRequest.AUTHENTICATES.code()));
            requireSuccessOr(ResponseCode.REQUEST_CODE_NOT_SUPPORTED, response);
            OptionalLong process = CredentialsQuestion.processIn(response);
            if (process.isPresent() && !replica.haAddress().isEmpty()) {
                address = replica.haAddress();
                probe.send(address, process.getAsLong(), TIMEOUT_MS);
            }
            return Optional.empty();
        } catch (IOException | RuntimeException e) {
            return failure(replica.brokerId(), address, e);
        }
    }

    /** Every broker has a topic with the name of its group, whose route is small in a cluster of any size. */
    Optional<CheckFailure> ofNameServer(String address, BooleanSupplier isMaster) {
        try {
            // RocketMQ keeps connecting, and logs each attempt.
            if (!client().getAvailableNameSrvList().contains(address)) {
                throw new IOException("no connection");
            }
            GetRouteInfoRequestHeader header = new GetRouteInfoRequestHeader();
            header.setTopic(broker.getBrokerConfig().getBrokerName());
            RemotingCommand response =
                    call(address, RemotingCommand.createRequestCommand(RequestCode.GET_ROUTEINFO_BY_TOPIC, header));
            requireSuccessOr(ResponseCode.TOPIC_NOT_EXIST, response);
            TopicConfig topic = broker.getTopicConfigManager().selectTopicConfig(header.getTopic());
            if (topic != null && isMaster.getAsBoolean()) {
                checkRoute(
                        address,
                        topic,
                        response.getCode() == ResponseCode.SUCCESS
                                ? RemotingSerializable.decode(response.getBody(), TopicRouteData.class)
                                : new TopicRouteData());
            }
            return Optional.empty();
        } catch (IOException | RuntimeException e) {
            return failure(CheckFailure.NAME_SERVER, address, e);
        }
    }

    private void checkRoute(String nameServer, TopicConfig topic, TopicRouteData route) throws IOException {
        String group = topic.getTopicName();
        Optional<String> master = route.getBrokerDatas().stream()
                .filter(data -> group.equals(data.getBrokerName()))
                .flatMap(data -> Stream.ofNullable(data.getBrokerAddrs().get(MixAll.MASTER_ID)))
                .findFirst();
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
        return Stream.ofNullable(client().getNameServerAddressList())
                .flatMap(List::stream)
                .distinct()
                .sorted()
                .toList();
    }

    /** A synchronous call would close the connection at a timeout, and a name server would then drop this broker's routes. */
    private RemotingCommand call(String address, RemotingCommand request) throws IOException {
        try {
            return client().invoke(address, request, 2L * TIMEOUT_MS).get(TIMEOUT_MS, TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw new IOException("no connection", e);
        } catch (TimeoutException e) {
            throw new IOException("no response within " + TIMEOUT_MS + " ms", e);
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

    private static Optional<CheckFailure> failure(long brokerId, String address, Exception e) {
        return Optional.of(
                new CheckFailure(brokerId, address, Objects.requireNonNullElse(e.getMessage(), e.toString())));
    }
}
