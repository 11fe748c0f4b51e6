package io.mqcontroller.agent.simulation;

import io.mqcontroller.agent.core.AckRule;
import io.mqcontroller.agent.core.CommitRule;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/** Simulates the writes of clients to a master, and their acknowledgement by the production {@link CommitRule}. */
final class Writes {
    /** From the look at the permit to the socket, in brokers that don't look again there. */
    private static final long ON_THE_WAY_US = 5_000;

    private final SimBroker broker;
    private final BrokerLog log;
    private final Replication replication;
    private final List<Pending> pending = new ArrayList<>();
    private AckRule rule = AckRule.ALL_IN_SYNC;
    private SortedSet<Long> acking = new TreeSet<>();
    private int recorded;
    private boolean withholds;
    private int confirmOffset;

    private record Pending(int offset, long message, long flushedUs) {}

    Writes(SimBroker broker, BrokerLog log, Replication replication) {
        this.broker = broker;
        this.log = log;
        this.replication = replication;
    }

    /** The broker has become master. */
    void begin(AckRule newRule, SortedSet<Long> members) {
        rule = newRule;
        withholds = false;
        acknowledgeBy(members, members.size());
        confirmOffset = 0;
    }

    /** Gives up the waiting writes: no client is answered any more. */
    void abandon() {
        pending.clear();
    }

    /** @param recordedSize of the SyncStateSet that the controllers have confirmed */
    void acknowledgeBy(SortedSet<Long> members, int recordedSize) {
        recorded = recordedSize;
        acking = new TreeSet<>(members);
    }

    void withhold(boolean now) {
        if (now) {
            // The offset is computed on demand, and stays from here on.
            confirmOffset();
        }
        withholds = now;
    }

    boolean waitsFor(long member) {
        return acking.contains(member);
    }

    boolean isAllAck() {
        return rule == AckRule.ALL_IN_SYNC;
    }

    void use(AckRule newRule) {
        rule = newRule;
    }

    CommitRule commitRule() {
        return broker.simulation
                .mutant()
                .commitRule(new CommitRule(broker.brokerId(), acking, recorded, broker.minimum(), withholds));
    }

    boolean isWritable() {
        return broker.isMaster()
                && broker.control().takesWrites()
                && commitRule().hasMinimum();
    }

    void append(long number) {
        Simulation simulation = broker.simulation;
        simulation.count(Counter.WRITES_TAKEN);
        simulation.quietTopic().onStored(number, log.queue().end());
        log.append(number);
        long flushUs = broker.chance.between(100, simulation.plan().maxFlushMs() * 1_000);
        pending.add(new Pending(log.size() - 1, number, simulation.time().nowUs() + flushUs));
        replication.sendNew();
        broker.after(flushUs, this::acknowledge);
    }

    private boolean mayAcknowledge() {
        return broker.isMaster() && broker.control().allowsWrites();
    }

    void acknowledge() {
        Simulation simulation = broker.simulation;
        Iterator<Pending> all = pending.iterator();
        while (all.hasNext()) {
            Pending next = all.next();
            if (next.flushedUs > simulation.time().nowUs() || next.offset >= committedOffset()) {
                return;
            }
            all.remove();
            if (!mayAcknowledge() && !(broker.isMaster() && simulation.mutant().forgetsPermitAtAck())) {
                simulation.count(Counter.ACKNOWLEDGEMENTS_WITHHELD);
            } else if (simulation.mutant().answersLate()) {
                broker.after(ON_THE_WAY_US, () -> tellLate(next));
            } else {
                tell(next);
            }
        }
    }

    private void tellLate(Pending one) {
        if (broker.isMaster()) {
            tell(one);
        }
    }

    private void tell(Pending one) {
        Simulation simulation = broker.simulation;
        simulation.invariants().onAcknowledged(broker, one.offset, one.message, rule, acking);
        if (simulation.plan().minInSyncReplicas() > 1) {
            simulation.count(Counter.ACKNOWLEDGED_WITH_A_MINIMUM);
        }
        if (!broker.hasAgent()) {
            simulation.count(Counter.ACKNOWLEDGED_WITHOUT_AGENT);
        }
        simulation.count(rule == AckRule.ALL_IN_SYNC ? Counter.ACKNOWLEDGED_BY_ALL : Counter.ACKNOWLEDGED_BY_LESS);
    }

    private long committedOffset() {
        return offsetBy(commitRule(), replication.confirmations(true));
    }

    private long offsetBy(CommitRule commitRule, Map<Long, Long> confirmations) {
        return rule == AckRule.WEAKER
                ? commitRule.committedOffset(log.size(), confirmations, 1)
                : broker.simulation.mutant().committedOffset(commitRule, log.size(), confirmations);
    }

    /** RocketMQ's limit for consumers, which ignores the minimum. */
    int confirmOffset() {
        if (!broker.isMaster()) {
            return replication.confirmed();
        }
        CommitRule withoutMinimum = new CommitRule(
                broker.brokerId(),
                acking,
                recorded,
                1,
                withholds && broker.simulation.mutant().withholdsFromConsumers());
        confirmOffset = Math.max(confirmOffset, (int) offsetBy(withoutMinimum, replication.confirmations(false)));
        return confirmOffset;
    }
}
