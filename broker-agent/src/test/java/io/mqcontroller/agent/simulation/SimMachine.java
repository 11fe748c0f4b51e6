package io.mqcontroller.agent.simulation;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Stops and starts the processes of one host together. */
@NullMarked
final class SimMachine {
    final String host;
    final List<SimBroker> brokers;
    final List<SimController> controllers;

    /** An operator has taken the machine. Operators agree on that among themselves, because a drain has no owner. */
    boolean claimed;

    /** From the leader's permission to stop, or from a failure, until the machine has booted. */
    boolean stopping;

    private final Simulation simulation;
    private final List<SimProcess> own;
    private final List<SimProcess> all;

    SimMachine(Simulation simulation, String host) {
        this.simulation = simulation;
        this.host = host;
        brokers = simulation.brokers().stream().filter(this::runs).toList();
        controllers = simulation.controllers().stream().filter(this::runs).toList();
        all = Stream.<SimProcess>concat(simulation.brokers().stream(), simulation.controllers().stream())
                .toList();
        own = all.stream().filter(this::runs).toList();
    }

    private boolean runs(SimProcess process) {
        return simulation.deployment().hostOf(process).equals(host);
    }

    void shutDown() {
        simulation.note(host, "shuts down");
        brokers.forEach(SimBroker::stop);
        controllers.forEach(SimProcess::crash);
    }

    /** Closes no connection. */
    void powerOff() {
        simulation.note(host, "is powered off");
        for (SimProcess process : own) {
            for (SimProcess other : all) {
                simulation.network().cut(process, other);
                simulation.network().cut(other, process);
            }
            process.crash();
        }
    }

    void boot() {
        simulation.note(host, "boots");
        stopping = false;
        for (SimProcess process : own) {
            process.crash();
            for (SimProcess other : all) {
                simulation.network().join(process, other);
                simulation.network().join(other, process);
            }
            process.start();
        }
    }

    @Override
    public String toString() {
        return host;
    }
}
