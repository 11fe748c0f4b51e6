package io.mqcontroller.server.console;

import io.mqcontroller.controller.config.UserRole;
import io.mqcontroller.server.access.AccessControl;
import io.mqcontroller.server.access.Caller;
import io.mqcontroller.server.access.Right;
import io.mqcontroller.server.http.HttpCall.Request;
import io.mqcontroller.server.http.HttpPage.Answer;
import io.mqcontroller.wire.json.Fields;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/**
 * Signs operators in and out of the console, and checks that an action comes from one. It must carry the session's cookie,
 * which browsers don't send for other sites' pages ({@code HttpOnly}, {@code SameSite=Strict}), be JSON, which other sites'
 * forms can't send, and have the origin of this page.
 */
@NullMarked
final class SignIn {
    private static final Logger LOG = LoggerFactory.getLogger(SignIn.class);
    private static final JsonFactory JSON = new JsonFactory();

    private static final String BY_PASSWORD = "console";
    private static final int MAX_THROTTLED = 64;
    private static final ApiResponse DONE = ApiResponse.of(200, false, Map.of());

    private final Optional<PasswordHash> password;
    private final AccessControl access;
    private final SignInSessions sessions;
    private final String cookie;
    private final Executor thread;

    /** For the password without a name. Users with a name are throttled as on every other protocol. */
    private final SignInThrottle attempts;

    private final Semaphore throttled = new Semaphore(MAX_THROTTLED);

    /**
     * @param password that signs in without a name, if there is one
     * @param access knows those who sign in with a name
     * @param cookie its name; another one for each controller, since browsers send cookies to all ports of a host
     * @param thread where passwords are compared, one at a time
     */
    SignIn(Optional<PasswordHash> password, AccessControl access, String cookie, LongSupplier nanos, Executor thread) {
        this.password = password;
        this.access = access;
        this.cookie = cookie;
        this.thread = thread;
        sessions = new SignInSessions(nanos);
        attempts = new SignInThrottle(nanos);
    }

    /** {@code GET} tells whether signing in is possible, and done. {@code POST} signs in, {@code DELETE} signs out. */
    CompletionStage<Answer> session(Request request) {
        return switch (request.method()) {
            case "GET" -> CompletableFuture.completedFuture(answer(request, DONE));
            case "POST" -> {
                Optional<ConsoleMessage> rejection = rejection(request);
                yield rejection.isPresent()
                        ? CompletableFuture.completedFuture(
                                answer(request, rejection.get().response()))
                        : begin(request);
            }
            case "DELETE" -> {
                sessions.end(token(request));
                yield CompletableFuture.completedFuture(withCookie(request, answer(request, DONE), "", 0));
            }
            default -> CompletableFuture.completedFuture(wrongMethod(request, "GET, POST, DELETE"));
        };
    }

    /** The answer to an action that is not allowed. It is empty for an allowed one, which counts as activity. */
    Optional<Answer> rejectionOfAction(Request request) {
        if (!request.method().equals("POST")) {
            return Optional.of(wrongMethod(request, "POST"));
        }
        return rejection(request)
                .map(ConsoleMessage::response)
                .or(() -> lackOfPermission(request))
                .map(response -> answer(request, response));
    }

    private Optional<ApiResponse> lackOfPermission(Request request) {
        Optional<Caller> user = sessions.use(token(request));
        if (user.isEmpty()) {
            return Optional.of(ConsoleMessage.SIGN_IN_REQUIRED.response(
                    Map.of("host", request.caller().host())));
        }
        return Right.OPERATE.isHeldBy(user.get().role())
                ? Optional.empty()
                : Optional.of(ConsoleMessage.READ_ONLY_USER.response(
                        Map.of("user", user.get().name())));
    }

    /** Reads the members of a JSON object that are texts, numbers or booleans; others are left out. */
    static Map<String, String> members(String body) {
        Map<String, String> members = new TreeMap<>();
        try (JsonParser json = JSON.createParser(ObjectReadContext.empty(), body)) {
            if (json.nextToken() != JsonToken.START_OBJECT) {
                return members;
            }
            while (json.nextToken() == JsonToken.PROPERTY_NAME) {
                String name = json.currentName();
                JsonToken value = json.nextToken();
                if (value.isScalarValue() && value != JsonToken.VALUE_NULL) {
                    members.put(name, json.getString());
                } else {
                    json.skipChildren();
                }
            }
        } catch (JacksonException notJson) {
            return Map.of();
        }
        return members;
    }

    private CompletionStage<Answer> begin(Request request) {
        Map<String, String> given = members(request.body());
        String name = given.getOrDefault("name", "");
        String secret = given.getOrDefault("password", "");
        if (!name.isEmpty()) {
            return beginAsUser(request, name, secret);
        }
        // Also before the queue of the thread, so that a flood does not fill that.
        return tooEarly(request)
                .map(CompletableFuture::completedFuture)
                .orElseGet(() -> CompletableFuture.supplyAsync(
                        () -> tooEarly(request).orElseGet(() -> beginByPassword(request, secret)), thread));
    }

    private CompletionStage<Answer> beginAsUser(Request request, String name, String secret) {
        long throttleMs = access.throttleMs(request.caller(), name);
        if (throttleMs == 0) {
            Caller user = access.signedIn(request.caller(), name, secret);
            return CompletableFuture.completedFuture(
                    Right.READ.isHeldBy(user.role())
                            ? signedIn(request, user, access.sessionOf(user))
                            : wrongPassword(request));
        }
        if (!throttled.tryAcquire()) {
            return CompletableFuture.completedFuture(retryAfter(request, 1));
        }
        return CompletableFuture.runAsync(
                        throttled::release,
                        CompletableFuture.delayedExecutor(throttleMs, TimeUnit.MILLISECONDS, thread))
                .thenCompose(waited -> beginAsUser(request, name, secret));
    }

    private Answer beginByPassword(Request request, String secret) {
        String host = request.caller().host();
        if (password.filter(hash -> hash.matches(secret)).isEmpty()) {
            attempts.wrong(host);
            LOG.atWarn()
                    .addKeyValue("remote", request.remote())
                    .addKeyValue("result", "refused")
                    .log("event=console_sign_in");
            return wrongPassword(request);
        }
        attempts.right(host);
        return signedIn(request, request.caller().as(UserRole.OPERATOR, BY_PASSWORD, Caller.Proof.SECRET), () -> true);
    }

    private Answer signedIn(Request request, Caller who, BooleanSupplier userCounts) {
        LOG.atInfo()
                .addKeyValue("remote", request.remote())
                .addKeyValue("result", "done")
                .log("event=console_sign_in");
        // The new cookie replaces the old one, so no sign-out could end the old session.
        sessions.end(token(request));
        Answer answer = DONE.toAnswer(Map.of("session", fields(Optional.of(who))), false);
        return withCookie(request, answer, sessions.begin(who, userCounts), SignInSessions.LONGEST_SECONDS);
    }

    private Optional<Answer> tooEarly(Request request) {
        long waitSeconds = attempts.waitSeconds(request.caller().host());
        return waitSeconds > 0 ? Optional.of(retryAfter(request, waitSeconds)) : Optional.empty();
    }

    private Answer retryAfter(Request request, long seconds) {
        return answer(request, ConsoleMessage.TOO_EARLY.response(Map.of("seconds", seconds)))
                .with("Retry-After", Long.toString(seconds));
    }

    private Answer wrongPassword(Request request) {
        return answer(request, ConsoleMessage.WRONG_PASSWORD.response());
    }

    Answer wrongMethod(Request request, String allowed) {
        return answer(request, ConsoleMessage.WRONG_METHOD.response(Map.of("allowed", allowed)))
                .with("Allow", allowed);
    }

    /** A small response with the request's session, and without any data of the cluster. */
    Answer answer(Request request, ApiResponse response) {
        return response.toAnswer(Map.of("session", fields(userOf(request))), false);
    }

    /** The author of an action, for the history. With the password alone it is the browser's address. */
    String author(Request request) {
        return userOf(request)
                .filter(SignIn::hasName)
                .map(user -> request.caller().as(user.role().orElseThrow(), user.name(), user.proof()))
                .orElse(Caller.unknown(false, request.remote()))
                .toString();
    }

    private static boolean hasName(Caller user) {
        return !user.name().equals(BY_PASSWORD);
    }

    private boolean isPossible() {
        return password.isPresent() || access.hasPeople();
    }

    private Optional<ConsoleMessage> rejection(Request request) {
        if (!isPossible()) {
            return Optional.of(ConsoleMessage.READ_ONLY_CONSOLE);
        }
        if (!request.header("Content-Type").equals("application/json")) {
            return Optional.of(ConsoleMessage.NOT_JSON);
        }
        String origin = request.header("Origin");
        if (!origin.equals("http://" + request.header("Host")) && !origin.equals("https://" + request.header("Host"))) {
            return Optional.of(ConsoleMessage.CROSS_SITE);
        }
        return Optional.empty();
    }

    /** The user of the request's session. This is no activity, or the polls of a forgotten page would keep its session alive. */
    Optional<Caller> userOf(Request request) {
        String token = token(request);
        return token.isEmpty() ? Optional.empty() : sessions.peek(token);
    }

    void noteActivity(Request request) {
        sessions.use(token(request));
    }

    private String token(Request request) {
        for (String pair : request.header("Cookie").split(";\\s*")) {
            if (pair.startsWith(cookie + "=")) {
                return pair.substring(cookie.length() + 1);
            }
        }
        return "";
    }

    /** The JSON of a session. */
    Map<String, @Nullable Object> fields(Optional<Caller> user) {
        Optional<UserRole> role = user.flatMap(Caller::role);
        return Fields.object(
                "possible", isPossible(),
                "names", access.hasPeople(),
                "signedIn", user.isPresent(),
                "user", user.filter(SignIn::hasName).map(Caller::name).orElse(null),
                "role", role.map(held -> held.name().toLowerCase(Locale.ROOT)).orElse(null),
                "operator", Right.OPERATE.isHeldBy(role));
    }

    private Answer withCookie(Request request, Answer answer, String token, long seconds) {
        // Behind a proxy with TLS the cookie must never be sent without TLS.
        boolean encrypted =
                request.caller().encrypted() || request.header("Origin").startsWith("https://");
        String secure = encrypted ? "; Secure" : "";
        String value = cookie + "=" + token + "; Path=/; HttpOnly; SameSite=Strict; Max-Age=" + seconds + secure;
        return answer.with("Set-Cookie", value);
    }
}
