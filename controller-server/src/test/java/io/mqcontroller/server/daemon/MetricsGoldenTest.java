package io.mqcontroller.server.daemon;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.TextFormat;
import io.mqcontroller.proto.controller.AckRule;
import io.mqcontroller.proto.controller.AgentStatus;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.NodeKind;
import io.mqcontroller.proto.controller.ServerFrame;
import io.mqcontroller.proto.controller.StatusCode;
import io.mqcontroller.raft.compatibility.GoldenFiles;
import io.mqcontroller.server.remoting.RequestCode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the names, types and labels on {@code /metrics} of real controllers, in a state in which every metric has a series. */
@NullMarked
class MetricsGoldenTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final Pattern TYPE = Pattern.compile("(?m)^# TYPE (\\S+) (\\S+)$");
    private static final Pattern LABEL = Pattern.compile("(\\w+)=\"([^\"]*)\"");

    /** One metric for each part of the state that is published asynchronously. */
    private static final List<String> AWAITED = List.of(
            "mqcontroller_slave_connected",
            "mqcontroller_log_damaged",
            "mqcontroller_broker_certificate_expiry_seconds",
            "mqcontroller_lost_messages",
            "mqcontroller_group_problem",
            "mqcontroller_replica_problem",
            "mqcontroller_heartbeats_refused_total",
            "rocketmq_ha_unsync_messages",
            "active_broker_num",
            "election_total",
            "request_latency_microseconds");

    private static final String MASTER_STATUS = """
            certificate_expiry_ms: 4000000000000
            slaves { broker_id: 2 lag_bytes: 10 lag_ms: 20 lag_messages: 1 connected: true }
            """;
    private static final String SLAVE_STATUS = """
            log_comparison { state: LOG_DAMAGED differences: 1 difference_ms_ago: 1 damage: "a flipped bit" }
            truncations { truncations {
              id: "20260102-030405-from-1000" messages: 1 bytes: 100
              acknowledged: TRUNCATION_ACK_POSSIBLE state: TRUNCATION_STATE_OPEN
            } }
            """;

    private final AgentTraffic master = new AgentTraffic("g", 1, 600_000);
    private final AgentTraffic slave = new AgentTraffic("g", 2, 600_000);
    private final Set<String> facts = new TreeSet<>();

    @Test
    void metricsKeepTheirNamesTypesAndLabels(@TempDir Path one, @TempDir Path two) throws Exception {
        // A single controller cannot lose leadership in the middle of the requests. The pair adds the metrics of
        // followers.
        try (TestDaemons pair = new TestDaemons(two, 2, "raftElectionTimeoutMs=300");
                TestDaemons single = new TestDaemons(
                        one, 1, "metricsApacheNames=true", "metricsPerBroker=true", "firstElectionWaitSeconds=0")) {
            scrapeWithTroubledGroup(single);
            await().atMost(PATIENCE)
                    .pollDelay(Duration.ZERO)
                    .until(
                            () -> {
                                addFacts(pair.page(0, "/metrics"), "mqcontroller_follower_");
                                addFacts(pair.page(1, "/metrics"), "mqcontroller_follower_");
                                return missing(List.of("mqcontroller_follower_lag_entries"));
                            },
                            List::isEmpty);
        }
        GoldenFiles.assertCompatible("metrics", facts);
    }

    private void scrapeWithTroubledGroup(TestDaemons daemon) throws Exception {
        int port = daemon.ports.get(0);
        await().atMost(PATIENCE).pollDelay(Duration.ZERO).until(() -> daemon.metric(0, "mqcontroller_is_leader") == 1);
        try (RawClient first = RawClient.greet(port, NodeKind.AGENT);
                RawClient second = RawClient.greet(port, NodeKind.AGENT)) {
            join(first, master);
            int epoch =
                    succeed(first, master.elect()).getElectMaster().getGroup().getMasterEpoch();
            join(second, slave);
            await().atMost(PATIENCE)
                    .pollDelay(Duration.ZERO)
                    .until(
                            () -> {
                                first.call(heartbeat(master, epoch, MASTER_STATUS));
                                second.call(heartbeat(slave, 0, SLAVE_STATUS));
                                sendConflictingHeartbeat(port);
                                addFacts(daemon.page(0, "/metrics"), "");
                                return missing(AWAITED);
                            },
                            List::isEmpty);
        }
    }

    private static void join(RawClient connection, AgentTraffic agent) {
        succeed(connection, agent.apply());
        succeed(connection, agent.register());
        succeed(connection, agent.heartbeat(0, AckRule.ALL_IN_SYNC, false));
    }

    /** A new leader rejects requests until it has applied its first entry. */
    private static ServerFrame succeed(RawClient connection, ClientFrame.Builder request) {
        return await().atMost(PATIENCE)
                .pollDelay(Duration.ZERO)
                .until(
                        () -> connection.call(request),
                        reply -> reply.getStatus().getCode() == StatusCode.OK);
    }

    private static ClientFrame.Builder heartbeat(AgentTraffic agent, int masterEpoch, String status)
            throws IOException {
        ClientFrame.Builder frame = agent.heartbeat(masterEpoch, AckRule.ALL_IN_SYNC, false);
        frame.getHeartbeatBuilder().setStatus(TextFormat.parse(status, AgentStatus.class));
        return frame;
    }

    /** Acts as an unmodified broker that claims the slave's id. */
    private static void sendConflictingHeartbeat(int port) throws IOException {
        byte[] header = """
                {"code": %d, "opaque": 1, "flag": 0,
                 "extFields": {"clusterName": "C", "brokerName": "g", "brokerId": "2", "brokerAddr": "10.0.0.9:10911"}}
                """.formatted(RequestCode.BROKER_HEARTBEAT).getBytes(UTF_8);
        try (RawClient client = new RawClient(port)) {
            client.writeInt(Integer.BYTES + header.length);
            client.writeInt(header.length);
            client.write(header);
            client.in().readInt();
        }
    }

    private List<String> missing(List<String> names) {
        return names.stream()
                .filter(name -> facts.stream().noneMatch(fact -> fact.startsWith(name + " ")))
                .toList();
    }

    private void addFacts(String page, String prefix) {
        // Which metrics of garbage collection exist depends on the collector, and on whether it has run.
        page.lines()
                .filter(line -> !line.startsWith("# HELP") && !line.contains("_gc_"))
                .forEach(line -> {
                    Matcher type = TYPE.matcher(line);
                    String name = type.matches() ? type.group(1) : line.split("[{ ]", 2)[0];
                    if (name.startsWith(prefix)) {
                        facts.addAll(
                                type.matches() ? List.of(name + " is a " + type.group(2)) : labelFacts(name, line));
                    }
                });
    }

    /** The label values of the product's own counters are enumerations, and queries select by them. */
    private static List<String> labelFacts(String name, String series) {
        boolean enumerated = name.startsWith("mqcontroller_") && name.endsWith("_total");
        return LABEL.matcher(series)
                .results()
                .map(label -> name + " has the label " + (enumerated ? label.group() : label.group(1)))
                .toList();
    }
}
