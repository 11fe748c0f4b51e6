package io.mqcontroller.server.console;

import io.mqcontroller.controller.config.UserRole;
import io.mqcontroller.server.access.AccessControl;
import io.mqcontroller.server.access.Caller;
import io.mqcontroller.server.access.Right;
import io.mqcontroller.server.http.HttpCall.Request;
import io.mqcontroller.server.http.HttpPage.Answer;
import io.mqcontroller.server.http.HttpStream.Outlet;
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
final class SignIn {
    private static final Logger LOG = LoggerFactory.getLogger(SignIn.class);
    private static final JsonFactory JSON = new JsonFactory();

    private static final String BY_PASSWORD = "console";
    private static final int MAX_THROTTLED = 64;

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
        switch (request.method()) {
            case "GET":
                return CompletableFuture.completedFuture(state(sessions.peek(token(request))));
            case "POST":
                Optional<Answer> refusal = refusal(request);
                return refusal.isPresent() ? CompletableFuture.completedFuture(refusal.get()) : begin(request);
            case "DELETE":
                sessions.end(token(request));
                return CompletableFuture.completedFuture(withCookie(request, state(Optional.empty()), "", 0));
            default:
                return CompletableFuture.completedFuture(
                        ConsoleCalls.said(405, "only GET, POST and DELETE are allowed"));
        }
    }

    /** The answer to an action that is not allowed; empty if it is. */
    Optional<Answer> refusalOfAction(Request request) {
        if (!request.method().equals("POST")) {
            return Optional.of(ConsoleCalls.said(405, "only POST is allowed"));
        }
        Optional<Answer> refusal = refusal(request);
        Optional<Caller> who = whoIs(request);
        if (refusal.isEmpty() && who.isEmpty()) {
            return Optional.of(ConsoleCalls.said(401, "sign in first"));
        }
        return refusal.isEmpty() && !Right.OPERATE.isHeldBy(who.get().role())
                ? Optional.of(ConsoleCalls.said(403, who.get().name() + " has read-only permission"))
                : refusal;
    }

    /** Reads the members of a JSON object that are texts or numbers; others are left out. */
    static Map<String, String> members(String body) {
        Map<String, String> members = new TreeMap<>();
        try (JsonParser json = JSON.createParser(ObjectReadContext.empty(), body)) {
            if (json.nextToken() != JsonToken.START_OBJECT) {
                return members;
            }
            while (json.nextToken() == JsonToken.PROPERTY_NAME) {
                String name = json.currentName();
                if (json.nextToken().isScalarValue()) {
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
                            : wrongPassword());
        }
        if (!throttled.tryAcquire()) {
            return CompletableFuture.completedFuture(retryAfter(1));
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
            return wrongPassword();
        }
        attempts.right(host);
        return signedIn(request, request.caller().as(UserRole.OPERATOR, BY_PASSWORD, Caller.Proof.SECRET), () -> true);
    }

    private Answer signedIn(Request request, Caller who, BooleanSupplier userCounts) {
        LOG.atInfo()
                .addKeyValue("remote", request.remote())
                .addKeyValue("result", "done")
                .log("event=console_sign_in");
        // The new cookie replaces the old one, so no sign-out could end the old session and the streams of other tabs.
        sessions.end(token(request));
        return withCookie(
                request, state(Optional.of(who)), sessions.begin(who, userCounts), SignInSessions.LONGEST_SECONDS);
    }

    private Optional<Answer> tooEarly(Request request) {
        long waitSeconds = attempts.waitSeconds(request.caller().host());
        return waitSeconds > 0 ? Optional.of(retryAfter(waitSeconds)) : Optional.empty();
    }

    private static Answer retryAfter(long seconds) {
        Answer wait = ConsoleCalls.said(429, "a recent sign-in failed; try again in " + seconds + " s");
        return new Answer(429, wait.contentType(), wait.body(), Map.of("Retry-After", Long.toString(seconds)));
    }

    private static Answer wrongPassword() {
        return ConsoleCalls.said(403, "wrong user name or password");
    }

    /** Who acts, for the history: with the password alone the address says more. */
    String actor(Request request) {
        return whoIs(request)
                .filter(who -> !who.name().equals(BY_PASSWORD))
                .map(Caller::toString)
                .orElse(request.remote());
    }

    /** Whether anybody can sign in at all. */
    boolean isPossible() {
        return password.isPresent() || access.hasPeople();
    }

    private Optional<Answer> refusal(Request request) {
        if (!isPossible()) {
            return Optional.of(ConsoleCalls.said(
                    403, "this console is read-only: neither consolePasswordFile nor initAuthenticationUser is set"));
        }
        if (!request.header("Content-Type").equals("application/json")) {
            return Optional.of(ConsoleCalls.said(415, "the content type must be application/json"));
        }
        String origin = request.header("Origin");
        if (!origin.equals("http://" + request.header("Host")) && !origin.equals("https://" + request.header("Host"))) {
            return Optional.of(ConsoleCalls.said(403, "actions are accepted only from this controller's own console"));
        }
        return Optional.empty();
    }

    /** Who asks, by his session. */
    Optional<Caller> whoIs(Request request) {
        String token = token(request);
        return token.isEmpty() ? Optional.empty() : sessions.use(token);
    }

    /** Whether the request's session lasts. The check does not count as activity. */
    boolean hasSession(Request request) {
        return sessions.peek(token(request)).isPresent();
    }

    /** The outlet of an event stream, which ends with the request's session, also where reading needs none: the page learns of it so. */
    Outlet untilSessionEnds(Request request, Outlet outlet) {
        if (!hasSession(request)) {
            return outlet;
        }
        return new Outlet() {
            @Override
            public boolean send(byte[] bytes) {
                if (hasSession(request)) {
                    return outlet.send(bytes);
                }
                outlet.close();
                return false;
            }

            @Override
            public void close() {
                outlet.close();
            }
        };
    }

    private String token(Request request) {
        for (String pair : request.header("Cookie").split(";\\s*")) {
            if (pair.startsWith(cookie + "=")) {
                return pair.substring(cookie.length() + 1);
            }
        }
        return "";
    }

    private Answer state(Optional<Caller> who) {
        return ConsoleCalls.json(200, json -> {
            json.writeStartObject();
            json.writeBooleanProperty("possible", isPossible());
            json.writeBooleanProperty("signedIn", who.isPresent());
            json.writeBooleanProperty("names", access.hasPeople());
            json.writeBooleanProperty(
                    "operator",
                    who.filter(user -> Right.OPERATE.isHeldBy(user.role())).isPresent());
            json.writeEndObject();
        });
    }

    private Answer withCookie(Request request, Answer answer, String token, long seconds) {
        // Behind a proxy with TLS the cookie must never be sent without TLS.
        boolean encrypted =
                request.caller().encrypted() || request.header("Origin").startsWith("https://");
        String secure = encrypted ? "; Secure" : "";
        String value = cookie + "=" + token + "; Path=/; HttpOnly; SameSite=Strict; Max-Age=" + seconds + secure;
        return new Answer(answer.status(), answer.contentType(), answer.body(), Map.of("Set-Cookie", value));
    }
}
