package io.mqcontroller.controller.history;

import io.mqcontroller.controller.decide.Candidates;
import io.mqcontroller.controller.decide.LossAccounting;
import io.mqcontroller.controller.state.AckRule;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.LivenessView;
import io.mqcontroller.controller.state.LossTotal;
import io.mqcontroller.controller.state.MessageLoss;
import io.mqcontroller.proto.controller.Event;
import io.mqcontroller.proto.controller.EventKind;
import io.mqcontroller.proto.controller.FailoverLoss;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Judges whether an election has lost acknowledged messages: first by how it was decided, and later by the recorded losses. */
public final class FailoverLosses {
    private static final String NONE = "NONE";
    private static final String POSSIBLE = "POSSIBLE";
    private static final String LOST = "LOST";

    private FailoverLosses() {}

    /** Lists the evidence for a verdict. The names are stable codes. */
    public enum Reason {
        ALL_ACK,
        HANDED_OVER,
        SAME_MASTER,
        UNCLEAN,
        WEAK_ACK,
        LOST_TAIL,
        LACKS_BACKLOG,
        ESTIMATED,
        COUNTED
    }

    /** @param handedOver whether the old master has ended its writes, and has reported that the winner has its whole log */
    static FailoverLoss foresee(
            BrokerGroup before, LivenessView live, BrokerId winner, boolean unclean, boolean handedOver) {
        if (unclean) {
            return possible(Reason.UNCLEAN, "the new master was not in sync");
        } else if (new Candidates(before, live).lacksBacklog(winner)) {
            return possible(Reason.LACKS_BACKLOG, "the new master lacks unconsumed messages");
        } else if (LossAccounting.mayHaveLostTail(before, live, winner)) {
            return possible(Reason.LOST_TAIL, "the new master has restarted, and may lack what it had not flushed");
        } else if (handedOver) {
            return none(Reason.HANDED_OVER);
        } else if (before.isMaster(winner)) {
            return none(Reason.SAME_MASTER);
        }
        return before.weakestAckRule() == AckRule.ALL_IN_SYNC
                ? none(Reason.ALL_ACK)
                : possible(Reason.WEAK_ACK, "not every in-sync slave is known to have confirmed each send");
    }

    private static FailoverLoss none(Reason reason) {
        return loss(NONE, reason, "no acknowledged message was lost").build();
    }

    private static FailoverLoss possible(Reason reason, String why) {
        return loss(POSSIBLE, reason, "messages may be lost: " + why).build();
    }

    private static FailoverLoss.Builder loss(String verdict, Reason reason, String text) {
        return FailoverLoss.newBuilder()
                .setVerdict(verdict)
                .setReason(reason.name())
                .setText(text);
    }

    /**
     * The amendment of the election that has caused a loss which is new, or newly counted. It says what the election lost, whatever was
     * resent or dismissed since.
     *
     * @param events of the group, the oldest first
     * @param all losses of the group
     */
    static Optional<Event> amendment(List<Event> events, MessageLoss changed, List<MessageLoss> all) {
        return electionOf(changed, events).flatMap(election -> {
            List<MessageLoss> lost = all.stream()
                    .filter(loss -> loss.state() != MessageLoss.State.HARMLESS
                            && electionOf(loss, events).equals(Optional.of(election)))
                    .map(loss -> loss.with(MessageLoss.State.OPEN))
                    .toList();
            // Only the old master has had every message, so only its count proves that none is lost.
            boolean acquitted = lost.isEmpty()
                    && !election.getUnclean()
                    && !election.getLoss().getVerdict().equals(NONE)
                    && !election.getLoss().getReason().equals(Reason.LACKS_BACKLOG.name())
                    && changed.replica().value() == election.getMasterBefore()
                    && election.getMaster() != election.getMasterBefore();
            return (acquitted
                            ? Optional.of(none(Reason.COUNTED))
                            : LossTotal.of(lost).flatMap(FailoverLosses::amount))
                    .map(loss -> EventFields.amendmentOf(election).setLoss(loss).build());
        });
    }

    private static Optional<FailoverLoss> amount(LossTotal total) {
        FailoverLoss.Builder loss = total.complete()
                ? loss(LOST, Reason.COUNTED, "lost " + MessageLoss.amount(total.messages(), total.bytes()))
                        .setMessages(total.messages())
                : loss(LOST, Reason.ESTIMATED, "lost at least " + MessageLoss.size(total.bytes()) + " of messages");
        return total.bytes() == 0
                ? Optional.empty()
                : Optional.of(loss.setBytes(total.bytes()).build());
    }

    /** A tail without an estimate belongs to the election that ended its last epoch. */
    private static Optional<Event> electionOf(MessageLoss loss, List<Event> events) {
        Stream<Event> elections = events.stream().filter(event -> event.getKind() == EventKind.MASTER_CHANGED);
        if (loss.estimate().isPresent()) {
            return elections
                    .filter(event ->
                            event.getMasterEpoch() == loss.estimate().get().masterEpoch())
                    .findFirst();
        }
        int lastEpoch = loss.truncation().orElseThrow().lastEpoch();
        // If the history has forgotten the tail's own epoch, it may also have forgotten the election that followed.
        return elections
                .dropWhile(event -> event.getMasterEpoch() != lastEpoch && event.getMasterEpoch() != lastEpoch + 1)
                .filter(event -> event.getMasterEpoch() > lastEpoch && event.getMaster() != 0)
                .findFirst();
    }
}
