package io.mqcontroller.server.console;

import io.mqcontroller.controller.api.Reply;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.Refusal;
import io.mqcontroller.jsonviews.Fixture;
import io.mqcontroller.jsonviews.HttpViews;
import io.mqcontroller.jsonviews.JsonFacts;
import io.mqcontroller.jsonviews.ViewCase;
import io.mqcontroller.raft.compatibility.GoldenFiles;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.raft.transport.EventLoops;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Compares the JSON and the status codes of the console's API with the golden files, for fixed replies of a leader. */
@NullMarked
class ConsoleJsonGoldenTest {
    /** The hash of "correct-horse", with one iteration to save time. */
    private static final String PASSWORD = "console-password";

    @Test
    void everyRecordedFieldKeepsItsValue() throws Exception {
        GoldenFiles.assertCompatible("json-console", Fixture.CURRENT, this::factsFrom);
    }

    private Collection<String> factsFrom(Path inputs) throws Exception {
        JsonFacts facts = new JsonFacts();
        HttpViews http = new HttpViews(facts);
        try (EventLoops loops = EventLoops.start("console-json", 1);
                FixtureConsole follower = new FixtureConsole(
                        inputs,
                        loops,
                        Optional.of(new NodeId("n1")),
                        Optional.of(PasswordHash.read(inputs.resolve(PASSWORD))));
                FixtureConsole leader =
                        new FixtureConsole(inputs, loops, Optional.of(new NodeId("n0")), Optional.empty());
                FixtureConsole leaderless = new FixtureConsole(inputs, loops, Optional.empty(), Optional.empty())) {
            Map<String, String> events = eventsWhileAdvancing(http, follower);
            for (ViewCase source : ViewCase.read(inputs.resolve("console-cases.txt"))) {
                if (source.words().get(0).equals("EVENT")) {
                    facts.addDocument(
                            source,
                            source.label(),
                            Objects.requireNonNull(events.get(source.words().get(1))));
                } else if (source.variants().contains("leader")) {
                    request(http, source, leader);
                } else {
                    request(http, source, source.variants().contains("leaderless") ? leaderless : follower);
                }
            }
        }
        return facts.all();
    }

    private void request(HttpViews http, ViewCase source, FixtureConsole console)
            throws IOException, InterruptedException {
        console.service().next =
                replyTo(source).map(CompletableFuture::completedFuture).orElse(null);
        http.run(source, console.port());
    }

    /** The controller's own reply; empty for success. */
    private static Optional<Reply<Object>> replyTo(ViewCase source) {
        if (source.variants().contains("not-leader") || source.words().get(1).startsWith("/api/v1/group")) {
            return Optional.of(new Reply.NotLeader<>(Optional.empty()));
        } else if (source.variants().contains("refusing")) {
            return Optional.of(new Reply.Refused<>(Refusal.REPLICA_NOT_ALIVE, "refusal-message"));
        }
        return source.variants().contains("indeterminate")
                ? Optional.of(new Reply.Indeterminate<>("unknown"))
                : Optional.empty();
    }

    /** Returns the data of one event of each name. Each step waits for the previous one, so that timing changes no event. */
    private Map<String, String> eventsWhileAdvancing(HttpViews http, FixtureConsole console)
            throws IOException, InterruptedException {
        Map<String, String> events = new HashMap<>();
        http.get(console.port(), "/api/v1/state");
        try (EventStream stream = new EventStream(console.port(), "unknown", "")) {
            await(stream, events, "reset", "nodes");
            console.advance();
            await(stream, events, "groups", "problems", "history");
            console.history().writesResumed(new GroupKey("C", "full"), 11, 2_931);
            events.remove("sample");
            await(stream, events, "amended", "sample");
        }
        return events;
    }

    private static void await(EventStream stream, Map<String, String> events, String... names) throws IOException {
        while (!events.keySet().containsAll(List.of(names))) {
            EventStream.Event event = stream.next();
            events.putIfAbsent(event.name(), event.data());
        }
    }
}
