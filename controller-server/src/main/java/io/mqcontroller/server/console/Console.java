package io.mqcontroller.server.console;

import io.mqcontroller.server.access.AccessControl;
import io.mqcontroller.server.http.HttpCall;
import io.mqcontroller.server.http.HttpPage.Answer;
import io.mqcontroller.server.http.HttpSite;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.function.LongSupplier;

/** The web console for operators, at {@code /}. Actions need a login; reading needs one where it is demanded. */
public final class Console implements AutoCloseable {
    private static final String SESSION = "/api/v1/session";
    private static final String EVENTS = "/api/v1/events";

    private final ScheduledThreadPoolExecutor thread;
    private final HttpSite site;
    private final Set<String> files;
    private final SignIn signIn;

    private Console(ConsoleSources sources, Optional<PasswordHash> password, AccessControl access, LongSupplier nanos) {
        thread = new ScheduledThreadPoolExecutor(1, Console::daemonThread);
        ConsoleFeed feed = new ConsoleFeed(sources, thread);
        ConsoleCalls calls = new ConsoleCalls(sources, feed, thread);
        Map<String, HttpCall> byPath = new TreeMap<>(ConsoleFiles.calls());
        files = Set.copyOf(byPath.keySet());
        byPath.put("/api/v1/state", calls::state);
        byPath.put("/api/v1/group", calls::group);
        byPath.put("/api/v1/history", calls::history);
        signIn = new SignIn(password, access, cookieOf(sources), nanos, thread);
        byPath.put(SESSION, signIn::session);
        if (signIn.isPossible()) {
            ActionCalls actions = new ActionCalls(sources, signIn, thread);
            byPath.put("/api/v1/switch-over", actions::switchOver);
            byPath.put("/api/v1/drain", actions::drain);
            byPath.put("/api/v1/undrain", actions::undrain);
            byPath.put("/api/v1/elect", actions::elect);
        }
        site = new HttpSite(
                Map.of(),
                byPath,
                Map.of(EVENTS, (request, outlet) -> calls.events(request, signIn.untilSessionEnds(request, outlet))));
        feed.start();
    }

    /**
     * Starts the console.
     *
     * @param password for actions without a name, if there is one
     * @param access knows those who sign in with a name; if there is neither, the console is read-only
     */
    public static Console start(ConsoleSources sources, Optional<PasswordHash> password, AccessControl access) {
        return start(sources, password, access, System::nanoTime);
    }

    /** @param nanos the monotonic clock */
    static Console start(
            ConsoleSources sources, Optional<PasswordHash> password, AccessControl access, LongSupplier nanos) {
        return new Console(sources, password, access, nanos);
    }

    /** Several controllers on one machine must not take each other's cookies. */
    private static String cookieOf(ConsoleSources sources) {
        String self = sources.cluster() + "/" + sources.raft().get().self();
        return "mqcontroller-" + Integer.toHexString(self.hashCode());
    }

    /** The paths of the console, for the HTTP server. */
    public HttpSite site() {
        return site;
    }

    /** Whether a request needs no login, or comes from somebody who has signed in. */
    public boolean admits(HttpCall.Request request) {
        if (request.path().equals(EVENTS)) {
            // An open stream is checked again and again, which must not keep an idle session alive.
            return signIn.hasSession(request);
        }
        return files.contains(request.path())
                || request.path().equals(SESSION)
                || signIn.whoIs(request).isPresent();
    }

    /** The rejection of an untrusted host, in the parts that the page needs to explain it in its own language. */
    public static Answer untrustedHost(String message, String host, String command) {
        return ConsoleCalls.json(403, json -> {
            json.writeStartObject();
            json.writeStringProperty("message", message);
            json.writeStringProperty("untrustedHost", host);
            json.writeStringProperty("command", command);
            json.writeEndObject();
        });
    }

    /** Ends the console's thread. Requests after this get no answer, so the server is closed first. */
    @Override
    public void close() {
        thread.shutdownNow();
    }

    private static Thread daemonThread(Runnable work) {
        Thread thread = new Thread(work, "console");
        thread.setDaemon(true);
        return thread;
    }
}
