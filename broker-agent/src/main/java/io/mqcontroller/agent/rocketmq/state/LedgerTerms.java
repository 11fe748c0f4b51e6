package io.mqcontroller.agent.rocketmq.state;

import io.mqcontroller.agent.spi.SlaveRole;
import io.mqcontroller.agent.tables.SharedLedger;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Begins and ends the terms of the ledger of slaves with the broker's roles. */
@NullMarked
public record LedgerTerms(SharedLedger slaves) implements ReplicatedState {
    @Override
    public void beforeLead() {
        slaves.lead();
    }

    @Override
    public void expect(Set<Long> keptSlaves) {
        slaves.expect(keptSlaves);
    }

    @Override
    public void beforeReelection() {
        slaves.onReelection();
    }

    @Override
    public void beforeFollow(SlaveRole role) {
        slaves.resign();
    }

    @Override
    public void leaveGroup() {
        slaves.resign();
    }
}
