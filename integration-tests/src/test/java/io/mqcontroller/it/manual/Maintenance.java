package io.mqcontroller.it.manual;

import static io.mqcontroller.it.manual.Site.BROKERS;
import static io.mqcontroller.it.manual.Site.CONTROLLERS;
import static io.mqcontroller.it.manual.Site.GROUP;
import static io.mqcontroller.it.manual.Site.SPARE;
import static io.mqcontroller.it.manual.Site.WORKSTATION;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.it.manual.Manual.Procedure;
import java.util.List;

/** Follows the procedures of docs/operations.md for backups and replicas. */
final class Maintenance {
    private static final String BACKUP = "$SITE/group-backup";
    private static final String SET_ASIDE = "ls -d /var/lib/rocketmq/store/set-aside-*/commitlog | wc -l";

    private final Manual manual;
    private final Site site;
    private final Replicas replicas;
    private final Installation installation;

    Maintenance(Manual manual) {
        this.manual = manual;
        site = manual.site();
        replicas = new Replicas(site);
        installation = new Installation(manual);
    }

    void backUpControllers() {
        Procedure steps = manual.open("operations.md#back-up-the-controllers").with("FILE", "now.snapshot");
        steps.next("mqcontroller-backup").on(CONTROLLERS.get(0)).run();
        steps.next("save").run();
        steps.with("FILE", "/var/lib/mqcontroller-backup/*.snapshot")
                .next("status")
                .on(CONTROLLERS.get(0))
                .shows("^groups +1");
    }

    void restoreControllers() {
        String survivor = CONTROLLERS.get(0);
        List<String> lost = CONTROLLERS.subList(1, 3);
        lost.forEach(machine -> site.run(
                machine, "systemctl stop mqcontroller; rm -r /var/lib/mqcontroller /etc/mqcontroller/controller*"));
        Procedure steps = manual.open("operations.md#restore-the-controllers")
                .with("FILE", "$SITE/survivor.snapshot")
                .with("TOKEN", "restored");
        steps.next("stop").on(survivor).run();
        steps.next("--from-store").on(survivor).run();
        steps.next("mv").on(survivor).run();
        installation.prepareControllers(lost);
        site.run(WORKSTATION, "echo controllerClusterToken=restored >> controller.conf");
        steps.next("restore").runOn(CONTROLLERS);
        steps.next("enable").runOn(CONTROLLERS);
        steps.next("group list").until("3/3 +ok");
    }

    void backUpGroup() {
        String slave = replicas.slave();
        Procedure steps = manual.open("operations.md#back-up-a-group")
                .with("ID", replicas.id(slave))
                .with("BACKUP", BACKUP);
        steps.next("describe").until(Replicas.THREE_IN_SYNC);
        steps.next("drain").run();
        steps.next("stop").on(slave).run();
        steps.next("cp").on(slave).run();
        steps.next("start").on(slave).run();
        steps.next("undrain").run();
        replicas.awaitInSync();
    }

    void restoreGroup() {
        Procedure steps = manual.open("operations.md#restore-a-group")
                .with("BACKUP", BACKUP)
                .with("CONSUMER_GROUP", Application.NAME + "-push");
        steps.next("stop").runOn(replicas.masterLast());
        BROKERS.forEach(machine -> site.run(machine, "mv /var/lib/rocketmq/store{,.lost}"));
        steps.next("clean").until("removed");
        steps.next("cp").on(BROKERS.get(0)).run();
        steps.next("describe").until(BROKERS.get(0) + ":10911 +master");
        steps.next("start").runOn(BROKERS.subList(1, 3));
        BROKERS.forEach(replicas::id);
        replicas.awaitInSync();
        steps.next("consumerProgress").until("^" + Application.NAME + " +" + GROUP + " +0 +\\d+ +[1-9]");
    }

    /** Adds a fourth replica, removes the first, and lets a new replica on its machine replace the fourth. */
    void exchangeReplicas() {
        Procedure steps = manual.open("operations.md#add-a-replica");
        installation.list(SPARE + " broker=" + GROUP);
        installation.updateDirectories();
        installation.installation(SPARE).run();
        replicas.awaitListed(SPARE);
        steps.next("status").run();
        steps.next("group check").run();

        String removed = BROKERS.get(0);
        removeReplica(removed);

        site.run(removed, "mv /var/lib/rocketmq/store{,.removed}");
        site.run(SPARE, "systemctl stop mqbroker");
        installation.update(removed).shows("^start mqbroker");
        replicas.awaitListed(removed);
        steps.with("OLD", replicas.id(SPARE))
                .with("NEW", replicas.id(removed))
                .next("replace")
                .shows("removed");
        replicas.awaitInSync();
    }

    private void removeReplica(String machine) {
        Procedure steps = manual.open("operations.md#remove-a-replica").with("ID", replicas.id(machine));
        steps.next("drain").run();
        steps.next("disable").on(machine).run();
        steps.next("clean").until("removed");
        steps.next("expect").shows("one replica");
        site.run(WORKSTATION, "mqctl group expect " + GROUP + " --replicas several");
    }

    void rebuildSlave() {
        String slave = replicas.slave();
        String id = replicas.id(slave);
        Procedure steps = manual.open("operations.md#rebuild-a-slave").with("ID", id);
        steps.next("--dry-run").run();
        steps.next("--yes").run();
        site.run(slave, SET_ASIDE, "^1$");

        site.run(WORKSTATION, "scp -rp secured rocketmq-all-*.zip " + slave + ":.");
        installation.setUpTools(slave);
        steps.next("--broker-config").on(slave).run();
        replicas.awaitInSync();
        site.run(slave, SET_ASIDE, "^2$");
        assertEquals(id, replicas.id(slave));
        // From here on, the application depends on the rebuilt store.
        site.await(WORKSTATION, "mqctl group switchover " + GROUP + " --to " + id, "");
    }
}
