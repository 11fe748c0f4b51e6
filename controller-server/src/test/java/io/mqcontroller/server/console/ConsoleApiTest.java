package io.mqcontroller.server.console;

import static io.mqcontroller.server.console.Browser.json;
import static io.mqcontroller.server.console.ShownCluster.group;
import static io.mqcontroller.server.console.ShownCluster.healthy;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.TextFormat;
import io.mqcontroller.controller.api.Drain;
import io.mqcontroller.controller.api.Reply;
import io.mqcontroller.controller.api.WaitingHost;
import io.mqcontroller.controller.history.HistoryAmendments;
import io.mqcontroller.controller.state.Refusal;
import io.mqcontroller.jsonviews.Fixture;
import io.mqcontroller.proto.controller.DrainReply;
import io.mqcontroller.proto.controller.Event;
import io.mqcontroller.proto.controller.EventKind;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.GroupsReply;
import io.mqcontroller.raft.transport.PeerCalls.Failure;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** Tests what the console's API makes of given statuses, and of a leader that fails. */
class ConsoleApiTest {
    private static final String MACHINE = "{'machine':'10.0.0.1'}";

    /** The file has the hash of "correct-horse", with one iteration to save time. */
    @AutoClose
    private final ShownCluster cluster = new ShownCluster(
            Optional.of(PasswordHash.read(Fixture.INPUTS.resolve("console-password"))), System::nanoTime);

    private final Browser browser = new Browser(cluster.port());

    ConsoleApiTest() throws IOException {}

    @Test
    void aPollBringsOnlyWhatHasChanged() throws Exception {
        cluster.show(healthy("a"), healthy("b"), healthy("c"));
        JsonNode first = browser.poll();
        assertTrue(first.get("whole").asBoolean());
        assertEquals(ShownCluster.VIEW_AGE_MS, first.get("ageMs").asLong());
        assertEquals(json("""
                        {'cluster':'C','group':'a','state':'ok','condition':'ok','acceptsWrites':true,'master':1,'masterEpoch':1,
                         'syncStateSet':[1,2,3],'syncStateSetEpoch':3,'replicas':[
                          {'id':1,'address':'10.0.0.1:10911','alive':true,'agent':true},
                          {'id':2,'address':'10.0.0.2:10911','alive':true,'agent':true},
                          {'id':3,'address':'10.0.0.3:10911','alive':true,'agent':true}]}"""), first.at("/groups/0"));
        assertEquals(Set.of(), partsOf(browser.poll()));

        GroupStatus.Builder changed = healthy("b");
        changed.getReplicasBuilder(1)
                .setDrained(true)
                .setZone("east")
                .getRoughLagBuilder()
                .setMs(4_000)
                .setBytes(1 << 22);
        changed.getReplicasBuilder(2).setAlive(false).clearRoughLag();
        cluster.show(changed);
        // Another tab has its own cursor, and takes nothing away from this one.
        assertEquals(3, new Browser(cluster.port()).poll().get("groups").size());
        cluster.change(groups -> groups.remove(ShownCluster.key("c")));
        JsonNode next = browser.poll();

        assertEquals(Set.of("groups", "removed"), partsOf(next));
        assertEquals(List.of("b"), next.get("groups").findValuesAsString("group"));
        assertEquals(
                json(
                        "{'id':2,'address':'10.0.0.2:10911','alive':true,'agent':true,'drained':true,'zone':'east','lagMs':4000,'lagBytes':4194304}"),
                next.at("/groups/0/replicas/1"));
        assertEquals(
                json("{'id':3,'address':'10.0.0.3:10911','alive':false,'agent':true,'lagUnknown':true}"),
                next.at("/groups/0/replicas/2"));
        assertEquals(json("[{'cluster':'C','group':'c'}]"), next.get("removed"));
        assertEquals(Set.of(), partsOf(browser.poll()));
    }

    /** Without the samples, which come with time. */
    private static Set<String> partsOf(JsonNode data) {
        assertFalse(data.get("whole").asBoolean(), data::toString);
        Set<String> parts = new TreeSet<>(data.propertyNames());
        parts.removeAll(Set.of("cursor", "whole", "ageMs", "samples"));
        return parts;
    }

    @Test
    void anUnknownOrOutdatedCursorBringsTheWholeState() throws Exception {
        cluster.show(healthy("a"));
        String cursor = browser.poll().get("cursor").asString();
        for (String other :
                List.of("x", "1_1_1_1", cursor.replaceFirst("_\\d+", "_99999"), "9".repeat(30) + "_1_1_1")) {
            assertEquals(
                    1, browser.get("state?after=" + other).data().get("groups").size(), other);
        }

        cluster.term = 8;
        assertTrue(browser.poll().get("whole").asBoolean(), "another leadership");

        cluster.change(groups -> {
            for (int i = 0; i <= 5_000; i++) {
                groups.put(ShownCluster.key("g" + i), groups.firstEntry().getValue());
            }
        });
        assertEquals(5_002, browser.poll().get("groups").size(), "too many changes");
        assertEquals(Set.of(), partsOf(browser.poll()));
    }

    @Test
    void anEventIsSentOnceAndAgainWhenItIsAmended() throws Exception {
        browser.poll();
        Event election = Event.newBuilder()
                .setIndex(10)
                .setTerm(7)
                .setKind(EventKind.MASTER_CHANGED)
                .setGroup(healthy("a").getGroup())
                .setMasterBefore(1)
                .setMaster(2)
                .setMasterEpoch(2)
                .setCauseCode("MASTER_DEAD")
                .build();
        cluster.history.add(election);
        JsonNode first = browser.poll().get("events");
        assertEquals(List.of("MASTER_DEAD"), first.findValuesAsString("causeCode"));
        assertEquals(Set.of(), partsOf(browser.poll()));

        HistoryAmendments.apply(
                cluster.history,
                11,
                election.toBuilder().setWritesPausedMs(2_931).build());
        JsonNode amended = browser.poll().get("events");
        assertEquals(1, amended.size());
        assertEquals(first.at("/0/id"), amended.at("/0/id"));
        assertEquals(2_931, amended.at("/0/writesPausedMs").asLong());
    }

    @Test
    void theSummaryCountsRisksAndHasLostMessagesOnlyIfAllAreCounted() throws Exception {
        String slow = "risks { code: 'CLIENT_PAUSE' severity: 'info' }";
        String differs = "risks { code: 'SETTINGS_DIFFER' severity: 'warning' }";
        cluster.waiting = List.of(new WaitingHost(ShownCluster.key("a"), "10.0.0.9", Optional.empty(), 1_000));
        cluster.show(
                group("a", "lost { messages: 25 bytes: 900 since_wall_ms: 2000 }" + slow + differs + differs),
                group("b", "lost { messages: 5 bytes: 100 since_wall_ms: 1000 }" + slow));
        JsonNode state = browser.poll();
        JsonNode summary = state.get("summary");

        assertEquals(25, state.at("/groups/0/lost/messages").asLong());
        assertEquals(
                json("{'messages':30,'bytes':1000,'since':'1970-01-01T00:00:01Z','groups':2}"), summary.get("lost"));
        assertEquals(
                List.of("SETTINGS_DIFFER", "CLIENT_PAUSE"), summary.get("risks").findValuesAsString("code"));
        assertEquals(List.of("1", "2"), summary.get("risks").findValuesAsString("groups"));
        assertEquals(
                "mqctl group admit C/a 10.0.0.9",
                summary.at("/waiting/0/command").asString());

        cluster.show(group("b", "lost { bytes: 100 since_wall_ms: 1000 }"));
        assertTrue(browser.poll().at("/summary/lost/messages").isNull());
    }

    @Test
    void theLeaderShowsItsFollowersAndItsOwnFailedChecks() throws Exception {
        Browser.Response state = browser.get("state");

        assertEquals(json("""
                        {'cluster':'shown','version':'1.2.3','controller':'n0','leader':'n0','fromLeader':true,'why':null,
                         'failedChecks':[{'name':'disk','message':'is full'}]}"""), state.json().get("source"));
        assertEquals(json("""
                        [{'id':'n0','address':'c0:9878','role':'leader','answers':true,'lag':0,'receivingSnapshot':false},
                         {'id':'n1','address':'','role':'follower','answers':true,'lag':6,'receivingSnapshot':false},
                         {'id':'n2','address':'','role':'follower','answers':false,'lag':45,'receivingSnapshot':true}]"""), state.data().get("controllers"));
    }

    @Test
    void aGroupHasTheLeadersStatusObstaclesEventsAndLags() throws Exception {
        assertEquals("400 BAD_REQUEST", browser.get("group?cluster=C").outcome());
        assertEquals("404 NO_SUCH_GROUP", browser.get("group?cluster=C&group=a").outcome());
        cluster.show(healthy("a"));
        browser.poll();
        GroupStatus.Builder status = group("a", """
                trouble: 'its <b>master</b>' trouble_reason { code: 'LEASE_RUNS' values { key: 'ms' value: '1500' } }
                losses { broker_id: 1 state: 'OPEN' truncation { messages: 364 topics { topic: 'orders' } } }
                survives { failure: 'POWER_CUT' verdict: 'NO' messages { verdict: 'NO' } }
                flapping { elections: 4 flapping: true }
                assessment { replicas { key: 3 value { switchover_obstacle: 'TOO_FAR_BEHIND: by 9 MiB' } } }""");
        status.getReplicasBuilder(2).getRoughLagBuilder().setMs(4_000);
        cluster.show(status);
        reply(new Reply.Done<>(GroupsReply.newBuilder().addGroups(status).build()));
        for (String name : List.of("a", "b")) {
            cluster.history.add(Event.newBuilder()
                    .setIndex(name.charAt(0))
                    .setKind(EventKind.MASTER_CHANGED)
                    .setGroup(healthy(name).getGroup())
                    .build());
        }

        JsonNode page = browser.get("group?cluster=C&group=a").data();

        JsonNode group = page.get("group");
        assertEquals("its <b>master</b>", group.get("trouble").asString());
        assertEquals(json("{'code':'LEASE_RUNS','values':{'ms':'1500'}}"), group.get("troubleReason"));
        assertEquals(364, group.at("/losses/0/messages").asLong());
        assertEquals("no", group.at("/survives/0/messages/verdict").asString());
        assertEquals("unknown", group.at("/survives/0/writes/verdict").asString());
        assertEquals(4, group.at("/flapping/elections").asInt());
        assertEquals("MASTER_ALIVE", page.at("/actions/elect/obstacle/code").asString());
        assertEquals(
                "IS_MASTER",
                page.at("/actions/replicas/0/switchOver/obstacle/code").asString());
        assertTrue(page.at("/actions/replicas/1/switchOver/obstacle").isNull());
        assertEquals(
                "SWITCHOVER_TOO_FAR_BEHIND",
                page.at("/actions/replicas/2/switchOver/obstacle/code").asString());
        assertEquals(List.of("a"), page.get("events").findValuesAsString("group"));
        assertEquals(0, page.at("/lags/2/points/0/1").asLong(-1));
        assertEquals(4_000, page.at("/lags/2/points/1/1").asLong());
    }

    @Test
    void placesCountTheAnswersAlsoOfGroupsElsewhereIfTheQuorumIsAtStake() throws Exception {
        String yes = "messages { verdict: 'YES' } writes { verdict: 'YES' }";
        GroupStatus.Builder zoned = group("b", """
                places { machine: '10.0.0.1' messages { verdict: 'YES' } writes { verdict: 'NO' obstacles: 'BELOW_MINIMUM' } }
                places { zone: 'east' messages { verdict: 'NO' } }
                without_quorum { verdict: 'NO' obstacles: 'STRICT_LEASE' }""");
        zoned.getReplicasBuilder(0).setZone("east");
        zoned.getReplicasBuilder(2).setAlive(false).setDrained(true);
        cluster.show(group("a", "places { machine: '10.0.0.1' " + yes + " } without_quorum { verdict: 'YES' }"), zoned);
        cluster.quorum = TextFormat.parse("""
                places { machine: '10.0.0.1' quorum { verdict: 'YES' } }
                places { machine: 'c1' quorum { verdict: 'NO' } }
                places { machine: 'c2' quorum { verdict: 'UNKNOWN' } }""", GroupStatus.class).getPlacesList();

        JsonNode places = browser.get("places?machine=10.0.0.1").data();

        assertEquals(json("""
                        {'name':'10.0.0.1','zone':'east','replicas':2,'masters':2,'dead':0,'drained':0,'quorumLost':false,
                         'mayStop':'unknown','servers':0,'drainedServers':0,
                         'messages':{'yes':2,'no':0,'unknown':0},'writes':{'yes':1,'no':1,'unknown':0}}"""), places.at("/machines/0"));
        assertEquals(json("{'yes':0,'no':0,'unknown':2}"), places.at("/machines/2/writes"));
        assertEquals(1, places.at("/machines/2/dead").asInt());
        assertEquals(json("{'yes':1,'no':1,'unknown':0}"), places.at("/machines/3/writes"));
        assertTrue(places.at("/machines/3/quorumLost").asBoolean());
        assertEquals(json("{'yes':1,'no':0,'unknown':1}"), places.at("/machines/4/writes"));
        assertEquals(json("{'yes':0,'no':1,'unknown':0}"), places.at("/zones/0/messages"));
        assertEquals(
                json("[{'cluster':'C','group':'b','verdict':'no','obstacles':['BELOW_MINIMUM'],'text':''}]"),
                places.at("/selected/writes"));
        assertEquals(
                "b",
                browser.get("places?zone=east")
                        .data()
                        .at("/selected/messages/0/group")
                        .asString());
        assertTrue(browser.get("places?machine=nowhere").data().get("selected").isNull());
    }

    @Test
    void aDrainShowsTheLeadersAnswerAndOverridesItOnlyOnRequest() throws Exception {
        DrainReply rejected = TextFormat.parse("""
                replicas { group { cluster: 'C' broker_name: 'a' } master: true }
                replicas { group { cluster: 'C' broker_name: 'b' } master: true hindrance: 'NEEDS_AGENT: no agent' }
                replicas { group { cluster: 'C' broker_name: 'c' } master: true hindrance: 'NO_OTHER: alone' }
                controllers { id: 'n0' }
                stop { verdict: 'NO' obstacles { code: 'QUORUM_LOST' text: 'no majority' } }
                rejected: true""", DrainReply.class);
        cluster.service.next = CompletableFuture.completedFuture(new Reply.Done<>(rejected));
        JsonNode forecast = browser.get("drain-forecast?machine=10.0.0.1").data();
        assertEquals(
                json("{'code':'QUORUM_LOST','values':{},'causes':[],'text':'no majority'}"),
                forecast.at("/stop/obstacles/0"));
        assertEquals(1, forecast.get("moving").asInt());
        assertEquals(
                List.of("SWITCHOVER_NEEDS_AGENT", "NO_SUCCESSOR"),
                forecast.get("stay").findValuesAsString("code"));

        browser.signIn("", "correct-horse");
        cluster.service.next = CompletableFuture.completedFuture(new Reply.Done<>(rejected));
        assertEquals("409 MAY_NOT_STOP", browser.post("drain", MACHINE).outcome());
        cluster.service.next = CompletableFuture.completedFuture(
                new Reply.Done<>(rejected.toBuilder().setRejected(false).build()));
        assertEquals(
                json("{'replicas':'3','moving':'1','staying':'2'}"),
                browser.post("drain", "{'machine':'10.0.0.1','allowDowntime':true}")
                        .data()
                        .get("values"));
        assertEquals(
                List.of(Drain.Action.FORECAST, Drain.Action.BEGIN, Drain.Action.BEGIN_ALLOWING_DOWNTIME),
                cluster.service.calls.stream()
                        .map(call -> ((Drain) call).action())
                        .toList());
    }

    @ParameterizedTest
    @CsvSource({
        "UNREACHABLE, LEADER_SILENT, 503 LEADER_SILENT",
        "TOO_OLD, LEADER_TOO_OLD, 503 LEADER_TOO_OLD",
        "REJECTED, LEADER_BUSY, 503 LEADER_BUSY",
        "NO_RESPONSE, LEADER_SILENT, 504 OUTCOME_UNKNOWN"
    })
    void withoutTheLeadersResponseAReadGetsTheOwnViewAndAnActionIsNotRepeated(
            Failure failure, String why, String action) throws Exception {
        cluster.leader = Optional.of(ShownCluster.OTHER);
        cluster.failure = failure;
        cluster.show(healthy("a").setState("unknown"));

        assertEquals(
                action,
                browser.signIn("", "correct-horse").post("drain", MACHINE).outcome());
        assertEquals(1, cluster.forwarded.get());
        assertEquals(List.of(), cluster.service.calls);

        reply(new Reply.NotLeader<>(Optional.empty()));
        for (String route : List.of("state", "places", "group?cluster=C&group=a")) {
            JsonNode source = browser.get(route).json().get("source");
            assertFalse(source.get("fromLeader").asBoolean(), route);
            assertEquals(why, source.at("/why/code").asString(), route);
            assertEquals("n1", source.at("/why/values/leader").asString(), route);
        }
        assertTrue(browser.poll().at("/groups/0/replicas/0/alive").isNull());
        JsonNode page = browser.get("group?cluster=C&group=a").data();
        assertTrue(
                page.at("/group/replicas/0/alive").isNull()
                        && page.at("/group/acceptsWrites").isNull(),
                page::toString);
        assertEquals("LIVENESS_UNKNOWN", page.at("/actions/elect/obstacle/code").asString());
    }

    @Test
    void aFailedActionSaysWhetherItMayHaveHappened() throws Exception {
        browser.signIn("", "correct-horse");

        reply(new Reply.Refused<>(Refusal.REPLICA_NOT_ALIVE, "it costs $1 {each}"));
        assertEquals(
                json(
                        "{'code':'REJECTED','values':{'detail':'it costs $1 {each}','refusal':'REPLICA_NOT_ALIVE'},'text':'it costs $1 {each}'}"),
                browser.post("drain", MACHINE).json().get("error"));
        reply(new Reply.NotLeader<>(Optional.empty()));
        assertEquals("503 NO_LEADER", browser.post("drain", MACHINE).outcome());
        reply(new Reply.Indeterminate<>("unknown"));
        assertEquals("504 OUTCOME_UNKNOWN", browser.post("drain", MACHINE).outcome());
    }

    @Test
    void aMalformedRequestReachesNoController() throws Exception {
        browser.signIn("", "correct-horse");
        for (String body : List.of(
                "{'durationMs':1000}",
                "{'group':'a','durationMs':1000}",
                "{'cluster':null,'group':null,'durationMs':1000}",
                "{'all':true,'machine':'h','durationMs':1000}",
                "{'cluster':'C','group':'a','replica':1,'durationMs':1000}",
                "{'all':true}",
                "{'all':true,'durationMs':0}",
                "{'all':true,'durationMs':604800001}")) {
            assertEquals("400 BAD_REQUEST", browser.post("pause", body).outcome(), body);
        }
        assertEquals("400 BAD_REQUEST", browser.post("resume", "{}").outcome());
        assertEquals("400 BAD_REQUEST", browser.post("drain", "{'all':true}").outcome());
        for (String route : List.of("state", "group", "places")) {
            assertEquals("405 WRONG_METHOD", browser.post(route, "{}").outcome(), route);
        }
        assertEquals(
                "405 WRONG_METHOD", browser.send("PUT", "session", "{}", "").outcome());
        assertEquals(List.of(), cluster.service.calls);
    }

    private void reply(Reply<Object> reply) {
        cluster.service.next = CompletableFuture.completedFuture(reply);
    }
}
