package io.mqcontroller.mqctl.config;

import static io.mqcontroller.wire.tls.CertificateFolder.SETTINGS;

import io.mqcontroller.controller.config.ControllerConfig;
import io.mqcontroller.proto.config.RoleUri;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.wire.client.CallException;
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
import picocli.CommandLine.Command;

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
public final class SecurityInitCommand extends SecurityFilesCommand {
    private static final String USERS = "users";
    private static final List<String> CONTROLLER_KEYS = List.of(
            "authenticationEnabled", "authenticationUserFile", "innerClientAuthenticationCredentials", "httpTlsMode");
    private static final int SECRET_BYTES = 24;

    private final SecureRandom random = new SecureRandom();

    public SecurityInitCommand() {
        super("SecurityInit");
    }

    @Override
    List<Path> write(ControllerConfig cluster, CertificateFolder folder) throws IOException, CallException {
        String adminSecret = newSecret();
        Map<String, String> brokerKeys = brokerKeys(newSecret(), adminSecret);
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
        writeGroups(cluster, folder, groups, brokerKeys);
        writeEnvironment(folder, nameServer, "namesrv.env");
        return written;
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

    private String newSecret() {
        byte[] secret = new byte[SECRET_BYTES];
        random.nextBytes(secret);
        return HexFormat.of().formatHex(secret);
    }
}
