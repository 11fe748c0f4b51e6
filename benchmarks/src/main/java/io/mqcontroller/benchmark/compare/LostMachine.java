package io.mqcontroller.benchmark.compare;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.fault.MasterFault;
import io.mqcontroller.it.fault.Network;

/** Unplugs the master's host, with all else that runs there. No connection is closed or refused. */
record LostMachine(Network network) implements MasterFault {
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
