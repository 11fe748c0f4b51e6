package io.mqcontroller.controller.state;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Sums up the open losses of a group, so that a message counts once however many replicas have truncated it.
 *
 * <p>An epoch has one master, so an epoch and an offset identify a byte. Two tails are therefore parts of one log if they end in the same
 * epoch, or begin with the same byte. The total is the union of such tails, without what has been resent from any of them. Tails that begin
 * alike and end in different epochs may have diverged on the way, which their summaries do not show; only the longer one counts.
 *
 * @param messages of the tails that agents have counted
 * @param complete whether every open loss is counted, so that {@code messages} is the whole loss
 * @param sinceWallMs when the oldest open loss happened
 */
@NullMarked
public record LossTotal(long messages, boolean complete, long bytes, long sinceWallMs) {

    /** Empty if no loss is open. */
    public static Optional<LossTotal> of(List<MessageLoss> losses) {
        List<MessageLoss> open = losses.stream().filter(MessageLoss::isOpen).toList();
        if (open.isEmpty()) {
            return Optional.empty();
        }
        List<Range> tails = whole(open);
        List<Range> recovered = whole(losses.stream()
                .filter(loss -> loss.state() == MessageLoss.State.RECOVERED)
                .toList());
        List<Range> resent = concat(
                recovered,
                losses.stream()
                        .flatMap(loss -> loss.truncation().stream())
                        .filter(tail -> tail.resentMessages() > 0 && tail.messages() > 0)
                        .map(Range::resentPart)
                        .toList());
        return Optional.of(new LossTotal(
                difference(tails, resent, Range::messages),
                open.stream()
                        .allMatch(loss -> loss.truncation()
                                .filter(tail -> tail.messages() > 0)
                                .isPresent()),
                difference(tails, recovered, Range::bytes)
                        + open.stream()
                                .filter(loss -> loss.truncation().isEmpty())
                                .mapToLong(estimate -> uncountedBytes(estimate, tails))
                                .sum(),
                open.stream().mapToLong(MessageLoss::atWallMs).min().orElseThrow()));
    }

    /** Describes the beginning of a tail, or all of it. */
    private record Range(Truncation tail, long messages, long bytes) {
        static Range of(Truncation tail) {
            return new Range(tail, tail.messages(), tail.bytes() + tail.unreadableBytes());
        }

        /** An agent resends in the order of the log. */
        static Range resentPart(Truncation tail) {
            long resent = Math.min(tail.resentMessages(), tail.messages());
            return new Range(tail, resent, share(of(tail).bytes(), resent, tail.messages()));
        }

        long from() {
            return tail.fromOffset();
        }

        long end() {
            return from() + bytes;
        }

        /** Without epochs, as in a log from before controller mode, the time of the first message identifies the beginning. */
        boolean isSameLog(Range other) {
            boolean beginsAlike = from() == other.from()
                    && tail.firstEpoch() == other.tail.firstEpoch()
                    && (tail.firstEpoch() > 0 || tail.firstStoredWallMs() == other.tail.firstStoredWallMs());
            return beginsAlike || (tail.lastEpoch() > 0 && tail.lastEpoch() == other.tail.lastEpoch());
        }
    }

    private static List<Range> whole(List<MessageLoss> losses) {
        return losses.stream()
                .flatMap(loss -> loss.truncation().stream())
                .map(Range::of)
                .toList();
    }

    private static long difference(List<Range> ranges, List<Range> without, ToLongFunction<Range> amount) {
        return Math.max(0, union(concat(ranges, without), amount) - union(without, amount));
    }

    /** Each range adds the part that lies behind the earlier ranges of its log. A part has the average message size of its range. */
    private static long union(List<Range> ranges, ToLongFunction<Range> amount) {
        List<Range> sorted = new ArrayList<>(ranges);
        sorted.sort(Comparator.comparingLong(Range::from)
                .thenComparing(Comparator.comparingLong(Range::bytes).reversed()));
        long total = 0;
        for (int i = 0; i < sorted.size(); i++) {
            Range range = sorted.get(i);
            long covered = sorted.subList(0, i).stream()
                    .filter(range::isSameLog)
                    .mapToLong(Range::end)
                    .reduce(range.from(), Math::max);
            total += share(amount.applyAsLong(range), Math.max(0, range.end() - covered), range.bytes());
        }
        return total;
    }

    /** A replica that is still down has only an estimate, which includes what other replicas have truncated because of that election. */
    private static long uncountedBytes(MessageLoss estimate, List<Range> tails) {
        int election = estimate.estimate().orElseThrow().masterEpoch();
        List<Range> copies = tails.stream()
                .filter(range ->
                        range.tail().lastEpoch() < election && range.tail().truncatedAtWallMs() >= estimate.atWallMs())
                .toList();
        return Math.max(0, estimate.bytes() - union(copies, Range::bytes));
    }

    private static long share(long amount, long part, long whole) {
        return part == whole ? amount : Math.round((double) amount * part / whole);
    }

    private static List<Range> concat(List<Range> some, List<Range> others) {
        return Stream.concat(some.stream(), others.stream()).toList();
    }
}
