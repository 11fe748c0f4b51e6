package io.mqcontroller.mqctl.group;

import io.mqcontroller.mqctl.report.Cell;
import io.mqcontroller.mqctl.report.Cell.Tone;
import io.mqcontroller.mqctl.report.Problems;
import io.mqcontroller.mqctl.report.Table;
import io.mqcontroller.mqctl.report.Units;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.MessageLoss;
import io.mqcontroller.proto.controller.TruncatedTopic;
import io.mqcontroller.proto.controller.TruncationAck;
import io.mqcontroller.proto.controller.TruncationSummary;
import io.mqcontroller.wire.json.LossJson;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Describes one estimated or counted loss of a group. */
public record Loss(GroupStatus group, MessageLoss details) {

    /** The losses that the controllers have recorded. */
    public static List<Loss> recordedIn(GroupStatus group) {
        return group.getLossesList().stream().map(loss -> new Loss(group, loss)).toList();
    }

    /** A saved tail that only its agent knows, because heartbeats report a limited number. */
    public static Loss unrecorded(GroupStatus group, long brokerId, TruncationSummary tail) {
        boolean harmless = tail.getAcknowledged() == TruncationAck.TRUNCATION_ACK_NEVER
                || tail.getMessages() == 0 && tail.getUnreadableBytes() == 0;
        String state = switch (tail.getState()) {
            case TRUNCATION_STATE_RESENT -> "RECOVERED";
            case TRUNCATION_STATE_DISMISSED -> "DISMISSED";
            case TRUNCATION_STATE_OPEN, UNRECOGNIZED -> harmless ? "HARMLESS" : "OPEN";
        };
        return new Loss(
                group,
                MessageLoss.newBuilder()
                        .setId(tail.getId())
                        .setBrokerId(brokerId)
                        .setState(state)
                        .setAtWallMs(tail.getTruncatedAtWallMs())
                        .setBytes(tail.getBytes())
                        .setTruncation(tail)
                        .build());
    }

    public String name() {
        return details.getId() + " of replica " + details.getBrokerId();
    }

    public boolean isOpen() {
        return details.getState().equals("OPEN");
    }

    private String state() {
        return details.getState().toLowerCase(Locale.ROOT);
    }

    /** Returns why the saved messages cannot be reached now. */
    public Optional<String> whyUnreadable() {
        if (!details.hasTruncation()) {
            return Optional.of(
                    name()
                            + " is an estimate; its messages can be read once that replica has rejoined with its store and the agent");
        }
        boolean served = group.getReplicasList().stream()
                .anyMatch(replica -> replica.getBrokerId() == details.getBrokerId() && replica.getServesTruncations());
        return served
                ? Optional.empty()
                : Optional.of("the files of " + name() + " are not reachable; start that broker with the agent");
    }

    public Cell line() {
        return Cell.of(
                Problems.since(details.getAtWallMs()) + ", " + state() + ": " + details.getText(),
                isOpen() ? Tone.BAD : Tone.NONE);
    }

    public static Table table(List<Loss> losses) {
        Table table = new Table("GROUP", "REPLICA", "ID", "TIME", "STATE", "MESSAGES", "RESENT", "SIZE", "TOPICS")
                .dropIfNarrow("TIME", "TOPICS", "RESENT", "SIZE");
        losses.forEach(loss -> loss.addRow(table));
        return table;
    }

    private void addRow(Table table) {
        TruncationSummary tail = details.getTruncation();
        boolean exact = details.hasTruncation();
        String atLeast = details.getBytes() == 0 ? "unknown" : "at least " + Units.bytes(details.getBytes());
        int more = tail.getTopicCount() - tail.getTopicsCount();
        table.row(
                Groups.name(group.getGroup()),
                details.getBrokerId(),
                Cell.text(details.getId()),
                Cell.time(details.getAtWallMs()),
                new Cell(state() + (exact ? "" : ", estimated"), state(), isOpen() ? Tone.BAD : Tone.NONE),
                exact ? tail.getMessages() : Table.NOTHING,
                exact ? tail.getResentMessages() : Table.NOTHING,
                exact ? Cell.bytes(tail.getBytes()) : new Cell(atLeast, Long.toString(details.getBytes()), Tone.NONE),
                Cell.text(tail.getTopicsList().stream()
                                .map(TruncatedTopic::getTopic)
                                .collect(Collectors.joining(", "))
                        + (more > 0 ? " and " + more + " more" : "")));
    }

    public Map<String, Object> fields() {
        return LossJson.fields(group.getGroup(), details);
    }
}
