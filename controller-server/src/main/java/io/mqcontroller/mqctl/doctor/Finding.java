package io.mqcontroller.mqctl.doctor;

import io.mqcontroller.mqctl.report.Cell.Tone;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.mqctl.report.Table;
import io.mqcontroller.wire.client.ExitCode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Result of a check.
 *
 * @param what was looked at
 * @param remedy what to do; empty: all is well
 * @param warning a risk that the operator may have accepted, so that it does not fail the check; without a remedy, a note
 */
record Finding(String what, String found, String remedy, boolean warning) {
    static final int MAX_NAMED = 5;

    /** What people read instead of these values of {@code what}, which scripts depend on. */
    private static final Map<String, String> LABELS = Map.of(
            "synced writes", "fsync latency",
            "free room", "disk space",
            "one decision", "commit latency",
            "many at once", "throughput");

    Finding(String what, String found, String remedy) {
        this(what, found, remedy, false);
    }

    static Finding warn(String what, String found, String remedy) {
        return new Finding(what, found, remedy, true);
    }

    /** A limit that people should know of. Scripts see it as ok. */
    static Finding note(String what, String found) {
        return new Finding(what, found, "", true);
    }

    /** Lists the first names, and counts the others. */
    static String some(List<String> names) {
        return names.size() <= MAX_NAMED
                ? String.join(", ", names)
                : String.join(", ", names.subList(0, MAX_NAMED)) + " and " + (names.size() - MAX_NAMED) + " more";
    }

    /** Leaves out the passed checks of each subject that also has a problem or a warning. */
    static List<Finding> withOneVerdictEach(List<Finding> findings) {
        Set<String> faulty = findings.stream()
                .filter(finding -> !finding.isWell())
                .map(Finding::what)
                .collect(Collectors.toSet());
        return findings.stream()
                .filter(finding -> !finding.isWell() || finding.warning || !faulty.contains(finding.what))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    /** The same finding, but a warning fails the check. */
    Finding strict() {
        return isWell() ? this : new Finding(what, found, remedy);
    }

    private boolean passes() {
        return isWell() || warning;
    }

    /** @param remedy of what is not well */
    static Finding of(String what, boolean well, String found, String remedy) {
        return new Finding(what, found, well ? "" : remedy);
    }

    boolean isWell() {
        return remedy.isEmpty();
    }

    private String label() {
        if (isWell()) {
            return warning ? "note" : "ok";
        }
        return warning ? "warn" : "FAIL";
    }

    private Tone tone() {
        if (isWell()) {
            return warning ? Tone.NONE : Tone.GOOD;
        }
        return warning ? Tone.WARNING : Tone.BAD;
    }

    /** 0: all is well; 1: something is to do. */
    static int exitCode(List<Finding> findings) {
        return (findings.stream().allMatch(Finding::passes) ? ExitCode.OK : ExitCode.FAILED).number();
    }

    /** All findings, what is to do first. */
    static Report report(String kind, List<Finding> findings, boolean forScripts) {
        Report report = new Report(kind);
        Table table = new Table("STATE", "ABOUT", "FOUND", "REMEDY");
        List<Object> fields = new ArrayList<>();
        findings.stream()
                .sorted(Comparator.comparing(Finding::passes).thenComparing(Finding::isWell))
                .forEach(finding -> {
                    String state = finding.isWell() ? "ok" : finding.warning ? "warn" : "to do";
                    table.row(
                            state,
                            finding.what(),
                            finding.found(),
                            finding.isWell() ? Table.NOTHING : finding.remedy());
                    fields.add(Report.object(
                            "ok",
                            finding.passes(),
                            "about",
                            finding.what(),
                            "found",
                            finding.found(),
                            "remedy",
                            finding.isWell() ? null : finding.remedy(),
                            "warning",
                            finding.warning && !finding.isWell()));
                    report.line(
                            String.format(
                                    "%-5s  %s: %s",
                                    finding.label(),
                                    LABELS.getOrDefault(finding.what(), finding.what()),
                                    finding.found()),
                            finding.tone());
                    if (!finding.isWell()) {
                        report.line("       -> " + finding.remedy());
                    }
                });
        report.field("ok", findings.stream().allMatch(Finding::passes)).field("findings", fields);
        return forScripts ? report.table(table) : report;
    }
}
