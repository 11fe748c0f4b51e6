package io.mqcontroller.controller.decide;

import io.mqcontroller.controller.state.AckRule;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.Fitness;
import io.mqcontroller.controller.state.LivenessView;
import io.mqcontroller.controller.state.MessageLoss;
import io.mqcontroller.controller.state.MessageLoss.Estimate;
import io.mqcontroller.controller.state.MessageLoss.State;
import io.mqcontroller.controller.state.Replica;
import io.mqcontroller.controller.state.ReplicaReport;
import io.mqcontroller.controller.state.Truncation;
import io.mqcontroller.controller.state.Truncations;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;

/** Decides what a failover may have lost, and merges the agents' exact counts into a group's losses. */
public final class LossAccounting {
    /** Bounds the replicated state. A further tail is recorded when there is room again: its agent keeps reporting it. */
    static final int MAX_TAILS = 32;

    /** A further estimate replaces the oldest, a dismissed one first. */
    static final int MAX_ESTIMATES = 8;

    private LossAccounting() {}

    /** Says up to which offset a replica had messages that may have been acknowledged. */
    public record LogEnd(BrokerId replica, long offset) {}

    /** Describes an election whose winner may have lost unflushed messages after this offset, although no heartbeat shows it. */
    public record Doubt(int masterEpoch, long offset) {}

    /** Whether the replica has restarted in a way that can lose unflushed messages. */
    public static boolean mayHaveLostTail(BrokerGroup group, LivenessView live, BrokerId id) {
        return new Candidates(group, live).standing(id) != Candidates.Standing.INTACT
                && !live.of(id).candidacy().tailKept();
    }

    /** The most that the replica's log is known to have held. A mark is outdated by a report of the same process. */
    public static long knownEnd(Replica replica, ReplicaReport report) {
        return replica.mark().hasRestarted() || report.maxOffset() < 0
                ? Math.max(replica.mark().writtenOffset(), report.maxOffset())
                : report.maxOffset();
    }

    /** The log end that the winner must have reached to lose nothing; empty if it is known to have every acknowledged message. */
    public static Optional<LogEnd> requiredEnd(
            BrokerGroup before, LivenessView live, BrokerId winner, boolean unclean) {
        SortedSet<BrokerId> holders = new Candidates(before, live).members();
        boolean mayHaveLostTail = holders.remove(winner)
                && before.replicas().get(winner).mark().hasRestarted()
                && (unclean || !live.of(winner).candidacy().tailKept());
        if (before.weakestAckRule() == AckRule.ALL_IN_SYNC && !unclean) {
            holders.clear();
        }
        if (mayHaveLostTail || unclean && holders.isEmpty()) {
            holders.add(winner);
        }
        return holders.stream()
                .map(id -> new LogEnd(id, knownEnd(before.replicas().get(id), live.of(id))))
                .max(Comparator.comparingLong(LogEnd::offset)
                        .thenComparing(end -> !end.replica().equals(winner)));
    }

    /** A replica whose log a group's first election cannot compare, although it served under earlier controllers. */
    public static Optional<BrokerId> absentAfterRestore(BrokerGroup group, LivenessView live, BrokerId winner) {
        if (group.everElected()) {
            return Optional.empty();
        }
        return group.replicas().values().stream()
                .filter(replica ->
                        replica.registerCheckCode().isEmpty() && !replica.id().equals(winner))
                .map(Replica::id)
                .filter(id -> live.of(id).fitness() != Fitness.LEARNER
                        && (!live.isAlive(id) || live.of(id).maxOffset() < 0))
                .findFirst();
    }

    /** The losses with one more estimate. */
    public static List<MessageLoss> estimated(
            List<MessageLoss> losses, BrokerId replica, Estimate estimate, long wallMs) {
        List<MessageLoss> next = new ArrayList<>(losses);
        List<MessageLoss> estimates =
                losses.stream().filter(loss -> loss.truncation().isEmpty()).toList();
        if (estimates.size() >= MAX_ESTIMATES) {
            next.remove(estimates.stream()
                    .filter(loss -> isDisposable(loss, losses))
                    .findFirst()
                    .orElse(estimates.get(0)));
        }
        next.add(new MessageLoss(replica, State.OPEN, wallMs, Optional.of(estimate), Optional.empty()));
        return next;
    }

    /** The losses after a replica's report. An open loss stays open if its files have disappeared. */
    public static List<MessageLoss> reported(
            List<MessageLoss> losses, BrokerId replica, Truncations report, List<Doubt> doubts) {
        List<MessageLoss> next = new ArrayList<>(losses);
        next.removeIf(loss -> loss.replica().equals(replica) && isDisposable(loss, losses) && isObsolete(loss, report));
        // The newest first, so that an estimate goes to the tail that ends nearest to its election.
        report.tails().stream()
                .sorted(Comparator.comparingInt(Truncation::lastEpoch).reversed())
                .forEach(tail -> merge(next, replica, tail, mayBeAcknowledged(tail, losses, doubts)));
        return next;
    }

    /** An agent's verdict assumes that every later master had all acknowledged messages, which only the controllers know. */
    private static boolean mayBeAcknowledged(Truncation tail, List<MessageLoss> losses, List<Doubt> doubts) {
        return losses.stream().anyMatch(loss -> electionOf(loss) > tail.firstEpoch())
                || doubts.stream()
                        .anyMatch(doubt ->
                                doubt.masterEpoch() > tail.firstEpoch() && doubt.offset() <= tail.fromOffset());
    }

    /** The newest unclean election stays on record, for replicas that return later. */
    private static boolean isDisposable(MessageLoss loss, List<MessageLoss> losses) {
        return !loss.isOpen()
                && (!loss.isUnclean()
                        || losses.stream()
                                .anyMatch(other -> other.isUnclean() && electionOf(other) > electionOf(loss)));
    }

    private static int electionOf(MessageLoss loss) {
        return loss.estimate().map(Estimate::masterEpoch).orElse(0);
    }

    /** The ids of the replica's tails that are open losses, although its agent takes them for harmless. */
    public static List<String> misjudgedTails(List<MessageLoss> losses, BrokerId replica) {
        return losses.stream()
                .filter(loss -> loss.isOpen() && loss.replica().equals(replica))
                .flatMap(loss -> loss.truncation().stream())
                .filter(tail -> tail.acknowledged() == Truncation.Acknowledged.NEVER)
                .map(Truncation::id)
                .toList();
    }

    private static boolean isObsolete(MessageLoss loss, Truncations report) {
        if (loss.truncation().isEmpty()
                || report.countedEpoch() == 0
                || report.tails().stream().anyMatch(tail -> tail.id().equals(loss.id()))) {
            return false;
        }
        // An omitted tail whose dismissal the agent does not know would return as an open one.
        return report.omitted() == 0
                || loss.state() != State.DISMISSED
                || loss.truncation().get().state() != Truncation.State.OPEN;
    }

    private static void merge(List<MessageLoss> losses, BrokerId replica, Truncation tail, boolean inDoubt) {
        List<MessageLoss> own =
                losses.stream().filter(loss -> loss.replica().equals(replica)).toList();
        Optional<MessageLoss> same = own.stream()
                .filter(loss -> loss.truncation().isPresent() && loss.id().equals(tail.id()))
                .findFirst();
        // An election after the truncation does not change the verdict.
        State state =
                stateOf(tail, same.map(loss -> loss.state() != State.HARMLESS).orElse(inDoubt));
        if (same.isEmpty()
                && losses.stream().filter(loss -> loss.truncation().isPresent()).count() >= MAX_TAILS
                && !makeRoom(losses, state)) {
            return;
        }
        Optional<MessageLoss> known = same.or(() -> own.stream()
                .filter(loss -> loss.truncation().isEmpty()
                        && loss.estimate().orElseThrow().masterEpoch() > tail.lastEpoch())
                .findFirst());
        // A dismissed estimate opens again, because its messages can now be recovered.
        boolean dismissed = state == State.OPEN
                && same.filter(loss -> loss.state() == State.DISMISSED).isPresent();
        MessageLoss counted = new MessageLoss(
                replica,
                dismissed ? State.DISMISSED : state,
                known.map(MessageLoss::atWallMs).orElse(tail.truncatedAtWallMs()),
                known.flatMap(MessageLoss::estimate),
                Optional.of(tail));
        known.ifPresentOrElse(loss -> losses.set(losses.indexOf(loss), counted), () -> losses.add(counted));
    }

    /** Resolved tails must not hide an open one. */
    private static boolean makeRoom(List<MessageLoss> losses, State state) {
        return state == State.OPEN
                && losses.stream()
                        .filter(loss ->
                                isDisposable(loss, losses) && loss.truncation().isPresent())
                        .min(Comparator.comparing(loss -> loss.state() == State.DISMISSED))
                        .map(losses::remove)
                        .orElse(false);
    }

    private static State stateOf(Truncation tail, boolean inDoubt) {
        if (tail.isEmpty() || tail.acknowledged() == Truncation.Acknowledged.NEVER && !inDoubt) {
            return State.HARMLESS;
        }
        return switch (tail.state()) {
            case OPEN -> State.OPEN;
            case RESENT -> State.RECOVERED;
            case DISMISSED -> State.DISMISSED;
        };
    }
}
