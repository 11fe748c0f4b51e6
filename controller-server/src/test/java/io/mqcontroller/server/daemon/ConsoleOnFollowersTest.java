package io.mqcontroller.server.daemon;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.proto.controller.AckRule;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.GroupView;
import io.mqcontroller.proto.controller.NodeKind;
import io.mqcontroller.proto.controller.NodeStatusRequest;
import io.mqcontroller.proto.controller.OperatorRequest;
import io.mqcontroller.proto.controller.ServerFrame;
import io.mqcontroller.proto.controller.StatusCode;
import io.mqcontroller.server.console.Browser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Tests the consoles of three controllers that have no certificates, and whose users are only in {@code authenticationUserFile}. */
@Tag("nightly")
class ConsoleOnFollowersTest {
    private static final String GROUP = "group?cluster=C&group=g";

    @TempDir
    Path folder;

    private final List<RawClient> agents = new ArrayList<>();
    private final List<Browser> browsers = new ArrayList<>();
    private TestDaemons daemons;
    private int leader;
    private int follower;

    @BeforeEach
    void start() throws Exception {
        Path users = Files.createTempFile(folder, "users", "");
        Files.writeString(users, "alice operator of-alice\nvera reader of-vera\n");
        daemons = new TestDaemons(
                folder,
                3,
                "authenticationEnabled=force",
                "authenticationUserFile=" + users,
                "innerClientAuthenticationCredentials={\"accessKey\":\"inner\",\"secretKey\":\"of-inner\"}");
        for (int port : daemons.httpPorts) {
            browsers.add(new Browser(port).signIn("alice", "of-alice"));
        }
        leader = awaitLeader();
        follower = (leader + 1) % 3;
    }

    @AfterEach
    void stop() throws IOException {
        for (RawClient agent : agents) {
            agent.close();
        }
        daemons.close();
        assertEquals(List.of(), daemons.faults);
    }

    private static void until(String what, Callable<Boolean> condition) {
        await(what).atMost(Duration.ofSeconds(60)).pollInSameThread().until(condition);
    }

    /** Waits until every running controller has the data of the same running leader. */
    private int awaitLeader() {
        Set<String> named = new TreeSet<>();
        until("one leader", () -> {
            named.clear();
            for (int controller : daemons.running()) {
                JsonNode source = browsers.get(controller).get("state").json().get("source");
                named.add(
                        source.get("fromLeader").asBoolean()
                                ? source.get("leader").asString("")
                                : "");
            }
            return daemons.running().stream().anyMatch(id -> named.equals(Set.of("n" + id)));
        });
        return Integer.parseInt(named.iterator().next().substring(1));
    }

    /** Registers the group g, with the master 1 and the slave 2 in sync. */
    private void addGroup() throws IOException {
        GroupView known = null;
        List<AgentTraffic> brokers = List.of(new AgentTraffic("g", 1, 60_000), new AgentTraffic("g", 2, 60_000));
        for (AgentTraffic broker : brokers) {
            RawClient agent = RawClient.greet(daemons.ports.get(leader), NodeKind.AGENT);
            agents.add(agent);
            assertEquals(StatusCode.OK, agent.prove("inner", "of-inner"));
            ok(agent, broker.apply());
            known = ok(agent, broker.register()).getGroup().getGroup();
            ok(agent, broker.heartbeat(0, AckRule.WEAKER, false));
            if (agents.size() == 1) {
                ok(agent, broker.elect());
            }
        }
        ok(agents.getFirst(), brokers.getFirst().alter(known, 1, 2));
        ok(agents.getFirst(), brokers.getFirst().heartbeat(1, AckRule.WEAKER, false));
        until(
                "the group is in the view",
                () -> state(leader).at("/groups/0/syncStateSet").size() == 2);
    }

    private static ServerFrame ok(RawClient client, ClientFrame.Builder request) throws IOException {
        ServerFrame response = client.call(request);
        assertEquals(StatusCode.OK, response.getStatus().getCode(), response::toString);
        return response;
    }

    private JsonNode state(int controller) throws IOException, InterruptedException {
        return browsers.get(controller).get("state").data();
    }

    @Test
    void everyControllerGivesTheLeadersData() throws Exception {
        addGroup();
        for (int controller = 0; controller < 3; controller++) {
            int asked = controller;
            for (String part : List.of(
                    "state /groups", "state /summary", "state /events", "places /machines", GROUP + " /actions")) {
                String[] routeAndPath = part.split(" ");
                until(part + " of n" + asked, () -> {
                    JsonNode its =
                            browsers.get(asked).get(routeAndPath[0]).data().requiredAt(routeAndPath[1]);
                    return its.equals(
                            browsers.get(leader).get(routeAndPath[0]).data().at(routeAndPath[1]));
                });
            }
            Browser.Response page = browsers.get(asked).get(GROUP);
            assertEquals("n" + asked, page.json().at("/source/controller").asString());
            assertEquals("alice", page.json().at("/session/user").asString());
            assertTrue(page.data().at("/group/replicas/1/alive").asBoolean());
        }
        String cursor = state(leader).get("cursor").asString();
        assertFalse(browsers.get(follower)
                .get("state?after=" + cursor)
                .data()
                .get("whole")
                .asBoolean());

        try (RawClient tool = RawClient.as(daemons.ports.get(follower), "vera", "of-vera")) {
            OperatorRequest.Builder status = OperatorRequest.newBuilder()
                    .setNodeStatus(NodeStatusRequest.getDefaultInstance())
                    .setThroughAny(true);
            assertEquals(
                    "n" + leader,
                    ok(tool, ClientFrame.newBuilder().setOperator(status))
                            .getOperator()
                            .getNodeStatus()
                            .getNodeId());
        }
    }

    @Test
    void anOperatorActsThroughAFollowerAndIsTheAuthorEverywhere() throws Exception {
        addGroup();
        Browser alice = browsers.get(follower);
        String group = "'cluster':'C','group':'g'";

        assertEquals(
                "200 PAUSED",
                alice.post("pause", "{" + group + ",'durationMs':600000,'reason':'迁移'}")
                        .outcome());
        JsonNode pause = alice.get(GROUP).data().at("/group/pause");
        assertEquals("迁移", pause.get("reason").asString());
        assertTrue(pause.get("by").asString().startsWith("alice"), pause::toString);
        assertEquals("200 RESUMED", alice.post("resume", "{" + group + "}").outcome());
        assertEquals("200 NOT_PAUSED", alice.post("resume", "{'all':true}").outcome());
        assertEquals(
                "200 PAUSED",
                alice.post("pause", "{'all':true,'durationMs':600000}").outcome());
        until(
                "the pause of all groups",
                () -> state(follower).at("/summary/pause/allGroups").asBoolean(false));
        assertEquals("200 RESUMED", alice.post("resume", "{'all':true}").outcome());

        assertEquals(
                "200 DRAINED",
                alice.post("drain", "{" + group + ",'replica':2,'allowDowntime':true}")
                        .outcome());
        assertEquals(
                "409 SWITCHOVER_DRAINED",
                alice.post("switch-over", "{" + group + ",'replica':2}").outcome());
        assertEquals(
                "200 UNDRAINED", alice.post("undrain", "{'machine':'10.0.0.2'}").outcome());
        assertEquals("409 MASTER_ALIVE", alice.post("elect", "{" + group + "}").outcome());

        daemons.stop(leader);
        int next = awaitLeader();
        List<String> byAlice = state(next)
                .get("events")
                .valueStream()
                .filter(event -> event.get("askedBy").asString("").startsWith("alice"))
                .map(event -> event.get("event").asString())
                .toList();
        assertTrue(
                byAlice.containsAll(
                        List.of("elections_paused", "elections_resumed", "replica_drained", "replica_undrained")),
                byAlice::toString);
    }

    @Test
    void aFollowerForwardsNoActionOfAReaderOrOfAnotherSite() throws Exception {
        String pause = "{'all':true,'durationMs':600000}";
        Browser anonymous = new Browser(daemons.httpPorts.get(follower));
        Browser vera = new Browser(daemons.httpPorts.get(follower)).signIn("vera", "of-vera");
        Browser alice = browsers.get(follower);

        assertEquals("401 SIGN_IN_REQUIRED", anonymous.get("state").outcome());
        assertEquals("401 SIGN_IN_REQUIRED", anonymous.post("pause", pause).outcome());
        assertEquals("reader", vera.get("state").json().at("/session/role").asString());
        assertEquals("403 READ_ONLY_USER", vera.post("pause", pause).outcome());
        assertEquals(
                "403 CROSS_SITE",
                alice.send("POST", "pause", pause, "http://other.example").outcome());
        assertEquals("200 NOT_PAUSED", alice.post("resume", "{'all':true}").outcome());

        alice.send("DELETE", "session", "", "").data();
        assertEquals("401 SIGN_IN_REQUIRED", alice.get("state").outcome());
        assertEquals("401 SIGN_IN_REQUIRED", alice.post("pause", pause).outcome());
    }

    @Test
    void theChartsSurviveTheLeaderAndWithoutAQuorumNothingIsShownAsGood() throws Exception {
        addGroup();
        // A follower copies the samples every 10 s, and the leader takes one every 2 s.
        int samples = state(leader).get("samples").size();
        until(
                "the followers have copied the samples",
                () -> state(leader).get("samples").size() > samples + 7);
        JsonNode known = state(leader).at("/samples/" + samples);
        assertEquals(0, known.get(2).asInt());

        daemons.stop(leader);
        int next = awaitLeader();
        assertTrue(state(next).get("samples").valueStream().anyMatch(known::equals), known::toString);

        daemons.stop(next);
        Browser last = browsers.get(daemons.running().getFirst());
        until(
                "no leader",
                () -> last.get("state")
                        .json()
                        .at("/source/why/code")
                        .asString("")
                        .equals("NO_LEADER"));
        until(
                "the summary says so",
                () -> last.get("state")
                        .data()
                        .at("/summary/problems/code")
                        .asString()
                        .equals("NO_LEADER"));
        JsonNode own = last.get("state").data();
        assertEquals("unknown", own.at("/groups/0/state").asString());
        assertTrue(own.at("/groups/0/replicas/0/alive").isNull());
        assertEquals(
                Browser.json("{'yes':0,'no':0,'unknown':1}"),
                last.get("places").data().at("/machines/0/writes"));
        assertEquals("unknown", last.get(GROUP).data().at("/group/state").asString());
        assertEquals(
                "503 NO_LEADER", last.post("drain", "{'machine':'10.0.0.1'}").outcome());
        until(
                "the stopped controllers are shown",
                () -> last.get("state").data().get("controllers").findValuesAsString("answers").stream()
                                .filter("false"::equals)
                                .count()
                        == 2);
    }
}
