package io.mqcontroller.mqctl.doctor;

import io.mqcontroller.mqctl.group.Groups;
import io.mqcontroller.mqctl.group.OlderLeader;
import io.mqcontroller.mqctl.group.status.SurvivalQuestion;
import io.mqcontroller.mqctl.report.Cell;
import io.mqcontroller.proto.controller.ConnectedClients;
import io.mqcontroller.proto.controller.ConnectionCount;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.Risk;
import io.mqcontroller.shared.text.Plural;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Turns the leader's risks and answers about failures into findings. Groups with the same finding share one line. */
@NullMarked
final class GroupFindings {
    private static final String WEAK = "WEAK_DURABILITY";

    /** @param code of the risk; empty for an answer about failures */
    private record Shared(String code, Finding finding) {}

    private final Map<Shared, List<GroupStatus>> affected = new LinkedHashMap<>();

    /** @param brief whether to leave out an answer that only repeats the warning of a shared machine */
    GroupFindings(List<GroupStatus> groups, boolean brief) {
        groups.forEach(group -> add(group, brief));
    }

    private void add(GroupStatus group, boolean brief) {
        boolean keepsMessages = SurvivalQuestion.MESSAGES.isYesFor(group);
        for (Risk risk : group.getRisksList()) {
            // The answer below says the same as this risk, with the reasons.
            if (!risk.getCode().equals(WEAK)) {
                add(group, risk.getCode(), findingOf(risk));
            }
        }
        List<Risk> causes = new ArrayList<>(Groups.risks(group, WEAK));
        boolean weak = !causes.isEmpty();
        causes.addAll(Groups.risks(group, "SHARED_MACHINE"));
        if (!brief || keepsMessages || weak || causes.isEmpty()) {
            add(
                    group,
                    SurvivalQuestion.MESSAGES,
                    "durability",
                    causes.isEmpty()
                            ? "mqctl group describe GROUP gives the reasons"
                            : causes.getFirst().getRemedy());
        }
        add(
                group,
                SurvivalQuestion.WRITES,
                "availability",
                "stop no machine that \"mqctl group describe GROUP\" calls not safe to lose, and start replicas or controllers that are down");
    }

    private void add(GroupStatus group, SurvivalQuestion question, String subject, String remedy) {
        String found = question.sentence(group);
        add(
                group,
                "",
                question.isYesFor(group) ? new Finding(subject, found, "") : Finding.warn(subject, found, remedy));
    }

    private void add(GroupStatus group, String code, Finding finding) {
        affected.computeIfAbsent(new Shared(code, finding), _ -> new ArrayList<>())
                .add(group);
    }

    /** A risk without a remedy becomes a note. */
    private static Finding findingOf(Risk risk) {
        return new Finding(
                subjectOf(risk.getCode()),
                Cell.text(risk.getText()).shown(),
                risk.getRemedy(),
                !risk.getCode().equals("UNTESTED_RELEASE"));
    }

    /** Scripts depend on these names. */
    private static String subjectOf(String code) {
        return switch (code) {
            case "MISSPELT_SETTING" -> "misspelt setting";
            case "SETTINGS_DIFFER",
                    "SETTING_REJECTED",
                    "SETTINGS_UNRECORDED",
                    "RESTART_PENDING",
                    "SETTINGS_NOT_COVERED" -> "settings";
            case "BEING_ADDED", "BEING_RETIRED" -> "lifecycle";
            case WEAK, "FORCED_CLEANING", "SHORT_RETENTION" -> "durability";
            case "CLIENT_PAUSE", "CLIENT_PAUSE_UNKNOWN", "HUNG_MASTER_NOT_KILLED" -> "client pause";
            case "COMPANION_NOT_READY" -> "companion";
            case "SHARED_MACHINE" -> "placement";
            case "FORGOTTEN_DRAIN" -> "drains";
            case "FLAPPING" -> "flapping";
            case "CLIENTS_WITHOUT_TLS", "CLIENTS_WITH_FAILOVER_BUG" -> "clients";
            case "UNTESTED_RELEASE" -> "brokers";
            case OlderLeader.RISKS_UNKNOWN -> "not checked";
            default -> "risks";
        };
    }

    List<Finding> findings() {
        List<Finding> findings = new ArrayList<>();
        affected.forEach((shared, groups) -> {
            Finding finding = shared.finding();
            List<String> names =
                    groups.stream().map(group -> Groups.name(group.getGroup())).toList();
            String details = switch (shared.code()) {
                case "CLIENTS_WITHOUT_TLS" -> connections(groups, ConnectedClients::getWithoutTls);
                case "CLIENTS_WITH_FAILOVER_BUG" -> connections(groups, ConnectedClients::getWithFailoverBug);
                default -> "";
            };
            findings.add(new Finding(
                    finding.what(),
                    Finding.some(names) + ": " + finding.found() + details,
                    names.size() == 1 ? finding.remedy().replace("GROUP", names.getFirst()) : finding.remedy(),
                    finding.warning()));
        });
        return findings;
    }

    private static String connections(List<GroupStatus> groups, Function<ConnectedClients, ConnectionCount> kind) {
        List<ConnectionCount> reported = groups.stream()
                .flatMap(group -> group.getReplicasList().stream())
                .map(replica -> kind.apply(replica.getHealth().getClients()))
                .toList();
        int count = reported.stream().mapToInt(ConnectionCount::getCount).sum();
        return reported.stream()
                .flatMap(ofBroker -> ofBroker.getExamplesList().stream())
                .distinct()
                .sorted()
                .limit(Finding.MAX_NAMED)
                .collect(
                        Collectors.joining(", ", ": " + Plural.count(count, "connection") + ", for example from ", ""));
    }
}
