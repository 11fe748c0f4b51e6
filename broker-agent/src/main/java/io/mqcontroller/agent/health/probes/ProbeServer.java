package io.mqcontroller.agent.health.probes;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.mqcontroller.agent.jobs.JobKind;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Serves each {@link Probe} over HTTP: status 200 or 503, and a line of text. */
public final class ProbeServer implements AutoCloseable {
    private static final int MAX_REQUESTS = 32;

    private final HttpServer server;
    private final Supplier<Optional<BrokerCondition>> condition;
    private final Semaphore requests = new Semaphore(MAX_REQUESTS);

    /** @param condition empty while the broker starts; must not block */
    public ProbeServer(InetSocketAddress address, Supplier<Optional<BrokerCondition>> condition) throws IOException {
        this.condition = condition;
        // In seconds. Without a limit, each incomplete request would keep a thread permanently.
        System.getProperties().putIfAbsent("sun.net.httpserver.maxReqTime", "5");
        server = HttpServer.create(address, 0);
        server.setExecutor(this::execute);
        server.createContext("/", this::serve);
        server.start();
    }

    /** Slow clients must not fill the lane. The server closes the connection of a rejected request. */
    private void execute(Runnable request) {
        if (!requests.tryAcquire()) {
            throw new RejectedExecutionException("too many probes are open");
        }
        JobKind.SERVE_PROBES.execute(() -> {
            try {
                request.run();
            } finally {
                requests.release();
            }
        });
    }

    public int port() {
        return server.getAddress().getPort();
    }

    /** Accepts every method, because load balancers also check with HEAD and OPTIONS. */
    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            Optional<Probe> probe = Stream.of(Probe.values())
                    .filter(each -> each.path().equals(exchange.getRequestURI().getPath()))
                    .findFirst();
            if (probe.isEmpty()) {
                respond(
                        exchange,
                        HttpURLConnection.HTTP_NOT_FOUND,
                        "unknown path; expected one of "
                                + Stream.of(Probe.values()).map(Probe::path).toList());
                return;
            }
            Probe.Result result = probe.get().evaluate(condition.get());
            respond(
                    exchange,
                    result.passed() ? HttpURLConnection.HTTP_OK : HttpURLConnection.HTTP_UNAVAILABLE,
                    result.text());
        }
    }

    private static void respond(HttpExchange exchange, int status, String line) throws IOException {
        exchange.getResponseHeaders().set("Content-Type", "text/plain; charset=utf-8");
        if (exchange.getRequestMethod().equals("HEAD")) {
            exchange.sendResponseHeaders(status, -1);
            return;
        }
        byte[] body = (line + "\n").getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(status, body.length);
        exchange.getResponseBody().write(body);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
