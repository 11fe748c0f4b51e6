package io.mqcontroller.it.manual;

import static io.mqcontroller.it.manual.Site.BROKERS;
import static io.mqcontroller.it.manual.Site.CONTROLLERS;
import static io.mqcontroller.it.manual.Site.WORKSTATION;

import io.mqcontroller.it.controller.ControllerCluster;
import io.mqcontroller.it.manual.Manual.Procedure;
import io.mqcontroller.it.process.Checkout;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Installs the previous release by hand, with the commands of its own docs/install.md. {@code .ci/nightly} builds that release. */
public final class PreviousInstallation {
    private final Path checkout = Checkout.root().resolve("target/previous-release");
    private final Site site;
    private final Manual manual;
    private final Installation installation;

    public PreviousInstallation(Site site) {
        this.site = site;
        manual = new Manual(site, checkout);
        installation = new Installation(manual);
    }

    /** Goes from empty machines to a running application. */
    public void install(Application application) {
        Stream.of(List.of(WORKSTATION), CONTROLLERS, BROKERS)
                .flatMap(List::stream)
                .forEach(this::installSoftware);
        writeConfiguration();
        setUpTools();
        startControllers();
        startNameServers();
        startBrokers();
        installation.sendAndConsume();
        installation.createUser(application);
    }

    private void installSoftware(String machine) {
        Procedure steps = manual.open("install.md#install-the-software");
        // The machines have no network. The build provides Java.
        steps.exempt("apt install openjdk");
        site.run(machine, Installation.DOWNLOAD + steps.next("curl").text());
        steps.next("mv").on(machine).run();
        installation.provideArchive(machine, checkout);
        steps.next("tar").on(machine).run();
    }

    private void writeConfiguration() {
        Procedure steps = manual.open("install.md#write-the-configuration");
        steps.next("broker-safe.conf").run();
        ControllerCluster.LONG_TIMEOUTS.forEach(
                (key, value) -> site.run(WORKSTATION, "echo " + key + "=" + value + " >> controller.conf"));
        Installation.brokerKeys()
                .forEach((key, value) -> site.run(WORKSTATION, "echo " + key + "=" + value + " >> broker.conf"));
        steps.next("--check").run();
        steps.next("security init").run();
    }

    private void setUpTools() {
        Procedure steps = manual.open("install.md#set-up-the-tools");
        steps.next("context add").run();
        steps.next("tools.yml").run();
    }

    private void startControllers() {
        Procedure steps = manual.open("install.md#controllers");
        Command copy = steps.next("scp");
        Command install = steps.next("useradd");
        for (String machine : CONTROLLERS) {
            steps.with("HOST", machine).with("ID", Installation.controllerId(machine));
            copy.run();
            install.on(machine).run();
        }
        steps.next("enable").runOn(CONTROLLERS);
        steps.next("status").until(Installation.THREE_CONTROLLERS_OK);
    }

    private void startNameServers() {
        for (String machine : CONTROLLERS) {
            Procedure steps = manual.open("install.md#name-servers").with("HOST", machine);
            steps.next("scp").run();
            steps.next("enable").on(machine).run();
            steps.next("journalctl").on(machine).until("boot success");
        }
    }

    private void startBrokers() {
        Procedure steps = manual.open("install.md#brokers");
        Command copy = steps.next("scp");
        Command start = steps.next("enable");
        Command describe = steps.next("describe");
        Command log = steps.next("journalctl");
        for (String machine : BROKERS) {
            steps.with("HOST", machine);
            copy.run();
            start.on(machine).run();
        }
        BROKERS.forEach(machine -> log.on(machine).until("with agent boot success"));
        describe.until(Replicas.THREE_IN_SYNC);
    }
}
