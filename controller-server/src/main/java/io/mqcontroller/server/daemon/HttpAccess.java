package io.mqcontroller.server.daemon;

import io.mqcontroller.controller.config.AccessSettings.Demand;
import io.mqcontroller.controller.config.ControllerConfig;
import io.mqcontroller.controller.config.Settings;
import io.mqcontroller.controller.config.TlsSettings;
import io.mqcontroller.raft.transport.HostPort;
import io.mqcontroller.server.access.AccessControl;
import io.mqcontroller.server.access.Right;
import io.mqcontroller.server.console.Console;
import io.mqcontroller.server.console.ConsoleMessage;
import io.mqcontroller.server.http.HttpCall.Request;
import io.mqcontroller.server.http.HttpGuard;
import io.mqcontroller.server.http.HttpPage.Answer;
import io.mqcontroller.server.manual.DocPages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Decides who may see the pages of the HTTP port, by the same rights as on the main port. */
final class HttpAccess implements HttpGuard {
    /** Whoever asks these has neither a login nor another way to tell whether this controller lives. */
    private static final List<String> PROBES = List.of("/livez", "/readyz", "/healthz");

    private final ControllerConfig config;
    private final AccessControl access;
    private final Optional<Console> console;
    private final Set<String> ownNames = new TreeSet<>();

    HttpAccess(ControllerConfig config, AccessControl access, Optional<Console> console) {
        this.config = config;
        this.access = access;
        this.console = console;
        Stream.concat(config.members().values().stream(), config.advertised().values().stream())
                .map(HostPort::host)
                .forEach(ownNames::add);
        ownNames.addAll(List.of("localhost", config.get(Settings.HTTP_HOST), machineName()));
    }

    /** From the kernel, because the JDK would ask DNS. Empty on other systems than Linux. */
    private static String machineName() {
        try {
            return Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();
        } catch (IOException notLinux) {
            return "";
        }
    }

    @Override
    public Optional<Answer> refusal(Request request) {
        if (PROBES.contains(request.path())) {
            return Optional.empty();
        }
        if (config.get(Settings.HTTP_TLS) == TlsSettings.Mode.ENFORCING
                && !request.caller().encrypted()) {
            return Optional.of(toHttps(request));
        }
        if (access.enforcement().demand() == Demand.FALSE
                || config.get(Settings.HTTP_FREE).contains(request.path())
                || DocPages.isPublic(request.path())) {
            return Optional.empty();
        }
        if (!isOwnName(request.header("Host"))) {
            return Optional.of(Answer.text(
                    421,
                    "unknown host name, from " + request.caller().host()
                            + "; use this controller's IP address or its name in"
                            + " controllerDLegerPeers, or add the name to trustedHosts\n"));
        }
        if (console.filter(pages -> pages.admits(request)).isPresent()
                || access.vouchesFor(request.caller(), Right.READ)) {
            return Optional.empty();
        }
        return Optional.of(rejection(request));
    }

    private Answer rejection(Request request) {
        String host = request.caller().host();
        String signIn = "sign in first, or present a certificate with the reader role";
        if (!access.enforcement().isProtected()) {
            return rejection(request, ConsoleMessage.SIGN_IN_REQUIRED, Map.of("host", host))
                    .orElseGet(() -> Answer.text(401, signIn + " (from " + host + ")\n"));
        }
        String distrust = host + " is not a trusted host; " + access.trusted().remedyFor(host);
        Map<String, String> values =
                Map.of("host", host, "command", access.trusted().commandFor(host), "detail", distrust);
        if (access.hasPeople()
                || config.values().find(Settings.CONSOLE_PASSWORD).isPresent()) {
            return rejection(request, ConsoleMessage.SIGN_IN_OR_TRUST_HOST, values)
                    .orElseGet(() -> Answer.text(401, distrust + "; or " + signIn + "\n"));
        }
        return rejection(request, ConsoleMessage.UNTRUSTED_HOST, values)
                .orElseGet(() -> Answer.text(403, distrust + "\n"));
    }

    private Optional<Answer> rejection(Request request, ConsoleMessage why, Map<String, String> values) {
        return console.flatMap(pages -> pages.rejection(request, why, values));
    }

    private static Answer toHttps(Request request) {
        String host = request.header("Host").replaceAll("[^A-Za-z0-9.:\\[\\]-]", "");
        return Answer.text(308, "https is required\n").with("Location", "https://" + host + request.path());
    }

    /** Another site can have its own name lead here, and so its scripts in a browser: they would read these pages. */
    private boolean isOwnName(String hostAndPort) {
        String host = hostAndPort.replaceFirst(":[0-9]+$", "").toLowerCase(Locale.ROOT);
        return host.isEmpty()
                || host.startsWith("[")
                || host.matches("[0-9.]+")
                || access.trusted().hasName(host)
                || ownNames.stream().anyMatch(name -> name.equalsIgnoreCase(host));
    }
}
