package io.mqcontroller.controller.decide;

import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.LivenessView;
import java.util.Optional;

/** Chooses a group's master among its eligible replicas. Pure. */
public interface ElectionPolicy {
    /** Returns the winner; empty if no replica is eligible. */
    Optional<Choice> choose(BrokerGroup group, LivenessView live, Ballot ballot);

    /**
     * Restricts an election.
     *
     * @param designated only this replica may win
     * @param keepsMaster whether an eligible master stays, even if another replica ranks higher
     */
    record Ballot(Optional<BrokerId> designated, boolean keepsMaster) {
        /** The best replica wins; an eligible master stays. */
        public static final Ballot OPEN = new Ballot(Optional.empty(), true);

        /** The best replica wins, whether master or not. */
        public static final Ballot RANKED = new Ballot(Optional.empty(), false);

        public static Ballot only(BrokerId id) {
            return new Ballot(Optional.of(id), false);
        }
    }

    /** @param unclean whether the winner is none of the clean {@link Candidates}: acknowledged messages may be lost */
    record Choice(BrokerId winner, boolean unclean) {}
}
