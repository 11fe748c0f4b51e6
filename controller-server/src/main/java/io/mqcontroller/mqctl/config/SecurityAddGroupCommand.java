package io.mqcontroller.mqctl.config;

import io.mqcontroller.controller.config.ControllerConfig;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.ExitCode;
import io.mqcontroller.wire.tls.CertificateFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;

/** {@code mqctl security add-group}: writes the files of further groups, and changes none that exists. */
@NullMarked
@Command(
        name = "add-group",
        description = {
            "Writes the files of a further broker group, with the CA and the brokers' secrets in --out.",
            "Give the same --out and --install-dir as to \"mqctl security init\"."
        })
public final class SecurityAddGroupCommand extends SecurityFilesCommand {
    public SecurityAddGroupCommand() {
        super("SecurityAddGroup");
    }

    @Override
    List<Path> write(ControllerConfig cluster, CertificateFolder folder) throws IOException, CallException {
        if (!options.operators.isEmpty()) {
            throw new CallException(
                    ExitCode.USAGE, "this command adds no operator; use \"mqctl cert renew --operator\"");
        }
        Map<String, String> brokerKeys = existingBrokerKeys();
        Map<String, ConfigTemplate> groups = addGroups(folder, brokerKeys);
        for (String directory : groups.keySet()) {
            if (Files.exists(options.out.resolve(directory))) {
                throw new CallException(
                        ExitCode.PRECONDITION,
                        options.out.resolve(directory) + " already exists; use it, or choose another brokerName");
            }
        }
        folder.readIssuer();
        List<Path> written = folder.write();
        writeGroups(cluster, folder, groups, brokerKeys);
        return written;
    }

    private Map<String, String> existingBrokerKeys() throws IOException, CallException {
        Set<Map<String, String>> variants = new HashSet<>();
        for (Path file : existingBrokerFiles()) {
            Map<String, String> keys = new HashMap<>(new ConfigTemplate(file, List.of()).values());
            keys.keySet().retainAll(brokerKeys("", "").keySet());
            variants.add(keys);
        }
        if (variants.isEmpty()) {
            throw new CallException(
                    ExitCode.PRECONDITION,
                    options.out + " has no group with a broker.conf; give the --out of \"mqctl security init\"");
        }
        if (variants.size() > 1) {
            throw new CallException(
                    ExitCode.PRECONDITION,
                    "the groups in " + options.out
                            + " have different security settings; put the current ones into each broker.conf");
        }
        return variants.iterator().next();
    }

    private List<Path> existingBrokerFiles() throws IOException {
        if (!Files.isDirectory(options.out)) {
            return List.of();
        }
        try (Stream<Path> directories = Files.list(options.out)) {
            return directories
                    .map(directory -> directory.resolve("broker.conf"))
                    .filter(Files::isRegularFile)
                    .toList();
        }
    }
}
