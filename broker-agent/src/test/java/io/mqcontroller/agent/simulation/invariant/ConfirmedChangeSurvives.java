package io.mqcontroller.agent.simulation.invariant;

import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.raft.simulation.invariant.InvariantViolation;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/**
 * C26: every later master has each change of a table that a master has confirmed with all-ack. Nothing is promised in a group that has had
 * a broker without an agent, or an unclean election.
 */
@NullMarked
public final class ConfirmedChangeSurvives implements Invariant {
    private record Confirmed(String key, boolean exists, int epoch) {}

    private final List<? extends Broker> brokers;
    private final SortedMap<GroupKey, SortedMap<String, Confirmed>> confirmed = new TreeMap<>();
    private final SortedSet<GroupKey> givenUp = new TreeSet<>();

    private final boolean unclean;

    ConfirmedChangeSurvives(List<? extends Broker> brokers, boolean unclean) {
        this.brokers = brokers;
        this.unclean = unclean;
    }

    @Override
    public void onReplayed(String controller, Optional<BrokerGroup> before, BrokerGroup after) {
        if (unclean
                && before.isPresent()
                && after.master().isPresent()
                && !before.get().syncStateSet().contains(after.master().get())) {
            givenUp.add(after.key());
        }
    }

    @Override
    public void onStartWithoutAgent(Broker broker) {
        givenUp.add(broker.group());
    }

    @Override
    public void onTableChanged(Broker master, String key) {
        of(master).remove(key);
    }

    @Override
    public void onChangeConfirmed(Broker master, int masterEpoch, String key, boolean exists) {
        of(master).put(key, new Confirmed(key, exists, masterEpoch));
        for (Broker other : brokers) {
            if (other.group().equals(master.group()) && other.isMaster()) {
                check(other);
            }
        }
    }

    @Override
    public void onMaster(Broker broker) {
        check(broker);
    }

    private void check(Broker broker) {
        for (Confirmed change : of(broker).values()) {
            if (change.epoch < broker.roleEpoch() && lacks(broker, change) && !givenUp.contains(broker.group())) {
                throw new InvariantViolation(
                        getClass(),
                        broker.name() + " is master under epoch " + broker.roleEpoch() + " without " + change);
            }
        }
    }

    private static boolean lacks(Broker broker, Confirmed change) {
        return broker.hasEntry(change.key) != change.exists;
    }

    private SortedMap<String, Confirmed> of(Broker broker) {
        return confirmed.computeIfAbsent(broker.group(), group -> new TreeMap<>());
    }
}
