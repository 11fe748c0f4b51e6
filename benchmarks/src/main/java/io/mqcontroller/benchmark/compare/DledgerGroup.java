package io.mqcontroller.benchmark.compare;

import io.mqcontroller.benchmark.datapath.BrokerAdmin;
import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.broker.NameServer;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.process.Checkout;
import io.mqcontroller.it.process.Folders;
import io.mqcontroller.it.process.Placement;
import io.mqcontroller.it.process.Ports;
import io.mqcontroller.it.remoting.Json;
import io.mqcontroller.it.remoting.RemotingClient;
import io.mqcontroller.it.remoting.RemotingFrame;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Runs three unmodified brokers in RocketMQ's DLedger mode, in which the leader of their own Raft group is the master. */
final class DledgerGroup implements ReplicaGroup {
    private static final int METADATA = 50_000;
    private static final int LEADERSHIP_TRANSFER = 51_005;
    private static final int TIMEOUT_MS = 5_000;

    private final Path folder = Folders.temporary("dledger");
    private final NameServer nameServer;
    private final List<Broker> brokers = new ArrayList<>();
    private final Map<Broker, String> raftAddresses = new HashMap<>();
    private String topic = "before-any-load";

    /** The brokers start in {@link #prepare}. */
    DledgerGroup(Placement placement, Map<String, String> configuration) {
        nameServer =
                new NameServer(Checkout.NEWEST_RELEASE, placement.hostOf("namesrv"), folder, NameServer.LAUNCHER_JVM);
        Map<String, String> keys = new HashMap<>(Map.of(
                "namesrvAddr",
                nameServer.address(),
                "enableControllerMode",
                "false",
                "controllerAddr",
                "",
                "enableDLegerCommitLog",
                "true",
                "dLegerGroup",
                TestCluster.GROUP,
                "cleanFileForciblyEnable",
                "false",
                // DLedger flushes in the background, whatever this key says.
                "flushDiskType",
                "ASYNC_FLUSH"));
        keys.putAll(configuration);
        for (int i = 1; i <= 3; i++) {
            String name = "broker-" + i;
            Broker broker = Broker.recommended(Checkout.NEWEST_RELEASE, placement.hostOf(name), name, folder, keys);
            broker.useJvmOptions(Broker.LAUNCHER_JVM);
            brokers.add(broker);
            raftAddresses.put(broker, broker.host().at(Ports.free()));
        }
        String peers = brokers.stream()
                .map(broker -> id(broker) + "-" + raftAddresses.get(broker))
                .collect(Collectors.joining(";"));
        for (Broker broker : brokers) {
            broker.configure("dLegerPeers", peers);
            broker.configure("dLegerSelfId", id(broker));
        }
    }

    @Override
    public void onLoad(String topicOfLoad) {
        topic = topicOfLoad;
    }

    @Override
    public Path folder() {
        return folder;
    }

    @Override
    public String nameServer() {
        return nameServer.address();
    }

    @Override
    public List<Broker> brokers() {
        return brokers;
    }

    @Override
    public List<String> clientOptions() {
        return List.of();
    }

    @Override
    public void prepare() {
        Polling.until("the name server is ready", nameServer::isReady);
        brokers.forEach(Broker::start);
        awaitHealthy();
    }

    @Override
    public Broker awaitMaster() {
        return awaitLeaderAmong(brokers.stream().filter(Broker::isRunning).toList());
    }

    @Override
    public Broker awaitHealthy() {
        long end = Polling.until(
                "the master reports its queue", () -> queueEnd(awaitLeaderAmong(brokers)), offset -> offset >= 0);
        for (Broker broker : brokers) {
            Polling.until(broker.address() + " has caught up", () -> queueEnd(broker), offset -> offset >= end);
        }
        return awaitLeaderAmong(brokers);
    }

    @Override
    public void awaitContinuesWithout(Broker broker) {
        awaitLeaderAmong(allBut(broker));
    }

    @Override
    public void switchOver(Broker master, Broker successor) throws IOException {
        // The request must name the term, which the metadata response omits.
        String term = Folders.readProperties(master.store().resolve("dledger-" + id(master) + "/currterm"))
                .get("currTerm");
        Map<String, Object> response = call(
                master,
                LEADERSHIP_TRANSFER,
                Map.of(
                        "term", Objects.requireNonNull(term),
                        "transferId", id(master),
                        "transfereeId", id(successor)));
        Polling.until(
                "the leadership has moved; the response was " + response,
                () -> leaderAmong(allBut(master)).isPresent());
    }

    private Broker awaitLeaderAmong(List<Broker> members) {
        return Polling.until("DLedger has a leader", () -> leaderAmong(members), Optional::isPresent)
                .orElseThrow();
    }

    /** The one of these members that all of them name as the leader. */
    private Optional<Broker> leaderAmong(List<Broker> members) throws IOException {
        Set<String> named = new HashSet<>();
        for (Broker member : members) {
            named.add(String.valueOf(call(member, METADATA, Map.of()).get("leaderId")));
        }
        return members.stream()
                .filter(member -> named.equals(Set.of(id(member))))
                .findFirst();
    }

    private Map<String, Object> call(Broker member, int code, Map<String, String> fields) throws IOException {
        Map<String, String> request = new HashMap<>(fields);
        request.put("group", TestCluster.GROUP);
        request.put("remoteId", id(member));
        String body = request.entrySet().stream()
                .map(field -> Json.quote(field.getKey()) + ":" + Json.quote(field.getValue()))
                .collect(Collectors.joining(",", "{", "}"));
        try (RemotingClient client = new RemotingClient(raftAddresses.get(member))) {
            RemotingFrame response = client.call(code, Map.of(), body, TIMEOUT_MS);
            if (response.bodyText().isEmpty()) {
                throw new IOException(member.address() + " rejected request " + code + ": " + response.remark());
            }
            return Json.parseObject(response.bodyText());
        }
    }

    private long queueEnd(Broker broker) throws IOException {
        return new BrokerAdmin(broker.address()).queueEnd(topic, 0);
    }

    private String id(Broker broker) {
        return "n" + brokers.indexOf(broker);
    }

    @Override
    public void close() {
        brokers.forEach(Broker::close);
        nameServer.close();
        Folders.delete(folder);
    }
}
