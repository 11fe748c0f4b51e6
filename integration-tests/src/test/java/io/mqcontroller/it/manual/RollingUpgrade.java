package io.mqcontroller.it.manual;

import static io.mqcontroller.it.manual.Site.BROKERS;
import static io.mqcontroller.it.manual.Site.CONTROLLERS;
import static io.mqcontroller.it.manual.Site.WORKSTATION;

import io.mqcontroller.it.manual.Manual.Procedure;
import io.mqcontroller.it.process.Checkout;
import java.util.Comparator;
import java.util.List;

/**
 * Follows "Upgrade" of docs/operations.md, from a {@link PreviousInstallation} to the archive of this checkout. The install script takes over
 * the workstation and the brokers' machines. The controllers' machines are upgraded without it.
 */
final class RollingUpgrade {
    private static final String ARCHIVE = "mqcontroller-*.tar.gz";

    /** The script installs no archive over this directory. */
    private static final String SET_SOFTWARE_ASIDE = "mv /opt/mqcontroller{,.old}";

    private final Manual manual;
    private final Site site;
    private final Installation installation;

    RollingUpgrade(Manual manual) {
        this.manual = manual;
        site = manual.site();
        installation = new Installation(manual);
    }

    void upgradeWorkstation() {
        manual.open("operations.md#supported-versions").next("features").run();
        CONTROLLERS.forEach(machine -> installation.list(machine + " namesrv"));
        BROKERS.forEach(machine -> installation.list(machine + " broker=" + Site.GROUP));
        installation.listSettings(Installation.brokerKeys());
        installation.provideArchive(WORKSTATION, Checkout.root());
        site.run(WORKSTATION, SET_SOFTWARE_ASIDE + "; mkdir release");
        manual.open("operations.md#replace-the-software")
                .with("ARCHIVE", ARCHIVE)
                .next("security update")
                .run();
    }

    private void replaceSoftwareWithTheScript(String machine) {
        site.run(machine, SET_SOFTWARE_ASIDE + "; rm " + ARCHIVE);
        Procedure steps = manual.open("operations.md#replace-the-software")
                .with("ARCHIVE", ARCHIVE)
                .with("HOST", machine);
        steps.skip("security update");
        steps.next("--no-start").shows("^link /opt/mqcontroller$");
    }

    private Command softwareReplacement(String machine) {
        installation.provideArchive(machine, Checkout.root());
        Procedure steps = manual.open("operations.md#replace-the-software-without-the-script");
        Command replace = steps.next("tar").on(machine);
        // The machines have no package database.
        steps.exempt(".deb");
        return replace;
    }

    void upgradeControllers() {
        Procedure steps = manual.open("operations.md#upgrade-the-controllers");
        Command status = steps.next("status");
        Command transfer = steps.next("transfer");
        Command stop = steps.next("stop");
        Command start = steps.next("start");
        Command health = steps.next("health");
        String leader = new Machines(site).leader();
        List<String> leaderLast = CONTROLLERS.stream()
                .sorted(Comparator.comparing(leader::equals))
                .toList();
        for (String machine : leaderLast) {
            status.until(Installation.THREE_CONTROLLERS_OK);
            if (machine.equals(leaderLast.get(2))) {
                transfer.run();
            }
            stop.on(machine).run();
            softwareReplacement(machine).run();
            start.on(machine).run();
            health.until("^ok");
        }
        steps.next("features").run();
        String script =
                String.join("\n", stop.text(), softwareReplacement(WORKSTATION).text(), start.text());
        site.run(
                WORKSTATION, "install /dev/stdin upgrade-controller << 'END'\n#!/bin/sh\nssh $1 '" + script + "'\nEND");
        steps.next("roll").run();
    }

    void upgradeNameServers() {
        for (String machine : CONTROLLERS) {
            Procedure steps =
                    manual.open("operations.md#upgrade-the-name-servers").with("HOST", machine);
            // The machine got its software with the controller.
            steps.next("stop").on(machine).run();
            steps.next("start").on(machine).run();
            site.await(machine, "ss -Htn sport = 9876", "(?s)(10\\.0\\.0\\.[4-6]\\b.*){3}");
            steps.next("clusterList").until("(?s)(:10911.*){3}");
        }
    }

    void upgradeBrokers() {
        for (String machine : BROKERS) {
            Procedure steps = manual.open("operations.md#upgrade-the-brokers").with("HOST", machine);
            site.run(machine, "cp -a /opt/rocketmq /opt/rocketmq.new");
            steps.next("--check").on(machine).run();
            steps.next("drain").run();
            steps.next("stop").on(machine).run();
            replaceSoftwareWithTheScript(machine);
            steps.next("start").on(machine).run();
            steps.next("undrain").run();
            if (machine.equals(BROKERS.get(2))) {
                steps.next("balance").run();
            }
        }
    }

    void restartBrokers() {
        Procedure steps = manual.open("operations.md#restart-all-brokers");
        steps.next("roll").run();
        steps.with("ARCHIVE", ARCHIVE).next("--parallel").with(Reboot.SETTLE).run();
    }
}
