package io.mqcontroller.it.scenario.operations;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.remoting.Json;
import io.mqcontroller.it.remoting.RemotingClient;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Reads what {@code mqadmin} can change on a broker and its name server, as facts with keys of the form {@code TABLE/SUBJECT/FIELD...}.
 * Only subjects with {@code it-} in their name count, because a broker creates its own topics and groups at no fixed time.
 */
@NullMarked
final class AdminFacts {
    private static final int ALL_TOPICS = 21;
    private static final int BROKER_CONFIG = 26;
    private static final int MAX_OFFSET = 30;
    private static final int MIN_OFFSET = 31;
    private static final int ALL_OFFSETS = 43;
    private static final int ROUTE = 105;
    private static final int ALL_GROUPS = 201;
    private static final int ROUTED_TOPICS = 206;
    private static final int KEY_VALUES = 219;
    private static final int NAME_SERVER_CONFIG = 319;
    private static final int ALL_REQUEST_MODES = 402;
    private static final int COLD_DATA = 2003;
    private static final int ALL_USERS = 3005;
    private static final int ALL_ACLS = 3010;
    private static final int TIMEOUT_MS = 30_000;
    private static final Set<String> SETTINGS = Set.of(
            "brokerPermission",
            "dataReadAheadEnable",
            "maxMessageSize",
            "orderMessageEnable",
            "timerRocksDBStopScan",
            "timerStopEnqueue",
            "transactionCheckMax");

    private final Map<String, String> facts = new TreeMap<>();

    AdminFacts(Broker broker, String nameServer) throws IOException {
        try (RemotingClient toBroker = new RemotingClient(broker.address());
                RemotingClient toNameServer = new RemotingClient(nameServer)) {
            readBroker(toBroker);
            readNameServer(toNameServer);
        }
    }

    String get(String key) {
        return facts.getOrDefault(key, "absent");
    }

    Set<String> keys() {
        return facts.keySet();
    }

    static String subjectOf(String key) {
        return key.split("/", -1)[1];
    }

    private void readBroker(RemotingClient broker) throws IOException {
        addSettings("config", body(broker, BROKER_CONFIG, Map.of()));
        Map<String, Object> topics = object(broker, ALL_TOPICS, Map.of());
        add("topics", topics.get("topicConfigTable"));
        add("mappings", topics.get("topicQueueMappingDetailMap"));
        add("groups", object(broker, ALL_GROUPS, Map.of()).get("subscriptionGroupTable"));
        add("offsets", object(broker, ALL_OFFSETS, Map.of()).get("offsetTable"));
        add("modes", object(broker, ALL_REQUEST_MODES, Map.of()).get("messageRequestModeMap"));
        add("cold", object(broker, COLD_DATA, Map.of()).get("configTable"));
        addEach("users", "username", body(broker, ALL_USERS, Map.of()));
        addEach("acls", "subject", body(broker, ALL_ACLS, Map.of()));
        for (String topic : List.of("it-orders", "it-deleted", TestCluster.GROUP)) {
            Map<String, String> queue = Map.of("topic", topic, "queueId", "0");
            facts.put(
                    "starts/" + topic,
                    String.valueOf(broker.call(MIN_OFFSET, queue, "", TIMEOUT_MS)
                            .fields()
                            .get("offset")));
            facts.put(
                    "ends/" + topic,
                    String.valueOf(broker.call(MAX_OFFSET, queue, "", TIMEOUT_MS)
                            .fields()
                            .get("offset")));
        }
    }

    private void readNameServer(RemotingClient server) throws IOException {
        addSettings("namesrv", body(server, NAME_SERVER_CONFIG, Map.of()));
        add("values", object(server, KEY_VALUES, Map.of("namespace", "it")).get("table"));
        add(
                "order",
                object(server, KEY_VALUES, Map.of("namespace", "ORDER_TOPIC_CONFIG"))
                        .get("table"));
        for (Object topic : (List<?>) object(server, ROUTED_TOPICS, Map.of()).getOrDefault("topicList", List.of())) {
            if (topic instanceof String name && name.contains("it-")) {
                Map<String, Object> route = object(server, ROUTE, Map.of("topic", name));
                add("routes/" + name, route.get("queueDatas"));
                add("routes/" + name, route.get("topicQueueMappingByBroker"));
            }
        }
    }

    private void addSettings(String table, String properties) {
        properties
                .lines()
                .map(line -> line.split("=", 2))
                .filter(parts -> SETTINGS.contains(parts[0]))
                .forEach(parts -> facts.put(table + "/" + parts[0], parts[1]));
    }

    private void addEach(String table, String nameField, String array) {
        if (!array.isEmpty()) {
            ((List<?>) Json.parse(array))
                    .forEach(entry -> add(table + "/" + ((Map<?, ?>) entry).get(nameField), entry));
        }
    }

    private void add(String key, @Nullable Object value) {
        if (value instanceof Map<?, ?> fields) {
            fields.forEach((name, field) -> add(key + "/" + name, field));
        } else if (value instanceof List<?> items) {
            for (int i = 0; i < items.size(); i++) {
                add(key + "/" + i, items.get(i));
            }
        } else if (value != null && subjectOf(key).contains("it-")) {
            // The epoch of a static topic is a time.
            facts.put(key, key.endsWith("/epoch") ? "present" : value.toString());
        }
    }

    private static Map<String, Object> object(RemotingClient server, int code, Map<String, String> fields)
            throws IOException {
        String body = body(server, code, fields);
        // RocketMQ writes numeric keys without quotes.
        return body.isEmpty() ? Map.of() : Json.parseObject(body.replaceAll("([{,]\\s*)(\\d+):", "$1\"$2\":"));
    }

    private static String body(RemotingClient server, int code, Map<String, String> fields) throws IOException {
        return server.call(code, fields, "", TIMEOUT_MS).bodyText();
    }
}
