package io.mqcontroller.server.daemon;

import io.mqcontroller.controller.config.ControllerConfig;
import io.mqcontroller.controller.config.Settings;
import io.mqcontroller.controller.config.TlsSettings;
import io.mqcontroller.raft.transport.EventLoops;
import io.mqcontroller.server.access.AccessControl;
import io.mqcontroller.server.console.Console;
import io.mqcontroller.server.console.ConsoleApi;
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

/** Opens the HTTP port, which serves the metrics, the health checks, the manual and the console. */
final class HttpPort {
    private HttpPort() {}

    /**
     * Opens the port.
     *
     * @param alive the checks of {@code /livez}
     * @param ready the checks of {@code /readyz}
     * @param mayWait reads the pages of the manual
     * @return empty if none is configured
     * @throws IOException if the port is taken, or the console's password can't be read
     */
    static Optional<HttpServer> open(
            ControllerConfig config,
            DaemonSecurity security,
            EventLoops loops,
            Metrics metrics,
            List<HealthCheck> alive,
            List<HealthCheck> ready,
            ConsoleApi api,
            Executor mayWait)
            throws IOException {

        if (config.get(Settings.HTTP_PORT) == 0) {
            return Optional.empty();
        }
        HealthPage whetherReady = new HealthPage(ready);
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
        Optional<Console> console =
                config.get(Settings.CONSOLE) ? Optional.of(console(config, api, security.access())) : Optional.empty();
        HttpSite site = console.map(Console::site).map(pages::with).orElse(pages);
        HttpDoor door = new HttpDoor(
                config.get(Settings.HTTP_TLS) == TlsSettings.Mode.DISABLED ? PortTls.NONE : security.tls(),
                security.access()::callerAt,
                new HttpAccess(config, security.access(), console));
        return Optional.of(
                HttpServer.start(config.get(Settings.HTTP_HOST), config.get(Settings.HTTP_PORT), loops, site, door));
    }

    private static Console console(ControllerConfig config, ConsoleApi api, AccessControl access) throws IOException {
        Optional<Path> file = config.values().find(Settings.CONSOLE_PASSWORD);
        return new Console(
                api,
                file.isPresent() ? Optional.of(PasswordHash.read(file.get())) : Optional.empty(),
                access,
                System::nanoTime);
    }
}
