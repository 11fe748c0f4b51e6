package io.mqcontroller.mqctl.config;

import io.mqcontroller.controller.state.SettingsScope;
import io.mqcontroller.mqctl.client.Session;
import io.mqcontroller.mqctl.client.SessionCommand;
import io.mqcontroller.mqctl.report.Cell.Tone;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.proto.controller.BrokerSettingsChangeReply;
import io.mqcontroller.proto.controller.BrokerSettingsChangeRequest;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.OperatorRequest;
import io.mqcontroller.proto.controller.SettingChange;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Controllers;
import io.mqcontroller.wire.client.ExitCode;
import io.mqcontroller.wire.json.JsonView;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Changes central broker settings for {@code config set} and {@code config unset}, and reports what the replicas made of that. */
@NullMarked
abstract class ChangeCommand extends SessionCommand {
    private static final JsonView<SettingChange> CHANGE =
            JsonView.of(SettingChange.getDefaultInstance()).rename("valueBefore", "before");

    @Mixin
    ScopeOptions scope = new ScopeOptions();

    @Option(names = "--dry-run", description = "Validate the change and show the current values, and change nothing.")
    boolean dryRun;

    @Option(names = "--yes", description = "Confirm a change that can lose messages or stop writes.")
    boolean yes;

    @Option(
            names = "--wait",
            paramLabel = "TIME",
            converter = Session.TimeConverter.class,
            description = "How long to wait until the running brokers have reported the change. Default: 10s.")
    private Duration wait = Duration.ofSeconds(10);

    final int changeBrokers(BrokerSettingsChangeRequest.Builder request) throws CallException {
        request.setScope(scope.name()).setDryRun(dryRun).setConfirmed(yes);
        Controllers controllers = session().controllers();
        // The values are absolute, so a request whose response was lost may be sent again.
        BrokerSettingsChangeReply reply = controllers
                .askLeader(
                        false,
                        () -> ClientFrame.newBuilder()
                                .setOperator(OperatorRequest.newBuilder().setBrokerSettingsChange(request)))
                .getOperator()
                .getBrokerSettingsChange();
        if (!reply.getStored() && !dryRun) {
            throw new CallException(
                    ExitCode.USAGE,
                    String.join("; ", reply.getHazardsList()) + "; nothing was changed; add --yes to confirm");
        }
        Report report = report(reply);
        if (dryRun) {
            session()
                    .print(report.line(
                            "Nothing was changed" + (reply.getHazardsCount() > 0 ? "; the change needs --yes." : ".")));
            return ExitCode.OK.number();
        }
        SettingsProgress progress = SettingsProgress.await(session(), controllers, reply.getScope(), wait);
        progress.addTo(report);
        session().print(report);
        List<String> keys =
                reply.getChangesList().stream().map(SettingChange::getKey).toList();
        return (progress.hasTaken(keys) ? ExitCode.OK : ExitCode.FAILED).number();
    }

    private Report report(BrokerSettingsChangeReply reply) {
        SettingsScope changed = SettingsScope.of(reply.getScope());
        Report report = new Report("BrokerSettingsChange")
                .field("cluster", changed.cluster())
                .field("group", changed.isCluster() ? null : changed.brokerName())
                .field("dryRun", dryRun)
                .field(
                        "changed",
                        reply.getStored() && reply.getChangesList().stream().anyMatch(ChangeCommand::differs))
                .field("changes", CHANGE.fields(reply.getChangesList()))
                .field("hazards", reply.getHazardsList());
        for (SettingChange change : reply.getChangesList()) {
            String now = change.hasValue() ? change.getValue() : "not set";
            report.line(change.getKey() + " of " + changed + ": "
                    + (differs(change)
                            ? (change.hasValueBefore() ? change.getValueBefore() : "not set") + " -> " + now
                            : "already " + now));
            if (change.getOverriddenInCount() > 0) {
                report.line("  Groups that keep their own value: " + String.join(", ", change.getOverriddenInList()));
            }
        }
        reply.getHazardsList().forEach(hazard -> report.line("warning: " + hazard, Tone.WARNING));
        return report;
    }

    private static boolean differs(SettingChange change) {
        return !change.getValueBefore().equals(change.getValue());
    }
}
