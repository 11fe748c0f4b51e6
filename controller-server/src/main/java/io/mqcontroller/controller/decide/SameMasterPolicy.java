package io.mqcontroller.controller.decide;

import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.LivenessView;
import io.mqcontroller.controller.state.Promotion;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Chooses the last master again if it may win a clean election, and never another replica. Used while elections are paused. The
 * last master is the recorded one, or else the one that an open {@link Promotion} names.
 */
public final class SameMasterPolicy implements ElectionPolicy {
    @Override
    public Optional<Choice> choose(BrokerGroup group, LivenessView live, Ballot ballot) {
        Candidates candidates = new Candidates(group, live);
        return Stream.concat(group.master().stream(), group.promotion().flatMap(Promotion::switchedFrom).stream())
                .filter(id -> live.of(id).mayBeMaster()
                        && candidates.mayWin(id)
                        && candidates.waitLeftMs() == 0
                        && !candidates.isShorterThanAnAbsentMember(id))
                .findFirst()
                .map(id -> new Choice(id, false));
    }
}
