package io.mqcontroller.it.manual;

import static io.mqcontroller.it.manual.Site.BROKERS;
import static io.mqcontroller.it.manual.Site.CONTROLLERS;
import static io.mqcontroller.it.manual.Site.WORKSTATION;

import io.mqcontroller.it.manual.Manual.Procedure;
import io.mqcontroller.it.process.Checkout;
import java.util.Comparator;
import java.util.List;

/** Follows "Upgrade" of docs/operations.md, to the archive of this checkout. */
final class RollingUpgrade {
    private final Manual manual;
    private final Site site;

    RollingUpgrade(Manual manual) {
        this.manual = manual;
        site = manual.site();
    }

    void upgradeWorkstation() {
        manual.open("operations.md#supported-versions").next("features").run();
        softwareReplacement(WORKSTATION).run();
    }

    private Command softwareReplacement(String machine) {
        new Installation(manual).provideArchive(machine, Checkout.root());
        Procedure steps = manual.open("operations.md#replace-the-software");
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
        String leader =
                site.run(WORKSTATION, "mqctl status -o plain | grep -P '\\tleader\\t' | grep -oP '[\\d.]+(?=:9877)'");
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
            steps.next("restart").on(machine).run();
            site.await(machine, "ss -Htn sport = 9876", "(?s)(10\\.0\\.0\\.[4-6]\\b.*){3}");
            steps.next("clusterList").until("(?s)(:10911.*){3}");
        }
    }

    void upgradeBrokers() {
        for (String machine : BROKERS) {
            Procedure steps = manual.open("operations.md#upgrade-the-brokers").with("HOST", machine);
            steps.next("health").until("^ok");
            steps.next("--troubled").run();
            site.run(machine, "cp -a /opt/rocketmq /opt/rocketmq.new");
            steps.next("--check").on(machine).run();
            steps.next("drain").run();
            steps.next("stop").on(machine).run();
            softwareReplacement(machine).run();
            steps.next("start").on(machine).run();
            steps.next("group check").run();
            steps.next("undrain").run();
            if (machine.equals(BROKERS.get(2))) {
                steps.next("balance").run();
            }
        }
    }

    void restartBrokers() {
        manual.open("operations.md#restart-all-brokers").next("roll").run();
    }
}
