package io.mqcontroller.it.manual;

import static io.mqcontroller.it.manual.Site.CONTROLLERS;
import static io.mqcontroller.it.manual.Site.GROUP;
import static io.mqcontroller.it.manual.Site.SPARE;
import static io.mqcontroller.it.manual.Site.WORKSTATION;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.it.manual.Manual.Procedure;
import java.util.List;

/** Follows "Replace a machine" of docs/operations.md. */
final class Replacement {
    private static final String NEW_CONTROLLER = "n3";

    private final Manual manual;
    private final Site site;
    private final Replicas replicas;
    private final Machines machines;
    private final Installation installation;

    Replacement(Manual manual) {
        this.manual = manual;
        site = manual.site();
        replicas = new Replicas(site);
        machines = new Machines(site);
        installation = new Installation(manual);
    }

    /** Loses the machine of the leader and a slave without warning. Afterwards the new machine has the leader. */
    void replaceLostMachine() {
        List<String> masterLast = replicas.masterLast(CONTROLLERS);
        String lost = masterLast.getFirst();
        List<String> survivors = masterLast.subList(1, 3);
        String lostReplica = replicas.id(lost);
        site.run(WORKSTATION, "mqctl node transfer " + Installation.controllerId(lost));
        List<String> processes = survivors.stream().map(machines::processes).toList();

        site.unplug(lost);
        site.powerOff(lost);
        replace(lost, lostReplica);

        assertHealthy(survivors.getFirst());
        site.run(WORKSTATION, "mqctl node transfer " + NEW_CONTROLLER);
        assertEquals(processes, survivors.stream().map(machines::processes).toList());
    }

    private void replace(String lost, String lostReplica) {
        String lostController = Installation.controllerId(lost);
        site.run(
                WORKSTATION,
                "sed -i 's/%s-/%s-/; s/%s\\b/%s/' controller.conf machines"
                        .formatted(lostController, NEW_CONTROLLER, lost, SPARE));
        installation.updateDirectories();
        installation.installation(SPARE).run();

        Procedure steps = manual.open("operations.md#replace-a-machine")
                .with("HOST", SPARE)
                .with("OLD", lostController)
                .with("NEW", NEW_CONTROLLER)
                .with("ZONES", "n0:a;n1:b;n2:c".replace(lostController, NEW_CONTROLLER))
                .with("ADDRESSES", Site.NAME_SERVERS.replace(lost, SPARE));
        Command members = steps.next("node list");
        steps.next("node replace").run();
        members.shows("(?s)\\A(?!.*\\b" + lostController + "\\b).*^" + NEW_CONTROLLER + " [^\\n]*voter");
        steps.next("namesrvAddr").run();
        steps.next("describe").until(SPARE + ":10911");
        steps.with("OLD", lostReplica)
                .with("NEW", replicas.id(SPARE))
                .next("group replace")
                .shows("removed");
        steps.next("admin/install").run();
        steps.next("health").shows("^ok");
    }

    private void assertHealthy(String survivor) {
        site.run(WORKSTATION, "mqctl status", Installation.THREE_CONTROLLERS_OK);
        site.await(WORKSTATION, "mqctl group describe " + GROUP, Replicas.THREE_IN_SYNC);
        site.await(WORKSTATION, "mqadmin clusterList -n " + SPARE + ":9876", "(?s)(:10911.*){3}");
        site.run(WORKSTATION, "mqctl drain --dry-run --machine " + survivor);
    }
}
