package io.mqcontroller.screens;

import static io.mqcontroller.screens.GroupJsonReader.find;
import static io.mqcontroller.screens.GroupJsonReader.parse;
import static io.mqcontroller.screens.GroupJsonReader.textOr;

import io.mqcontroller.screens.ScriptedCluster.Output;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Runs the commands of {@code mqctl} that report, for scripts and for people, and reduces their output and exit codes to claims. */
record MqctlScreens(ScriptedCluster cluster, Claims claims) {
    private static final Pattern ANSWER = Pattern.compile("after ([a-z ,]+): (yes|no|unknown)");
    private static final Pattern LOST = Pattern.compile("lost ([\\d,]+) messages? \\(.*\\) in total");

    /** The age of a heartbeat depends on the load of the test's machine. */
    private static final String ANY_AGE = "--max-age=5m";

    /** @param described the groups for which the commands about one group run too */
    void read(List<ScriptedGroup> described) {
        JsonNode status = readStatus();
        readHealth();
        readList();
        readCheck();
        readDoctor();
        readStatusForPeople(status.path("problems"));
        described.forEach(this::readDescription);
    }

    void readWithoutLeader() {
        readStatus();
        readHealth();
        for (String command : List.of("list", "check", "describe " + cluster.groups.getFirst().name)) {
            Output output = run("group " + command + " --timeout=200ms");
            about("group " + command).says("exit code of " + command.split(" ", -1)[0], output.exitCode());
            about("group " + command).says("anything looks good", !output.out().isEmpty());
        }
        Output doctor = run("doctor --all --timeout=2s");
        about("doctor").says("exit code of doctor", doctor.exitCode());
        about("doctor")
                .says(
                        "anything looks good",
                        Pattern.compile("(?m)^ok +(leader|groups|durability|availability)")
                                .matcher(doctor.out())
                                .find());
    }

    private JsonNode readStatus() {
        Output output = run("status -o json");
        JsonNode status = parse(output.out());
        Claims.About screen = about("status -o json");
        screen.says("exit code of status", output.exitCode());
        screen.says("health", status.path("health").asString());
        screen.says("leader", textOr(status.path("leader"), "none"));
        if (!status.path("leader").isNull()) {
            screen.says(
                    "controllers",
                    status.path("controllers")
                            .valueStream()
                            .filter(node -> node.path("answers").asBoolean())
                            .count());
            GroupJsonReader.readSummary(status.path("problems"), screen);
        }
        return status;
    }

    private void readStatusForPeople(JsonNode problems) {
        String text = run("status").out();
        if (!cluster.groups.isEmpty()) {
            String headline = problems.path("text").asString();
            about("status").says("headline", text.contains(headline) ? headline : text);
        }
        Map<String, Map<String, String>> rows = table(text, "GROUP ");
        for (ScriptedGroup group : cluster.groups) {
            Claims.About screen = claims.of("status", group.name);
            Map<String, String> row = rows.get(ScriptedCluster.NAME + "/" + group.name);
            if (row != null) {
                String replicas = row.get("MASTER") + ", " + row.get("SLAVES");
                screen.says("word", row.getOrDefault("STATE", ""));
                screen.says(
                        "number alive",
                        Stream.of(replicas.split(", ", -1))
                                .filter(replica -> !replica.equals("-") && !replica.contains("(down"))
                                .count());
            } else if (!text.contains("groups are shown") || isCritical(group)) {
                screen.says("word", "not shown");
            }
            text.lines()
                    .filter(line -> line.startsWith(ScriptedCluster.NAME + "/" + group.name + ": "))
                    .flatMap(line -> lostIn(line).stream())
                    .forEach(lost -> screen.says("lost messages", lost));
        }
    }

    /** There are fewer kinds of such problems than the table has rows. */
    private static boolean isCritical(ScriptedGroup group) {
        return DocumentedProblem.of(group.problems).stream().anyMatch(DocumentedProblem::failsHealth);
    }

    private void readHealth() {
        Output output = run("health");
        about("health").says("exit code of health", output.exitCode());
        about("health").says("health", output.out().lines().findFirst().orElse(""));
        about("health -o json")
                .says(
                        "health",
                        parse(run("health -o json").out()).path("health").asString());
    }

    private void readList() {
        JsonNode groups = parse(run("group list -o json").out()).path("groups");
        about("group list -o json").says("groups", groups.size());
        for (String what : List.of("messages", "writes")) {
            groups.valueStream()
                    .flatMap(group -> group.path("survives").valueStream())
                    .collect(Collectors.groupingBy(
                            survival -> survival.path(what).path("verdict").asString() + " to keeping " + what
                                    + " after " + survival.path("failure").asString(),
                            Collectors.counting()))
                    .forEach((answer, count) -> about("group list -o json").says("groups with " + answer, count));
        }
        Map<String, Map<String, String>> rows = table(run("group list").out(), "CLUSTER ");
        for (ScriptedGroup group : cluster.groups) {
            GroupJsonReader.read(find(groups, group), claims.of("group list -o json", group.name));
            Map<String, String> row = rows.getOrDefault(group.name, Map.of());
            Claims.About screen = claims.of("group list", group.name);
            screen.says("word", row.getOrDefault("STATE", ""));
            screen.says("master", row.getOrDefault("MASTER", "").replace("-", "0"));
            screen.says("SyncStateSet", row.getOrDefault("SYNC STATE SET", "").replace(",", ", "));
            screen.says("number alive", row.getOrDefault("ALIVE", "").replaceFirst("/.*", ""));
        }
    }

    private void readCheck() {
        Output text = run("group check " + ANY_AGE);
        JsonNode json = parse(run("group check -o json " + ANY_AGE).out());
        about("group check").says("exit code of check", text.exitCode());
        about("group check -o json").says("exit code of check", json.path("ok").asBoolean() ? 0 : 1);
        for (ScriptedGroup group : cluster.groups) {
            claims.of("group check", group.name)
                    .says("passes the check", !text.out().contains("/" + group.name + ": "));
            claims.of("group check -o json", group.name)
                    .says("passes the check", find(json.path("groups"), group).path("ok"));
        }
    }

    private void readDoctor() {
        Output text = run("doctor --all");
        JsonNode json = parse(run("doctor --all -o json").out());
        about("doctor").says("exit code of doctor", text.exitCode());
        about("doctor -o json").says("exit code of doctor", json.path("ok").asBoolean() ? 0 : 1);
        readFindings(
                "doctor",
                text.out().lines().map(line -> line.replaceFirst("^\\S+ +", "")).toList());
        readFindings(
                "doctor -o json",
                json.path("findings")
                        .valueStream()
                        .map(finding -> finding.path("about").asString() + ": "
                                + finding.path("found").asString())
                        .toList());
    }

    /** A finding names only a few groups, so its silence about one counts only if none are left out. */
    private void readFindings(String source, List<String> findings) {
        for (ScriptedGroup group : cluster.groups) {
            Claims.About screen = claims.of(source, group.name);
            List<String> own = findings.stream()
                    .filter(finding -> finding.contains("/" + group.name))
                    .toList();
            own.forEach(finding -> readAnswers(finding, screen));
            boolean companion = own.stream().anyMatch(finding -> finding.startsWith("companion: "));
            if (companion || findings.stream().noneMatch(finding -> finding.matches("companion: .* more: .*"))) {
                screen.says("a companion is not ready", companion);
            }
            boolean named = own.stream().anyMatch(finding -> finding.startsWith("groups: "));
            if (!named && findings.stream().noneMatch(finding -> finding.matches("groups: \\d+ more .*"))) {
                screen.says("problem", "none");
            }
        }
    }

    private void readDescription(ScriptedGroup group) {
        JsonNode json = parse(run("group describe -o json " + group.name).out()).path("group");
        GroupJsonReader.read(json, claims.of("group describe -o json", group.name));
        String text = run("group describe " + group.name).out();
        Claims.About screen = claims.of("group describe", group.name);
        String problem = textOr(json.path("problem").path("text"), group.name + " is ok");
        screen.says(
                "problem", text.contains(problem) ? textOr(json.path("problem").path("code"), "none") : text);
        screen.says("lost messages", lostIn(text).orElse("0"));
        screen.says("a companion is not ready", text.contains("is not ready"));
        screen.says(
                "alive",
                table(text, "ID ").entrySet().stream()
                        .filter(row -> "yes".equals(row.getValue().get("ALIVE")))
                        .map(Map.Entry::getKey)
                        .sorted()
                        .toList());
        text.lines().forEach(line -> readAnswers(line, screen));
    }

    /** Reads a sentence such as "keeps its messages after a crash or a power cut: yes; after a lost disk: no (why)". */
    private static void readAnswers(String line, Claims.About screen) {
        if (line.contains("keeps its messages after") || line.contains("keeps accepting writes after")) {
            String what = line.contains("keeps its messages") ? "messages" : "writes";
            for (MatchResult answer : ANSWER.matcher(line).results().toList()) {
                for (String failure : answer.group(1).split(", | or ", -1)) {
                    screen.says(
                            "keeps " + what + " after "
                                    + failure.substring("a ".length()).replace(' ', '_'),
                            answer.group(2));
                }
            }
        }
    }

    private static Optional<String> lostIn(String text) {
        return LOST.matcher(text)
                .results()
                .findFirst()
                .map(found -> found.group(1).replace(",", ""));
    }

    /** The rows of the table whose header begins so, by their group or id, and then by column. */
    private static Map<String, Map<String, String>> table(String text, String header) {
        List<List<String>> lines = text.lines()
                .dropWhile(line -> !line.startsWith(header))
                .takeWhile(line -> !line.isBlank())
                .map(line -> List.of(line.split(" {2,}", -1)))
                .toList();
        Map<String, Map<String, String>> rows = new HashMap<>();
        for (List<String> cells : lines.stream().skip(1).toList()) {
            Map<String, String> row = new HashMap<>();
            for (int i = 0; i < Math.min(cells.size(), lines.getFirst().size()); i++) {
                row.put(lines.getFirst().get(i), cells.get(i));
            }
            rows.put(row.getOrDefault("GROUP", cells.getFirst()), row);
        }
        return rows;
    }

    private Claims.About about(String command) {
        return claims.of(command, Claims.CLUSTER);
    }

    private Output run(String command) {
        return cluster.mqctl(command.split(" ", -1));
    }
}
