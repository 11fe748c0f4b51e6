package io.mqcontroller.mqctl.config;

import static io.mqcontroller.wire.tls.CertificateFolder.SETTINGS;

import io.mqcontroller.controller.config.ControllerConfig;
import io.mqcontroller.mqctl.client.SessionCommand;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.proto.config.GroupLimit;
import io.mqcontroller.proto.config.RoleUri;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.ExitCode;
import io.mqcontroller.wire.tls.CertificateFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code mqctl security init}: writes the files of a new cluster that is secured from its first start. The controllers get no secret
 * of the brokers, so a broker's certificate alone decides what it may do there.
 */
@Command(
        name = "init",
        description = {
            "Writes all files for a new cluster that requires TLS and authentication from its first start.",
            "Each controller, each broker group, the name servers and each operator get a directory."
        })
public final class SecurityInitCommand extends SessionCommand {
    private static final String AUTH = "org.apache.rocketmq.auth.";
    private static final String VERIFY_SERVERS = "tls.client.authServer=true";
    private static final String USERS = "users";
    private static final String BROKERS_ADMIN = "admin";
    private static final List<String> CONTROLLER_KEYS = List.of(
            "authenticationEnabled", "authenticationUserFile", "innerClientAuthenticationCredentials", "httpTlsMode");
    private static final int SECRET_BYTES = 24;

    @Mixin
    private CertificateOptions options = new CertificateOptions();

    @Option(
            names = "--broker",
            paramLabel = "FILE",
            required = true,
            description = "The broker.conf of a group; give one for each group.")
    private List<Path> brokerFiles = List.of();

    private final SecureRandom random = new SecureRandom();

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
            List<Path> written = write(cluster, folder);
            Report report = new Report("SecurityInit").field("folders", List.copyOf(written));
            written.forEach(path -> report.line(path.toString()));
            report.line("Copy each directory to " + folder.installed("", "")
                    + " on its machine, as docs/security.md describes. Keep ca/ offline: renewals need it.");
            session().print(report);
            return ExitCode.OK.number();
        } catch (IOException e) {
            throw new CallException(ExitCode.FAILED, e.getMessage());
        }
    }

    /** Checks all input before the first file is written. */
    private List<Path> write(ControllerConfig cluster, CertificateFolder folder) throws IOException, CallException {
        String adminSecret = newSecret();
        Map<String, String> brokerKeys = brokerKeys(adminSecret);
        ConfigTemplate template = new ConfigTemplate(options.config, CONTROLLER_KEYS);
        Map<String, NodeId> controllers = new LinkedHashMap<>();
        for (NodeId id : cluster.members().keySet()) {
            Optional<String> host = Optional.of(cluster.members().get(id).host());
            controllers.put(folder.add(RoleUri.CONTROLLER, id.value(), host), id);
        }
        Map<String, ConfigTemplate> groups = addGroups(folder, brokerKeys);
        String nameServer =
                folder.add(CertificateOptions.NAME_SERVER, CertificateOptions.NAME_SERVER, Optional.empty());
        Map<String, String> operators = new LinkedHashMap<>();
        for (String name :
                options.operators.isEmpty() ? List.of(CertificateOptions.DEFAULT_OPERATOR) : options.operators) {
            operators.put(folder.add(CertificateOptions.OPERATOR, name, Optional.empty()), name);
        }
        folder.makeIssuer();
        List<Path> written = folder.write();

        StringBuilder users = new StringBuilder();
        for (Map.Entry<String, String> operator : operators.entrySet()) {
            String secret = newSecret();
            users.append(operator.getValue())
                    .append(" operator ")
                    .append(secret)
                    .append('\n');
            folder.writePrivate(operator.getKey(), "secret", secret + "\n");
            folder.writePrivate(
                    operator.getKey(),
                    "tools.yml",
                    "accessKey: " + BROKERS_ADMIN + "\nsecretKey: \"" + adminSecret + "\"\n");
            folder.addSettings(operator.getKey(), VERIFY_SERVERS);
        }
        for (Map.Entry<String, NodeId> controller : controllers.entrySet()) {
            String directory = controller.getKey();
            Map<String, String> keys = ownKeys(cluster, controller.getValue(), template);
            keys.put("authenticationEnabled", "force");
            keys.put(
                    "authenticationUserFile", folder.installed(directory, USERS).toString());
            keys.put("tls.config.file", folder.installed(directory, SETTINGS).toString());
            keys.put("httpTlsMode", "enforcing");
            folder.writePrivate(directory, "controller.conf", template.with(keys));
            folder.writePrivate(directory, USERS, users.toString());
            folder.addSettings(directory, VERIFY_SERVERS, "tls.enable=true", "tls.server.mode=enforcing");
        }
        for (Map.Entry<String, ConfigTemplate> group : groups.entrySet()) {
            ConfigTemplate broker = group.getValue();
            Map<String, String> keys = new HashMap<>(brokerKeys);
            keys.put("controllerAddr", broker.find("controllerAddr").orElse(addressesOf(cluster)));
            folder.writePrivate(group.getKey(), "broker.conf", broker.with(keys));
            writeEnvironment(folder, group.getKey(), "broker.env");
        }
        writeEnvironment(folder, nameServer, "namesrv.env");
        return written;
    }

    private Map<String, ConfigTemplate> addGroups(CertificateFolder folder, Map<String, String> brokerKeys)
            throws IOException, CallException {
        Map<String, ConfigTemplate> groups = new LinkedHashMap<>();
        for (Path file : brokerFiles) {
            ConfigTemplate broker = new ConfigTemplate(file, brokerKeys.keySet());
            GroupLimit group = new GroupLimit(
                    broker.find("brokerClusterName").or(() -> Optional.of("DefaultCluster")),
                    broker.find("brokerName")
                            .orElseThrow(
                                    () -> new CallException(
                                            ExitCode.USAGE,
                                            file
                                                    + " has no brokerName; set it, because each certificate is limited to one group")));
            if (groups.put(folder.addGroup(group), broker) != null) {
                throw new CallException(
                        ExitCode.USAGE,
                        file + " is the second file for the group " + group + "; give one for each group");
            }
        }
        return groups;
    }

    private Map<String, String> brokerKeys(String adminSecret) {
        return Map.of(
                "useTLS", "true",
                "authenticationEnabled", "true",
                "authorizationEnabled", "true",
                "authenticationMetadataProvider", AUTH + "authentication.provider.LocalAuthenticationMetadataProvider",
                "authorizationMetadataProvider", AUTH + "authorization.provider.LocalAuthorizationMetadataProvider",
                "innerClientAuthenticationCredentials",
                        "{\"accessKey\":\"inner\",\"secretKey\":\"" + newSecret() + "\"}",
                "initAuthenticationUser",
                        "{\"username\":\"" + BROKERS_ADMIN + "\",\"password\":\"" + adminSecret + "\"}");
    }

    /** Controllers that share a machine can't share a store or an HTTP port. */
    private static Map<String, String> ownKeys(ControllerConfig cluster, NodeId id, ConfigTemplate template) {
        Map<String, String> keys = new HashMap<>(Map.of("controllerDLegerSelfId", id.value()));
        String host = cluster.members().get(id).host();
        List<NodeId> onHost = cluster.members().keySet().stream()
                .filter(member -> cluster.members().get(member).host().equals(host))
                .toList();
        if (onHost.size() > 1) {
            String store =
                    template.find("controllerStorePath").orElse(cluster.store().toString());
            keys.put("controllerStorePath", store + "/" + id);
            if (template.find("httpListenPort").isPresent() && cluster.http().port() != 0) {
                keys.put("httpListenPort", Integer.toString(cluster.http().port() + onHost.indexOf(id)));
            }
        }
        // The template's own address is none that the other machines have.
        if (template.find("bindAddress")
                .filter(cluster.members().get(cluster.self()).host()::equals)
                .isPresent()) {
            keys.put("bindAddress", host);
        }
        return keys;
    }

    private static String addressesOf(ControllerConfig cluster) {
        return cluster.advertised().values().stream().map(Object::toString).collect(Collectors.joining(";"));
    }

    /** RocketMQ's programs take the file of TLS from a Java option only. Both systemd and a shell read this form. */
    private static void writeEnvironment(CertificateFolder folder, String directory, String file) throws IOException {
        folder.writePrivate(
                directory, file, "JAVA_OPT_EXT=-Dtls.config.file=" + folder.installed(directory, SETTINGS) + "\n");
        folder.addSettings(directory, VERIFY_SERVERS);
    }

    private String newSecret() {
        byte[] secret = new byte[SECRET_BYTES];
        random.nextBytes(secret);
        return HexFormat.of().formatHex(secret);
    }
}
