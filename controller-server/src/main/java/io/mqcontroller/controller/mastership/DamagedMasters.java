package io.mqcontroller.controller.mastership;

import static io.mqcontroller.shared.log.Quoted.quoted;

import io.mqcontroller.controller.api.AgentRole;
import io.mqcontroller.controller.api.ControllerService.AgentHeartbeat;
import io.mqcontroller.controller.api.ControllerService.SwitchOver;
import io.mqcontroller.controller.decide.GroupAssessment;
import io.mqcontroller.controller.liveness.AgentStatuses;
import io.mqcontroller.controller.state.BrokerGroup;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has a master with a damaged log hand over to a slave with an intact one. As a slave it then copies the damaged part
 * again. Until a slave can take over, the master goes on.
 */
public final class DamagedMasters {
    private static final Logger LOG = LoggerFactory.getLogger(DamagedMasters.class);

    private final SwitchOvers switchOvers;
    private final GroupAssessor assessor;

    public DamagedMasters(SwitchOvers switchOvers, GroupAssessor assessor) {
        this.switchOvers = switchOvers;
        this.assessor = assessor;
    }

    /**
     * Orders the switch-over if the heartbeat reports damage. Called before the heartbeat is answered, because the
     * order goes with the answer.
     */
    public void look(AgentHeartbeat heartbeat, BrokerGroup group) {
        boolean damaged = heartbeat.role() == AgentRole.MASTER
                && group.isMaster(heartbeat.id())
                && AgentStatuses.isLogDamaged(heartbeat.status());
        if (damaged) {
            assessor.assess(group).successors(GroupAssessment.Options.DEFAULT).stream()
                    .findFirst()
                    .ifPresent(heir -> {
                        LOG.atWarn()
                                .addKeyValue("group", group.key())
                                .addKeyValue("master", heartbeat.id())
                                .addKeyValue("to", heir)
                                .addKeyValue(
                                        "damage",
                                        quoted(heartbeat
                                                .status()
                                                .getLogComparison()
                                                .getDamage()))
                                .log("event=damaged_master_replaced");
                        switchOvers.order(group, SwitchOver.byDefault(group.key(), heir), reply -> {});
                    });
        }
    }
}
