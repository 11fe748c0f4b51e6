package io.mqcontroller.mqctl.doctor;

import io.mqcontroller.mqctl.group.Groups;
import io.mqcontroller.mqctl.group.Phases;
import io.mqcontroller.mqctl.group.status.DurabilityReports;
import io.mqcontroller.mqctl.group.status.GroupReports;
import io.mqcontroller.mqctl.group.status.SettingDifferences;
import io.mqcontroller.mqctl.report.Problems;
import io.mqcontroller.proto.controller.GroupPhase;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.ReplicaStatus;
import io.mqcontroller.proto.controller.Survival;
import io.mqcontroller.shared.broker.ClientSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Warns of groups that work now, but may lose messages or fail over badly. Groups with the same risk share one finding. */
final class GroupRisks {

    private static final String SEPARATE_HOSTS = "run each replica of a group on its own machine";
    private static final long FORGOTTEN_DRAIN_MS = Duration.ofHours(1).toMillis();

    /** The default of {@code timerRollWindowSlot}, which agents do not report. */
    private static final long TIMER_WINDOW_SLOTS = 172_800;

    private final Map<Finding, List<String>> affected = new LinkedHashMap<>();

    /** @param nowWallMs by the leader's clock */
    GroupRisks(List<GroupStatus> groups, long nowWallMs) {
        // First, because the operator believes these settings to be effective.
        groups.forEach(this::spelling);
        groups.forEach(this::settings);
        groups.forEach(this::phase);
        groups.forEach(this::durability);
        groups.forEach(this::retention);
        groups.forEach(this::clientPauses);
        groups.forEach(this::placement);
        groups.forEach(group -> drains(group, nowWallMs));
        groups.forEach(this::flapping);
    }

    List<Finding> findings() {
        List<Finding> findings = new ArrayList<>();
        affected.forEach((finding, names) -> {
            String groups = Finding.some(names);
            findings.add(
                    new Finding(finding.what(), groups + ": " + finding.found(), finding.remedy(), finding.warning()));
        });
        return findings;
    }

    /** Whether the finding only follows from a shared host, which has a warning of its own. */
    static boolean repeatsPlacement(Finding finding) {
        return finding.what().equals("durability") && finding.remedy().equals(SEPARATE_HOSTS);
    }

    private void add(GroupStatus group, Finding finding) {
        affected.computeIfAbsent(finding, same -> new ArrayList<>()).add(Groups.name(group.getGroup()));
    }

    private void spelling(GroupStatus group) {
        for (String warning : DurabilityReports.warnings(group)) {
            add(group, Finding.warn("misspelt setting", warning, "correct broker.conf, and restart the broker"));
        }
    }

    private void settings(GroupStatus group) {
        SettingDifferences.in(group)
                .values()
                .forEach(difference -> add(group, Finding.warn("settings", difference, SettingDifferences.REMEDY)));
    }

    private void phase(GroupStatus group) {
        if (group.hasLifecycle()) {
            boolean adding = group.getLifecycle().getPhase() == GroupPhase.GROUP_PHASE_ADDING;
            add(
                    group,
                    Finding.warn(
                            "lifecycle",
                            Phases.text(group.getLifecycle()),
                            "if the command has ended, repeat mqctl group " + (adding ? "add " : "retire ")
                                    + Groups.name(group.getGroup())));
        }
    }

    private void durability(GroupStatus group) {
        List<Survival> verdicts = group.getSurvivesList();
        String found =
                verdicts.stream().map(DurabilityReports::verdict).collect(Collectors.joining(", ", "survives ", ""));
        List<String> settings = verdicts.stream()
                .flatMap(verdict -> verdict.getSettingsList().stream())
                .distinct()
                .toList();
        if (verdicts.isEmpty()) {
            add(group, Finding.warn("durability", "unknown", "repeat the check"));
        } else if (verdicts.stream().allMatch(DurabilityReports::survives)) {
            add(group, new Finding("durability", found, ""));
        } else if (verdicts.stream()
                .allMatch(verdict -> DurabilityReports.survives(verdict)
                        || verdict.getObstaclesList().equals(List.of("SAME_HOST")))) {
            add(group, Finding.warn("durability", found, SEPARATE_HOSTS));
        } else {
            add(
                    group,
                    Finding.warn(
                            "durability",
                            found,
                            (settings.isEmpty() ? "" : DurabilityReports.advice(settings) + "; ")
                                    + "mqctl group describe gives the reasons"));
        }
        if (group.getReplicasList().stream()
                .anyMatch(replica -> replica.getDurability().getCleanForcibly())) {
            add(
                    group,
                    Finding.warn(
                            "durability",
                            "a nearly full disk deletes messages before they expire",
                            "set cleanFileForciblyEnable = false"));
        }
    }

    private void retention(GroupStatus group) {
        group.getReplicasList().stream()
                .map(replica -> new ClientSettings(replica.getDurability().getClientSettingsMap()))
                .filter(settings -> settings.get("timerWheelEnable").equals("true"))
                .filter(settings -> number(settings, "fileReservedTime") < timerWaitHours(settings))
                .findFirst()
                .ifPresent(
                        settings -> add(
                                group,
                                Finding.warn(
                                        "durability",
                                        "fileReservedTime is " + number(settings, "fileReservedTime")
                                                + " h, but timed messages may need their commit log files for "
                                                + timerWaitHours(settings)
                                                + " h; the agent keeps the log that long, but an unmodified broker loses them",
                                        "raise fileReservedTime or lower timerMaxDelaySec, and size the disks for the longer one")));
    }

    private static long timerWaitHours(ClientSettings settings) {
        long windowMs = TIMER_WINDOW_SLOTS * number(settings, "timerPrecisionMs");
        long maxDelayMs = 1_000 * number(settings, "timerMaxDelaySec");
        return Duration.ofMillis(Math.min(windowMs, maxDelayMs)).toHours();
    }

    private static long number(ClientSettings settings, String key) {
        return settings.get(key).matches("\\d{1,10}") ? Long.parseLong(settings.get(key)) : 0;
    }

    /** Any replica but a learner can be the master that fails, so the least prepared one counts. */
    private void clientPauses(GroupStatus group) {
        List<List<String>> replicas = group.getReplicasList().stream()
                // An agent that is down reports nothing.
                .filter(replica -> !replica.getLearner() && (replica.getAlive() || !replica.getAgent()))
                .<List<String>>map(replica -> replica.getDurability().getClientFailoverList())
                .toList();
        if (replicas.isEmpty() || replicas.stream().anyMatch(List::isEmpty)) {
            add(
                    group,
                    Finding.note(
                            "client pause",
                            "not reported by every replica; without the agent, default clients pause for 30 s or more after a hang or a lost machine"));
            return;
        }
        boolean kills = replicas.stream().allMatch(means -> means.contains("killFrozenBroker"));
        boolean moves =
                replicas.stream().allMatch(means -> means.contains("masterAddress") || means.contains("masterService"));
        String lostMachine = moves ? "until they reconnect to the master's address" : "for about 30 s";
        String found = "default clients pause " + (kills ? "for a few seconds" : lostMachine) + " after a hang, and "
                + lostMachine + " after a lost machine"
                + (moves ? "" : ", or a minute if it ran their name server; masterAddress shortens that");
        add(
                group,
                kills
                        ? Finding.note("client pause", found)
                        : Finding.warn(
                                "client pause",
                                found,
                                "set killFrozenBroker = true, keep the companion on, and let a supervisor restart the broker"));
    }

    private void placement(GroupStatus group) {
        Set<String> hosts = new HashSet<>();
        Set<String> shared = new TreeSet<>();
        for (ReplicaStatus replica : group.getReplicasList()) {
            String host = GroupReports.machineOf(replica);
            if (!replica.getLearner() && !hosts.add(host.toLowerCase(Locale.ROOT))) {
                shared.add(host);
            }
        }
        shared.forEach(
                host -> add(group, Finding.warn("placement", "several replicas run on " + host, SEPARATE_HOSTS)));
    }

    private void drains(GroupStatus group, long nowWallMs) {
        for (ReplicaStatus replica : group.getReplicasList()) {
            long sinceMs = replica.getDrainedAtWallMs();
            if (replica.getDrained() && (sinceMs == 0 || nowWallMs - sinceMs >= FORGOTTEN_DRAIN_MS)) {
                add(
                        group,
                        Finding.warn(
                                "drains",
                                "replica " + replica.getBrokerId() + " is still drained"
                                        + (sinceMs == 0 ? "" : ", since " + Problems.since(sinceMs)),
                                "if its maintenance is over, run mqctl undrain --group " + Groups.name(group.getGroup())
                                        + " --id " + replica.getBrokerId()));
            }
        }
    }

    private void flapping(GroupStatus group) {
        if (group.getFlapping().getFlapping()) {
            add(
                    group,
                    Finding.warn(
                            "flapping",
                            GroupReports.flapping(group.getFlapping()),
                            "mqctl events shows the causes; see docs/runbooks/MastersChangeOften.md"));
        }
    }
}
