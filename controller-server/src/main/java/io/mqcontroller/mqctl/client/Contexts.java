package io.mqcontroller.mqctl.client;

import io.mqcontroller.shared.broker.BrokerConf;
import io.mqcontroller.shared.files.FileSync;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.ExitCode;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Named clusters of this user, and which of them is the current one; kept in a small file in the home folder. */
public final class Contexts {
    private static final String CURRENT = "current";
    private static final String PREFIX = "endpoints.";
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.-]{0,63}");

    private final Path file;
    private final SortedMap<String, String> endpoints;
    private final SortedMap<String, SortedMap<String, String>> logins;
    private final Optional<String> current;

    private Contexts(
            Path file,
            SortedMap<String, String> endpoints,
            SortedMap<String, SortedMap<String, String>> logins,
            Optional<String> current) {
        this.logins = logins;
        this.file = file;
        this.endpoints = endpoints;
        this.current = current;
    }

    /** {@code MQCTL_CONTEXTS} if it is set, else a file where programs keep their configuration. */
    static Path fileFor(Map<String, String> environment, String userHome) {
        String given = environment.getOrDefault("MQCTL_CONTEXTS", "");
        String configHome = environment.getOrDefault("XDG_CONFIG_HOME", "");
        if (!given.isEmpty()) {
            return Path.of(given);
        }
        if (!configHome.isEmpty()) {
            return Path.of(configHome, "mqctl/contexts");
        }
        String home = environment.getOrDefault("HOME", "");
        Path ofAccount = Path.of(userHome, ".config/mqctl/contexts");
        Path inHome = home.isEmpty() ? ofAccount : Path.of(home, ".config/mqctl/contexts");
        // Earlier releases ignored HOME, and their file stays in use.
        return !Files.exists(inHome) && Files.exists(ofAccount) ? ofAccount : inHome;
    }

    static Contexts read(Path file) throws CallException {
        Properties content = new Properties();
        try (Reader reader = Files.newBufferedReader(file, StandardCharsets.UTF_8)) {
            content.load(reader);
        } catch (NoSuchFileException none) {
            return new Contexts(file, new TreeMap<>(), new TreeMap<>(), Optional.empty());
        } catch (IOException | IllegalArgumentException e) {
            throw new CallException(ExitCode.USAGE, "cannot read the contexts file " + file + ": " + e.getMessage());
        }
        SortedMap<String, String> endpoints = new TreeMap<>();
        SortedMap<String, SortedMap<String, String>> logins = new TreeMap<>();
        for (String key : content.stringPropertyNames()) {
            if (key.startsWith(PREFIX)) {
                endpoints.put(key.substring(PREFIX.length()), content.getProperty(key));
            } else if (key.indexOf('.') > 0) {
                int dot = key.indexOf('.');
                logins.computeIfAbsent(key.substring(dot + 1), name -> new TreeMap<>())
                        .put(key.substring(0, dot), content.getProperty(key));
            }
        }
        return new Contexts(file, endpoints, logins, Optional.ofNullable(content.getProperty(CURRENT)));
    }

    public SortedMap<String, String> all() {
        return endpoints;
    }

    public Optional<String> current() {
        return current;
    }

    /** The options of TLS and credentials that a context keeps, by their names without dashes. Never a secret. */
    public SortedMap<String, String> loginOf(String name) {
        return logins.getOrDefault(name, new TreeMap<>());
    }

    /** @throws CallException if there is none by that name */
    String endpointsOf(String name) throws CallException {
        String found = endpoints.get(name);
        if (found == null) {
            throw new CallException(
                    ExitCode.USAGE,
                    "unknown context \"" + name + "\" in " + file + "; "
                            + (endpoints.isEmpty()
                                    ? "the file has no contexts"
                                    : "its contexts are " + endpoints.keySet())
                            + "; create one with \"mqctl context add\"");
        }
        return found;
    }

    /** The first one becomes the current one. */
    public Contexts with(String name, String itsEndpoints, SortedMap<String, String> itsLogin) throws CallException {
        if (!NAME.matcher(name).matches()) {
            throw new CallException(
                    ExitCode.USAGE,
                    "invalid context name \"" + name
                            + "\"; use up to 64 letters, digits, dots, dashes and underscores, starting with a letter or digit");
        }
        SortedMap<String, String> changed = new TreeMap<>(endpoints);
        changed.put(name, itsEndpoints);
        SortedMap<String, SortedMap<String, String>> changedLogins = new TreeMap<>(logins);
        changedLogins.put(name, itsLogin);
        return new Contexts(file, changed, changedLogins, current.or(() -> Optional.of(name)));
    }

    public Contexts without(String name) throws CallException {
        endpointsOf(name);
        SortedMap<String, String> changed = new TreeMap<>(endpoints);
        changed.remove(name);
        return new Contexts(file, changed, logins, current.filter(other -> !other.equals(name)));
    }

    public Contexts using(String name) throws CallException {
        endpointsOf(name);
        return new Contexts(file, endpoints, logins, Optional.of(name));
    }

    /** Written whole or not at all. */
    public void write() throws CallException {
        StringBuilder text = new StringBuilder("# Clusters of mqctl. \"mqctl context\" changes this file.\n");
        current.ifPresent(name -> text.append(CURRENT).append('=').append(name).append('\n'));
        endpoints.forEach((name, where) -> {
            text.append(PREFIX).append(name).append('=').append(where).append('\n');
            loginOf(name)
                    .forEach((option, value) -> text.append(BrokerConf.line(option + "." + name, value))
                            .append('\n'));
        });
        try {
            Path absolute = file.toAbsolutePath();
            Files.createDirectories(absolute.getParent());
            Path draft = Files.createTempFile(absolute.getParent(), "contexts", ".new");
            FileSync.publish(Files.writeString(draft, text), absolute);
        } catch (IOException e) {
            throw new CallException(ExitCode.FAILED, "cannot write the contexts file " + file + ": " + e);
        }
    }
}
