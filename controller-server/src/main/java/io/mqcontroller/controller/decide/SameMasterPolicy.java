package io.mqcontroller.controller.decide;

import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.LivenessView;
import java.util.Optional;

/** Chooses the recorded master again if it may win a clean election, and never another replica. Used while elections are paused. */
public final class SameMasterPolicy implements ElectionPolicy {
    @Override
    public Optional<Choice> choose(BrokerGroup group, LivenessView live, Ballot ballot) {
        Candidates candidates = new Candidates(group, live);
        return group.master()
                .filter(id -> live.of(id).mayBeMaster() && candidates.mayWin(id) && candidates.waitLeftMs() == 0)
                .map(id -> new Choice(id, false));
    }
}
