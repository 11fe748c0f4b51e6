package io.mqcontroller.agent.peers;

import io.mqcontroller.agent.jobs.logging.BrokerLog;
import io.mqcontroller.agent.peers.Peers.UnreachableException;
import io.mqcontroller.agent.runtime.Clock;
import io.mqcontroller.agent.runtime.HostLookup;
import io.mqcontroller.shared.net.NameServerList;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.BrokerConfig;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.common.topic.TopicValidator;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RemotingSerializable;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.body.ClusterInfo;
import org.apache.rocketmq.remoting.protocol.body.GetBrokerMemberGroupResponseBody;
import org.apache.rocketmq.remoting.protocol.body.KVTable;
import org.apache.rocketmq.remoting.protocol.header.GetBrokerMemberGroupRequestHeader;
import org.apache.rocketmq.remoting.protocol.header.namesrv.GetRouteInfoRequestHeader;
import org.apache.rocketmq.remoting.protocol.header.namesrv.RegisterBrokerRequestHeader;
import org.apache.rocketmq.remoting.protocol.header.namesrv.RegisterTopicRequestHeader;
import org.apache.rocketmq.remoting.protocol.header.namesrv.UnRegisterBrokerRequestHeader;
import org.apache.rocketmq.remoting.protocol.namesrv.RegisterBrokerResult;
import org.apache.rocketmq.remoting.protocol.route.BrokerData;
import org.apache.rocketmq.remoting.protocol.route.QueueData;
import org.apache.rocketmq.remoting.protocol.route.TopicRouteData;
import org.jspecify.annotations.NullMarked;

/**
 * Sends a broker's requests to the name servers, through {@link Peers}. Each method waits for the responses, so its caller must be
 * allowed to block. A timeout closes the connection, as it does in an unmodified broker: after a partition, TCP would repeat a
 * registration only minutes later.
 */
@NullMarked
public final class NameServers {
    private static final long TIMEOUT_MS = 3_000;

    private final BrokerController broker;
    private final Peers peers;

    /** Selects the name server for lookups. It stays while that one responds, because two of them may briefly disagree. */
    private volatile int preferred = ThreadLocalRandom.current().nextInt(1 << 16);

    public NameServers(BrokerController broker) {
        this.broker = broker;
        peers = new Peers(broker.getBrokerOuterAPI()::getRemotingClient);
    }

    /** @param nameServer its address, or that of a tunnel to it */
    public RegisterBrokerResult register(String nameServer, RegisterBrokerRequestHeader header, byte[] topics)
            throws IOException, InterruptedException {
        RemotingCommand request = RemotingCommand.createRequestCommand(RequestCode.REGISTER_BROKER, header);
        request.setBody(topics);
        RemotingCommand response =
                call(nameServer, request, broker.getBrokerConfig().getRegisterBrokerTimeoutMills());
        byte[] orderedTopics = Peers.bodyOf(nameServer, response);
        Map<String, String> fields = Objects.requireNonNullElse(response.getExtFields(), Map.of());
        RegisterBrokerResult result = new RegisterBrokerResult();
        result.setMasterAddr(fields.get("masterAddr"));
        result.setHaServerAddr(fields.get("haServerAddr"));
        if (orderedTopics.length > 0) {
            result.setKvTable(decode(nameServer, orderedTopics, KVTable.class));
        }
        return result;
    }

    /** Registers one topic with all name servers, and only logs failures. The periodic registration repairs them. */
    public void registerEverywhere(TopicConfig topic) {
        QueueData queues = new QueueData();
        queues.setBrokerName(broker.getBrokerConfig().getBrokerName());
        queues.setReadQueueNums(topic.getReadQueueNums());
        queues.setWriteQueueNums(topic.getWriteQueueNums());
        queues.setPerm(topic.getPerm());
        queues.setTopicSysFlag(topic.getTopicSysFlag());
        TopicRouteData route = new TopicRouteData();
        route.setQueueDatas(List.of(queues));
        byte[] body = route.encode();
        tellAll("register the topic " + topic.getTopicName(), () -> {
            RegisterTopicRequestHeader header = new RegisterTopicRequestHeader();
            header.setTopic(topic.getTopicName());
            RemotingCommand request =
                    RemotingCommand.createRequestCommand(RequestCode.REGISTER_TOPIC_IN_NAMESRV, header);
            request.setBody(body);
            return request;
        });
    }

    /** Removes a broker of this group from the routes of one name server. */
    public void unregister(String nameServer, String address, long brokerId) throws IOException, InterruptedException {
        Peers.bodyOf(nameServer, call(nameServer, unregistration(address, brokerId), TIMEOUT_MS));
    }

    /** Removes a broker of this group from the routes of all name servers, and only logs failures. */
    public void unregisterEverywhere(String address, long brokerId) {
        tellAll("unregister " + address, () -> unregistration(address, brokerId));
    }

    private RemotingCommand unregistration(String address, long brokerId) {
        UnRegisterBrokerRequestHeader header = new UnRegisterBrokerRequestHeader();
        header.setClusterName(broker.getBrokerConfig().getBrokerClusterName());
        header.setBrokerName(broker.getBrokerConfig().getBrokerName());
        header.setBrokerId(brokerId);
        header.setBrokerAddr(address);
        return RemotingCommand.createRequestCommand(RequestCode.UNREGISTER_BROKER, header);
    }

    /** The addresses of this group's brokers by their ids in the routes; empty if no name server knows them or responds. */
    public Map<Long, String> groupMembers() throws InterruptedException {
        BrokerConfig config = broker.getBrokerConfig();
        return (config.isCompatibleWithOldNameSrv() ? membersByRoute(config) : membersByRequest(config))
                .orElse(Map.of());
    }

    /** Every broker registers this topic, so that name servers before 5.0 can tell its group too. */
    private Optional<Map<Long, String>> membersByRoute(BrokerConfig config) throws InterruptedException {
        GetRouteInfoRequestHeader header = new GetRouteInfoRequestHeader();
        header.setTopic(TopicValidator.SYNC_BROKER_MEMBER_GROUP_PREFIX + config.getBrokerName());
        return lookUp(
                        () -> RemotingCommand.createRequestCommand(RequestCode.GET_ROUTEINFO_BY_TOPIC, header),
                        TopicRouteData.class)
                .flatMap(route -> route.getBrokerDatas().stream()
                        .filter(group -> new GroupIdentity(group.getCluster(), group.getBrokerName())
                                .equals(GroupIdentity.of(config)))
                        .findFirst())
                .map(BrokerData::getBrokerAddrs);
    }

    private Optional<Map<Long, String>> membersByRequest(BrokerConfig config) throws InterruptedException {
        GetBrokerMemberGroupRequestHeader header = new GetBrokerMemberGroupRequestHeader();
        header.setClusterName(config.getBrokerClusterName());
        header.setBrokerName(config.getBrokerName());
        return lookUp(
                        () -> RemotingCommand.createRequestCommand(RequestCode.GET_BROKER_MEMBER_GROUP, header),
                        GetBrokerMemberGroupResponseBody.class)
                .map(GetBrokerMemberGroupResponseBody::getBrokerMemberGroup)
                .map(group -> group.getBrokerAddrs());
    }

    /** The groups of all clusters; empty if no name server responds. */
    public List<BrokerData> allGroups() throws InterruptedException {
        return lookUp(
                        () -> RemotingCommand.createRequestCommand(RequestCode.GET_BROKER_CLUSTER_INFO, null),
                        ClusterInfo.class)
                .map(ClusterInfo::getBrokerAddrTable)
                .map(groups -> List.copyOf(groups.values()))
                .orElse(List.of());
    }

    /** Tries one name server after the other, until one responds or too little of the timeout is left for another. */
    private <T> Optional<T> lookUp(Supplier<RemotingCommand> request, Class<T> type) throws InterruptedException {
        List<String> addresses = configured();
        long beganNanos = System.nanoTime();
        long leftMs = TIMEOUT_MS;
        for (int tried = 0; tried < addresses.size() && leftMs > TIMEOUT_MS / 2; tried++) {
            int choice = preferred;
            String nameServer = addresses.get(Math.floorMod(choice, addresses.size()));
            try {
                byte[] body = Peers.bodyOf(nameServer, call(nameServer, request.get(), leftMs));
                return body.length == 0 ? Optional.empty() : Optional.of(decode(nameServer, body, type));
            } catch (UnreachableException e) {
                preferred = choice + 1;
                leftMs = TIMEOUT_MS - Clock.msSince(beganNanos);
            } catch (IOException rejected) {
                break;
            }
        }
        return Optional.empty();
    }

    /** @param request makes one for each name server, because a request has the number by which its response is found */
    private void tellAll(String action, Supplier<RemotingCommand> request) {
        Map<String, CompletableFuture<RemotingCommand>> calls = new LinkedHashMap<>();
        for (String nameServer : configured()) {
            calls.put(nameServer, peers.callNameServer(nameServer, request.get(), TIMEOUT_MS));
        }
        calls.forEach((nameServer, call) -> {
            try {
                Peers.bodyOf(nameServer, await(nameServer, call));
            } catch (IOException e) {
                new BrokerLog().warn("cannot " + action + " at the name server " + nameServer, e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    /** Makes all calls use the present value of {@code namesrvAddr}, which RocketMQ would read minutes later, if ever. */
    public void reconfigure() {
        BrokerConfig config = broker.getBrokerConfig();
        List<String> addresses = new ArrayList<>();
        for (String address : NameServerList.parse(Objects.requireNonNullElse(config.getNamesrvAddr(), ""))) {
            addresses.addAll(config.isFetchNameSrvAddrByDnsLookup() ? lookedUp(address) : List.of(address));
        }
        // RocketMQ shuffles the list, and ignores an empty one.
        broker.getBrokerOuterAPI().getRemotingClient().updateNameServerAddressList(addresses);
    }

    private static List<String> lookedUp(String name) {
        try {
            return HostLookup.resolve(name).stream()
                    .map(found -> found.getAddress().getHostAddress() + ":" + found.getPort())
                    .toList();
        } catch (IOException e) {
            new BrokerLog().warn("cannot look up namesrvAddr; RocketMQ tries again later", e);
            return List.of();
        }
    }

    /** Closes the connection to a name server or to a tunnel. */
    public void disconnect(String address) {
        peers.disconnect(address);
    }

    public List<String> configured() {
        List<String> addresses = broker.getBrokerOuterAPI().getRemotingClient().getNameServerAddressList();
        return addresses == null ? List.of() : List.copyOf(addresses);
    }

    private RemotingCommand call(String nameServer, RemotingCommand request, long timeoutMs)
            throws UnreachableException, InterruptedException {
        return await(nameServer, peers.callNameServer(nameServer, request, timeoutMs));
    }

    private RemotingCommand await(String nameServer, CompletableFuture<RemotingCommand> call)
            throws UnreachableException, InterruptedException {
        try {
            return Peers.await(call);
        } catch (UnreachableException e) {
            if (e.isTimeout() && broker.getNettyClientConfig().isClientCloseSocketIfTimeout()) {
                peers.disconnect(nameServer);
            }
            throw e;
        }
    }

    private static <T> T decode(String nameServer, byte[] body, Class<T> type) throws IOException {
        try {
            return Objects.requireNonNull(RemotingSerializable.decode(body, type));
        } catch (RuntimeException e) {
            throw new IOException("the name server " + nameServer + " sent a malformed " + type.getSimpleName(), e);
        }
    }
}
