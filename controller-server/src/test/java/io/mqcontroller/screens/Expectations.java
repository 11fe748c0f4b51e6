package io.mqcontroller.screens;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/** States the facts that follow from what the test has caused, and from the documented table of problems. It asks no controller. */
final class Expectations {
    static final List<String> FAILURES = List.of("crash", "power_cut", "lost_disk", "lost_machine");

    private static final String SOURCE = "the test";

    private Expectations() {}

    static void state(ScriptedCluster cluster, Claims claims) {
        boolean allControllersRun = cluster.followers().size() == ScriptedCluster.HOSTS.size() - 1;
        for (ScriptedGroup group : cluster.groups) {
            Claims.About test = claims.of(SOURCE, group.name);
            stateReplicas(group, test);
            stateProblems(group, test);
            stateAnswers(group, allControllersRun, test);
        }
        List<DocumentedProblem> problems = DocumentedProblem.of(cluster.groups.stream()
                .flatMap(group -> group.problems.stream())
                .toList());
        boolean runs = allControllersRun && !cluster.groups.isEmpty();
        boolean healthy = runs && problems.stream().noneMatch(DocumentedProblem::failsHealth);
        Claims.About test = claims.of(SOURCE, Claims.CLUSTER);
        test.says("leader", "n" + cluster.leader());
        test.says("controllers", cluster.controllers.running().size());
        test.says("groups", cluster.groups.size());
        test.says(
                "groups with problems",
                cluster.groups.stream()
                        .filter(group -> !group.problems.isEmpty())
                        .count());
        test.says(
                "groups without a master",
                cluster.groups.stream()
                        .filter(group ->
                                !group.syncStateSet.isEmpty() && !group.alive().contains(group.master))
                        .count());
        test.says(
                "live replicas",
                cluster.groups.stream().mapToInt(group -> group.alive().size()).sum());
        test.says(
                "worst problem",
                problems.isEmpty() ? "none" : problems.getFirst().code());
        test.says("health", healthy ? "ok" : "degraded");
        test.says("exit code of health", healthy ? 0 : 1);
        test.says("exit code of status", 0);
        test.says("exit code of doctor", runs && problems.isEmpty() ? 0 : 1);
        test.says(
                "exit code of check",
                !cluster.groups.isEmpty() && cluster.groups.stream().allMatch(Expectations::passesCheck) ? 0 : 1);
    }

    /** Without a leader, only the replicated facts are known. */
    static void stateWithoutLeader(ScriptedCluster cluster, Claims claims) {
        for (ScriptedGroup group : cluster.groups) {
            Claims.About test = claims.of(SOURCE, group.name);
            stateRecord(group, test);
            test.says("state", "unknown");
            test.says("alive", "unknown");
            test.says("accepts writes", "unknown");
        }
        Claims.About test = claims.of(SOURCE, Claims.CLUSTER);
        test.says("leader", "none");
        test.says("groups", cluster.groups.size());
        test.says("groups without a master", "unknown");
        test.says("live replicas", "unknown");
        test.says("anything looks good", false);
        test.says("health", "down");
        test.says("exit code of health", 2);
        test.says("exit code of doctor", 1);
        List.of("status", "list", "describe", "check").forEach(command -> test.says("exit code of " + command, 3));
    }

    private static void stateRecord(ScriptedGroup group, Claims.About test) {
        test.says("master", group.master);
        test.says("address of the master", group.master == 0 ? "none" : group.master().address);
        test.says("SyncStateSet", group.syncStateSet);
        test.says("drained", group.drained);
        test.says("lost messages", group.lostMessages);
    }

    private static void stateReplicas(ScriptedGroup group, Claims.About test) {
        stateRecord(group, test);
        Set<Long> alive = group.alive();
        test.says("alive", alive);
        test.says("number alive", alive.size());
        test.says(
                "number in sync",
                alive.stream().filter(group.syncStateSet::contains).count());
        test.says("a companion is not ready", group.companionUnready);
    }

    private static void stateProblems(ScriptedGroup group, Claims.About test) {
        List<DocumentedProblem> problems = DocumentedProblem.of(group.problems);
        Optional<DocumentedProblem> worst = problems.stream().findFirst();
        test.says("problem", worst.map(DocumentedProblem::code).orElse("none"));
        test.says("severity", worst.map(DocumentedProblem::severity).orElse("none"));
        test.says("state", stateOf(group));
        test.says("word", worst.map(problem -> wordOf(group, problem)).orElse("ok"));
        test.says("accepts writes", acceptsWrites(group));
        test.says("passes the check", passesCheck(group));
    }

    /** A loss or a pause leaves the state of the replicas. */
    private static String stateOf(ScriptedGroup group) {
        return DocumentedProblem.of(group.problems).stream()
                .map(DocumentedProblem::state)
                .filter(state -> !state.equals("ok"))
                .findFirst()
                .orElse("ok");
    }

    private static boolean acceptsWrites(ScriptedGroup group) {
        return !Set.of("no_master", "new").contains(stateOf(group));
    }

    /** With the exceptions that stand below the table. */
    private static String wordOf(ScriptedGroup group, DocumentedProblem worst) {
        if (worst.word().equals("no writes") && !group.alive().contains(group.master)) {
            return group.master == 0 ? "no master" : "master down";
        }
        return worst.word().equals("lagging") && group.alive().size() < group.brokers.size()
                ? "degraded"
                : worst.word();
    }

    private static boolean passesCheck(ScriptedGroup group) {
        return isComplete(group)
                && DocumentedProblem.of(group.problems).stream().noneMatch(DocumentedProblem::failsCheck);
    }

    private static boolean isComplete(ScriptedGroup group) {
        return group.alive().size() == group.brokers.size() && group.syncStateSet.equals(group.alive());
    }

    /** Only the answers that are obvious. The screens must still agree on the others. */
    private static void stateAnswers(ScriptedGroup group, boolean allControllersRun, Claims.About test) {
        if (!acceptsWrites(group)) {
            FAILURES.forEach(failure -> test.says("keeps writes after " + failure, "no"));
        } else if (!group.hasAgents()) {
            test.says("keeps messages after crash", "unknown");
        } else if (group.syncStateSet.size() == 1) {
            test.says("keeps messages after lost_disk", "no");
            test.says("keeps writes after crash", "no");
        } else if (isComplete(group) && stateOf(group).equals("ok")) {
            FAILURES.forEach(failure -> test.says("keeps messages after " + failure, "yes"));
            test.says("keeps writes after crash", group.problems.contains("ELECTIONS_PAUSED") ? "no" : "yes");
            if (!allControllersRun) {
                test.says("keeps writes after lost_machine", "no");
            }
        }
    }
}
