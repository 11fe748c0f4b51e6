package io.mqcontroller.server.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.controller.api.Reply;
import io.mqcontroller.controller.state.Refusal;
import io.mqcontroller.jsonviews.Fixture;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.raft.transport.EventLoops;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Checks what the console serves on a follower, on the leader, and without a leader. */
@NullMarked
class ConsoleRolesTest {
    private static final Optional<NodeId> SELF = Optional.of(new NodeId("n0"));
    private static final Optional<NodeId> OTHER = Optional.of(new NodeId("n1"));
    private static final String MACHINE = "{\"machine\":\"h1\"}";

    @AutoClose
    private final EventLoops loops = EventLoops.start("console-roles", 1);

    @AutoClose
    private final HttpClient client = HttpClient.newHttpClient();

    private String cookie = "";

    @Test
    void aFollowerShowsTheLeadersViewAndItsOwnFailedChecks() throws Exception {
        try (FixtureConsole console = ledBy(OTHER);
                EventStream stream = new EventStream(console.port(), "unknown", "")) {
            // The checks run only while a page is open.
            String nodes = stream.next("nodes").data();
            while (nodes.contains("\"failedChecks\":[]")) {
                nodes = stream.next("nodes").data();
            }

            assertContains(
                    nodes,
                    "\"leader\":\"n1\"",
                    "\"leading\":false",
                    "\"leaderUrl\":\"http://c1:9879/\"",
                    "\"knowsBrokers\":true",
                    "\"answers\":false",
                    "\"message\":\"failure-message\"",
                    "\"message\":\"warning-message\"");
        }
    }

    @Test
    void theLeaderShowsHowFarItsFollowersLag() throws Exception {
        try (FixtureConsole console = ledBy(SELF)) {
            assertContains(
                    get(console, "/api/v1/state").body(),
                    "\"leading\":true",
                    "\"lag\":6",
                    "\"lag\":45",
                    "\"receivingSnapshot\":true");
        }
    }

    @Test
    void theLackOfALeaderIsTheWorstProblem() throws Exception {
        try (FixtureConsole console = ledBy(Optional.empty())) {
            assertContains(get(console, "/api/v1/state").body(), "\"code\":\"NO_LEADER\"", "\"knowsBrokers\":false");

            reply(console, new Reply.NotLeader<>(Optional.empty()));
            assertEquals(409, get(console, "/api/v1/group?cluster=C&name=full").statusCode());
        }
    }

    @Test
    void aFollowerAsksTheLeaderForOneGroup() throws Exception {
        try (FixtureConsole console = ledBy(OTHER)) {
            reply(console, new Reply.NotLeader<>(Optional.empty()));

            assertContains(get(console, "/api/v1/group?cluster=C&name=full").body(), "\"trouble\":\"trouble-text\"");
            assertEquals(
                    404, get(console, "/api/v1/group?cluster=C&name=unknown").statusCode());
        }
    }

    @Test
    void aFollowerStreamsTheLeadersChanges() throws Exception {
        try (FixtureConsole console = ledBy(OTHER)) {
            get(console, "/api/v1/state");
            try (EventStream stream = new EventStream(console.port(), "unknown", "")) {
                Map<String, String> events = new HashMap<>();
                await(stream, events, "reset", "nodes");
                console.advance();
                await(stream, events, "groups", "problems", "history");
                events.remove("sample");
                await(stream, events, "sample");

                assertContains(events.getOrDefault("nodes", ""), "\"leader\":\"n1\"");
                assertContains(
                        events.getOrDefault("groups", ""),
                        "\"effect\":\"LOST_MESSAGES\"",
                        "\"reason\":\"migration\"",
                        "\"zone\":\"east\"",
                        "\"minInSyncReplicas\":2",
                        "\"drained\":true",
                        "\"noFailover\":true",
                        "\"noSwitchover\":true",
                        "\"lagUnknown\":true",
                        "\"name\":\"gone\"");
                assertContains(
                        events.getOrDefault("problems", ""),
                        "\"text\":\"summary-text\"",
                        "\"reason\":\"maintenance\"",
                        "\"runbook\":\"/runbooks/MessagesLost\"");
                assertContains(
                        events.getOrDefault("history", ""),
                        "\"detectionMs\":1016",
                        "\"unclean\":true",
                        "\"inputs\":[\"first-input\",\"second-input\"]");
                assertContains(events.getOrDefault("sample", ""), ",3,6,4321]");
            }
        }
    }

    @Test
    void aFailedActionSaysWhetherItMayHaveHappened() throws Exception {
        try (FixtureConsole console = ledBy(OTHER)) {
            send(console, "POST", "/api/v1/session", "{\"password\":\"correct-horse\"}");

            reply(console, new Reply.Refused<>(Refusal.REPLICA_NOT_ALIVE, "refusal-message"));
            assertEquals(409, send(console, "POST", "/api/v1/drain", MACHINE).statusCode());
            reply(console, new Reply.NotLeader<>(Optional.empty()));
            assertEquals(409, send(console, "POST", "/api/v1/drain", MACHINE).statusCode());
            reply(console, new Reply.Indeterminate<>("unknown"));
            assertEquals(503, send(console, "POST", "/api/v1/drain", MACHINE).statusCode());
        }
    }

    @Test
    void aWrongMethodIsRejected() throws Exception {
        try (FixtureConsole console = ledBy(OTHER)) {
            for (String path : List.of("/api/v1/state", "/api/v1/group", "/api/v1/history")) {
                assertEquals(405, send(console, "POST", path, "{}").statusCode(), path);
            }
            assertEquals(405, send(console, "PUT", "/api/v1/session", "{}").statusCode());
        }
    }

    @Test
    void verboseReadinessListsWarningsApartFromFailures() throws Exception {
        try (FixtureConsole console = ledBy(OTHER)) {
            HttpResponse<String> response = get(console, "/readyz?verbose");

            assertEquals(503, response.statusCode());
            assertContains(
                    response.body(),
                    "\"failed\":[{\"check\":\"failing\",\"message\":\"failure-message\"}]",
                    "\"warnings\":[{\"check\":\"warning\",\"message\":\"warning-message\"}]",
                    "\"passed\":[\"passing\"]");
        }
    }

    /** The file has the hash of "correct-horse", with one iteration to save time. */
    private FixtureConsole ledBy(Optional<NodeId> leader) throws IOException {
        PasswordHash password = PasswordHash.read(Fixture.INPUTS.resolve("console-password"));
        return new FixtureConsole(Fixture.INPUTS, loops, leader, Optional.of(password));
    }

    private static void reply(FixtureConsole console, Reply<Object> reply) {
        console.service().next = CompletableFuture.completedFuture(reply);
    }

    /** Keeps the data of the first event of each name. */
    private static void await(EventStream stream, Map<String, String> events, String... names) throws IOException {
        while (!events.keySet().containsAll(Set.of(names))) {
            EventStream.Event event = stream.next();
            events.putIfAbsent(event.name(), event.data());
        }
    }

    private static void assertContains(String json, String... parts) {
        for (String part : parts) {
            assertTrue(json.contains(part), part + " in " + json);
        }
    }

    private HttpResponse<String> get(FixtureConsole console, String path) throws IOException, InterruptedException {
        return send(console, "GET", path, "");
    }

    private HttpResponse<String> send(FixtureConsole console, String method, String path, String body)
            throws IOException, InterruptedException {
        String origin = "http://127.0.0.1:" + console.port();
        HttpRequest request = HttpRequest.newBuilder(URI.create(origin + path))
                .version(HttpClient.Version.HTTP_1_1)
                .headers("Origin", origin, "Content-Type", "application/json", "Cookie", cookie)
                .method(method, BodyPublishers.ofString(body))
                .build();
        HttpResponse<String> response = client.send(request, BodyHandlers.ofString());
        response.headers().firstValue("Set-Cookie").ifPresent(value -> cookie = value.split(";", -1)[0]);
        return response;
    }
}
