package io.mqcontroller.it.manual;

import static io.mqcontroller.it.manual.Site.WORKSTATION;

/** Looks up what runs on the machines of the manual's layout, each of which has a controller, a name server and a broker. */
final class Machines {
    private final Site site;

    Machines(Site site) {
        this.site = site;
    }

    /** The machine of the controllers' leader. */
    String leader() {
        return site.await(
                WORKSTATION, "mqctl status -o plain | grep -P '\\tleader\\t' | grep -oP '[\\d.]+(?=:9877)'", "");
    }

    /** Returns a text that changes with each restart of a service, or of the broker's companion. */
    String processes(String machine) {
        return site.run(machine, "systemctl show -p InvocationID,MainPID mqcontroller mqnamesrv mqbroker")
                + site.await(machine, "pgrep --newest -f '[C]ompanionMain'", "");
    }
}
