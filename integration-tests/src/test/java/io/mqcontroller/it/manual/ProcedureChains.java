package io.mqcontroller.it.manual;

import java.util.List;

/** Chains all procedures on two clusters, because an installation costs more than most of them. */
public final class ProcedureChains {
    private final Manual manual;
    private final Application application;
    private final Installation installation;

    public ProcedureChains(Manual manual, Application application) {
        this.manual = manual;
        this.application = application;
        installation = new Installation(manual);
    }

    /** Continues a {@link PreviousInstallation}. */
    public void upgradeAndMaintain() {
        RollingUpgrade upgrade = new RollingUpgrade(manual);
        Maintenance maintenance = new Maintenance(manual);
        upgrade.upgradeWorkstation();
        application.during("back up the controllers", maintenance::backUpControllers);
        application.during("upgrade the controllers", upgrade::upgradeControllers);
        application.during("upgrade the name servers", upgrade::upgradeNameServers);
        application.during("upgrade the brokers", upgrade::upgradeBrokers);
        application.during("restore the controllers", maintenance::restoreControllers);
        application.during("add and remove replicas", maintenance::exchangeReplicas);
        application.during("rebuild a slave", maintenance::rebuildSlave);
        application.during("restart all brokers", upgrade::restartBrokers);
        application.during("back up a group", maintenance::backUpGroup);
        application.finish();
        maintenance.restoreGroup();
        application.assertStoredBefore("back up a group");
    }

    public void rollBackAndMigrate() {
        Migration migration = new Migration(manual);
        Variants variants = new Variants(manual);
        installation.install(Site.BROKERS, Installation.brokerKeys());
        installation.sendAndConsume();
        installation.assertMqadminPrintsNoWarning();
        installation.createUser(application);
        application.during("rehearse a failover", installation::rehearseFailover);
        application.during("resize a controller", variants::resizeController);
        application.during("return to permissive", migration::permitPlaintextReplication);
        application.during("remove the agent", migration::removeAgent);
        List<String> unmodified = new Replicas(manual.site()).masterLast();
        application.during("back to RocketMQ's controllers", () -> migration.backToRocketMqsControllers(unmodified));
        application.during(
                "from RocketMQ's controllers", () -> migration.fromRocketMqsControllers(unmodified.subList(0, 2)));
        application.during("add the agent", migration::addAgent);
        List<String> masterLast = new Replicas(manual.site()).masterLast();
        application.during("back to a master and its slave", () -> migration.backToMasterAndSlave(masterLast));
        application.during(
                "from a master and its slave",
                () -> migration.fromMasterAndSlave(masterLast.get(2), masterLast.get(1)));
        application.finish();
        variants.runWithoutSystemd();
        variants.installWithoutTheScript();
    }
}
