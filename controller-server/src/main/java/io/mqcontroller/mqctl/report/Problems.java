package io.mqcontroller.mqctl.report;

import io.mqcontroller.mqctl.report.Cell.Tone;
import io.mqcontroller.proto.controller.GroupProblem;
import io.mqcontroller.proto.controller.GroupProblems;
import io.mqcontroller.proto.controller.ProblemStep;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;

/** Renders what is wrong with groups as lines. */
public final class Problems {
    private static final DateTimeFormatter TODAY = DateTimeFormatter.ofPattern("HH:mm");
    private static final DateTimeFormatter EARLIER = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm");

    private Problems() {}

    /** The sentence that says what matters most, with its time. */
    public static Cell sentence(GroupProblems problems) {
        String since = problems.getSinceWallMs() == 0
                ? ""
                : (problems.getAffected() == 1 ? ", since " : ", the first since ") + since(problems.getSinceWallMs());
        boolean well = problems.getCode().equals("ALL_WELL");
        return Cell.of(problems.getText() + since, well ? Tone.GOOD : toneOf(problems.getSeverity()));
    }

    /** The time of day, with the date if that is not today's. */
    public static String since(long wallMs) {
        ZonedDateTime at = Instant.ofEpochMilli(wallMs).atZone(ZoneId.systemDefault());
        return (at.toLocalDate().equals(LocalDate.now(at.getZone())) ? TODAY : EARLIER).format(at);
    }

    public static Tone toneOf(String severity) {
        return switch (severity) {
            case "critical" -> Tone.BAD;
            case "warning" -> Tone.WARNING;
            default -> Tone.NONE;
        };
    }

    /** One line for a list. */
    public static Cell line(GroupProblem problem) {
        return Cell.of(
                "  " + since(problem.getSinceWallMs()) + "  " + problem.getText(), toneOf(problem.getSeverity()));
    }

    /** Adds what to do, the least harmful first. */
    public static void addSteps(Report report, GroupProblem problem) {
        report.line("What to do, safest step first:");
        int number = 0;
        for (ProblemStep step : problem.getStepsList()) {
            if (step.getCode().equals("LOOK")) {
                // That is what prints this.
                continue;
            }
            report.line("  " + ++number + ". " + step.getText());
            if (!step.getCommand().isEmpty()) {
                report.line("       " + step.getCommand(), Tone.STRONG);
            }
            if (!step.getRisk().isEmpty()) {
                report.line("     Risk: " + step.getRisk(), Tone.WARNING);
            }
        }
        report.line("  " + ++number + ". Runbook: " + problem.getRunbook());
    }
}
