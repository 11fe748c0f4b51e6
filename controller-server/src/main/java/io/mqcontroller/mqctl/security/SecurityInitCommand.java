package io.mqcontroller.mqctl.security;

import io.mqcontroller.controller.config.ControllerConfig;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.tls.CertificateFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code mqctl security init}: writes the files of a new cluster, and refuses a directory that holds another one. */
@Command(
        name = "init",
        description = {
            "Writes all files for a new cluster that uses TLS and authentication from its first start.",
            "Each controller, each broker group, the name servers and each operator get a directory."
                    + " With --machines, so does each machine, with a script that installs it."
        })
public final class SecurityInitCommand extends SecurityUpdateCommand {

    public SecurityInitCommand() {
        super("SecurityInit");
    }

    @Override
    List<Path> write(ControllerConfig cluster, CertificateFolder folder) throws IOException, CallException {
        List<String> existing = folder.directories();
        if (!existing.isEmpty()) {
            throw new IOException(options.out.resolve(existing.get(0))
                    + " already exists; \"mqctl security update\" brings that directory up to date");
        }
        return super.write(cluster, folder);
    }
}
