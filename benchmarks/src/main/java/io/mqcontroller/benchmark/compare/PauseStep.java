package io.mqcontroller.benchmark.compare;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/** Names the steps of a pause, each with the log lines of ours and of RocketMQ's that end it. */
enum PauseStep {
    DETECTION(
            "until the controller knows",
            false,
            "event=(master_ended|master_resigned|master_suspected|replica_dead)|received broker inactive event"),
    ELECTION("election", false, "event=master_changed .*master=\\d|Try notify broker"),
    PROMOTION("until the successor is master", true, "Change ha to master success|-> MASTER: "),
    REPLICATION("until a slave replicates", true, "Master transfer data to slave"),
    ACKNOWLEDGEMENT("until the first acknowledgement", true, "(?!)");

    final String title;
    private final boolean loggedBySuccessor;
    private final Pattern end;

    PauseStep(String title, boolean loggedBySuccessor, String end) {
        this.title = title;
        this.loggedBySuccessor = loggedBySuccessor;
        this.end = Pattern.compile(end);
    }

    /**
     * Splits the pause between two acknowledgements into milliseconds that add up to it. A step that no line ends within the pause
     * is left out, and its time goes to the next step: RocketMQ's new master, for example, waits for no slave.
     *
     * @param lines from the event on, in the order of their times
     */
    static Map<PauseStep, Long> split(List<PauseLog.Line> lines, String successor, long beginMs, long endMs) {
        Map<PauseStep, Long> steps = new EnumMap<>(PauseStep.class);
        long reachedMs = beginMs;
        for (PauseStep step : values()) {
            OptionalLong atMs = step == ACKNOWLEDGEMENT ? OptionalLong.of(endMs) : step.endIn(lines, successor, endMs);
            if (atMs.isPresent()) {
                steps.put(step, Math.max(0, atMs.getAsLong() - reachedMs));
                reachedMs = Math.max(reachedMs, atMs.getAsLong());
            }
        }
        return steps;
    }

    private OptionalLong endIn(List<PauseLog.Line> lines, String successor, long latestMs) {
        long[] times = lines.stream()
                .filter(line -> line.atMs() <= latestMs)
                .filter(line -> !loggedBySuccessor || line.source().equals(successor))
                .filter(line -> end.matcher(line.text()).find())
                .mapToLong(PauseLog.Line::atMs)
                .toArray();
        // The agent completes a promotion after RocketMQ has logged its own part.
        return times.length == 0
                ? OptionalLong.empty()
                : OptionalLong.of(times[this == PROMOTION ? times.length - 1 : 0]);
    }

    @Override
    public String toString() {
        return title;
    }
}
