package io.mqcontroller.mqctl.security;

import io.mqcontroller.controller.config.ControllerConfig;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.ExitCode;
import io.mqcontroller.wire.tls.CertificateFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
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
        Map<String, String> brokerKeys = existingBrokerKeys()
                .orElseThrow(() -> new CallException(
                        ExitCode.PRECONDITION,
                        options.out + " has no group with a broker.conf; give the --out of \"mqctl security init\""));
        List<BrokerGroup> groups = addGroups(folder, brokerKeys, Set.of());
        for (BrokerGroup group : groups) {
            String directory = group.directory();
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
}
