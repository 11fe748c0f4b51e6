package io.mqcontroller.controller.history;

import static io.mqcontroller.shared.log.Quoted.quoted;

import io.mqcontroller.controller.api.ControllerService;
import io.mqcontroller.controller.api.Drain;
import io.mqcontroller.controller.api.Reply;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.MessageLoss;
import io.mqcontroller.controller.state.SettingsScope;
import io.mqcontroller.proto.controller.BrokerSettingsChangeReply;
import io.mqcontroller.proto.controller.DrainReply;
import io.mqcontroller.proto.controller.Event;
import io.mqcontroller.proto.controller.EventKind;
import io.mqcontroller.raft.core.NodeId;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the requests of operators in their name, and records them in the history and in the audit log. Rejected requests and those
 * without effect are left out. An author is a client's address, which {@code USER (METHOD)} precedes after authentication. Any thread.
 */
public final class OperatorActions {
    private static final Logger AUDIT = LoggerFactory.getLogger("audit");

    /** Of a text in an event, which every snapshot repeats. The audit log has all of it. */
    private static final int MAX_TEXT_LENGTH = 1_000;

    private final NodeId self;
    private final ControllerService service;

    public OperatorActions(NodeId self, ControllerService service) {
        this.self = self;
        this.service = service;
    }

    public CompletionStage<Reply<ControllerService.Elected>> elect(ControllerService.ElectMaster wanted, String by) {
        return whenElected(service.askedBy(by).electMaster(wanted), OperatorAction.ELECT, wanted.requester(), by);
    }

    public CompletionStage<Reply<ControllerService.Elected>> switchOver(
            ControllerService.SwitchOver wanted, String by) {
        return whenElected(
                service.askedBy(by).switchOver(wanted), OperatorAction.SWITCHOVER, Optional.of(wanted.to()), by);
    }

    private CompletionStage<Reply<ControllerService.Elected>> whenElected(
            CompletionStage<Reply<ControllerService.Elected>> election,
            OperatorAction action,
            Optional<BrokerId> replica,
            String by) {
        return whenDone(election, elected -> {
            if (elected.changed()) {
                asked(
                        action,
                        valuesOf(replica),
                        Optional.of(elected.view().group().key()),
                        by);
            }
        });
    }

    private static Map<String, String> valuesOf(Optional<BrokerId> replica) {
        return Map.of("replica", replica.map(BrokerId::toString).orElse(""));
    }

    /** Begins or ends a drain. */
    public CompletionStage<Reply<DrainReply>> drain(Drain wanted, String by) {
        return whenDone(service.askedBy(by).drain(wanted), done -> {
            if (!done.getChanged()) {
                return;
            }
            OperatorAction action = wanted.action() == Drain.Action.END
                    ? OperatorAction.UNDRAIN
                    : done.getStop().getObstaclesCount() > 0
                            ? OperatorAction.DRAIN_WITH_DOWNTIME
                            : OperatorAction.DRAIN;
            switch (wanted.target()) {
                case Drain.OneReplica(GroupKey group, BrokerId id) ->
                    asked(action, valuesOf(Optional.of(id)), Optional.of(group), by);
                case Drain.WholeMachine(String host) -> asked(action, Map.of("machine", host), Optional.empty(), by);
                case Drain.BrokersOn(String host) -> asked(action, Map.of("machine", host), Optional.empty(), by);
                case Drain.OneController(String id) -> asked(action, Map.of("controller", id), Optional.empty(), by);
            }
        });
    }

    /** Removes replicas or a group. */
    public CompletionStage<Reply<GroupKey>> clean(ControllerService.CleanBrokers wanted, String by) {
        return whenDone(service.askedBy(by).cleanBrokers(wanted), group -> {
            if (!wanted.dryRun()) {
                asked(OperatorAction.REMOVE, Map.of("replicas", listOf(wanted.ids())), Optional.of(group), by);
            }
        });
    }

    /** Pauses or resumes automatic elections. */
    public CompletionStage<Reply<ControllerService.Paused>> pause(ControllerService.PauseElections wanted) {
        return whenDone(service.askedBy(wanted.by()).pauseElections(wanted), done -> {
            if (done.changed()) {
                asked(
                        wanted.durationMs() == 0 ? OperatorAction.RESUME : OperatorAction.PAUSE,
                        Map.of(),
                        wanted.group(),
                        wanted.by());
            }
        });
    }

    public CompletionStage<Reply<Long>> admit(ControllerService.AdmitHost wanted, GroupKey group, String by) {
        return whenDone(
                service.admitHost(wanted),
                _ -> asked(OperatorAction.ADMIT, Map.of("host", wanted.host()), Optional.of(group), by));
    }

    public CompletionStage<Reply<List<MessageLoss>>> dismiss(
            ControllerService.DismissLosses wanted, GroupKey group, String by) {
        return whenDone(
                service.askedBy(by).dismissLosses(wanted),
                losses -> losses.forEach(loss -> asked(
                        OperatorAction.DISMISS,
                        Map.of("loss", loss.id(), "replica", loss.replica().toString()),
                        Optional.of(group),
                        by)));
    }

    /** The history gets its events from the record, so this adds only the audit log's lines. */
    public CompletionStage<Reply<BrokerSettingsChangeReply>> changeBrokerSettings(
            ControllerService.ChangeBrokerSettings wanted, String by) {
        return whenDone(service.askedBy(by).changeBrokerSettings(wanted), done -> {
            SettingsScope scope = SettingsScope.of(done.getScope());
            done.getChangesList().stream()
                    .filter(change -> done.getStored() && (change.hasValue() || change.hasValueBefore()))
                    .map(change ->
                            SettingEvents.describe(scope, change.getKey(), change.getValueBefore(), change.getValue()))
                    .forEach(what -> audit(EventKind.BROKER_SETTING_CHANGED, clientOf(by), scope.group(), what));
        });
    }

    /** Notes a request that has succeeded. */
    public void asked(OperatorAction action, Map<String, String> values, Optional<GroupKey> group, String by) {
        Event.Builder event =
                request(action.text(values)).putValues("action", action.name().toLowerCase(Locale.ROOT));
        new TreeMap<>(values).forEach((name, value) -> event.putValues(name, bounded(value)));
        add(event, group, by);
    }

    /** Notes a change that an agent makes. Every page goes to the audit log, and only the first also to the history. */
    public void relayed(GroupKey group, String what, boolean firstPage, String by) {
        if (firstPage) {
            add(request(what), Optional.of(group), by);
        } else {
            inspected(group, what, false, by);
        }
    }

    /** Audits a request that changes nothing. In the history it would displace the events that it is about. */
    public void inspected(GroupKey group, String what, boolean firstPage, String by) {
        audit(EventKind.OPERATOR_ASKED, by, Optional.of(group), firstPage ? what : what + ", continued");
    }

    /** Notes a change of this controller's configuration. The values contain no secrets. */
    public void configChanged(String key, String before, String after, String by) {
        audit(
                EventKind.CONFIG_CHANGED,
                clientOf(by),
                Optional.empty(),
                "ConfigChange[key=" + key + ", before=" + before + ", after=" + after + "]");
        tell(
                EventCause.OPERATOR
                        .event(EventKind.CONFIG_CHANGED)
                        .setKey(key)
                        .setValueBefore(bounded(before))
                        .setValue(bounded(after)),
                by);
    }

    /** Notes the begin or end of a drain of this controller. */
    public void controllerDrained(boolean drained, String by) {
        add(
                EventCause.OPERATOR.event(drained ? EventKind.CONTROLLER_DRAINED : EventKind.CONTROLLER_UNDRAINED),
                Optional.empty(),
                by);
    }

    private static <T> CompletionStage<Reply<T>> whenDone(CompletionStage<Reply<T>> stage, Consumer<T> action) {
        return stage.thenApply(reply -> {
            if (reply instanceof Reply.Done<T> done) {
                action.accept(done.value());
            }
            return reply;
        });
    }

    private static Event.Builder request(String what) {
        return EventCause.OPERATOR.event(EventKind.OPERATOR_ASKED).setWhat(what);
    }

    static String listOf(Collection<BrokerId> ids) {
        return ids.stream().map(BrokerId::toString).collect(Collectors.joining(", "));
    }

    private void add(Event.Builder event, Optional<GroupKey> group, String by) {
        audit(event.getKind(), clientOf(by), group, event.getWhat());
        group.map(EventFields::nameOf).ifPresent(event::setGroup);
        tell(event.setWhat(bounded(event.getWhat())), by);
    }

    private void tell(Event.Builder event, String by) {
        service.tell(event.setController(self.value())
                .setAskedBy(bounded(clientOf(by)))
                .build());
    }

    private static String bounded(String text) {
        return text.length() <= MAX_TEXT_LENGTH ? text : text.substring(0, MAX_TEXT_LENGTH) + "...";
    }

    /** Shortens Java's form of an address, {@code host/address:port}. */
    public static String clientOf(String by) {
        return by.indexOf(' ') < 0 ? by.substring(by.lastIndexOf('/') + 1) : by;
    }

    private static void audit(EventKind kind, String by, Optional<GroupKey> group, String what) {
        AUDIT.atInfo()
                .addKeyValue("kind", kind)
                .addKeyValue("by", quoted(by))
                .addKeyValue("group", quoted(group.map(GroupKey::toString).orElse("")))
                .addKeyValue("what", quoted(what))
                .log("event=audit");
    }
}
