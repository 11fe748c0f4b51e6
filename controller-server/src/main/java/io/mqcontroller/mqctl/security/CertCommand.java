package io.mqcontroller.mqctl.security;

import io.mqcontroller.controller.config.ControllerConfig;
import io.mqcontroller.mqctl.client.CommandGroup;
import io.mqcontroller.mqctl.client.SessionCommand;
import io.mqcontroller.mqctl.report.Cell.Tone;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.mqctl.report.Table;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.shared.net.CertificateNames;
import io.mqcontroller.shared.net.GroupLimit;
import io.mqcontroller.shared.net.RoleUri;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.ExitCode;
import io.mqcontroller.wire.tls.CertificateFolder;
import io.mqcontroller.wire.tls.Certificates;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code mqctl cert}: certificates by which controllers, brokers and operators prove who they are. */
@Command(
        name = "cert",
        subcommands = {CertCommand.Create.class, CertCommand.Renew.class, CertCommand.Show.class},
        description = "Creates, renews and shows the TLS certificates of a cluster.")
public final class CertCommand extends CommandGroup {
    private static final int WARN_DAYS = 14;

    /** What the commands that write certificates share. */
    abstract static class Writing extends SessionCommand {
        @Mixin
        private CertificateOptions options = new CertificateOptions();

        @Option(
                names = "--group",
                paramLabel = "[CLUSTER/]NAME",
                description =
                        "Issue a certificate that is limited to this broker group; repeatable. Default: one certificate"
                                + " for all brokers.")
        private List<String> groups = List.of();

        @Override
        public Integer call() throws CallException {
            ControllerConfig cluster = options.load(session());
            CertificateFolder folder = options.folderOf(cluster);
            try {
                addNamed(cluster, folder);
                begin(folder);
                addDefaults(folder);
                List<Path> written = folder.write();
                Report report = new Report("Certificates").field("folders", List.copyOf(written));
                written.forEach(path -> report.line(path.toString()));
                report.line(nextSteps());
                session().print(report);
                return ExitCode.OK.number();
            } catch (IOException e) {
                throw new CallException(ExitCode.FAILED, e.getMessage());
            }
        }

        private void addNamed(ControllerConfig cluster, CertificateFolder folder) throws IOException, CallException {
            for (NodeId id : cluster.members().keySet()) {
                folder.add(
                        RoleUri.CONTROLLER,
                        id.value(),
                        Optional.of(cluster.members().get(id).host()));
            }
            for (String group : groups) {
                try {
                    folder.addGroup(GroupLimit.parse(group));
                } catch (IllegalArgumentException e) {
                    throw new CallException(ExitCode.USAGE, "--group \"" + group + "\": " + e.getMessage());
                }
            }
            for (String name : options.operators) {
                folder.add(CertificateOptions.OPERATOR, name, Optional.empty());
            }
        }

        private static void addDefaults(CertificateFolder folder) throws IOException {
            if (!folder.hasRole(RoleUri.BROKER)) {
                folder.add(RoleUri.BROKER, RoleUri.BROKER, Optional.empty());
            }
            if (!folder.hasRole(CertificateOptions.OPERATOR)) {
                folder.add(CertificateOptions.OPERATOR, CertificateOptions.DEFAULT_OPERATOR, Optional.empty());
            }
            folder.add(RoleUri.NAME_SERVER, RoleUri.NAME_SERVER, Optional.empty());
        }

        abstract void begin(CertificateFolder folder) throws IOException;

        abstract String nextSteps();
    }

    @Command(
            name = "create",
            description =
                    "Creates a CA, and a directory with a certificate, key and tls.properties for each controller,"
                            + " the brokers, the name servers and each operator.")
    static final class Create extends Writing {
        @Override
        void begin(CertificateFolder folder) throws IOException {
            folder.makeIssuer();
        }

        @Override
        String nextSteps() {
            return "Copy each directory to its machine, and point the process to its tls.properties:"
                    + " -Dtls.config.file=FILE, or tls.config.file=FILE in a controller's configuration. Keep ca/"
                    + " offline.";
        }
    }

    @Command(
            name = "renew",
            description =
                    "Renews all certificates in --out with the same CA, and adds those that the options name. Running"
                            + " controllers load them within seconds.")
    static final class Renew extends Writing {
        @Override
        void begin(CertificateFolder folder) throws IOException {
            folder.readIssuer();
            folder.addExisting();
        }

        @Override
        String nextSteps() {
            return "Replace cert.pem and key.pem on each machine, with the same owner and mode; a new holder needs its whole"
                    + " directory. Controllers, brokers with the agent and bin/mqnamesrv load them within 5 s, without a"
                    + " restart. Restart unmodified brokers, one at a time. \"mqctl doctor --all\" shows the expiry of each"
                    + " certificate in use.";
        }
    }

    @Command(name = "show", description = "Shows the subject, issuer and expiry date of each certificate in a file.")
    static final class Show extends SessionCommand {
        @Parameters(paramLabel = "FILE", description = "PEM file.")
        private Path file;

        @Override
        public Integer call() throws CallException {
            try {
                Table table = new Table("SUBJECT", "ISSUER", "VALID UNTIL", "DAYS LEFT");
                List<Object> all = new ArrayList<>();
                for (X509Certificate certificate : Certificates.read(file)) {
                    Instant until = certificate.getNotAfter().toInstant();
                    long left = Duration.between(Instant.now(), until).toDays();
                    String subject = certificate.getSubjectX500Principal().getName();
                    String issuer = certificate.getIssuerX500Principal().getName();
                    table.row(
                            subject,
                            issuer,
                            until.toString(),
                            io.mqcontroller.mqctl.report.Cell.of(left, left < WARN_DAYS ? Tone.BAD : Tone.NONE));
                    all.add(Report.object(
                            "subject",
                            subject,
                            "issuer",
                            issuer,
                            "until",
                            until.toString(),
                            "daysLeft",
                            left,
                            "names",
                            CertificateNames.of(certificate)));
                }
                session()
                        .print(new Report("Certificate")
                                .field("certificates", all)
                                .table(table));
                return ExitCode.OK.number();
            } catch (IOException e) {
                throw new CallException(ExitCode.USAGE, e.getMessage());
            }
        }
    }
}
