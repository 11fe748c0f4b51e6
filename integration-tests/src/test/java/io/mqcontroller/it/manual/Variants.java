package io.mqcontroller.it.manual;

import static io.mqcontroller.it.manual.Installation.THREE_CONTROLLERS_OK;
import static io.mqcontroller.it.manual.Site.CONTROLLERS;
import static io.mqcontroller.it.manual.Site.SPARE;
import static io.mqcontroller.it.manual.Site.WORKSTATION;

import io.mqcontroller.it.manual.Manual.Procedure;
import io.mqcontroller.it.process.Checkout;
import java.util.List;

/** Follows docs/install-variants.md. */
final class Variants {
    private final Manual manual;
    private final Site site;
    private final Installation installation;

    Variants(Manual manual) {
        this.manual = manual;
        site = manual.site();
        installation = new Installation(manual);
    }

    void resizeController() {
        String machine = CONTROLLERS.get(0);
        Procedure disk = manual.open("install-variants.md#check-a-controllers-disk");
        site.run(machine, Installation.despiteSlowDisk(disk.next("check disk")), "sync");
        Procedure steps = manual.open("install-variants.md#heap-size-and-jvm-options");
        steps.next("restart").on(machine).run();
        site.await(WORKSTATION, "mqctl status", THREE_CONTROLLERS_OK);
        site.run(machine, "xargs -0 < /proc/$(systemctl show --value -p MainPID mqcontroller)/cmdline", "-Xmx1g");
    }

    /** Starts a second group beside a controller and a name server, and then runs all three without their services. */
    void runWithoutSystemd() {
        String machine = CONTROLLERS.get(2);
        installation.list(machine + " broker=broker-b");
        installation.updateDirectories();
        installation.update(machine).shows("^start mqbroker");
        site.await(WORKSTATION, "mqctl group describe broker-b", ":10911 +master");
        site.run(machine, "systemctl stop mqbroker mqnamesrv mqcontroller");
        Procedure steps = manual.open("install-variants.md#without-root-or-systemd");
        site.run(machine, "export JAVA_OPTS=$SMALL_JVM\n" + steps.next("nohup").text());
        site.await(machine, "cat /etc/mqcontroller/broker.log", "boot success");
        site.await(WORKSTATION, "mqctl status", THREE_CONTROLLERS_OK);
        site.await(WORKSTATION, "mqadmin clusterList -n " + machine + ":9876", "broker-b +0 .*V5");
        for (String program : List.of("broker", "namesrv", "controller")) {
            site.run(
                    machine,
                    "/opt/mqcontroller/bin/"
                            + steps.next("mqshutdown " + program).text());
        }
        site.await(machine, "ss -Htl sport != :22 | wc -l", "^0$");
    }

    /** Starts a cluster of one controller on an empty machine. */
    void installWithoutTheScript() {
        Procedure steps = manual.open("install-variants.md#without-the-script").with("SERVICE", "mqcontroller");
        installation.provideArchive(SPARE, Checkout.root());
        steps.next("tar").on(SPARE).run();
        // The machines have no package database. ServiceFilesTest runs the package's script.
        steps.exempt(".deb");
        site.run(SPARE, """
                cat > /etc/mqcontroller/controller.conf << 'END'
                controllerDLegerGroup = single
                controllerDLegerPeers = n0-%s:9877
                controllerDLegerSelfId = n0
                controllerStorePath = /var/lib/mqcontroller
                END
                """.formatted(SPARE));
        steps.next("enable").on(SPARE).run();
        steps.next("backup.timer").on(SPARE).run();
        site.await(SPARE, "mqctl status", "^n0 .*\\bleader\\b");
    }

    void useRocketMqsLauncher(String machine) {
        manual.open("install-variants.md#unmodified-brokers")
                .next("ExecStart")
                .on(machine)
                .run();
    }
}
