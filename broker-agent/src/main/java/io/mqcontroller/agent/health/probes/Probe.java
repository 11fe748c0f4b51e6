package io.mqcontroller.agent.health.probes;

import io.mqcontroller.agent.core.AgentState;
import io.mqcontroller.agent.core.AgentStatus;
import java.util.Locale;
import java.util.Optional;

/** Decides the result of each probe. A probe's path is its name in lower case. */
enum Probe {
    STARTUPZ,
    LIVEZ,
    READYZ,
    ROLE;

    private static final Result OK = new Result(true, "ok");

    record Result(boolean passed, String text) {}

    String path() {
        return "/" + name().toLowerCase(Locale.ROOT);
    }

    /** @param condition empty while the broker starts */
    Result evaluate(Optional<BrokerCondition> condition) {
        Result starting = failed("the broker is starting");
        return switch (this) {
            case STARTUPZ -> condition.isPresent() ? OK : starting;
            // Passes during a recovery, because no startup probe covers a broker that restarts inside its container.
            case LIVEZ ->
                condition.filter(BrokerCondition::agentFailed).isPresent()
                        ? failed("the agent has failed; restart the broker")
                        : OK;
            case READYZ -> condition.map(Probe::readiness).orElse(starting);
            case ROLE -> condition.map(Probe::role).orElse(failed("none"));
        };
    }

    private static Result readiness(BrokerCondition broker) {
        AgentStatus status = broker.status();
        if (broker.agentFailed()) {
            return failed("the agent has failed");
        }
        if (status.state() == AgentState.MASTER) {
            return broker.writable() ? OK : failed("the master is fenced");
        }
        if (status.state() != AgentState.SLAVE) {
            return failed("the broker has no role" + (status.problem().isEmpty() ? "" : ": " + status.problem()));
        }
        if (!broker.unfit().isEmpty()) {
            return failed("the slave is unfit: " + broker.unfit());
        }
        // The SyncStateSet alone proves nothing: a partitioned slave does not learn that it has been removed.
        if (broker.alignedEpoch() != status.knownMasterEpoch()) {
            return failed("the slave is not replicating from the current master");
        }
        return status.confirmed().members().contains(status.brokerId())
                ? OK
                : failed("the slave is not in the SyncStateSet");
    }

    private static Result role(BrokerCondition broker) {
        if (broker.status().state() == AgentState.MASTER && broker.writable()) {
            return new Result(true, "master");
        }
        return failed(broker.status().state() == AgentState.SLAVE ? "slave" : "none");
    }

    private static Result failed(String text) {
        return new Result(false, text);
    }
}
