package io.mqcontroller.mqctl.group.events;

import io.mqcontroller.controller.history.ReplicaEvents;
import io.mqcontroller.controller.state.Observed;
import io.mqcontroller.mqctl.group.ReplicaNames;
import io.mqcontroller.proto.controller.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Words an event as a sentence for people, which names replicas by their addresses. */
@NullMarked
final class EventSentence {
    /** An input of an election begins with the replica's id. */
    private static final Pattern INPUT = Pattern.compile("^([0-9]{1,18})\\b");

    private final Event event;
    private final ReplicaNames names;

    EventSentence(Event event) {
        this.event = event;
        names = new ReplicaNames(event.getAddressesMap());
    }

    String text() {
        String what = event.getWhat();
        String controller = "controller " + event.getController();
        return switch (event.getKind()) {
            case MASTER_CHANGED -> masterChange() + loss();
            case LEADER_CHANGED -> "controller " + event.getLeader() + " is the leader in term " + event.getTerm();
            case SYNC_STATE_SET_CHANGED ->
                event.hasObserved() && event.getAskedBy().isEmpty()
                        ? withObservation(setChange())
                        : withCause(setChange());
            case REPLICAS_REMOVED -> withCause("replicas were removed");
            case GROUP_REMOVED -> "an operator" + caller() + " removed the group";
            case REPLICA_DRAINED -> withCause(drained() + " drained");
            case REPLICA_UNDRAINED -> withCause(drained() + " undrained");
            case MEMBERS_CHANGED -> "the controllers changed: " + what;
            case MESSAGES_LOST -> withCause("messages were lost" + onReplica() + ": " + what);
            case LOSS_RESOLVED -> withCause("a loss" + onReplica() + " was resolved: " + what);
            case TAIL_TRUNCATED -> "the commit log" + onReplica() + " was truncated: " + what;
            case ELECTIONS_PAUSED -> withCause("elections were paused for " + what);
            case ELECTIONS_RESUMED -> withCause("elections were resumed for " + what);
            case PHASE_CHANGED -> withCause("the group's phase is now " + what);
            case BROKER_SETTING_CHANGED -> withCause("the broker setting " + what);
            case CONFIG_CHANGED ->
                withCause(controller + " changed " + event.getKey() + " from " + event.getValueBefore() + " to "
                        + event.getValue());
            case CONTROLLER_DRAINED -> withCause(controller + " was drained");
            case CONTROLLER_UNDRAINED -> withCause(controller + " was undrained");
            // A request is recorded with its response, so it follows the changes that it caused.
            case OPERATOR_ASKED -> withCause(controller + " served a request: " + what);
            case REPLICA_DOWN, REPLICA_UP, REPLICA_UNFIT, REPLICA_FIT ->
                event.hasGroup()
                        ? withObservation(names.of(event.getBrokerId()) + " " + ReplicaEvents.verbOf(event.getKind()))
                        : what;
            case CONTROLLER_DOWN -> withObservation(controller + " went down");
            case CONTROLLER_UP -> controller + " returned";
            case MESSAGES_DELETED ->
                event.hasGroup() ? "unconsumed messages were deleted" + onReplica() + ": " + what : what;
            case EVENT_KIND_UNSPECIFIED, UNRECOGNIZED -> withCause(what);
        };
    }

    /** The state of each replica when the election was decided. */
    List<String> inputs() {
        return event.getInputsList().stream()
                .map(input -> INPUT.matcher(input)
                        .replaceFirst(id -> Matcher.quoteReplacement(names.of(Long.parseLong(id.group())))))
                .toList();
    }

    private String masterChange() {
        String result = event.getMaster() == 0 ? "the group has no master" : names.of(event.getMaster()) + " is master";
        if (event.getMasterBefore() == 0) {
            return withCause(result);
        }
        String old = names.of(event.getMasterBefore());
        String observed = event.getObserved().getCode();
        String author = event.getAskedBy().isEmpty() ? "" : " (operator" + caller() + ")";
        if (Observed.isFailure(observed)) {
            return withObservation(old + " failed") + "; " + result + author;
        } else if (observed.equals(Observed.STOPPED.name())) {
            return old + " stopped gracefully; " + result + author;
        }
        // The texts are as stable as the codes, which events in the history of an earlier release lack.
        return switch (event.getCause()) {
            case "master dead" -> withObservation(old + " failed") + "; " + result + author;
            case "master restarted" -> old + " restarted; " + result + author;
            case "master lost its role" -> old + " lost its role; " + result + author;
            case "master removed" -> old + " was removed; " + result + author;
            case "master resigned" ->
                (observed.equals(Observed.RESIGNED.name()) ? old + " resigned" : withObservation(old + " resigned"))
                        + "; " + result + author;
            case "master unfit" -> withObservation(old + " became unfit") + "; " + result + author;
            default ->
                withCause(
                        event.getMaster() == event.getMasterBefore()
                                ? result
                                : withObservation(old + " was replaced") + "; " + result);
        };
    }

    private String loss() {
        if (event.hasLoss()) {
            return (event.getUnclean() ? "; UNCLEAN, " : "; ") + event.getLoss().getText();
        }
        return event.getUnclean() ? "; UNCLEAN: messages may be lost" : "";
    }

    /** That an operator asked is said with the author. */
    private String withObservation(String sentence) {
        boolean says = event.hasObserved() && !event.getObserved().getCode().equals(Observed.OPERATOR.name());
        return says ? sentence + " (" + event.getObserved().getText() + ")" : sentence;
    }

    private String setChange() {
        String left = onlyIn(event.getSyncStateSetBeforeList(), event.getSyncStateSetList());
        String joined = onlyIn(event.getSyncStateSetList(), event.getSyncStateSetBeforeList());
        List<String> changes = new ArrayList<>();
        if (!left.isEmpty()) {
            changes.add(left + " left the SyncStateSet");
        }
        if (!joined.isEmpty()) {
            changes.add(joined + " joined the SyncStateSet");
        }
        return changes.isEmpty() ? "the SyncStateSet is unchanged" : String.join("; ", changes);
    }

    private String onlyIn(List<Long> ids, List<Long> others) {
        return ids.stream().filter(id -> !others.contains(id)).map(names::of).collect(Collectors.joining(", "));
    }

    private String drained() {
        String machine = event.getMachine().isEmpty() ? "" : " on " + event.getMachine();
        return event.getBrokerId() == 0 ? event.getWhat() + machine + " were" : names.of(event.getBrokerId()) + " was";
    }

    private String onReplica() {
        return event.getBrokerId() == 0 ? "" : " on " + names.of(event.getBrokerId());
    }

    private String withCause(String sentence) {
        String cause = event.getCause().equals("first") ? "first election" : event.getCause();
        return sentence + " (" + cause + caller() + ")";
    }

    /** Leaves out the client's port and how it authenticated. */
    private String caller() {
        if (event.getSourceHost().isEmpty()) {
            return event.getAskedBy().isEmpty() ? "" : " at " + event.getAskedBy();
        }
        return (event.getUser().isEmpty() ? "" : " " + event.getUser()) + " from " + event.getSourceHost();
    }
}
