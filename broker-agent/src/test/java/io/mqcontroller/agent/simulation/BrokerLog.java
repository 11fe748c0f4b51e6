package io.mqcontroller.agent.simulation;

import io.mqcontroller.agent.core.EpochHistory;
import io.mqcontroller.agent.core.EpochHistory.Start;
import io.mqcontroller.agent.log.NumberLog;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.SortedMap;

/**
 * Simulates a broker's log, an entry a message, and its epoch file, as RocketMQ keeps them: what cuts the log does not
 * touch the epoch file, which may name epochs of which nothing is left. Outlives the process. What was written before
 * there were controllers has no epoch, and the oldest files may be gone.
 */
final class BrokerLog {
    private EpochRule rule = EpochRule.AGENT;
    private final List<Long> messages = new ArrayList<>();
    private List<Start> epochs = List.of();
    private List<Start> mastersEpochs = List.of();
    private int begin;
    private int flushed;
    private final SimQueue queue;
    private final SavedMessages saved = new SavedMessages();
    private boolean foreign;

    BrokerLog(QuietTopic topic) {
        queue = new SimQueue(topic);
    }

    /** The rules by which an epoch gets into the file. */
    enum EpochRule {
        AGENT {
            @Override
            List<Start> begin(List<Start> known, Start next) {
                return EpochHistory.begin(known, next);
            }
        },
        /** RocketMQ's own rule: an epoch that begins where the last one does is left out. */
        ROCKETMQ {
            @Override
            List<Start> begin(List<Start> known, Start next) {
                Start last = known.isEmpty() ? new Start(-1, -1) : known.get(known.size() - 1);
                if (next.epoch() <= last.epoch() || next.offset() <= last.offset()) {
                    return known;
                }
                List<Start> begun = new ArrayList<>(known);
                begun.add(next);
                return begun;
            }
        };

        abstract List<Start> begin(List<Start> known, Start next);
    }

    /** From now on, in a new life of the process. */
    void goBy(EpochRule newRule) {
        rule = newRule;
        mastersEpochs = List.of();
    }

    /** The first offset that exists. */
    int begin() {
        return begin;
    }

    /** Up to here no crash loses anything. */
    int flushed() {
        return flushed;
    }

    void flush() {
        flushed = size();
    }

    /** Where it ends. */
    int size() {
        return messages.size();
    }

    long get(int offset) {
        return messages.get(offset);
    }

    boolean holds(int offset, long number) {
        return offset >= begin && offset < messages.size() && messages.get(offset) == number;
    }

    int lastEpoch() {
        return epochs.isEmpty() ? -1 : epochs.get(epochs.size() - 1).epoch();
    }

    List<Start> epochs() {
        return epochs;
    }

    /** Whether what it holds, or will, was written under other epochs than the file says. */
    boolean isMistakenAbout(int epoch) {
        return lastEpoch() != epoch || epochs.get(epochs.size() - 1).offset() > size();
    }

    /** Gives messages from before there were epochs an epoch, too. */
    void coverBeginning() {
        epochs = EpochHistory.withBeginning(epochs, begin, size());
    }

    /** A master's new epoch begins here. */
    void beginEpoch(int epoch) {
        List<Start> older = epochs.stream().filter(e -> e.epoch() < epoch).toList();
        epochs = rule.begin(older, new Start(epoch, size()));
    }

    /** A master that stays master goes on under the entry that its slaves are being sent, if that holds nothing yet. */
    void continueUnder(int epoch) {
        if (epochs.isEmpty() || epochs.get(epochs.size() - 1).offset() < size()) {
            beginEpoch(epoch);
        }
    }

    /** What a slave is sent from now on was written under this epoch. */
    void learnEpoch(Start start) {
        epochs = rule.begin(epochs.isEmpty() ? EpochHistory.inherited(mastersEpochs, start) : epochs, start);
    }

    /** What an agent takes from its master's handshake. */
    void beforeCopying(List<Start> masters) {
        mastersEpochs = masters;
        epochs = EpochHistory.beforeCopying(epochs, size(), masters);
    }

    /** What a slave forgets before it compares its log with its master's. */
    void forgetEpochsBehindTheEnd() {
        epochs = epochs.stream().filter(e -> e.offset() <= size()).toList();
    }

    /** As it is now, for another broker that compares its own with it. */
    NumberLog asSeen(boolean byMaster) {
        return new NumberLog(begin, List.copyOf(messages), epochs, byMaster);
    }

    /** Removes whole files, but never the last one. */
    void expire(int until) {
        int lastFile = Math.max(0, size() - 1) / NumberLog.FILE_SIZE;
        begin = Math.max(begin, Math.min(until / NumberLog.FILE_SIZE, lastFile) * NumberLog.FILE_SIZE);
        // RocketMQ forgets the epochs of those files.
        long forgotten = rule == EpochRule.AGENT ? Math.min(begin - 1, EpochHistory.keptFrom(epochs)) : begin - 1;
        EpochHistory.at(epochs, forgotten)
                .ifPresent(first -> epochs = epochs.subList(epochs.indexOf(first), epochs.size()));
    }

    /** Makes an empty log begin where its master's does. */
    void beginAt(int offset) {
        for (int i = 0; i < offset; i++) {
            messages.add(0L);
        }
        begin = offset;
    }

    void append(long message) {
        queue.dispatch(size(), message);
        messages.add(message);
    }

    void append(List<Long> copied) {
        copied.forEach(this::append);
    }

    /**
     * The epoch of the message at this offset, or of the next one; null if it is unknown, so that the message can't be
     * sent.
     */
    Start epochOf(int offset) {
        return EpochHistory.at(epochs, offset).orElse(null);
    }

    /** The messages from this offset on, none of them from the next epoch. */
    List<Long> from(int offset, int atMost) {
        long end = epochs.stream()
                .mapToLong(Start::offset)
                .filter(start -> start > offset)
                .min()
                .orElse(size());
        return List.copyOf(messages.subList(offset, (int) Math.min(Math.min(size(), end), offset + atMost)));
    }

    /**
     * Where this log and a master's stop to agree: at the end of the newest epoch that both began at the same place.
     * Nowhere if there is no such epoch; and a log without epochs is taken for a part of the master's.
     */
    OptionalInt agreesUntil(List<Start> masters, int masterSize) {
        if (epochs.isEmpty()) {
            return OptionalInt.of(size());
        }
        for (int i = epochs.size() - 1; i >= 0; i--) {
            int at = masters.indexOf(epochs.get(i));
            if (at >= 0) {
                long ownEnd = i + 1 < epochs.size() ? epochs.get(i + 1).offset() : size();
                long end = at + 1 < masters.size() ? masters.get(at + 1).offset() : masterSize;
                return OptionalInt.of((int) Math.min(ownEnd, end));
            }
        }
        return OptionalInt.empty();
    }

    SimQueue queue() {
        return queue;
    }

    /** Takes over a master's queue as it was when its log ended at {@code asOf}. */
    void rebuildQueue(SortedMap<Integer, Integer> masters, int asOf) {
        queue.replaceBy(masters);
        for (int position = asOf; position < size(); position++) {
            queue.dispatch(position, get(position));
        }
    }

    SavedMessages saved() {
        return saved;
    }

    /** Returns whether the messages from this offset on are saved now. */
    boolean saveFrom(int offset) {
        return saved.save(messages.subList(Math.min(size(), Math.max(begin, offset)), size()));
    }

    void truncateTo(int size) {
        queue.truncateTo(size <= begin ? 0 : size);
        if (size < messages.size()) {
            messages.subList(size, messages.size()).clear();
        }
        if (size <= begin) {
            messages.clear();
            begin = 0;
        }
        flushed = Math.min(flushed, size());
    }

    /** Now it is the beginning of its master's. */
    void align(NumberLog.Aligned aligned) {
        truncateTo(aligned.keep());
        epochs = aligned.epochs();
    }

    /** Puts the log of another group in its place, which happens to have the same epochs. */
    void replaceByAnotherGroups() {
        messages.replaceAll(message -> -Math.abs(message));
        foreign = true;
    }

    /** Fills this empty log with the files of another one. */
    void copyFrom(BrokerLog original) {
        append(original.messages);
        begin = original.begin;
        epochs = original.epochs;
    }

    boolean isForeign() {
        return foreign;
    }

    /** An operator's last resort. */
    void wipe() {
        foreign = false;
        queue.delete();
        messages.clear();
        begin = 0;
        flushed = 0;
        epochs = List.of();
    }
}
