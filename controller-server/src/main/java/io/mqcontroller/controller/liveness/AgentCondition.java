package io.mqcontroller.controller.liveness;

import io.mqcontroller.controller.api.AgentRole;
import io.mqcontroller.controller.state.Unfitness;
import io.mqcontroller.proto.controller.CompanionState;
import io.mqcontroller.proto.controller.DurabilitySettings;
import io.mqcontroller.proto.controller.SettingsReport;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Holds the part of an agent's newest heartbeat that stays equal while nothing happens to its broker, however busy that is.
 *
 * @param acceptsWrites whether its broker accepts writes under the recorded masterEpoch
 * @param durability empty if it does not report its settings
 * @param hasFindings whether one of its measurements or checks has found something, or its clock differs
 * @param settings empty if it does not apply central settings
 */
@NullMarked
public record AgentCondition(
        AgentRole role,
        boolean acceptsWrites,
        boolean handsOver,
        Optional<Unfitness> unfit,
        Optional<DurabilitySettings> durability,
        boolean storeRejects,
        boolean diskNearlyFull,
        boolean logDamaged,
        boolean hasFindings,
        boolean clientsWithoutTls,
        boolean clientsWithFailoverBug,
        CompanionState companion,
        String brokerVersion,
        String brokerVersionWarning,
        Optional<SettingsReport> settings) {}
