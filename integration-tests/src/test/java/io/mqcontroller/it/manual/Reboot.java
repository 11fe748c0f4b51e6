package io.mqcontroller.it.manual;

import static io.mqcontroller.it.manual.Site.CONTROLLERS;
import static io.mqcontroller.it.manual.Site.WORKSTATION;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.mqcontroller.it.manual.Manual.Procedure;
import java.util.List;

/** Follows "Reboot a machine" of docs/operations.md. */
final class Reboot {
    /** The recommended clients refresh their routes twice a second. */
    static final String SETTLE = "--settle 5s";

    private static final String LINK = "operations.md#reboot-a-machine";

    private final Manual manual;
    private final Site site;
    private final Replicas replicas;
    private final Machines machines;

    Reboot(Manual manual) {
        this.manual = manual;
        site = manual.site();
        replicas = new Replicas(site);
        machines = new Machines(site);
    }

    /** The master's machine goes first, also has the leader, and loses its power as soon as it may stop. The others shut down. */
    void rebootEach() {
        List<String> masterFirst = replicas.masterLast(CONTROLLERS).reversed();
        String first = masterFirst.getFirst();
        site.run(WORKSTATION, "mqctl node transfer " + Installation.controllerId(first));
        for (String machine : masterFirst) {
            Procedure steps = manual.open(LINK).with("HOST", machine);
            steps.next("machines").until("^" + machine + " .* yes *$");
            steps.next("drain").with(SETTLE).shows("may stop now");
            assertNotEquals(machine, machines.leader());
            assertNotEquals(machine, replicas.master());
            assertNoOtherMayStop(machine);
            Command reboot = steps.next("reboot");
            if (machine.equals(first)) {
                site.unplug(machine);
                site.powerOff(machine);
                assertNoOtherMayStop(machine);
            } else {
                site.shutDown(machine, reboot.text());
            }
            site.run(machine, "true");
            steps.next("undrain").shows("has recovered");
            if (machine.equals(masterFirst.getLast())) {
                steps.next("balance").run();
            }
        }
    }

    /** Runs a procedure while a machine is shut down. */
    void whileDown(String machine, Runnable procedure) {
        Procedure steps = manual.open(LINK).with("HOST", machine);
        steps.skip("machines");
        steps.next("drain").with(SETTLE).run();
        site.shutDown(machine, steps.next("reboot").text());
        procedure.run();
        site.run(machine, "true");
        steps.next("undrain").run();
    }

    private void assertNoOtherMayStop(String drained) {
        String other = CONTROLLERS.get((CONTROLLERS.indexOf(drained) + 1) % CONTROLLERS.size());
        Procedure steps = manual.open(LINK).with("HOST", other);
        steps.skip("machines");
        site.run(
                WORKSTATION,
                steps.next("drain").text() + " || echo exit code $?",
                "(?s)(?=.*may not stop)(?=.*lose their majority)(?=.*" + Site.GROUP
                        + " would not accept writes).*exit code 4");
    }
}
