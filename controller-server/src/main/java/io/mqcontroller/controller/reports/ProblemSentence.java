package io.mqcontroller.controller.reports;

import io.mqcontroller.controller.api.ControllerView;
import io.mqcontroller.controller.state.ClusterMetadata;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.GroupProblem;
import io.mqcontroller.controller.state.GroupProblem.Effect;
import io.mqcontroller.controller.state.GroupProblem.Severity;
import io.mqcontroller.controller.state.LossTotal;
import io.mqcontroller.proto.controller.GroupProblems;
import io.mqcontroller.shared.text.Plural;
import java.util.List;
import java.util.Locale;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/** Says in one sentence what matters most. */
final class ProblemSentence {
    private static final int NAMED = 3;

    private ProblemSentence() {}

    /** @param problems the worst first */
    static GroupProblems.Builder of(
            ControllerView view, List<GroupProblem> problems, ToLongFunction<GroupProblem> sinceWallMs) {
        int groups = view.metadata().groups().size();
        if (view.leader().isEmpty() && !view.leading()) {
            return summary(
                    "NO_LEADER",
                    Severity.CRITICAL,
                    "The controllers have no leader, so no failover is possible",
                    0,
                    0,
                    groups,
                    problems);
        } else if (groups == 0) {
            return summary("NO_GROUPS", Severity.INFO, "No group has registered yet", 0, 0, 0, problems);
        } else if (problems.isEmpty()) {
            String text = groups == 1 ? "The only group is ok" : "All " + count(groups) + " groups are ok";
            return summary("ALL_WELL", Severity.INFO, text, 0, 0, groups, problems);
        }
        Effect worst = problems.get(0).reason().effect();
        List<GroupProblem> affected = problems.stream()
                .filter(problem -> problem.reason().effect() == worst)
                .toList();
        String text = count(affected.size()) + " of " + count(groups) + (groups == 1 ? " group " : " groups ")
                + what(worst, affected) + ": " + names(view.metadata(), affected);
        long since = affected.stream().mapToLong(sinceWallMs).min().orElse(0);
        return summary(worst.name(), worst.severity(), text, since, affected.size(), groups, problems);
    }

    private static GroupProblems.Builder summary(
            String code,
            Severity severity,
            String text,
            long sinceWallMs,
            int affected,
            int groups,
            List<GroupProblem> problems) {
        int[] counts = new int[Severity.values().length];
        problems.forEach(problem -> counts[problem.reason().effect().severity().ordinal()]++);
        return GroupProblems.newBuilder()
                .setCode(code)
                .setSeverity(severity.code())
                .setText(text)
                .setSinceWallMs(sinceWallMs)
                .setAffected(affected)
                .setGroups(groups)
                .setCritical(counts[Severity.CRITICAL.ordinal()])
                .setWarning(counts[Severity.WARNING.ordinal()])
                .setInfo(counts[Severity.INFO.ordinal()]);
    }

    private static String what(Effect effect, List<GroupProblem> affected) {
        boolean single = affected.size() == 1;
        return switch (effect) {
            case NO_WRITES -> single ? "accepts no writes" : "accept no writes";
            case FAILING_SENDS -> single ? "has failing sends" : "have failing sends";
            case FAILING_DELIVERIES -> single ? "has failing deliveries" : "have failing deliveries";
            case DELETED_MESSAGES -> single ? "has deleted unconsumed messages" : "have deleted unconsumed messages";
            case DROPPED_MESSAGES ->
                single ? "has dropped acknowledged messages" : "have dropped acknowledged messages";
            case FAILED_CHECK -> single ? "fails a background check" : "fail a background check";
            case LOST_MESSAGES ->
                (single ? "has lost " : "have lost ") + lost(affected) + " that may have been acknowledged";
            case NO_FAILOVER -> single ? "has automatic elections paused" : "have automatic elections paused";
            case NO_FIRST_MASTER -> single ? "is waiting for its first master" : "are waiting for their first master";
            case DAMAGED_LOG -> single ? "has a corrupt commit log" : "have a corrupt commit log";
            case LOW_DISK_SPACE -> single ? "is running out of disk space" : "are running out of disk space";
            case NO_SUCCESSOR ->
                single ? "has no replica that could take over" : "have no replica that could take over";
            case DUPLICATE_IDENTITY ->
                single ? "has two brokers with one identity" : "have two brokers with one identity";
            case NOT_WHOLE -> single ? "lacks a replica" : "lack a replica";
        };
    }

    /** Gives a number only if every open loss is counted. */
    private static String lost(List<GroupProblem> affected) {
        List<LossTotal> totals = affected.stream()
                .flatMap(problem -> LossTotal.of(problem.group().losses()).stream())
                .toList();
        long messages = totals.stream().mapToLong(LossTotal::messages).sum();
        return messages > 0 && totals.stream().allMatch(LossTotal::complete)
                ? Plural.count(messages, "message")
                : "messages";
    }

    private static String names(ClusterMetadata metadata, List<GroupProblem> affected) {
        int named = affected.size() <= NAMED ? affected.size() : NAMED - 1;
        String names = affected.subList(0, named).stream()
                .map(problem -> shortName(metadata, problem.group().key()))
                .collect(Collectors.joining(", "));
        return named == affected.size() ? names : names + " and " + count(affected.size() - named) + " more";
    }

    /** Without its cluster, where no other one has a group of that name. */
    private static String shortName(ClusterMetadata metadata, GroupKey key) {
        return metadata.groupsNamed(key.brokerName()).size() > 1 ? key.toString() : key.brokerName();
    }

    private static String count(int number) {
        return String.format(Locale.ROOT, "%,d", number);
    }
}
