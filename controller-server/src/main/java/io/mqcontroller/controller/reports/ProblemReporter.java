package io.mqcontroller.controller.reports;

import io.mqcontroller.controller.api.ControllerView;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.GroupProblem;
import io.mqcontroller.controller.state.GroupProblem.Reason;
import io.mqcontroller.controller.state.MessageLoss;
import io.mqcontroller.proto.controller.GroupProblems;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Reports what is wrong with groups, in words. A report is made once for each view of the controller. Thread safe. */
public final class ProblemReporter implements Supplier<ProblemReport> {
    /** A view may be that old when it is read first, so a smaller difference of the clocks is no change of the time of day. */
    private static final long VIEW_AGE_MS = 3_000;

    private final Supplier<ControllerView> view;
    private final Predicate<GroupKey> expectsOneReplica;
    private final LongSupplier wallMs;
    private ControllerView reported;
    private ProblemReport report;
    private long wallOffsetMs = Long.MIN_VALUE;

    /**
     * @param expectsOneReplica whether a group is meant to have a single replica
     * @param wallMs clock for the time of day
     */
    public ProblemReporter(Supplier<ControllerView> view, Predicate<GroupKey> expectsOneReplica, LongSupplier wallMs) {
        this.view = view;
        this.expectsOneReplica = expectsOneReplica;
        this.wallMs = wallMs;
    }

    @Override
    public synchronized ProblemReport get() {
        ControllerView now = view.get();
        if (now != reported) {
            compareClocks(now);
            report = of(now);
            reported = now;
        }
        return report;
    }

    private boolean counts(GroupProblem problem) {
        return problem.reason() != Reason.ONE_REPLICA
                || !expectsOneReplica.test(problem.group().key());
    }

    private ProblemReport of(ControllerView now) {
        List<GroupProblem> problems =
                now.problems().list().stream().filter(this::counts).toList();
        Map<GroupKey, ProblemReport.Noted> noted = new LinkedHashMap<>();
        problems.forEach(problem ->
                noted.put(problem.group().key(), new ProblemReport.Noted(problem.reason(), sinceWallMs(problem))));
        GroupProblems.Builder summary = ProblemSentence.of(now, problems, this::sinceWallMs);
        problems.stream()
                .limit(ProblemReport.MAX_EXPLAINED)
                .forEach(problem -> summary.addWorst(ProblemWords.explain(problem, sinceWallMs(problem), "")));
        return new ProblemReport(summary.build(), noted);
    }

    /** To whole seconds: a page that shows it must not change each time the clocks are compared. */
    private synchronized long sinceWallMs(GroupProblem problem) {
        if (problem.reason() == Reason.MESSAGES_LOST) {
            return problem.group().losses().stream()
                    .filter(MessageLoss::isOpen)
                    .mapToLong(MessageLoss::atWallMs)
                    .min()
                    .orElseThrow();
        } else if (problem.reason() == Reason.ELECTIONS_PAUSED) {
            return problem.pause().orElseThrow().sinceWallMs();
        }
        if (wallOffsetMs == Long.MIN_VALUE) {
            compareClocks(view.get());
        }
        return (problem.sinceMs() + wallOffsetMs) / 1_000 * 1_000;
    }

    /** The least difference is the one without the age of the view. */
    private void compareClocks(ControllerView now) {
        long offsetMs = wallMs.getAsLong() - now.problems().asOfMs();
        if (offsetMs < wallOffsetMs || offsetMs > wallOffsetMs + VIEW_AGE_MS) {
            wallOffsetMs = offsetMs;
        }
    }
}
