package io.mqcontroller.server.messages;

import io.mqcontroller.controller.history.EventCause;
import io.mqcontroller.controller.history.EventHistory;
import io.mqcontroller.controller.history.HistoryEvent;
import io.mqcontroller.controller.reports.StateMessages;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.ClusterMetadata;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.SyncStateSet;
import io.mqcontroller.proto.controller.Event;
import io.mqcontroller.proto.controller.EventKind;
import io.mqcontroller.proto.controller.EventsReply;
import io.mqcontroller.proto.controller.EventsRequest;
import io.mqcontroller.raft.core.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeSet;

/** Writes the event history as protobuf messages, and reads saved ones. */
public final class EventAnswers {
    private static final int MAX_EVENTS = 500;

    /** All that a controller remembers, for those who ask for that many. */
    private static final int MOST_EVENTS = 2_000;

    private EventAnswers() {}

    public static EventsReply of(List<EventHistory.Seen> history, EventsRequest request, ClusterMetadata metadata) {
        List<EventHistory.Seen> wanted =
                history.stream().filter(seen -> isWanted(seen.event(), request)).toList();
        int asked = request.getLimit();
        int limit = asked <= 0 ? MAX_EVENTS : Math.min(asked, MOST_EVENTS);
        EventsReply.Builder reply = EventsReply.newBuilder();
        wanted.subList(Math.max(0, wanted.size() - limit), wanted.size())
                .forEach(seen -> reply.addEvents(withAddresses(seen, metadata)));
        return reply.build();
    }

    private static Event withAddresses(EventHistory.Seen seen, ClusterMetadata metadata) {
        Event.Builder event = of(seen).toBuilder();
        seen.event()
                .group()
                .flatMap(metadata::group)
                .ifPresent(group ->
                        group.replicas().forEach((id, replica) -> event.putAddresses(id.value(), replica.address())));
        return event.build();
    }

    private static boolean isWanted(HistoryEvent event, EventsRequest request) {
        GroupKey key = event.group().orElse(null);
        boolean ofGroup = key == null
                ? request.getCluster().isEmpty() && request.getBrokerName().isEmpty()
                : (request.getCluster().isEmpty() || request.getCluster().equals(key.cluster()))
                        && (request.getBrokerName().isEmpty()
                                || request.getBrokerName().equals(key.brokerName()));
        return ofGroup && (request.getAfterIndex() == 0 || event.index() > request.getAfterIndex());
    }

    public static Event of(EventHistory.Seen seen) {
        HistoryEvent event = seen.event();
        Event.Builder message = Event.newBuilder()
                .setIndex(event.index())
                .setOrdinal(event.ordinal())
                .setTerm(event.term())
                .setAtWallMs(seen.atWallMs())
                .setKind(kindOf(event.kind()))
                .setMasterBefore(StateMessages.id(event.before().master()))
                .setMaster(StateMessages.id(event.after().master()))
                .setMasterEpoch(event.after().masterEpoch())
                .setSyncStateSetEpoch(event.after().syncStateSet().epoch())
                .setCause(event.cause().text())
                .setCauseCode(event.cause().code().name())
                .setUnclean(event.unclean())
                .setLeader(event.leader().map(NodeId::value).orElse(""));
        event.group().ifPresent(key -> message.setGroup(StateMessages.of(key)));
        event.before().syncStateSet().members().forEach(id -> message.addSyncStateSetBefore(id.value()));
        event.after().syncStateSet().members().forEach(id -> message.addSyncStateSet(id.value()));
        event.decision().ifPresent(decided -> {
            message.setDecidedHere(true).addAllInputs(decided.inputs()).setFailedSends(decided.failedSends());
            decided.durationMs().ifPresent(message::setDurationMs);
            decided.detectionMs().ifPresent(message::setDetectionMs);
            decided.writesPausedMs().ifPresent(message::setWritesPausedMs);
        });
        event.operation().ifPresent(operation -> addTo(message, operation));
        return message.build();
    }

    private static void addTo(Event.Builder message, HistoryEvent.Operation operation) {
        message.setWhat(operation.what())
                .setBrokerId(StateMessages.id(operation.replica()))
                .setController(operation.on().map(NodeId::value).orElse(""))
                .setAskedBy(operation.by());
        operation
                .change()
                .ifPresent(change -> message.setKey(change.key())
                        .setValueBefore(change.before())
                        .setValue(change.after()));
    }

    private static EventKind kindOf(HistoryEvent.Kind kind) {
        return switch (kind) {
            case LEADER_CHANGED -> EventKind.LEADER_CHANGED;
            case MASTER_CHANGED -> EventKind.MASTER_CHANGED;
            case SYNC_STATE_SET_CHANGED -> EventKind.SYNC_STATE_SET_CHANGED;
            case REPLICAS_REMOVED -> EventKind.REPLICAS_REMOVED;
            case GROUP_REMOVED -> EventKind.GROUP_REMOVED;
            case REPLICA_DRAINED -> EventKind.REPLICA_DRAINED;
            case REPLICA_UNDRAINED -> EventKind.REPLICA_UNDRAINED;
            case MESSAGES_LOST -> EventKind.MESSAGES_LOST;
            case LOSS_RESOLVED -> EventKind.LOSS_RESOLVED;
            case TAIL_TRUNCATED -> EventKind.TAIL_TRUNCATED;
            case ELECTIONS_PAUSED -> EventKind.ELECTIONS_PAUSED;
            case ELECTIONS_RESUMED -> EventKind.ELECTIONS_RESUMED;
            case PHASE_CHANGED -> EventKind.PHASE_CHANGED;
            case MEMBERS_CHANGED -> EventKind.MEMBERS_CHANGED;
            case CONFIG_CHANGED -> EventKind.CONFIG_CHANGED;
            case CONTROLLER_DRAINED -> EventKind.CONTROLLER_DRAINED;
            case CONTROLLER_UNDRAINED -> EventKind.CONTROLLER_UNDRAINED;
            case OPERATOR_ASKED -> EventKind.OPERATOR_ASKED;
        };
    }

    /**
     * Reads an event. The message does not have the epochs before the event, so they are 0.
     *
     * @throws IllegalArgumentException if it is invalid, or of a newer version
     */
    public static EventHistory.Seen read(Event event) {
        EventCause.Code code = EventCause.Code.valueOf(event.getCauseCode());
        String detail = event.getCause().replace(EventCause.of(code).text(), "").strip();
        HistoryEvent.Decided decided = new HistoryEvent.Decided(
                event.getInputsList(),
                ifSet(event.hasDurationMs(), event.getDurationMs()),
                ifSet(event.hasDetectionMs(), event.getDetectionMs()),
                ifSet(event.hasWritesPausedMs(), event.getWritesPausedMs()),
                event.getFailedSends());
        return new EventHistory.Seen(
                new HistoryEvent(
                        HistoryEvent.Kind.valueOf(event.getKind().name()),
                        event.getIndex(),
                        event.getOrdinal(),
                        event.getTerm(),
                        event.hasGroup() ? Optional.of(StateMessages.keyOf(event.getGroup())) : Optional.empty(),
                        new HistoryEvent.Roles(
                                replica(event.getMasterBefore()), 0, set(event.getSyncStateSetBeforeList(), 0)),
                        new HistoryEvent.Roles(
                                replica(event.getMaster()),
                                event.getMasterEpoch(),
                                set(event.getSyncStateSetList(), event.getSyncStateSetEpoch())),
                        new EventCause(code, detail),
                        event.getUnclean(),
                        event.getDecidedHere() ? Optional.of(decided) : Optional.empty(),
                        node(event.getLeader()),
                        event.getAtWallMs() == 0,
                        operation(event)),
                event.getAtWallMs());
    }

    public static boolean isOperation(Event event) {
        return !event.getWhat().isEmpty()
                || event.getBrokerId() != 0
                || !event.getController().isEmpty();
    }

    private static Optional<HistoryEvent.Operation> operation(Event event) {
        if (!isOperation(event)) {
            return Optional.empty();
        }
        return Optional.of(new HistoryEvent.Operation(
                event.getWhat(),
                replica(event.getBrokerId()),
                node(event.getController()),
                event.getAskedBy(),
                event.getKey().isEmpty()
                        ? Optional.empty()
                        : Optional.of(new HistoryEvent.ConfigChange(
                                event.getKey(), event.getValueBefore(), event.getValue()))));
    }

    private static OptionalLong ifSet(boolean set, long value) {
        return set ? OptionalLong.of(value) : OptionalLong.empty();
    }

    private static Optional<BrokerId> replica(long id) {
        return id == 0 ? Optional.empty() : Optional.of(new BrokerId(id));
    }

    private static Optional<NodeId> node(String id) {
        return id.isEmpty() ? Optional.empty() : Optional.of(new NodeId(id));
    }

    private static SyncStateSet set(List<Long> members, int epoch) {
        return new SyncStateSet(
                new TreeSet<>(members.stream().map(BrokerId::new).toList()), epoch);
    }
}
