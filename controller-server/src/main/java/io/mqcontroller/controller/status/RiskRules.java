package io.mqcontroller.controller.status;

import io.mqcontroller.controller.decide.RiskKind;
import io.mqcontroller.controller.liveness.AgentCondition;
import io.mqcontroller.controller.liveness.AgentStatuses;
import io.mqcontroller.controller.state.Explanation;
import io.mqcontroller.controller.state.Fitness;
import io.mqcontroller.controller.state.Lifecycle;
import io.mqcontroller.controller.state.Replica;
import io.mqcontroller.controller.status.GroupInputs.OfReplica;
import io.mqcontroller.proto.controller.DurabilitySettings;
import io.mqcontroller.proto.controller.Flapping;
import io.mqcontroller.proto.controller.Risk;
import io.mqcontroller.proto.controller.Survival;
import io.mqcontroller.shared.broker.CentralKeys;
import io.mqcontroller.shared.broker.ClientSettings;
import io.mqcontroller.shared.text.Plural;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Finds what may lose messages or prolong a failover in a group that works now. It is a pure function of its arguments. */
@NullMarked
final class RiskRules {
    /** The default of {@code timerRollWindowSlot}, which agents do not report. */
    private static final long TIMER_WINDOW_SLOTS = 172_800;

    private static final Pattern NUMBER = Pattern.compile("\\d{1,10}");

    private final GroupInputs inputs;
    private final List<Risk> found = new ArrayList<>();

    private RiskRules(GroupInputs inputs) {
        this.inputs = inputs;
    }

    /** The group's risks, in the order of {@link RiskKind}. */
    static List<Risk> of(GroupInputs inputs, List<Survival> survives) {
        RiskRules rules = new RiskRules(inputs);
        rules.spelling();
        rules.found.addAll(SettingsRisks.of(inputs.replicas()));
        rules.differingSettings();
        rules.phase();
        rules.durability(survives);
        rules.retention();
        rules.clientPause();
        rules.companions();
        rules.placement();
        rules.drains();
        rules.flapping();
        rules.clients();
        rules.releases();
        return rules.found;
    }

    private void add(RiskKind kind, String text, String remedy, Object... namesAndValues) {
        found.add(risk(kind, text, remedy, namesAndValues));
    }

    static Risk risk(RiskKind kind, String text, String remedy, Object... namesAndValues) {
        return Risk.newBuilder()
                .setCode(kind.name())
                .setSeverity(kind.severity())
                .setText(text)
                .setRemedy(remedy)
                .putAllValues(Explanation.values(namesAndValues))
                .build();
    }

    private static DurabilitySettings settingsOf(OfReplica replica) {
        return replica.agent().flatMap(AgentCondition::durability).orElse(DurabilitySettings.getDefaultInstance());
    }

    private Stream<AgentCondition> agents() {
        return inputs.replicas().stream().flatMap(replica -> replica.agent().stream());
    }

    private Stream<OfReplica> nonLearners() {
        return inputs.replicas().stream().filter(replica -> replica.fitness() != Fitness.LEARNER);
    }

    private Replica recorded(OfReplica replica) {
        return Objects.requireNonNull(inputs.group().replicas().get(replica.id()));
    }

    private void spelling() {
        for (OfReplica replica : inputs.replicas()) {
            for (String warning : settingsOf(replica).getWarningsList()) {
                add(
                        RiskKind.MISSPELT_SETTING,
                        "replica " + replica.id() + ": " + warning,
                        "correct broker.conf, and restart the broker",
                        "id",
                        replica.id(),
                        "warning",
                        warning);
            }
        }
    }

    /** A change of the master would change these settings for the clients. */
    private void differingSettings() {
        Map<String, ClientSettings> byId = new LinkedHashMap<>();
        List<OfReplica> reporting = nonLearners()
                .filter(replica -> settingsOf(replica).getClientSettingsCount() > 0)
                .toList();
        if (reporting.stream().allMatch(replica -> settingsOf(replica).equals(settingsOf(reporting.getFirst())))) {
            return;
        }
        reporting.forEach(replica -> byId.put(
                replica.id().toString(), new ClientSettings(settingsOf(replica).getClientSettingsMap())));
        for (String key : ClientSettings.keys()) {
            Map<String, List<String>> idsByValue = new LinkedHashMap<>();
            byId.forEach((id, settings) -> idsByValue
                    .computeIfAbsent(settings.get(key), _ -> new ArrayList<>())
                    .add(id));
            // Releases differ during an upgrade.
            idsByValue.remove(ClientSettings.UNSUPPORTED);
            if (idsByValue.size() > 1) {
                difference(key, idsByValue);
            }
        }
    }

    private void difference(String key, Map<String, List<String>> idsByValue) {
        String values = idsByValue.entrySet().stream()
                .map(value -> "\"" + value.getKey() + "\" on "
                        + Plural.form(value.getValue().size(), "replica ", "replicas ")
                        + String.join(",", value.getValue()))
                .collect(Collectors.joining(", and "));
        add(
                RiskKind.SETTINGS_DIFFER,
                key + " is " + values,
                CentralKeys.isCentral(key)
                                && inputs.replicas().stream()
                                        .allMatch(replica -> recorded(replica).agent())
                        ? "give all replicas one value with mqctl config set " + key + " VALUE --group GROUP"
                        : "write the same value into each broker.conf, and restart the brokers that differ",
                "key",
                key,
                "values",
                values,
                "byReplica",
                idsByValue.entrySet().stream()
                        .map(value -> String.join(",", value.getValue()) + ": \"" + value.getKey() + "\"")
                        .collect(Collectors.joining("; ")));
    }

    private void phase() {
        Lifecycle lifecycle = inputs.lifecycle();
        Optional<String> state = switch (lifecycle.phase()) {
            case SERVING -> Optional.empty();
            case ADDING -> Optional.of("is being added, and its new topics are read-only");
            case RETIRING -> Optional.of("is being retired, and its topics are read-only");
            case RETIRED -> Optional.of("is retired");
        };
        boolean adding = lifecycle.phase() == Lifecycle.Phase.ADDING;
        state.ifPresent(text -> add(
                adding ? RiskKind.BEING_ADDED : RiskKind.BEING_RETIRED,
                text + " (since " + time(lifecycle.sinceWallMs()) + ", by " + lifecycle.by() + ")",
                "if the command has ended, repeat mqctl group " + (adding ? "add" : "retire") + " GROUP",
                "phase",
                lifecycle.phase().code(),
                "by",
                lifecycle.by(),
                "since",
                lifecycle.sinceWallMs()));
    }

    private static Instant time(long wallMs) {
        return Instant.ofEpochSecond(wallMs / 1_000);
    }

    private void durability(List<Survival> survives) {
        // A shared machine is a risk of its own.
        List<Survival> weak = survives.stream()
                .filter(survival -> !survival.getMessages().getVerdict().equals("YES"))
                .filter(survival -> !survival.getMessages().getObstaclesList().equals(List.of("SAME_HOST")))
                .toList();
        if (!weak.isEmpty()) {
            List<String> settings = weak.stream()
                    .flatMap(survival -> survival.getSettingsList().stream())
                    .distinct()
                    .toList();
            add(
                    RiskKind.WEAK_DURABILITY,
                    weak.stream()
                            .map(survival -> "a "
                                    + survival.getFailure()
                                            .toLowerCase(Locale.ROOT)
                                            .replace('_', ' '))
                            .collect(Collectors.joining(", ", "may lose messages after ", "")),
                    settings.isEmpty() ? "mqctl group describe GROUP gives the reasons" : advice(settings),
                    "failures",
                    weak.stream().map(Survival::getFailure).collect(Collectors.joining(",")),
                    "settings",
                    String.join(", ", settings));
        }
        if (inputs.replicas().stream().anyMatch(replica -> settingsOf(replica).getCleanForcibly())) {
            add(
                    RiskKind.FORCED_CLEANING,
                    "a nearly full disk deletes messages before they expire",
                    "set cleanFileForciblyEnable = false");
        }
    }

    /** A running broker cannot change how it flushes. */
    private static String advice(List<String> settings) {
        return settings.stream()
                .map(setting ->
                        setting.startsWith("flushDiskType ") ? setting + " (in broker.conf, then mqctl roll)" : setting)
                .collect(Collectors.joining(", ", "set ", ""));
    }

    private void retention() {
        agents().flatMap(agent -> agent.durability().stream())
                .distinct()
                .map(settings -> new ClientSettings(settings.getClientSettingsMap()))
                .filter(settings -> settings.get("timerWheelEnable").equals("true"))
                .filter(settings -> number(settings, "fileReservedTime") < timerWaitHours(settings))
                .findFirst()
                .ifPresent(settings -> shortRetention(number(settings, "fileReservedTime"), timerWaitHours(settings)));
    }

    private void shortRetention(long reservedHours, long neededHours) {
        add(
                RiskKind.SHORT_RETENTION,
                "fileReservedTime is " + reservedHours + " h, but timed messages may need their commit log files for "
                        + neededHours + " h; the agent keeps the log that long, but an unmodified broker loses them",
                "raise fileReservedTime or lower timerMaxDelaySec, and size the disks for the longer one",
                "reservedHours",
                reservedHours,
                "neededHours",
                neededHours);
    }

    private static long timerWaitHours(ClientSettings settings) {
        long windowMs = TIMER_WINDOW_SLOTS * number(settings, "timerPrecisionMs");
        long maxDelayMs = 1_000 * number(settings, "timerMaxDelaySec");
        return Duration.ofMillis(Math.min(windowMs, maxDelayMs)).toHours();
    }

    private static long number(ClientSettings settings, String key) {
        return NUMBER.matcher(settings.get(key)).matches() ? Long.parseLong(settings.get(key)) : 0;
    }

    /** Any replica but a learner can be the master that fails, so the least prepared one counts. */
    private void clientPause() {
        List<List<String>> replicas = nonLearners()
                // An agent that is down reports nothing.
                .filter(replica -> replica.isAlive() || !recorded(replica).agent())
                .<List<String>>map(replica -> settingsOf(replica).getClientFailoverList())
                .toList();
        if (replicas.isEmpty() || replicas.stream().anyMatch(List::isEmpty)) {
            add(
                    RiskKind.CLIENT_PAUSE_UNKNOWN,
                    "not every replica reports how long clients pause; without the agent, default clients pause for 30 s or more after a hang or a lost machine",
                    "");
            return;
        }
        boolean kills = replicas.stream().allMatch(means -> means.contains("killFrozenBroker"));
        boolean moves =
                replicas.stream().allMatch(means -> means.contains("masterAddress") || means.contains("masterService"));
        String lostMachine = moves ? "until they reconnect to the master's address" : "for about 30 s";
        add(
                kills ? RiskKind.CLIENT_PAUSE : RiskKind.HUNG_MASTER_NOT_KILLED,
                "default clients pause " + (kills ? "for a few seconds" : lostMachine) + " after a hang, and "
                        + lostMachine + " after a lost machine"
                        + (moves ? "" : ", or a minute if it ran their name server; masterAddress shortens that"),
                kills
                        ? ""
                        : "set killFrozenBroker = true, keep the companion on, and let a supervisor restart the broker",
                "movesAddress",
                moves);
    }

    private void companions() {
        List<String> ids = nonLearners()
                .filter(replica -> replica.isAlive()
                        && replica.agent()
                                .map(AgentCondition::companion)
                                .filter(AgentStatuses::isCompanionUnready)
                                .isPresent())
                .map(replica -> replica.id().toString())
                .toList();
        if (!ids.isEmpty()) {
            add(
                    RiskKind.COMPANION_NOT_READY,
                    "the companion of " + Plural.form(ids.size(), "replica ", "replicas ") + String.join(", ", ids)
                            + " is not ready, so sends can fail if that broker exits or hangs as master",
                    "wait if the broker has just started; otherwise read its companion.log",
                    "ids",
                    String.join(", ", ids));
        }
    }

    private void placement() {
        Set<String> machines = new HashSet<>();
        Set<String> shared = new TreeSet<>();
        for (OfReplica replica : nonLearners().toList()) {
            String machine = recorded(replica).host();
            if (!machines.add(machine.toLowerCase(Locale.ROOT))) {
                shared.add(machine);
            }
        }
        shared.forEach(machine -> add(
                RiskKind.SHARED_MACHINE,
                "several replicas run on " + machine,
                "run each replica of a group on its own machine",
                "machine",
                machine));
    }

    private void drains() {
        for (OfReplica replica : inputs.replicas()) {
            if (replica.drainIsOld()) {
                long sinceMs = recorded(replica).drainedAtWallMs();
                add(
                        RiskKind.FORGOTTEN_DRAIN,
                        "replica " + replica.id() + " is still drained"
                                + (sinceMs == 0 ? "" : ", since " + time(sinceMs)),
                        "if its maintenance is over, run mqctl undrain --group GROUP --id " + replica.id(),
                        "id",
                        replica.id(),
                        "since",
                        sinceMs);
            }
        }
    }

    private void flapping() {
        Flapping flapping = inputs.flapping();
        if (flapping.getFlapping()) {
            long minutes = Duration.ofMillis(flapping.getWindowMs()).toMinutes();
            add(
                    RiskKind.FLAPPING,
                    "the master was lost " + flapping.getElections() + " times within "
                            + minutes + " minutes"
                            + (flapping.getBackoffMs() == 0
                                    ? ""
                                    : "; a late master now gets " + flapping.getBackoffMs() + " ms more"),
                    "mqctl events shows the causes; see docs/runbooks/MastersChangeOften.md",
                    "elections",
                    flapping.getElections(),
                    "minutes",
                    minutes,
                    "backoffMs",
                    flapping.getBackoffMs());
        }
    }

    private void clients() {
        if (agents().anyMatch(AgentCondition::clientsWithoutTls)) {
            add(
                    RiskKind.CLIENTS_WITHOUT_TLS,
                    "clients connect without TLS",
                    "see \"Requiring TLS of applications\" in docs/security.md");
        }
        if (agents().anyMatch(AgentCondition::clientsWithFailoverBug)) {
            add(
                    RiskKind.CLIENTS_WITH_FAILOVER_BUG,
                    "clients run versions that can prolong a failover",
                    "use the Java client 5.3.3, or 5.3.0 for request-reply, or limit concurrent synchronous sends; see docs/applications.md");
        }
    }

    private void releases() {
        Map<String, String> versionByWarning = new LinkedHashMap<>();
        agents().filter(agent -> !agent.brokerVersionWarning().isEmpty())
                .forEach(agent -> versionByWarning.putIfAbsent(agent.brokerVersionWarning(), agent.brokerVersion()));
        versionByWarning.forEach((warning, version) -> add(
                RiskKind.UNTESTED_RELEASE,
                warning,
                "run a release of RocketMQ that docs/brokers.md lists",
                "version",
                version,
                "warning",
                warning));
    }
}
