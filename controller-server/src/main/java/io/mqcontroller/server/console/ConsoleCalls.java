package io.mqcontroller.server.console;

import io.mqcontroller.controller.api.ControllerService.GroupQuery;
import io.mqcontroller.controller.api.Reply;
import io.mqcontroller.controller.decide.GroupAssessment;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.proto.controller.GroupsReply;
import io.mqcontroller.proto.controller.GroupsRequest;
import io.mqcontroller.server.http.HttpCall.Request;
import io.mqcontroller.server.http.HttpPage.Answer;
import io.mqcontroller.server.http.HttpStream.Outlet;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.zip.GZIPInputStream;

/** Answers the read-only requests of the console page: its state, the stream of changes, the details of a group. */
final class ConsoleCalls {
    private static final String JSON = "application/json; charset=utf-8";

    private final ConsoleSources sources;
    private final ConsoleFeed feed;
    private final Executor thread;

    /** @param thread where answers are written */
    ConsoleCalls(ConsoleSources sources, ConsoleFeed feed, Executor thread) {
        this.sources = sources;
        this.feed = feed;
        this.thread = thread;
    }

    /** Answers with all groups, controllers and newest events, and the cursor from which {@link #events} goes on. */
    CompletionStage<Answer> state(Request request) {
        if (!request.method().equals("GET") && !request.method().equals("HEAD")) {
            return CompletableFuture.completedFuture(onlyReads());
        }
        return feed.state().handle((state, failure) -> {
            if (failure != null) {
                return said(503, "the controller is too busy to report its state; try again");
            }
            return request.takesGzip()
                    ? new Answer(200, JSON, state.gzipped(), Map.of("Content-Encoding", "gzip"))
                    : new Answer(200, JSON, plain(state.gzipped()));
        });
    }

    /** Streams the changes since {@code Last-Event-ID}, which a browser sends when it reconnects, or else since {@code after}. */
    Optional<Answer> events(Request request, Outlet outlet) {
        if (feed.isFull()) {
            return Optional.of(said(503, "too many consoles are connected; close one and try again"));
        }
        String last = request.header("Last-Event-ID");
        feed.watch(last.isEmpty() ? request.parameter("after") : last, outlet);
        return Optional.empty();
    }

    /** Answers with all that the leader knows of one group. */
    CompletionStage<Answer> group(Request request) {
        if (!request.method().equals("GET")) {
            return CompletableFuture.completedFuture(onlyReads());
        }
        GroupQuery query = new GroupQuery(
                request.parameter("cluster"),
                request.parameter("name"),
                Optional.empty(),
                1,
                GroupAssessment.Options.DEFAULT,
                "");
        if (query.cluster().isEmpty() || query.brokerName().isEmpty()) {
            return CompletableFuture.completedFuture(said(400, "cluster and name are required"));
        }
        return sources.service()
                .groups(query)
                .thenCompose(reply -> reply instanceof Reply.NotLeader<GroupsReply>
                        ? sources.others().groups(requestOf(query)).thenApplyAsync(ConsoleCalls::answerOfLeader, thread)
                        : CompletableFuture.supplyAsync(() -> answer(reply), thread));
    }

    private static GroupsRequest requestOf(GroupQuery query) {
        return GroupsRequest.newBuilder()
                .setCluster(query.cluster())
                .setBrokerName(query.brokerName())
                .setLimit(query.limit())
                .build();
    }

    private static Answer answerOfLeader(Optional<GroupsReply> told) {
        return told.map(ConsoleCalls::answer)
                .orElseGet(() -> said(
                        409, "the details are unavailable because the leader is not responding to this controller"));
    }

    /** Answers with the events of one group, and how far its replicas were behind. */
    CompletionStage<Answer> history(Request request) {
        if (!request.method().equals("GET")) {
            return CompletableFuture.completedFuture(onlyReads());
        }
        GroupKey key = new GroupKey(request.parameter("cluster"), request.parameter("name"));
        return feed.history(key).thenApply(json -> new Answer(200, JSON, json));
    }

    private static Answer answer(Reply<GroupsReply> reply) {
        return reply instanceof Reply.Done<GroupsReply> done
                ? answer(done.value())
                : said(503, "the controller cannot respond now; try again");
    }

    private static Answer answer(GroupsReply told) {
        return told.getGroupsCount() == 0
                ? said(404, "there is no such group")
                : new Answer(200, JSON, DetailsJson.of(told.getGroups(0)));
    }

    /** An answer with a message for the user, mostly the reason why something was not done. */
    static Answer said(int status, String message) {
        return json(status, json -> {
            json.writeStartObject();
            json.writeStringProperty("message", message);
            json.writeEndObject();
        });
    }

    static Answer json(int status, ConsoleJson.Content content) {
        return new Answer(status, JSON, ConsoleJson.bytes(content));
    }

    static Answer onlyReads() {
        Answer refusal = said(405, "only GET and HEAD are allowed");
        return new Answer(405, refusal.contentType(), refusal.body(), Map.of("Allow", "GET, HEAD"));
    }

    private static byte[] plain(byte[] gzipped) {
        try (GZIPInputStream in = new GZIPInputStream(new ByteArrayInputStream(gzipped))) {
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException("reading from memory", e);
        }
    }
}
