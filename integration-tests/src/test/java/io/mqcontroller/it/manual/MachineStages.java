package io.mqcontroller.it.manual;

import static io.mqcontroller.it.manual.Site.CONTROLLERS;

import java.util.Map;

/** Installs the manual's layout of three machines, and offers the routine work on it. Each stage leaves a healthy cluster. */
public final class MachineStages {
    private final Manual manual;
    private final Application application;
    private final Installation installation;

    public MachineStages(Manual manual, Application application) {
        this.manual = manual;
        this.application = application;
        installation = new Installation(manual);
    }

    public void install() {
        Map<String, String> brokerKeys = Installation.brokerKeys();
        // A send must outlast the eviction of a slave whose machine has lost its power.
        brokerKeys.put("haStragglerMillis", "3000");
        installation.install(CONTROLLERS, brokerKeys);
        installation.sendAndConsume();
        installation.createUser(application);
    }

    public void installAgain() {
        application.during("install again", () -> CONTROLLERS.forEach(installation::assertRepetitionChangesNothing));
    }

    public void rebootEachMachine() {
        application.during("reboot each machine", new Reboot(manual)::rebootEach);
    }

    public void changeSettings() {
        application.during("change settings", new BrokerSettings(manual)::changeWhileOneReplicaIsDown);
    }

    /** No stage can follow it, because the machines have other addresses afterwards. */
    public void replaceLostMachine() {
        application.during("replace a lost machine", new Replacement(manual)::replaceLostMachine);
        application.during("fail over", () -> application.withRetriedSendsOnly(installation::rehearseFailover));
    }
}
