package io.mqcontroller.benchmark;

import io.mqcontroller.it.delivery.EventReport;
import io.mqcontroller.it.delivery.EventTable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToLongFunction;

/** Medians of failovers, and the longest pause, as Markdown. */
final class FailoverTable {
    private static final String HEAD =
            "| group | fault | runs | RocketMQ's client paused | noticed | elected | writes paused | longest pause |"
                    + " back in the set after healing | after loading its store |\n"
                    + "|---|---|---:|---:|---:|---:|---:|---:|---:|---:|\n";
    private static final String LEADER_HEAD =
            "\n| controllers whose leader is killed | runs | no change for | longest |\n|---|---:|---:|---:|\n";
    private static final String GRPC_HEAD =
            "| group | fault | gRPC client | runs | sends paused | longest pause | failed sends in all runs |\n"
                    + "|---|---|---|---:|---:|---:|---:|\n";

    private final Map<String, List<GrpcPause>> grpcPauses = new LinkedHashMap<>();
    private final StringBuilder rows = new StringBuilder();
    private final StringBuilder leaderRows = new StringBuilder();
    private final StringBuilder applicationTables = new StringBuilder();
    private final StringBuilder remarks = new StringBuilder();

    /**
     * Times in ms; -1: nobody was elected, or it was not measured.
     *
     * @param ordinaryMs for which a producer as RocketMQ makes it got no acknowledgement
     * @param afterLoadMs the part of {@code backInSetMs} after the old master had loaded its store; -1: no such load is known
     */
    record Measured(
            long ordinaryMs, long noticedMs, long electedMs, long pausedMs, long backInSetMs, long afterLoadMs) {}

    void add(String group, MeasuredFault fault, List<Measured> measured) {
        rows.append(String.format(
                Locale.ROOT,
                "| %s | %s | %d | **%s** | %s | %s | %s | %s | %s | %s |%n",
                group,
                fault.inWords(),
                measured.size(),
                ms(median(measured, Measured::ordinaryMs)),
                ms(median(measured, Measured::noticedMs)),
                fault.endsInElection() ? ms(median(measured, Measured::electedMs)) : "nobody",
                ms(median(measured, Measured::pausedMs)),
                ms(measured.stream().mapToLong(Measured::pausedMs).max().orElse(0)),
                ms(median(measured, Measured::backInSetMs)),
                ms(median(measured, Measured::afterLoadMs))));
    }

    void addApplication(String title, List<EventReport> reports) {
        applicationTables.append(title + "\n\n" + EventTable.of(reports) + "\n");
    }

    /** What one gRPC producer saw of one failover. */
    record GrpcPause(long pausedMs, int failedSends) {}

    void addGrpc(String group, MeasuredFault fault, String client, GrpcPause pause) {
        grpcPauses
                .computeIfAbsent(String.join(" | ", group, fault.inWords(), client), row -> new ArrayList<>())
                .add(pause);
    }

    private String grpcTable() {
        StringBuilder text = new StringBuilder(grpcPauses.isEmpty() ? "" : GRPC_HEAD);
        grpcPauses.forEach((row, pauses) -> text.append(String.format(
                Locale.ROOT,
                "| %s | %d | **%s** | %s | %d |%n",
                row,
                pauses.size(),
                ms(median(pauses, GrpcPause::pausedMs)),
                ms(pauses.stream().mapToLong(GrpcPause::pausedMs).max().orElse(0)),
                pauses.stream().mapToInt(GrpcPause::failedSends).sum())));
        return text.toString();
    }

    /** Times without a change after the leader of these controllers was killed. */
    void addLeaderLosses(String controllers, List<Long> timesMs) {
        leaderRows.append(String.format(
                Locale.ROOT,
                "| %s | %d | **%s** | %s |%n",
                controllers,
                timesMs.size(),
                ms(median(timesMs, Long::longValue)),
                ms(Collections.max(timesMs))));
    }

    /** What could not be measured. */
    void remark(String text) {
        remarks.append('\n').append(text).append('\n');
    }

    boolean isComplete() {
        return remarks.isEmpty();
    }

    @Override
    public String toString() {
        return (rows.isEmpty() ? "" : HEAD + rows)
                + grpcTable()
                + applicationTables
                + (leaderRows.isEmpty() ? "" : LEADER_HEAD + leaderRows)
                + remarks;
    }

    private static String ms(long time) {
        return time < 0 ? "–" : String.format(Locale.ROOT, "%,d ms", time);
    }

    private static <T> long median(List<T> measured, ToLongFunction<T> time) {
        long[] sorted = measured.stream().mapToLong(time).sorted().toArray();
        int middle = sorted.length / 2;
        return sorted.length % 2 == 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
    }
}
