package io.mqcontroller.agent.role;

import io.mqcontroller.agent.core.replica.SlaveRole;
import io.mqcontroller.agent.metadata.SharedLedger;
import io.mqcontroller.agent.runtime.ReplicatedState;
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
