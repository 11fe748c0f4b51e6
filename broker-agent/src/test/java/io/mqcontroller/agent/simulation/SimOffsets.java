package io.mqcontroller.agent.simulation;

import io.mqcontroller.agent.metadata.offsets.OffsetFollower;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/** Simulates a broker's offsets: one consumer of one queue, whose offset is a position of the log. Outlives the process. */
@NullMarked
final class SimOffsets implements OffsetFollower.Store<SimOffsets.Progress> {
    private static final String PAIR = "t@g";

    private final SimBroker broker;
    private final SortedMap<String, Map<Integer, Long>> memory = new TreeMap<>();
    private SortedMap<String, Map<Integer, Long>> file = new TreeMap<>();

    /** Stands for the progress of a service that has written the master's last message; an offset of -1: the log is empty. */
    record Progress(int offset, long message) {}

    SimOffsets(SimBroker broker) {
        this.broker = broker;
    }

    /** A process starts, and loads the file. */
    void load() {
        memory.clear();
        memory.putAll(file);
        limitToLog();
    }

    long committed() {
        return memory.getOrDefault(PAIR, Map.of()).getOrDefault(0, 0L);
    }

    void commit(long offset) {
        memory.put(PAIR, Map.of(0, offset));
    }

    /** Models what a broker does when it takes a role, and at each truncation. */
    void limitToLog() {
        if (committed() > broker.logSize()) {
            commit(broker.logSize());
        }
    }

    /** A master takes back the offsets that it lacks. */
    Set<String> restore(Map<String, Map<Integer, Long>> offered) {
        offered.forEach(memory::putIfAbsent);
        limitToLog();
        return offered.keySet();
    }

    Progress progress() {
        int last = broker.logSize() - 1;
        return last < broker.logBegin() ? new Progress(-1, 0) : new Progress(last, broker.messageAt(last));
    }

    @Override
    public Map<String, Map<Integer, Long>> offsets() {
        return memory;
    }

    @Override
    public boolean isAheadOf(Map<String, Map<Integer, Long>> theirs) {
        return theirs.containsKey(PAIR) && committed() > theirs.get(PAIR).getOrDefault(0, -1L);
    }

    @Override
    public void apply(Map<String, Map<Integer, Long>> changed) {
        changed.forEach((pair, queues) -> {
            queues.values().forEach(offset -> broker.simulation.invariants().onOffsetTaken(broker, offset));
            memory.compute(pair, (same, before) -> queues.isEmpty() ? null : queues);
        });
    }

    @Override
    public void retain(Set<String> pairs) {
        memory.keySet().retainAll(pairs);
    }

    @Override
    public void dropPendingResets() {
        // No operator resets an offset here.
    }

    @Override
    public void persist() {
        file = new TreeMap<>(memory);
    }

    @Override
    public void takeProgress(Progress theirs) {
        if (theirs.offset() >= 0) {
            broker.simulation.count(Counter.PROGRESS_TAKEN);
            broker.simulation.invariants().onProgressTaken(broker, theirs.offset(), theirs.message());
        }
    }

    @Override
    public void lookAhead(Optional<Progress> ahead) {
        // There is no timer.
    }
}
