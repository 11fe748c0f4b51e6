package io.mqcontroller.mqctl.config;

import io.mqcontroller.controller.state.SettingsScope;
import io.mqcontroller.mqctl.client.Session;
import io.mqcontroller.mqctl.report.Cell;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.mqctl.report.Table;
import io.mqcontroller.proto.controller.BrokerSettingsReply;
import io.mqcontroller.proto.controller.BrokerSettingsRequest;
import io.mqcontroller.proto.controller.CentralSetting;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.GroupName;
import io.mqcontroller.proto.controller.OperatorRequest;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Controllers;
import io.mqcontroller.wire.json.JsonView;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Builds the output of {@code config show} for a broker cluster or a group. */
@NullMarked
final class BrokerSettingsReport {
    private static final JsonView<CentralSetting> SETTING = JsonView.of(CentralSetting.getDefaultInstance())
            .rename("scope", "group")
            .group("group", CentralSetting::getScope)
            .nullUnless(setting -> !setting.getScope().getBrokerName().isEmpty(), "group")
            .time("atWallMs", "time");

    private BrokerSettingsReport() {}

    static Report of(Session session, GroupName named, String prefix) throws CallException {
        Controllers controllers = session.controllers();
        BrokerSettingsReply reply = controllers
                .askLeader(
                        false,
                        () -> ClientFrame.newBuilder()
                                .setOperator(OperatorRequest.newBuilder()
                                        .setBrokerSettings(BrokerSettingsRequest.newBuilder()
                                                .setScope(named))))
                .getOperator()
                .getBrokerSettings();
        SettingsScope scope = SettingsScope.of(reply.getScope());
        List<CentralSetting> settings = (scope.isCluster() ? reply.getSettingsList() : effective(reply))
                .stream().filter(setting -> setting.getKey().startsWith(prefix)).toList();
        Report report = new Report("BrokerSettings").field("settings", SETTING.fields(settings));
        if (settings.isEmpty()) {
            report.line(
                    "The " + scope + " has no central setting" + (prefix.isEmpty() ? "" : " that starts with " + prefix)
                            + ". \"mqbroker -p\" prints all values of a broker.");
        } else {
            report.table(table(settings));
        }
        SettingsProgress progress = SettingsProgress.ask(controllers, reply.getScope());
        if (session.isForPeople()) {
            progress.addTo(report);
        } else {
            progress.addFieldsTo(report);
        }
        return report;
    }

    /** A group's value follows its cluster's, and replaces it. */
    private static List<CentralSetting> effective(BrokerSettingsReply reply) {
        Map<String, CentralSetting> byKey = new LinkedHashMap<>();
        reply.getSettingsList().forEach(setting -> byKey.put(setting.getKey(), setting));
        return List.copyOf(byKey.values());
    }

    private static Table table(List<CentralSetting> settings) {
        Table table = new Table("KEY", "VALUE", "SET FOR", "BY", "SINCE").dropIfNarrow("SINCE", "BY");
        for (CentralSetting setting : settings) {
            table.row(
                    setting.getKey(),
                    setting.getValue(),
                    SettingsScope.of(setting.getScope()),
                    setting.getAuthor() + (setting.getAuthenticated() ? "" : " (unauthenticated)"),
                    Cell.time(setting.getAtWallMs()));
        }
        return table;
    }
}
