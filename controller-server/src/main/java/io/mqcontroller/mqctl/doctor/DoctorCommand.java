package io.mqcontroller.mqctl.doctor;

import io.mqcontroller.mqctl.admin.AdminOptions;
import io.mqcontroller.mqctl.client.SessionCommand;
import io.mqcontroller.wire.client.CallException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code mqctl doctor}: checks everything at once, and names the remedy of what is not well. */
@Command(
        name = "doctor",
        description = {
            "Checks controllers, groups, versions, clocks, configuration, certificates, disks and limits, and suggests a"
                    + " fix for each problem.",
            "Warns of unsafe, misspelt or differing settings, replicas on one host, missing authentication or TLS, risky clients,"
                    + " forgotten drains, flapping, companions that are not ready, and failures that would lose messages or stop writes.",
            "Exit codes: 0 no problem was found, 1 action is needed."
        })
public final class DoctorCommand extends SessionCommand {
    @Option(names = "--strict", description = "Treat warnings as problems.")
    private boolean strict;

    @Option(names = "--all", description = "List every finding, as the formats for scripts do.")
    private boolean listAll;

    @Mixin
    private AdminOptions admin = new AdminOptions();

    @Override
    public Integer call() throws CallException {
        List<Finding> findings = new Doctor(session(), admin)
                .findings(session().isForPeople() && !listAll).stream()
                        .map(finding -> strict ? finding.strict() : finding)
                        .toList();
        session().print(Finding.report("Doctor", findings, session().isForScripts()));
        return Finding.exitCode(findings);
    }
}
