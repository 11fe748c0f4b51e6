package io.mqcontroller.controller.history;

import static io.mqcontroller.shared.log.Quoted.quoted;

import io.mqcontroller.controller.api.ControllerService;
import io.mqcontroller.controller.api.Drained;
import io.mqcontroller.controller.api.Reply;
import io.mqcontroller.controller.history.HistoryEvent.ConfigChange;
import io.mqcontroller.controller.history.HistoryEvent.Kind;
import io.mqcontroller.controller.history.HistoryEvent.Operation;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.MessageLoss;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.raft.core.RaftStatus;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds the operations of operators to the history of the controller that was asked, the only one that knows the
 * client's address. Refused operations and those without effect are left out. Any thread.
 */
public final class OperatorActions {
    private static final Logger AUDIT = LoggerFactory.getLogger("audit");
    /** Puts operations behind all records of an entry. */
    private static final int FIRST_ORDINAL = 1_000_000;

    private final NodeId self;
    private final Supplier<RaftStatus> status;
    private final EventHistory history;
    private final AtomicInteger nextOrdinal = new AtomicInteger(FIRST_ORDINAL);

    /** @param status has the position in the log, by which events of several controllers are sorted */
    public OperatorActions(NodeId self, Supplier<RaftStatus> status, EventHistory history) {
        this.self = Objects.requireNonNull(self, "self");
        this.status = Objects.requireNonNull(status, "status");
        this.history = Objects.requireNonNull(history, "history");
    }

    /** Notes an election that an operator asked for. */
    public CompletionStage<Reply<ControllerService.Elected>> elected(
            CompletionStage<Reply<ControllerService.Elected>> election,
            ControllerService.ElectMaster asked,
            String by) {
        return noted(election, elected -> {
            if (elected.changed()) {
                String whom = asked.requester().map(BrokerId::toString).orElse("the best replica");
                tell(Optional.of(elected.view().group().key()), "elect " + whom, by);
            }
        });
    }

    /** Notes a switch-over. */
    public CompletionStage<Reply<ControllerService.Elected>> switchedOver(
            CompletionStage<Reply<ControllerService.Elected>> switchOver,
            ControllerService.SwitchOver asked,
            String by) {
        return noted(switchOver, elected -> {
            if (elected.changed()) {
                tell(Optional.of(elected.view().group().key()), "switch over to " + asked.to(), by);
            }
        });
    }

    /** Notes the begin or end of a drain of replicas. */
    public CompletionStage<Reply<Drained>> drained(
            CompletionStage<Reply<Drained>> drain, ControllerService.Drain asked, String by) {
        return noted(drain, done -> {
            if (done.changed()) {
                String whom = asked.machine().isEmpty()
                        ? "replica " + asked.id().map(BrokerId::toString).orElse("")
                        : "machine " + asked.machine();
                tell(
                        asked.machine().isEmpty() ? asked.group() : Optional.empty(),
                        (asked.drained() ? "drain " : "undrain ") + whom,
                        by);
            }
        });
    }

    /** Notes the removal of replicas or a group. */
    public CompletionStage<Reply<GroupKey>> cleaned(
            CompletionStage<Reply<GroupKey>> clean, ControllerService.CleanBrokers asked, String by) {
        return noted(clean, group -> {
            if (!asked.dryRun()) {
                String whom = asked.ids().isEmpty() ? "the whole group" : "replicas " + asked.ids();
                tell(Optional.of(group), "remove " + whom, by);
            }
        });
    }

    /** Notes a pause or a resume of automatic elections. */
    public CompletionStage<Reply<ControllerService.Paused>> paused(
            CompletionStage<Reply<ControllerService.Paused>> pause, ControllerService.PauseElections asked) {
        return noted(pause, done -> {
            if (done.changed()) {
                tell(asked.group(), asked.durationMs() == 0 ? "resume elections" : "pause elections", asked.by());
            }
        });
    }

    /** Notes the admission of a host. */
    public CompletionStage<Reply<Long>> admitted(
            CompletionStage<Reply<Long>> admission, GroupKey group, String host, String by) {
        return noted(admission, untilWallMs -> tell(Optional.of(group), "admit host " + host, by));
    }

    /** Notes the dismissal of losses. */
    public CompletionStage<Reply<List<MessageLoss>>> dismissed(
            CompletionStage<Reply<List<MessageLoss>>> dismissal, GroupKey group, String by) {
        return noted(
                dismissal,
                losses -> losses.forEach(loss ->
                        tell(Optional.of(group), "dismiss loss " + loss.id() + " of replica " + loss.replica(), by)));
    }

    /** Notes a change that an agent makes. Every page goes to the audit log, and only the first also to the history. */
    public void relayed(GroupKey group, String what, boolean firstPage, String by) {
        if (firstPage) {
            tell(Optional.of(group), what, by);
        } else {
            inspected(group, what, false, by);
        }
    }

    /** Audits a request that changes nothing. In the history it would displace the events that it is about. */
    public void inspected(GroupKey group, String what, boolean firstPage, String by) {
        audit(Kind.OPERATOR_ASKED, by, Optional.of(group), firstPage ? what : what + ", continued");
    }

    /** Notes a procedure that an operator carries out directly on brokers. */
    public void announced(GroupKey group, String what, String by) {
        tell(Optional.of(group), what, by);
    }

    /** Notes an operation that concerns no group. */
    public void asked(String what, String by) {
        tell(Optional.empty(), what, by);
    }

    /** Notes a change of this controller's configuration. */
    public void configChanged(String key, String before, String after, String by) {
        add(Kind.CONFIG_CHANGED, Optional.empty(), "", by, Optional.of(new ConfigChange(key, before, after)));
    }

    /** Notes the begin or end of a drain of this controller. */
    public void controllerDrained(boolean drained, String by) {
        add(drained ? Kind.CONTROLLER_DRAINED : Kind.CONTROLLER_UNDRAINED, Optional.empty(), "", by, Optional.empty());
    }

    private static <T> CompletionStage<Reply<T>> noted(CompletionStage<Reply<T>> stage, Consumer<T> whenDone) {
        return stage.thenApply(reply -> {
            if (reply instanceof Reply.Done<T> done) {
                whenDone.accept(done.value());
            }
            return reply;
        });
    }

    private void tell(Optional<GroupKey> group, String what, String by) {
        add(Kind.OPERATOR_ASKED, group, what, by, Optional.empty());
    }

    private void add(Kind kind, Optional<GroupKey> group, String what, String by, Optional<ConfigChange> change) {
        RaftStatus now = status.get();
        String address = clientOf(by);
        audit(kind, address, group, change.map(ConfigChange::toString).orElse(what));
        history.add(HistoryEvent.of(
                kind,
                now.appliedIndex(),
                nextOrdinal.getAndIncrement(),
                now.term(),
                group,
                false,
                new Operation(what, Optional.empty(), Optional.of(self), address, change)));
    }

    /** Shortens Java's form of an address, {@code host/address:port}. */
    public static String clientOf(String by) {
        return by.indexOf(' ') < 0 ? by.substring(by.lastIndexOf('/') + 1) : by;
    }

    private static void audit(Kind kind, String by, Optional<GroupKey> group, String what) {
        AUDIT.atInfo()
                .addKeyValue("kind", kind)
                .addKeyValue("by", quoted(by))
                .addKeyValue("group", quoted(group.map(GroupKey::toString).orElse("")))
                .addKeyValue("what", quoted(what))
                .log("event=audit");
    }
}
