package io.mqcontroller.mqctl.client;

import io.mqcontroller.controller.config.ConfigLoader;
import io.mqcontroller.controller.config.ConfigLoader.Loaded;
import io.mqcontroller.controller.config.Credentials;
import io.mqcontroller.controller.config.InvalidConfigException;
import io.mqcontroller.controller.config.TlsSettings;
import io.mqcontroller.shared.config.FileText;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.ExitCode;
import io.mqcontroller.wire.client.Login;
import io.mqcontroller.wire.tls.Certificates;
import io.mqcontroller.wire.tls.CertifiedKey;
import io.mqcontroller.wire.tls.ToolTls;
import java.io.Console;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** Options that say how to connect to controllers, and who asks. A secret is never an option: others see command lines. */
final class LoginOptions {
    @Option(names = "--tls", scope = ScopeType.INHERIT, description = "Connect with TLS. Implied by --ca and --cert.")
    private boolean tls;

    @Option(
            names = "--ca",
            paramLabel = "FILE",
            scope = ScopeType.INHERIT,
            description = "PEM file with the CA certificates that verify the controllers.")
    private Path issuers;

    @Option(
            names = "--cert",
            paramLabel = "FILE",
            scope = ScopeType.INHERIT,
            description = "PEM file with your client certificate.")
    private Path certificate;

    @Option(
            names = "--key",
            paramLabel = "FILE",
            scope = ScopeType.INHERIT,
            description = "PEM file with the private key of --cert. Default: the --cert file.")
    private Path key;

    @Option(
            names = "--user",
            paramLabel = "NAME",
            scope = ScopeType.INHERIT,
            description = "The user to authenticate as. mqctl prompts for the secret unless --secret-file is given.")
    private String user = "";

    @Option(
            names = "--secret-file",
            paramLabel = "FILE",
            scope = ScopeType.INHERIT,
            description = "File whose first line is the secret of --user.")
    private Path secretFile;

    @Option(
            names = {"-c", "--config"},
            paramLabel = "FILE",
            description = "The configuration file of a controller on this machine; put this option before the command."
                    + " mqctl uses the file's addresses, certificate and initAuthenticationUser.")
    private Path controller;

    /** Asked for once, for many connections may be made. */
    private Login made;

    /** The controllers of {@code -c}, as endpoints; empty without it. */
    String endpoints(Map<String, String> environment, String userHome) throws CallException {
        return controller == null
                ? ""
                : loaded(environment, userHome).config().members().values().stream()
                        .map(Object::toString)
                        .collect(Collectors.joining(","));
    }

    /** The given options, as a context keeps them. Paths are absolute, because later commands run in other directories. */
    SortedMap<String, String> toKeep() {
        SortedMap<String, String> kept = new TreeMap<>();
        if (tls) {
            kept.put("tls", "true");
        }
        if (!user.isEmpty()) {
            kept.put("user", user);
        }
        keep(kept, "ca", issuers);
        keep(kept, "cert", certificate);
        keep(kept, "key", key);
        keep(kept, "secret-file", secretFile);
        return kept;
    }

    private static void keep(Map<String, String> kept, String option, Path file) {
        if (file != null) {
            kept.put(option, file.toAbsolutePath().toString());
        }
    }

    /** Fills in what the command line leaves out. A kept key goes only with its certificate, and a kept secret with its user. */
    private void fillIn(Map<String, String> kept) {
        tls |= kept.containsKey("tls") || kept.containsKey("cert");
        issuers = orKept(issuers, kept.get("ca"));
        if (certificate == null) {
            certificate = orKept(null, kept.get("cert"));
            key = orKept(key, kept.get("key"));
        }
        if (user.isEmpty() || user.equals(kept.get("user"))) {
            user = kept.getOrDefault("user", "");
            secretFile = orKept(secretFile, kept.get("secret-file"));
        }
    }

    private static Path orKept(Path given, String kept) {
        return given != null || kept == null ? given : Path.of(kept);
    }

    /** @param kept the options of the context in use */
    Login login(Map<String, String> kept, Map<String, String> environment, String userHome) throws CallException {
        if (made == null) {
            fillIn(kept);
            try {
                made = controller == null ? ofOptions() : ofController(loaded(environment, userHome));
            } catch (IOException e) {
                throw new CallException(ExitCode.USAGE, e.getMessage());
            }
        }
        return made;
    }

    private Loaded loaded(Map<String, String> environment, String userHome) throws CallException {
        try {
            return ConfigLoader.load(Optional.of(controller), environment, userHome);
        } catch (InvalidConfigException e) {
            throw new CallException(ExitCode.USAGE, e.getMessage());
        }
    }

    private Login ofOptions() throws IOException, CallException {
        boolean encrypted = tls || issuers != null || certificate != null;
        Optional<CertifiedKey> own = certificate == null
                ? Optional.empty()
                : Optional.of(CertifiedKey.read(certificate, key == null ? certificate : key, Optional.empty()));
        return new Login(
                encrypted
                        ? Optional.of(ToolTls.context(issuers == null ? List.of() : Certificates.read(issuers), own)
                                .getSocketFactory())
                        : Optional.empty(),
                issuers != null,
                user.isEmpty() ? Optional.empty() : Optional.of(new Login.User(user, secret())));
    }

    private Login ofController(Loaded loaded) throws IOException, CallException {
        TlsSettings settings;
        try {
            settings = loaded.tls().read();
        } catch (InvalidConfigException e) {
            throw new CallException(ExitCode.USAGE, e.getMessage());
        }
        Optional<Credentials> operator = loaded.config().access().operator();
        boolean encrypted = tls || settings.dialsPeers() || settings.mode() == TlsSettings.Mode.ENFORCING;
        Optional<CertifiedKey> own = settings.dialling().isEmpty()
                ? Optional.empty()
                : Optional.of(CertifiedKey.read(
                        settings.dialling().get().certificate(),
                        settings.dialling().get().key(),
                        settings.dialling().get().keyPassword()));
        return new Login(
                encrypted ? Optional.of(ToolTls.ofController(settings, own).getSocketFactory()) : Optional.empty(),
                false,
                operator.map(credentials -> new Login.User(credentials.name(), credentials.secret())));
    }

    @SuppressWarnings("SystemConsoleNull") // Since Java 25, there is again no console without a terminal.
    private String secret() throws IOException, CallException {
        if (secretFile != null) {
            return FileText.read(secretFile)
                    .lines()
                    .findFirst()
                    .map(String::strip)
                    .filter(line -> !line.isEmpty() && FileText.isValid(line))
                    .orElseThrow(() -> new CallException(
                            ExitCode.USAGE, secretFile + " has no secret in its first line, or is not in UTF-8"));
        }
        Console console = System.console();
        char[] typed = console == null ? null : console.readPassword("Secret for %s: ", user);
        if (typed == null) {
            throw new CallException(ExitCode.USAGE, "the secret of " + user + " is missing; give --secret-file FILE");
        }
        return new String(typed);
    }
}
