package io.mqcontroller.agent.simulation.invariant;

import io.mqcontroller.agent.core.AckRule;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.SyncStateSet;
import io.mqcontroller.raft.simulation.invariant.InvariantViolation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * C8: what was acknowledged because all of the set had it is in the log of every later master, and no member cuts it
 * off, unless the machine of one that had it has lost it. An acknowledgement by less promises nothing beyond the
 * master's own log; and nothing is promised any more in a group in which a broker from outside the set was elected,
 * where that is allowed. A master without an agent may take a slave out of its own set before the controllers know:
 * what it acknowledges without members of the recorded set is not promised either; nor is anything in a group where a
 * broker without an agent has gone by a wrong epoch file.
 */
public final class AcknowledgedNeverLost implements Invariant {
    private record Acknowledged(int offset, long message, int epoch, boolean byAgent, SortedSet<Long> holders) {}

    private final List<? extends Broker> brokers;
    private final boolean unclean;
    private final SortedSet<GroupKey> givenUp = new TreeSet<>();
    /** The last set under each masterEpoch. */
    private final SortedMap<GroupKey, SortedMap<Integer, SyncStateSet>> recorded = new TreeMap<>();

    private final SortedMap<GroupKey, List<Acknowledged>> all = new TreeMap<>();
    private final SortedSet<String> haveLost = new TreeSet<>();

    AcknowledgedNeverLost(List<? extends Broker> brokers, boolean unclean) {
        this.brokers = brokers;
        this.unclean = unclean;
    }

    @Override
    public void onReplayed(String controller, Optional<BrokerGroup> before, BrokerGroup after) {
        recorded.computeIfAbsent(after.key(), key -> new TreeMap<>())
                .merge(
                        after.masterEpoch(),
                        after.syncStateSet(),
                        (known, replayed) -> replayed.epoch() > known.epoch() ? replayed : known);
        boolean elected =
                before.isPresent() && after.master().isPresent() && before.get().masterEpoch() != after.masterEpoch();
        if (unclean
                && elected
                && !before.get().syncStateSet().contains(after.master().get())) {
            giveUp(after.key());
        }
    }

    private void giveUp(GroupKey group) {
        givenUp.add(group);
        of(group).clear();
    }

    @Override
    public void onEpochMistaken(Broker broker) {
        giveUp(broker.group());
    }

    @Override
    public void onAcknowledged(Broker broker, int offset, long message, AckRule rule, SortedSet<Long> acking) {
        if (rule == AckRule.ALL_IN_SYNC
                && !givenUp.contains(broker.group())
                && (broker.hasAgent() || holdsRecorded(broker, acking))
                && !isLostAlready(broker, offset, message, acking)) {
            of(broker.group())
                    .add(new Acknowledged(
                            offset, message, broker.roleEpoch(), broker.hasAgent(), new TreeSet<>(acking)));
        }
    }

    private boolean holdsRecorded(Broker master, SortedSet<Long> acking) {
        return recorded.get(master.group()).get(master.roleEpoch()).members().stream()
                .allMatch(member -> acking.contains(member.value()));
    }

    /** A member's confirmation may have been on its way when the member's machine lost the message. */
    private boolean isLostAlready(Broker master, int offset, long message, SortedSet<Long> acking) {
        return brokers.stream()
                .anyMatch(broker -> broker.group().equals(master.group())
                        && acking.contains(broker.brokerId())
                        && haveLost.contains(broker.name())
                        && !broker.holds(offset, message));
    }

    private List<Acknowledged> of(GroupKey group) {
        return all.computeIfAbsent(group, key -> new ArrayList<>());
    }

    /** A broker that still has a message may have become the only one that counts. */
    @Override
    public void onLogLost(Broker broker, int sizeBefore) {
        haveLost.add(broker.name());
        of(broker.group()).removeIf(a -> a.offset >= broker.logSize() && a.offset < sizeBefore);
    }

    @Override
    public void onStoreReplaced(Broker broker) {
        of(broker.group()).forEach(a -> a.holders.remove(broker.brokerId()));
    }

    @Override
    public void onCut(Broker broker, int sizeBefore) {
        for (Acknowledged a : of(broker.group())) {
            boolean had = a.holders.contains(broker.brokerId()) && a.offset < sizeBefore;
            if (had && a.offset >= broker.logSize() && !broker.holds(a.offset, a.message) && !copiesAgain(broker, a)) {
                throw new InvariantViolation(
                        getClass(),
                        broker.name() + " cuts off message " + a.message + " at " + a.offset
                                + ", acknowledged under epoch " + a.epoch + " when " + a.holders + " had it");
            }
        }
    }

    /**
     * An unmodified master of an old release that is elected again keeps sending under its previous epoch. Unmodified brokers align by
     * epochs alone, so they later truncate such a message although their master has it.
     */
    private boolean copiesAgain(Broker slave, Acknowledged a) {
        return !a.byAgent
                && !slave.hasAgent()
                && brokers.stream()
                        .filter(other -> other.group().equals(slave.group()) && other.isMaster())
                        .anyMatch(master -> master.holds(a.offset, a.message) && master.epochAt(a.offset) < a.epoch);
    }

    @Override
    public void onMaster(Broker broker) {
        for (Acknowledged a : of(broker.group())) {
            if (a.epoch < broker.roleEpoch() && !broker.holds(a.offset, a.message)) {
                throw new InvariantViolation(
                        getClass(),
                        broker.name() + " is master under epoch " + broker.roleEpoch() + " without message " + a.message
                                + " at " + a.offset + ", acknowledged under epoch " + a.epoch + " when " + a.holders
                                + " had it");
            }
        }
    }

    @Override
    public void atEnd(List<? extends Broker> brokers) {
        for (Broker broker : brokers) {
            for (Acknowledged a : of(broker.group())) {
                if (!broker.holds(a.offset, a.message)) {
                    throw new InvariantViolation(
                            getClass(), broker.name() + " ends without message " + a.message + " at " + a.offset);
                }
            }
        }
    }
}
