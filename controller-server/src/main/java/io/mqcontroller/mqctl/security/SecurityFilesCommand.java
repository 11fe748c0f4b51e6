package io.mqcontroller.mqctl.security;

import static io.mqcontroller.wire.tls.CertificateFolder.SETTINGS;

import io.mqcontroller.controller.config.ControllerConfig;
import io.mqcontroller.mqctl.client.SessionCommand;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.shared.broker.BrokerConf;
import io.mqcontroller.shared.config.Secrets;
import io.mqcontroller.shared.net.GroupLimit;
import io.mqcontroller.shared.net.RoleUri;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.ExitCode;
import io.mqcontroller.wire.tls.CertificateFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Writes the directories of secured broker groups, for a new cluster or a running one. */
@NullMarked
abstract class SecurityFilesCommand extends SessionCommand {
    private static final String AUTH = "org.apache.rocketmq.auth.";
    private static final Pattern JSON_PUNCTUATION = Pattern.compile("[{}\":,]");
    private static final String ENFORCING = "-Dtls.server.mode=enforcing";
    static final String NAME_SERVER_ENVIRONMENT = "namesrv.env";
    static final String VERIFY_SERVERS = "tls.client.authServer=true";
    static final String BROKERS_ADMIN = "admin";

    @Mixin
    CertificateOptions options = new CertificateOptions();

    @Option(
            names = "--broker",
            paramLabel = "FILE",
            required = true,
            description =
                    "The broker.conf of a group; give one for each group. With --machines, the first also serves all other groups.")
    private List<Path> brokerFiles = List.of();

    @Option(
            names = "--require-tls",
            negatable = true,
            description =
                    "Make brokers and name servers reject clients without TLS. Default: on for a new cluster, and otherwise as in its files.")
    private @Nullable Boolean requireTls;

    private final String kind;

    /** By the name of a group's directory. */
    private final Map<String, String> replicationTls = new HashMap<>();

    /** @param kind of the report */
    SecurityFilesCommand(String kind) {
        this.kind = kind;
    }

    @Override
    public Integer call() throws CallException {
        ControllerConfig cluster = options.load(session());
        CertificateFolder folder = options.folderOf(cluster);
        if (!folder.installed("", "").toString().matches("[^\\s\"'\\\\$]+")) {
            throw new CallException(
                    ExitCode.USAGE,
                    folder.installed("", "")
                            + " would be part of a Java option; choose an --install-dir without whitespace,"
                            + " quotes, backslashes and dollar signs");
        }
        try {
            if (requireTls == null
                    && existingBrokerFiles().isEmpty()
                    && nameServerEnvironment(folder).isEmpty()) {
                requireTls = true;
            }
            List<Path> written = write(cluster, folder);
            List<Path> changed = written.stream()
                    .filter(place -> folder.changed().stream().anyMatch(file -> file.startsWith(place)))
                    .toList();
            Report report =
                    new Report(kind).field("folders", List.copyOf(written)).field("changed", changed);
            changed.stream().filter(this::isForCopying).forEach(path -> report.line(path.toString()));
            report.line(changed.isEmpty() ? options.out + " is up to date." : nextStep(folder));
            session().print(report);
            return ExitCode.OK.number();
        } catch (IOException e) {
            throw new CallException(ExitCode.FAILED, e.getMessage());
        }
    }

    boolean isForCopying(Path directory) {
        return true;
    }

    String nextStep(CertificateFolder folder) {
        return "Copy each directory to " + folder.installed("", "")
                + " on its machine, as docs/security.md describes. Keep ca/ offline: renewals need it.";
    }

    /** Checks all input before it writes the first file, and returns the directories. */
    abstract List<Path> write(ControllerConfig cluster, CertificateFolder folder) throws IOException, CallException;

    /**
     * Adds the groups as holders of certificates.
     *
     * @param names the groups, each with the file that names it or else with the first; if empty, those that the files name
     */
    List<BrokerGroup> addGroups(CertificateFolder folder, Map<String, String> brokerKeys, Set<String> names)
            throws IOException, CallException {
        Map<Path, ConfigTemplate> templates = new HashMap<>();
        Map<String, BrokerGroup> groups = new LinkedHashMap<>();
        List<Map.Entry<String, Path>> wanted = new ArrayList<>();
        for (Path file : brokerFiles) {
            ConfigTemplate broker = new ConfigTemplate(file, brokerKeys.keySet());
            Optional<String> error = broker.find("masterLeaseMode").flatMap(BrokerConf::leaseModeError);
            if (error.isPresent()) {
                throw new CallException(ExitCode.USAGE, file + ": " + error.get());
            }
            String name = broker.find("brokerName").orElse("");
            if (names.isEmpty() ? !name.isEmpty() : names.contains(name)) {
                wanted.add(Map.entry(name, file));
            } else if (names.isEmpty()) {
                throw new CallException(
                        ExitCode.USAGE,
                        file + " has no brokerName; set it, because each certificate is limited to one group");
            } else if (!templates.isEmpty()) {
                throw new CallException(
                        ExitCode.USAGE, "no machine runs the group of " + file + "; correct its brokerName");
            }
            templates.put(file, broker);
        }
        for (String name : names) {
            if (wanted.stream().noneMatch(entry -> entry.getKey().equals(name))) {
                wanted.add(Map.entry(name, brokerFiles.getFirst()));
            }
        }
        ReplicationTlsChoice choice = new ReplicationTlsChoice(session(), existingBrokerFiles());
        for (Map.Entry<String, Path> entry : wanted) {
            Path file = entry.getValue();
            ConfigTemplate broker = Objects.requireNonNull(templates.get(file));
            String cluster = broker.find("brokerClusterName").orElse("DefaultCluster");
            GroupLimit group = new GroupLimit(Optional.of(cluster), entry.getKey());
            String directory = folder.addGroup(group);
            if (groups.put(directory, new BrokerGroup(cluster, entry.getKey(), directory, broker)) != null) {
                throw new CallException(
                        ExitCode.USAGE,
                        file + " is the second file for the group " + group + "; give one for each group");
            }
            choice.choose(
                            cluster + "/" + group.brokerName(),
                            file,
                            options.out.resolve(directory).resolve("broker.conf"))
                    .ifPresent(mode -> replicationTls.put(directory, mode));
        }
        return List.copyOf(groups.values());
    }

    /** @param commonKeys replace those of each group's template */
    void writeGroups(
            ControllerConfig cluster,
            CertificateFolder folder,
            List<BrokerGroup> groups,
            Map<String, String> commonKeys)
            throws IOException {
        for (BrokerGroup group : groups) {
            Map<String, String> keys = new HashMap<>(commonKeys);
            keys.put("brokerClusterName", group.cluster());
            keys.put("brokerName", group.name());
            keys.putIfAbsent(
                    "controllerAddr", group.template().find("controllerAddr").orElse(addressesOf(cluster)));
            Optional.ofNullable(replicationTls.get(group.directory()))
                    .ifPresent(mode -> keys.put(ReplicationTlsChoice.KEY, mode));
            folder.writePrivate(
                    group.directory(), "broker.conf", group.template().with(keys));
            writeEnvironment(folder, group.directory(), "broker.env");
        }
    }

    /** The security settings of the groups in {@code --out}; empty if there is no group. */
    Optional<Map<String, String>> existingBrokerKeys() throws IOException, CallException {
        Set<Map<String, String>> variants = new HashSet<>();
        for (Path file : existingBrokerFiles()) {
            Map<String, String> keys = new HashMap<>(new ConfigTemplate(file, List.of()).values());
            keys.keySet().retainAll(brokerKeys("", "").keySet());
            for (Map.Entry<String, String> key : keys.entrySet()) {
                if (JSON_PUNCTUATION.splitAsStream(key.getValue()).anyMatch(Secrets::isSample)) {
                    throw new CallException(
                            ExitCode.PRECONDITION,
                            key.getKey() + " in " + file + " has the secret of RocketMQ's sample files, which is"
                                    + " public; put a long random secret into each group's broker.conf");
                }
            }
            variants.add(keys);
        }
        if (variants.size() > 1) {
            throw new CallException(
                    ExitCode.PRECONDITION,
                    "the groups in " + options.out
                            + " have different security settings; put the current ones into each broker.conf");
        }
        return variants.stream().findFirst();
    }

    private List<Path> existingBrokerFiles() throws IOException {
        if (!Files.isDirectory(options.out)) {
            return List.of();
        }
        try (Stream<Path> directories = Files.list(options.out)) {
            return directories
                    .map(directory -> directory.resolve("broker.conf"))
                    .filter(Files::isRegularFile)
                    .sorted()
                    .toList();
        }
    }

    static Map<String, String> brokerKeys(String innerSecret, String adminSecret) {
        return Map.of(
                "useTLS", "true",
                "authenticationEnabled", "true",
                "authorizationEnabled", "true",
                "authenticationMetadataProvider", AUTH + "authentication.provider.LocalAuthenticationMetadataProvider",
                "authorizationMetadataProvider", AUTH + "authorization.provider.LocalAuthorizationMetadataProvider",
                "innerClientAuthenticationCredentials",
                        "{\"accessKey\":\"inner\",\"secretKey\":\"" + innerSecret + "\"}",
                "initAuthenticationUser",
                        "{\"username\":\"" + BROKERS_ADMIN + "\",\"password\":\"" + adminSecret + "\"}");
    }

    static String addressesOf(ControllerConfig cluster) {
        return cluster.advertised().values().stream().map(Object::toString).collect(Collectors.joining(";"));
    }

    /** RocketMQ's programs take the file and the mode of TLS from Java options only. Both systemd and a shell read this form. */
    void writeEnvironment(CertificateFolder folder, String directory, String file) throws IOException {
        String value = "-Dtls.config.file=" + folder.installed(directory, SETTINGS);
        if (requireTls == null ? requiredTls(folder, directory, file) : requireTls) {
            // A proxy in the broker's process does not read useTLS.
            value = "\"" + value + " -Dtls.enable=true " + ENFORCING + "\"";
        }
        folder.writePrivate(directory, file, "JAVA_OPT_EXT=" + value + "\n");
        folder.addSettings(directory, VERIFY_SERVERS);
    }

    /** A new group follows the name servers, which all its clients use. */
    private static boolean requiredTls(CertificateFolder folder, String directory, String file) throws IOException {
        Optional<String> ofNameServers = nameServerEnvironment(folder);
        return folder.read(directory, file)
                .or(() -> ofNameServers)
                .orElse("")
                .lines()
                .anyMatch(line -> !line.strip().startsWith("#") && line.contains(ENFORCING));
    }

    private static Optional<String> nameServerEnvironment(CertificateFolder folder) throws IOException {
        return folder.read(RoleUri.NAME_SERVER, NAME_SERVER_ENVIRONMENT);
    }
}
