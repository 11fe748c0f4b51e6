package io.mqcontroller.controller.mastership;

import io.mqcontroller.controller.decide.GroupAssessment;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Tracks the former members that cannot reach a lone master, although that master reaches them. With the roles swapped the two can
 * replicate, so the role never moves back for this reason.
 */
@NullMarked
final class StrandedMembers {

    /** The master's checks of the replica may report a round of 3 s and a heartbeat later than the replica's checks of the master. */
    private static final long CONFIRMED_AFTER_MS = 5_000;

    private final List<Stranded> stranded = new ArrayList<>(0);

    private record Stranded(BrokerId id, int setEpoch, long sinceMs) {}

    void observe(GroupAssessment assessment, BrokerId id, long nowMs) {
        int setEpoch = assessment.group().syncStateSet().epoch();
        stranded.removeIf(one -> one.setEpoch() != setEpoch);
        if (!isStranded(assessment, id)) {
            stranded.removeIf(one -> one.id().equals(id));
        } else if (stranded.stream().noneMatch(one -> one.id().equals(id))) {
            stranded.add(new Stranded(id, setEpoch, nowMs));
        }
    }

    private static boolean isStranded(GroupAssessment assessment, BrokerId id) {
        BrokerGroup group = assessment.group();
        return group.syncStateSet().members().size() == 1
                && assessment.health().whyMasterIsUnreachable(id).isPresent()
                && assessment.health().whyUnready(id).isEmpty()
                && assessment.agents().apply(id).status().getStoreRejection().isEmpty();
    }

    /** The replicas to which the master should give way now. */
    List<BrokerId> overdue(BrokerGroup group, long nowMs) {
        List<BrokerId> overdue = new ArrayList<>();
        for (Stranded one : stranded) {
            if (one.setEpoch() == group.syncStateSet().epoch() && nowMs - one.sinceMs() >= CONFIRMED_AFTER_MS) {
                overdue.add(one.id());
            }
        }
        return overdue;
    }
}
