package io.mqcontroller.agent.simulation;

import static io.mqcontroller.agent.simulation.Reflection.call;
import static io.mqcontroller.agent.simulation.Reflection.field;

import io.mqcontroller.controller.loop.ControllerCore;
import io.mqcontroller.controller.mastership.LeaseTable;
import io.mqcontroller.controller.state.AckRule;
import io.mqcontroller.controller.state.ClusterMetadata;
import io.mqcontroller.controller.state.MetadataRecord;
import java.util.ArrayList;
import java.util.List;

/** Makes a controller forget leases, by reflection: it has no method for that, and should have none. */
final class ForgottenLeases {
    private ForgottenLeases() {}

    static void forgetIn(ControllerCore core) {
        ((LeaseTable) call(field(core, "leases"), "table", List.of())).clear();
    }

    /** It takes the leases of the leader before to be as long as its own, whatever is recorded. */
    static void assumeOwnIn(ControllerCore core) {
        ClusterMetadata state = core.state().metadata();
        call(
                field(core, "leases"),
                "assumeLongest",
                List.of(ClusterMetadata.class, long.class),
                new ClusterMetadata(state.groups(), state.tombstones(), 1),
                call(field(core, "clock"), "nowMs", List.of()));
    }

    /**
     * Makes the controller take every master for one that acknowledges only what all of its set have, whatever is
     * recorded.
     */
    static void assumeStrongerRulesIn(ControllerCore core) {
        ClusterMetadata state = core.state().metadata();
        call(
                field(core, "leases"),
                "assumeLongest",
                List.of(ClusterMetadata.class, long.class),
                state.replayAll(strongerRules(state)),
                call(field(core, "clock"), "nowMs", List.of()));
    }

    /** It records that every master acknowledges only what all have, whatever leases run. */
    static void recordStrongerRulesIn(ControllerCore core) {
        Object log = field(core, "log");
        boolean decides = (boolean) call(log, "isLeading", List.of()) && !(boolean) call(log, "isBroken", List.of());
        List<MetadataRecord> records = strongerRules((ClusterMetadata) call(log, "speculative", List.of()));
        if (decides && !records.isEmpty()) {
            call(log, "append", List.of(List.class), records);
        }
    }

    private static List<MetadataRecord> strongerRules(ClusterMetadata state) {
        List<MetadataRecord> records = new ArrayList<>();
        state.groups().forEach((key, group) -> {
            if (group.weakestAckRule() == AckRule.WEAKER) {
                records.add(new MetadataRecord.WeakestAckRuleChanged(key, AckRule.ALL_IN_SYNC));
            }
        });
        return records;
    }
}
