package io.mqcontroller.server.console;

import static io.mqcontroller.shared.log.Quoted.quoted;

import io.mqcontroller.proto.controller.ConsoleRequest;
import io.mqcontroller.proto.controller.MemberRequest;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.raft.transport.PeerCalls.Failure;
import io.mqcontroller.server.access.AccessControl;
import io.mqcontroller.server.http.HttpCall;
import io.mqcontroller.server.http.HttpCall.Request;
import io.mqcontroller.server.http.HttpPage.Answer;
import io.mqcontroller.server.http.HttpSite;
import io.mqcontroller.server.members.LeaderCalls;
import io.mqcontroller.server.port.ControllerMembers;
import io.mqcontroller.wire.json.Fields;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the web console at {@code /}. It authenticates the browser, and has the leader answer each call of the API. If the leader does
 * not respond, a read gets this controller's own view, and an action fails.
 */
@NullMarked
public final class Console {
    private static final Logger LOG = LoggerFactory.getLogger(Console.class);
    private static final String API = "/api/v1/";
    private static final String SESSION = API + "session";

    /** A leader that hangs is noticed sooner, because its connection ends. */
    private static final long READ_TIMEOUT_MS = 8_000;

    /** Below the page's own 20 s, so that it learns why. */
    private static final long ACTION_TIMEOUT_MS = 18_000;

    private static final long CHECK_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final ConsoleApi api;
    private final ConsoleSources sources;
    private final SignIn signIn;
    private final Set<String> files;
    private final HttpSite site;

    // Owned by the console's thread.
    private List<Object> failedChecks = List.of();
    private long checkDueNanos = System.nanoTime();

    /** @param whyOwn why the response is not the leader's, in case it is not */
    private record Result(ApiResponse response, Map<String, Object> whyOwn) {}

    /**
     * @param password for actions without a name, if there is one
     * @param access knows the users who sign in with a name; without those and without a password, the console is read-only
     * @param nanos the monotonic clock of the sessions
     */
    public Console(ConsoleApi api, Optional<PasswordHash> password, AccessControl access, LongSupplier nanos) {
        this.api = api;
        sources = api.sources();
        // Several controllers on one machine must not take each other's cookies.
        String self = sources.members().group() + "/" + sources.members().self();
        signIn = new SignIn(
                password, access, "mqcontroller-" + Integer.toHexString(self.hashCode()), nanos, api.thread());
        Map<String, HttpCall> byPath = new TreeMap<>(ConsoleFiles.calls());
        files = Set.copyOf(byPath.keySet());
        byPath.put(SESSION, signIn::session);
        for (Route route : Route.values()) {
            byPath.put(API + route.path(), request -> route.isAction() ? act(route, request) : read(route, request));
        }
        site = new HttpSite(Map.of(), byPath);
    }

    /** The paths of the console, for the HTTP server. */
    public HttpSite site() {
        return site;
    }

    /** Whether a request needs no login, or belongs to a session. */
    public boolean admits(Request request) {
        return files.contains(request.path())
                || request.path().equals(SESSION)
                || signIn.userOf(request).isPresent();
    }

    /** A rejection by the access rules in the form of the API; empty if the request is not for the API. */
    public Optional<Answer> rejection(Request request, ConsoleMessage why, Map<String, String> values) {
        return request.path().startsWith(API)
                ? Optional.of(signIn.answer(request, why.response(values)))
                : Optional.empty();
    }

    private CompletionStage<Answer> read(Route route, Request request) {
        if (!request.method().equals("GET") && !request.method().equals("HEAD")) {
            return CompletableFuture.completedFuture(signIn.wrongMethod(request, "GET, HEAD"));
        }
        if (request.parameter("active").equals("1")) {
            signIn.noteActivity(request);
        }
        return serve(route, request, ConsoleRequest.newBuilder().putAllParameters(request.parameters()));
    }

    private CompletionStage<Answer> act(Route route, Request request) {
        Optional<Answer> rejection = signIn.rejectionOfAction(request);
        if (rejection.isPresent()) {
            return CompletableFuture.completedFuture(rejection.get());
        }
        Map<String, String> members = SignIn.members(request.body());
        ConsoleRequest.Builder call =
                ConsoleRequest.newBuilder().putAllParameters(members).setAuthor(signIn.author(request));
        return serve(route, request, call).thenApply(answer -> {
            LOG.atInfo()
                    .addKeyValue("what", route.path().replace('-', '_'))
                    .addKeyValue("remote", request.remote())
                    .addKeyValue("target", quoted(ActionTarget.of(members)))
                    .addKeyValue("status", answer.status())
                    .log("event=console_action");
            return answer;
        });
    }

    private CompletionStage<Answer> serve(Route route, Request request, ConsoleRequest.Builder call) {
        MemberRequest forwarded = MemberRequest.newBuilder()
                .setConsole(call.setRoute(route.path()))
                .build();
        return api.onThread(
                () -> sources.leader()
                        .call(forwarded, route.isAction() ? ACTION_TIMEOUT_MS : READ_TIMEOUT_MS)
                        .thenComposeAsync(outcome -> resultOf(route, forwarded.getConsole(), outcome), api.thread()),
                result -> answer(request, result),
                () -> signIn.answer(request, ConsoleMessage.BUSY.response()));
    }

    private CompletionStage<Result> resultOf(Route route, ConsoleRequest call, LeaderCalls.Outcome outcome) {
        Map<String, Object> noLeader = ConsoleMessage.NO_LEADER.fields();
        return switch (outcome) {
            case LeaderCalls.NotSent _ -> api.answer(route, call).thenApply(own -> new Result(own, noLeader));
            case LeaderCalls.Answered answered ->
                CompletableFuture.completedFuture(
                        new Result(ApiResponse.of(answered.response().getConsole()), noLeader));
            case LeaderCalls.Failed(NodeId leader, Failure failure) -> {
                ConsoleMessage why = switch (failure) {
                    case UNREACHABLE -> ConsoleMessage.LEADER_SILENT;
                    case TOO_OLD -> ConsoleMessage.LEADER_TOO_OLD;
                    case REJECTED -> ConsoleMessage.LEADER_BUSY;
                    // The leader may have carried it out, so an action is repeated neither here nor by the page.
                    case NO_RESPONSE ->
                        route.isAction() ? ConsoleMessage.OUTCOME_UNKNOWN : ConsoleMessage.LEADER_SILENT;
                };
                Map<String, NodeId> values = Map.of("leader", leader);
                CompletionStage<ApiResponse> instead = route.isAction()
                        ? CompletableFuture.completedFuture(why.response(values))
                        : api.answer(route, call);
                yield instead.thenApply(response -> new Result(response, why.fields(values)));
            }
        };
    }

    private Answer answer(Request request, Result result) {
        ControllerMembers members = sources.members();
        boolean fromLeader = result.response().leading();
        Map<String, @Nullable Object> source = Fields.object(
                "cluster", members.group(),
                "version", sources.version(),
                "controller", members.self().value(),
                "leader", members.leader().map(NodeId::value).orElse(null),
                "fromLeader", fromLeader,
                "why", fromLeader ? null : result.whyOwn(),
                "failedChecks", failedChecks());
        Map<String, @Nullable Object> envelope =
                Fields.object("source", source, "session", signIn.fields(signIn.userOf(request)));
        return result.response().toAnswer(envelope, request.takesGzip());
    }

    /** The checks run only while a page is open. */
    private List<Object> failedChecks() {
        if (System.nanoTime() - checkDueNanos >= 0) {
            failedChecks = sources.checks().stream()
                    .<Object>mapMulti((check, failed) -> check.run()
                            .ifPresent(
                                    message -> failed.accept(Fields.object("name", check.name(), "message", message))))
                    .toList();
            checkDueNanos = System.nanoTime() + CHECK_INTERVAL_NANOS;
        }
        return failedChecks;
    }
}
