package io.mqcontroller.benchmark.compare;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.fault.MasterFault;
import io.mqcontroller.it.fault.Network;

/** Unplugs the master's host, with all else that runs there. No connection is closed or refused. */
record LostMachine(Network network) implements MasterFault {
    /** The manual's layout: a controller and a broker share each of three hosts. */
    static String machineOf(String process) {
        return switch (process) {
            case "n1", "broker-2" -> "machine-2";
            case "n2", "broker-3" -> "machine-3";
            default -> "machine-1";
        };
    }

    @Override
    public String label() {
        return "machine lost";
    }

    @Override
    public void strike(Broker master) {
        network.unplug(master.host());
    }

    @Override
    public void heal(Broker master) {
        network.heal();
    }
}
