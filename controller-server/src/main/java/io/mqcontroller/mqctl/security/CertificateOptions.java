package io.mqcontroller.mqctl.security;

import io.mqcontroller.controller.config.ConfigLoader;
import io.mqcontroller.controller.config.ControllerConfig;
import io.mqcontroller.controller.config.InvalidConfigException;
import io.mqcontroller.controller.config.Settings;
import io.mqcontroller.mqctl.client.Session;
import io.mqcontroller.shared.config.ConfigFile;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.ExitCode;
import io.mqcontroller.wire.tls.CertificateFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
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
            return ConfigLoader.loadWithoutTls(config, withAnyId(session.environment()), session.userHome());
        } catch (InvalidConfigException e) {
            throw new CallException(ExitCode.USAGE, e.getMessage());
        }
    }

    /** The file describes all controllers here, so it need not be that of one of them. */
    private Map<String, String> withAnyId(Map<String, String> environment) {
        SortedMap<String, String> values = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        try {
            values.putAll(ConfigFile.read(config).values());
        } catch (IOException | IllegalArgumentException reportedByTheLoader) {
            return environment;
        }
        String peers = values.getOrDefault(Settings.PEERS.name(), "");
        if (values.containsKey(Settings.SELF.name()) || !peers.contains("-")) {
            return environment;
        }
        SortedMap<String, String> extended = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        extended.putAll(environment);
        extended.putIfAbsent(
                ConfigLoader.ENVIRONMENT_PREFIX + Settings.SELF.name(), peers.substring(0, peers.indexOf('-')));
        return extended;
    }

    CertificateFolder folderOf(ControllerConfig cluster) throws CallException {
        if (days < 1) {
            throw new CallException(ExitCode.USAGE, "--days must be at least 1, not " + days);
        }
        return new CertificateFolder(out, installed == null ? out : installed, cluster.cluster(), days);
    }
}
