package io.mqcontroller.mqctl.config;

import io.mqcontroller.controller.state.SettingsState;
import io.mqcontroller.mqctl.client.Session;
import io.mqcontroller.mqctl.client.Waiting;
import io.mqcontroller.mqctl.group.Groups;
import io.mqcontroller.mqctl.report.Cell;
import io.mqcontroller.mqctl.report.Cell.Tone;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.mqctl.report.Table;
import io.mqcontroller.proto.controller.GroupName;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.ReplicaSettings;
import io.mqcontroller.proto.controller.ReplicaStatus;
import io.mqcontroller.shared.text.Plural;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Controllers;
import io.mqcontroller.wire.json.JsonView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Shows how far the replicas of a cluster or group are with their central settings, as the leader judges that. */
@NullMarked
final class SettingsProgress {
    private static final JsonView<ReplicaSettings> SETTINGS = JsonView.of(ReplicaSettings.getDefaultInstance());

    /** Of more replicas, people see only those that need attention. */
    private static final int MAX_LISTED = 15;

    private record Row(GroupName group, ReplicaStatus replica) {
        ReplicaSettings settings() {
            return replica.getSettings();
        }

        boolean is(SettingsState state) {
            return settings().getState().equals(state.name());
        }
    }

    private List<GroupStatus> groups = List.of();
    private Optional<String> failure = Optional.empty();

    private SettingsProgress() {}

    static SettingsProgress ask(Controllers controllers, GroupName scope) throws CallException {
        SettingsProgress progress = new SettingsProgress();
        progress.read(controllers, scope);
        return progress;
    }

    /** Waits until every running broker has reported. It does not throw, because the change has been stored in any case. */
    static SettingsProgress await(Session session, Controllers controllers, GroupName scope, Duration atMost) {
        SettingsProgress progress = new SettingsProgress();
        try {
            session.waiting()
                    .until(
                            Waiting.patiently(() -> {
                                progress.read(controllers, scope);
                                long applying = progress.count(SettingsState.APPLYING);
                                return Optional.of("waiting for " + Plural.count(applying, "replica"))
                                        .filter(_ -> applying > 0);
                            }),
                            atMost,
                            "the change is stored, and \"mqctl config show\" follows it");
        } catch (CallException e) {
            progress.failure = Optional.of(String.valueOf(e.getMessage()));
        }
        return progress;
    }

    private void read(Controllers controllers, GroupName scope) throws CallException {
        groups = scope.getBrokerName().isEmpty()
                ? Groups.all(controllers, scope.getCluster())
                : Groups.matching(controllers, Groups.name(scope)).getGroupsList();
    }

    private List<Row> rows() {
        return groups.stream()
                .flatMap(group -> group.getReplicasList().stream()
                        .filter(ReplicaStatus::hasSettings)
                        .map(replica -> new Row(group.getGroup(), replica)))
                .toList();
    }

    private long count(SettingsState state) {
        return rows().stream().filter(row -> row.is(state)).count();
    }

    /** Whether every running broker has reported, and none has rejected one of these keys. */
    boolean hasTaken(List<String> keys) {
        return failure.isEmpty()
                && rows().stream()
                        .flatMap(row -> row.settings().getRejectedList().stream())
                        .noneMatch(rejected -> keys.contains(rejected.getKey()));
    }

    /** Adds the JSON, the table and the next steps. */
    void addTo(Report report) {
        addFieldsTo(report);
        List<Row> rows = rows();
        List<Row> listed = rows.stream()
                .filter(row -> rows.size() <= MAX_LISTED || !row.is(SettingsState.APPLIED))
                .toList();
        if (!listed.isEmpty()) {
            Table table = new Table("GROUP", "ID", "ADDRESS", "SETTINGS");
            listed.forEach(row -> table.row(
                    Groups.name(row.group()),
                    row.replica().getBrokerId(),
                    row.replica().getAddress(),
                    describe(row)));
            report.table(table);
        }
        if (!rows.isEmpty()) {
            report.line("Effective on " + count(SettingsState.APPLIED) + " of " + Plural.count(rows.size(), "replica")
                    + ".");
        } else if (groups.isEmpty() && failure.isEmpty()) {
            report.line("No broker has registered here yet. Each one gets its settings when it starts.");
        }
        if (rows.stream().anyMatch(row -> row.settings().getPendingRestartCount() > 0)) {
            report.line(
                    "Restart the replicas that wait: mqctl roll --pending-restart --exec 'ssh {host} systemctl restart mqbroker' --yes");
        }
        failure.ifPresent(text -> report.line(text, Tone.BAD));
    }

    void addFieldsTo(Report report) {
        report.field("replicas", rows().stream().map(SettingsProgress::fields).toList());
    }

    private static Map<String, @Nullable Object> fields(Row row) {
        Map<String, @Nullable Object> fields = SETTINGS.fields(row.settings());
        fields.put("cluster", row.group().getCluster());
        fields.put("group", row.group().getBrokerName());
        fields.put("brokerId", row.replica().getBrokerId());
        fields.put("address", row.replica().getAddress());
        return fields;
    }

    private static Cell describe(Row row) {
        ReplicaSettings settings = row.settings();
        List<String> parts = new ArrayList<>();
        settings.getRejectedList().forEach(one -> parts.add("rejects " + one.getKey() + ": " + one.getReason()));
        if (settings.getPendingRestartCount() > 0) {
            parts.add("needs a restart for " + String.join(", ", settings.getPendingRestartList()));
        }
        String text = switch (settings.getState()) {
            case "NOT_COVERED" ->
                "not covered: " + (row.replica().getAgent() ? "old agent" : "no agent") + "; edit its broker.conf";
            case "DOWN" -> "down; it gets them when it starts";
            case "UNRECORDED" -> "keeps newer settings, which the controllers have lost";
            case "REJECTED", "PENDING_RESTART" -> String.join("; ", parts);
            default -> settings.getState().toLowerCase(Locale.ROOT);
        };
        Tone tone =
                row.is(SettingsState.APPLIED) ? Tone.GOOD : row.is(SettingsState.REJECTED) ? Tone.BAD : Tone.WARNING;
        return new Cell(text, settings.getState(), tone);
    }
}
