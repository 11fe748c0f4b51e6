package io.mqcontroller.mqctl.admin;

import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Endpoint;
import io.mqcontroller.wire.client.ExitCode;
import io.mqcontroller.wire.remoting.BlockingConnection;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import javax.net.SocketFactory;
import tools.jackson.databind.JsonNode;

/**
 * Holds what a name server knows, which includes the groups that have no controller.
 *
 * @param pinnedQueues by topic, the groups to which {@code mqadmin updateOrderConf} sends producers whatever the permissions
 */
public record Routes(List<Group> groups, Map<String, Set<String>> pinnedQueues) {
    private static final int QUERY_NOT_FOUND = 22;

    public record Group(String cluster, String name, Optional<Endpoint> master, List<Endpoint> slaves) {
        public boolean isNamed(String text) {
            return text.equals(name) || text.equals(toString());
        }

        public Endpoint masterOrThrow() throws CallException {
            return master.orElseThrow(() -> new CallException(
                    ExitCode.UNAVAILABLE, "the name server lists no master of " + this + "; check its brokers"));
        }

        @Override
        public String toString() {
            return cluster + "/" + name;
        }
    }

    /** Asks the first name server that responds. */
    public static Routes read(AdminClient client, List<Endpoint> nameServers) throws CallException {
        CallException failure =
                new CallException(ExitCode.USAGE, "the name servers are unknown; give --namesrv HOST:PORT");
        for (Endpoint server : nameServers) {
            try {
                return new Routes(groups(client, server), pinnedQueues(client, server));
            } catch (CallException e) {
                failure = e;
            }
        }
        throw failure;
    }

    /** Returns when a name server has given any response to a request without TLS and credentials. */
    public static void ping(Endpoint server, int timeoutMs) throws IOException {
        try (BlockingConnection connection =
                new BlockingConnection(server.host(), server.port(), SocketFactory.getDefault(), timeoutMs)) {
            connection.call(AdminRequest.GET_BROKER_CLUSTER_INFO.request());
        }
    }

    private static List<Group> groups(AdminClient client, Endpoint server) throws CallException {
        JsonNode table = client.json(server, AdminRequest.GET_BROKER_CLUSTER_INFO.request())
                .path("brokerAddrTable");
        List<Group> groups = new ArrayList<>();
        for (String name : new TreeSet<>(table.propertyNames())) {
            JsonNode addresses = table.path(name).path("brokerAddrs");
            Map<String, Endpoint> byId = new TreeMap<>();
            for (String id : addresses.propertyNames()) {
                byId.put(id, Endpoint.parse(addresses.path(id).asString()));
            }
            Optional<Endpoint> master = Optional.ofNullable(byId.remove("0"));
            groups.add(
                    new Group(table.path(name).path("cluster").asString(), name, master, List.copyOf(byId.values())));
        }
        return groups;
    }

    private static Map<String, Set<String>> pinnedQueues(AdminClient client, Endpoint server) throws CallException {
        JsonNode table = client.json(
                        server,
                        AdminRequest.GET_KVLIST_BY_NAMESPACE.request().with("namespace", "ORDER_TOPIC_CONFIG"),
                        QUERY_NOT_FOUND)
                .path("table");
        Map<String, Set<String>> pinned = new TreeMap<>();
        // A value has the form broker-a:8;broker-b:8.
        table.propertyNames()
                .forEach(topic -> pinned.put(
                        topic, Set.copyOf(List.of(table.path(topic).asString().split(":\\d+;?")))));
        return pinned;
    }

    public Optional<Group> find(String name) {
        return groups.stream().filter(group -> group.isNamed(name)).findFirst();
    }

    public Group named(String name) throws CallException {
        return find(name)
                .orElseThrow(() -> new CallException(
                        ExitCode.UNAVAILABLE,
                        "the name server lists no running group \"" + name
                                + "\"; check the name, or start its brokers"));
    }

    /** The other groups of its cluster. */
    public List<Group> peersOf(Group group) {
        return groups.stream()
                .filter(other -> other.cluster.equals(group.cluster) && !other.equals(group))
                .toList();
    }
}
