package io.mqcontroller.mqctl.security;

import io.mqcontroller.controller.config.ControllerConfig;
import io.mqcontroller.controller.config.Settings;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.shared.config.ConfigFile;
import io.mqcontroller.shared.net.RoleUri;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.ExitCode;
import io.mqcontroller.wire.tls.CertificateFolder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * {@code mqctl security update}: writes what the files of a secured cluster lack, and keeps its secrets. The controllers get no secret of
 * the brokers, so a broker's certificate alone decides what it may do there.
 */
@NullMarked
@Command(
        name = "update",
        description = {
            "Creates the files of a secured cluster in --out, or brings them up to date with the given configurations.",
            "Adds new controllers, groups and operators, and renews the certificates that expire within 30 days. Keeps all"
                    + " secrets, and deletes only the generated files of machines that are no longer listed. A second run changes nothing."
        })
public class SecurityUpdateCommand extends SecurityFilesCommand {

    static final String USERS = "users";
    static final String TOOLS = "tools.yml";
    private static final String CONTROLLER_CONF = "controller.conf";
    private static final String INITIAL_STATE = "controllerInitialClusterState";
    static final List<String> CONTROLLER_KEYS = List.of(
            "authenticationEnabled", "authenticationUserFile", "innerClientAuthenticationCredentials", "httpTlsMode");
    private static final Pattern PASSWORD = Pattern.compile("\"password\"\\s*:\\s*(\"(?:[^\"\\\\]|\\\\.)*\")");
    private static final int SECRET_BYTES = 24;

    private final SecureRandom random = new SecureRandom();

    @Option(
            names = "--machines",
            paramLabel = "FILE",
            description = "The machines, one on each line, such as \"10.0.0.1 zone=a namesrv broker=broker-a\"."
                    + " Each gets a directory with all its files and a script that installs them.")
    private @Nullable Path machinesFile;

    @Option(names = "--renew", description = "Renew all certificates now.")
    private boolean renew;

    public SecurityUpdateCommand() {
        super("SecurityUpdate");
    }

    SecurityUpdateCommand(String kind) {
        super(kind);
    }

    @Override
    public Integer call() throws CallException {
        if (machinesFile != null) {
            if (options.installed != null && !options.installed.normalize().equals(MachineDirectories.INSTALLED)) {
                throw new CallException(
                        ExitCode.USAGE,
                        "the machines' units expect their files in " + MachineDirectories.INSTALLED
                                + "; omit --install-dir");
            }
            options.installed = MachineDirectories.INSTALLED;
        }
        return super.call();
    }

    @Override
    boolean isForCopying(Path directory) {
        return machinesFile == null || options.out.relativize(directory).getNameCount() > 1;
    }

    @Override
    String nextStep(CertificateFolder folder) {
        return machinesFile == null
                ? super.nextStep(folder)
                : "Copy each directory to its machine, and run its script \"install\" there. A running machine can skip"
                        + " that if only other machines have changed. Keep ca/ offline: renewals need it.";
    }

    @Override
    List<Path> write(ControllerConfig cluster, CertificateFolder folder) throws IOException, CallException {
        List<String> existing = folder.directories();
        Map<String, String> brokerKeys = existingBrokerKeys().orElseGet(() -> brokerKeys(newSecret(), newSecret()));
        ConfigTemplate template = new ConfigTemplate(options.config, CONTROLLER_KEYS);
        Map<String, NodeId> controllers = new LinkedHashMap<>();
        for (NodeId id : cluster.members().keySet()) {
            controllers.put(folder.add(RoleUri.CONTROLLER, id.value(), Optional.of(hostOf(cluster, id))), id);
        }
        List<Machine> machines = machinesFile == null ? List.of() : Machine.readAll(machinesFile);
        List<BrokerGroup> groups = addGroups(folder, brokerKeys, Layout.groupsOf(machines));
        Map<String, String> groupKeys = new HashMap<>(brokerKeys);
        MachineDirectories directories = null;
        if (machinesFile != null) {
            Layout layout = Layout.of(machines, cluster, template, groups);
            directories = new MachineDirectories(options.out, folder, layout);
            groupKeys.put("enableControllerMode", "true");
            groupKeys.put("controllerAddr", addressesOf(cluster));
            groupKeys.put("namesrvAddr", layout.nameServers());
        }
        String nameServer = folder.add(RoleUri.NAME_SERVER, RoleUri.NAME_SERVER, Optional.empty());
        for (String name : options.operators) {
            folder.add(CertificateOptions.OPERATOR, name, Optional.empty());
        }
        folder.addExisting();
        if (!folder.hasRole(CertificateOptions.OPERATOR)) {
            folder.add(CertificateOptions.OPERATOR, CertificateOptions.DEFAULT_OPERATOR, Optional.empty());
        }
        if (existing.isEmpty()) {
            folder.makeIssuer();
        } else if (renew) {
            folder.readIssuer();
        }
        List<Path> places = new ArrayList<>(renew ? folder.write() : folder.writeOutdated());

        // The groups come first, because a repeated run takes the brokers' secrets from their files.
        writeGroups(cluster, folder, groups, groupKeys);
        writeEnvironment(folder, nameServer, NAME_SERVER_ENVIRONMENT);
        String users = writeOperators(folder, brokerKeys);
        boolean running = false;
        for (String directory : controllers.keySet()) {
            running |= folder.read(directory, CONTROLLER_CONF).isPresent();
        }
        for (Map.Entry<String, NodeId> controller : controllers.entrySet()) {
            writeController(
                    folder, controller.getKey(), template, ownKeys(cluster, controller.getValue(), template), running);
            folder.writePrivate(controller.getKey(), USERS, users);
        }
        if (directories != null) {
            places.addAll(directories.write(cluster));
        }
        return places;
    }

    /** Returns the text of the controllers' user file, which keeps the lines that it has. */
    private String writeOperators(CertificateFolder folder, Map<String, String> brokerKeys)
            throws IOException, CallException {
        Map<String, String> linesByUser = new LinkedHashMap<>();
        Optional<String> tools = Optional.empty();
        for (String directory : folder.directories()) {
            folder.read(directory, USERS)
                    .orElse("")
                    .lines()
                    .forEach(line -> linesByUser.putIfAbsent(
                            line.startsWith("#") ? line : line.strip().split("\\s", 2)[0], line));
            tools = tools.isPresent() ? tools : folder.read(directory, TOOLS);
        }
        for (Map.Entry<String, String> operator :
                folder.holdersOf(CertificateOptions.OPERATOR).entrySet()) {
            String directory = operator.getKey();
            String secret = folder.read(directory, "secret").map(String::strip).orElseGet(this::newSecret);
            folder.writePrivate(directory, "secret", secret + "\n");
            if (folder.read(directory, TOOLS).isEmpty()) {
                folder.writePrivate(directory, TOOLS, tools.isPresent() ? tools.get() : toolsFile(brokerKeys));
            }
            folder.addSettings(directory, VERIFY_SERVERS);
            linesByUser.putIfAbsent(operator.getValue(), operator.getValue() + " operator " + secret);
        }
        return String.join("\n", linesByUser.values()) + "\n";
    }

    private String toolsFile(Map<String, String> brokerKeys) throws CallException {
        Matcher password = PASSWORD.matcher(brokerKeys.getOrDefault("initAuthenticationUser", ""));
        if (!password.find()) {
            throw new CallException(
                    ExitCode.PRECONDITION,
                    "the groups in " + options.out + " have no initAuthenticationUser; add it to each broker.conf");
        }
        return "accessKey: " + BROKERS_ADMIN + "\nsecretKey: " + password.group(1) + "\n";
    }

    /** @param running whether other members have their files, so that a new one joins their cluster instead of founding one */
    private static void writeController(
            CertificateFolder folder,
            String directory,
            ConfigTemplate template,
            Map<String, String> keys,
            boolean running)
            throws IOException {
        Optional<String> before = folder.read(directory, CONTROLLER_CONF);
        boolean joins = before.isEmpty()
                ? running
                : "existing"
                        .equals(ConfigFile.parse(before.get().getBytes(StandardCharsets.UTF_8))
                                .values()
                                .get(INITIAL_STATE));
        if (joins && template.find(INITIAL_STATE).isEmpty()) {
            keys.put(INITIAL_STATE, "existing");
        }
        keys.put("authenticationEnabled", "force");
        keys.put("authenticationUserFile", folder.installed(directory, USERS).toString());
        keys.put(
                "tls.config.file",
                folder.installed(directory, CertificateFolder.SETTINGS).toString());
        keys.put("httpTlsMode", "enforcing");
        folder.writePrivate(directory, CONTROLLER_CONF, template.with(keys));
        folder.addSettings(directory, VERIFY_SERVERS, "tls.enable=true", "tls.server.mode=enforcing");
    }

    /** Controllers that share a machine can't share a store or an HTTP port. */
    private static Map<String, String> ownKeys(ControllerConfig cluster, NodeId id, ConfigTemplate template) {
        Map<String, String> keys = new HashMap<>(Map.of("controllerDLegerSelfId", id.value()));
        String host = hostOf(cluster, id);
        List<NodeId> onHost = cluster.members().keySet().stream()
                .filter(member -> hostOf(cluster, member).equals(host))
                .toList();
        if (onHost.size() > 1) {
            // The default already ends with the id of the controller whose file was given.
            Path common = cluster.store().endsWith(cluster.self().value())
                    ? cluster.store().resolveSibling("")
                    : cluster.store();
            String store = template.find("controllerStorePath").orElse(common.toString());
            keys.put("controllerStorePath", store + "/" + id);
            if (template.find("httpListenPort").isPresent() && cluster.get(Settings.HTTP_PORT) != 0) {
                keys.put("httpListenPort", Integer.toString(cluster.get(Settings.HTTP_PORT) + onHost.indexOf(id)));
            }
        }
        // The template's own address is none that the other machines have.
        if (template.find("bindAddress")
                .filter(hostOf(cluster, cluster.self())::equals)
                .isPresent()) {
            keys.put("bindAddress", host);
        }
        return keys;
    }

    private static String hostOf(ControllerConfig cluster, NodeId member) {
        return Objects.requireNonNull(cluster.members().get(member)).host();
    }

    private String newSecret() {
        byte[] secret = new byte[SECRET_BYTES];
        random.nextBytes(secret);
        return HexFormat.of().formatHex(secret);
    }
}
