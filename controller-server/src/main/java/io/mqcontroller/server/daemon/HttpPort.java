package io.mqcontroller.server.daemon;

import io.mqcontroller.controller.config.ControllerConfig;
import io.mqcontroller.controller.config.Settings;
import io.mqcontroller.controller.config.TlsSettings;
import io.mqcontroller.raft.transport.EventLoops;
import io.mqcontroller.server.access.AccessControl;
import io.mqcontroller.server.console.Console;
import io.mqcontroller.server.console.ConsoleSources;
import io.mqcontroller.server.console.PasswordHash;
import io.mqcontroller.server.http.HealthCheck;
import io.mqcontroller.server.http.HealthPage;
import io.mqcontroller.server.http.HttpDoor;
import io.mqcontroller.server.http.HttpServer;
import io.mqcontroller.server.http.HttpSite;
import io.mqcontroller.server.manual.DocPages;
import io.mqcontroller.server.metrics.Metrics;
import io.mqcontroller.server.port.PortTls;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;

/** Serves metrics, health checks and the console on one HTTP port, if one is configured. */
final class HttpPort implements AutoCloseable {
    private final HttpServer server;
    private final Optional<Console> console;

    private HttpPort(HttpServer server, Optional<Console> console) {
        this.server = server;
        this.console = console;
    }

    /**
     * Opens the port.
     *
     * @param alive the checks of {@code /livez}
     * @param sources data of the console, with the checks of {@code /readyz}
     * @param mayWait reads the pages of the manual
     * @return empty if none is configured
     * @throws IOException if the port is taken, or the console's password can't be read
     */
    static Optional<HttpPort> open(
            ControllerConfig config,
            DaemonSecurity security,
            EventLoops loops,
            Metrics metrics,
            List<HealthCheck> alive,
            ConsoleSources sources,
            Executor mayWait)
            throws IOException {

        if (config.get(Settings.HTTP_PORT) == 0) {
            return Optional.empty();
        }
        HealthPage whetherReady = new HealthPage(sources.checks());
        HttpSite pages = HttpSite.of(Map.of(
                        "/metrics",
                        metrics.page(),
                        "/livez",
                        new HealthPage(alive),
                        "/readyz",
                        whetherReady,
                        "/healthz",
                        whetherReady))
                .with(DocPages.site(mayWait));
        Optional<Console> console = config.get(Settings.CONSOLE)
                ? Optional.of(console(config, sources, security.access()))
                : Optional.empty();
        HttpSite site = console.map(Console::site).map(pages::with).orElse(pages);
        HttpDoor door = new HttpDoor(
                config.get(Settings.HTTP_TLS) == TlsSettings.Mode.DISABLED ? PortTls.NONE : security.tls(),
                security.access()::callerAt,
                new HttpAccess(config, security.access(), console));
        try {
            return Optional.of(new HttpPort(
                    HttpServer.start(config.get(Settings.HTTP_HOST), config.get(Settings.HTTP_PORT), loops, site, door),
                    console));
        } catch (IOException e) {
            console.ifPresent(Console::close);
            throw e;
        }
    }

    private static Console console(ControllerConfig config, ConsoleSources sources, AccessControl access)
            throws IOException {
        Optional<Path> file = config.values().find(Settings.CONSOLE_PASSWORD);
        return Console.start(
                sources, file.isPresent() ? Optional.of(PasswordHash.read(file.get())) : Optional.empty(), access);
    }

    /** The console last: requests to a closed console would get no answer. */
    @Override
    public void close() {
        server.close();
        console.ifPresent(Console::close);
    }
}
