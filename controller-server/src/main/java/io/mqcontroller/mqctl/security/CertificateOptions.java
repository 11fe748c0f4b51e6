package io.mqcontroller.mqctl.security;

import io.mqcontroller.controller.config.ConfigLoader;
import io.mqcontroller.controller.config.ControllerConfig;
import io.mqcontroller.controller.config.InvalidConfigException;
import io.mqcontroller.mqctl.client.Session;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.ExitCode;
import io.mqcontroller.wire.tls.CertificateFolder;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Option;

/** Options of the commands that write certificates. */
final class CertificateOptions {
    static final String OPERATOR = "operator";
    static final String DEFAULT_OPERATOR = "admin";

    @Option(
            names = {"-c", "--config"},
            paramLabel = "FILE",
            required = true,
            description = "The configuration file of any controller; it lists all controllers.")
    Path config;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            required = true,
            description = "The output directory. Each certificate holder gets a subdirectory.")
    Path out;

    @Option(
            names = "--install-dir",
            paramLabel = "DIR",
            description = "Where the subdirectories will be installed on their machines; the generated files use this"
                    + " path. Default: --out.")
    Path installed;

    @Option(
            names = "--days",
            paramLabel = "N",
            description = "The validity of the certificates, in days. Default: 825.")
    int days = 825;

    @Option(
            names = "--operator",
            paramLabel = "NAME",
            description = "Issue a certificate for this operator; repeatable. Default: admin.")
    List<String> operators = List.of();

    ControllerConfig load(Session session) throws CallException {
        try {
            return ConfigLoader.loadWithoutTls(config, session.environment(), session.userHome());
        } catch (InvalidConfigException e) {
            throw new CallException(ExitCode.USAGE, e.getMessage());
        }
    }

    CertificateFolder folderOf(ControllerConfig cluster) throws CallException {
        if (days < 1) {
            throw new CallException(ExitCode.USAGE, "--days must be at least 1, not " + days);
        }
        return new CertificateFolder(out, installed == null ? out : installed, cluster.cluster(), days);
    }
}
