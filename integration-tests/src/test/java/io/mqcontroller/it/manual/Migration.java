package io.mqcontroller.it.manual;

import static io.mqcontroller.it.manual.Site.BROKERS;
import static io.mqcontroller.it.manual.Site.CONTROLLERS;
import static io.mqcontroller.it.manual.Site.WORKSTATION;

import io.mqcontroller.it.manual.Manual.Procedure;
import java.util.List;

/** Follows docs/migration.md. Each rollback leaves the cluster from which the matching migration starts. */
final class Migration {
    private static final String MISREAD = "RocketMQ's own broker";

    private final Manual manual;
    private final Site site;
    private final Replicas replicas;
    private final Installation installation;
    private final Variants variants;

    Migration(Manual manual) {
        this.manual = manual;
        site = manual.site();
        replicas = new Replicas(site);
        installation = new Installation(manual);
        variants = new Variants(manual);
    }

    /** A new cluster enforces encrypted replication, which would shut out a broker without the agent. */
    void permitPlaintextReplication() {
        installation.list("* broker.replicationTls=permissive");
        installation.updateDirectories();
        replicas.masterLast().forEach(installation::updateAndRestartBroker);
    }

    void removeAgent() {
        for (String machine : replicas.masterLast()) {
            Procedure steps = manual.open("migration.md#remove-the-agent").with("HOST", machine);
            Command check = steps.next("--check").on(machine);
            if (machine.equals(BROKERS.get(0))) {
                replicas.set(machine, "flushDiskType=sync_flush", "allAckInSyncStateSet=true # all-ack");
                check.shows("(?=[\\s\\S]*flushDiskType.*" + MISREAD + ")(?=[\\s\\S]*" + MISREAD
                        + ".*allAckInSyncStateSet)");
                replicas.remove(machine, "flushDiskType");
                replicas.remove(machine, "allAckInSyncStateSet");
            }
            site.run(machine, check.text() + " | grep -E '^\\w+ = ' > lines; cat lines >> " + Replicas.CONF);
            check.shows("(?s)\\A(?!.*" + MISREAD + ")");
            replicas.set(machine, "minInSyncReplicas=1");
            steps.next("drain").run();
            steps.next("stop").on(machine).run();
            steps.next("--pad-queues").on(machine).run();
            variants.useRocketMqsLauncher(machine);
            steps.next("start").on(machine).run();
            steps.next("group check").run();
            steps.next("undrain").run();
            steps.next("getBrokerConfig")
                    .until("(?s)(?=.*flushDiskType *= *SYNC_FLUSH)(?=.*allAckInSyncStateSet *= *true)");
        }
    }

    void addAgent() {
        for (String machine : replicas.masterLast()) {
            Procedure steps = manual.open("migration.md#add-the-agent");
            replicas.remove(machine, "minInSyncReplicas");
            steps.next("--check").on(machine).run();
            steps.next("stop").on(machine).run();
            startWithAgent(machine);
            steps.next("group check").run();
        }
    }

    void backToRocketMqsControllers(List<String> masterLast) {
        stopGroup(masterLast);
        resetIdentities();
        Procedure steps = manual.open("migration.md#back-to-rocketmqs-controllers");
        steps.next("disable").runOn(CONTROLLERS);
        CONTROLLERS.forEach(this::startRocketMqsController);
        CONTROLLERS.forEach(machine -> site.await(machine, "journalctl -u rocketmq-controller", "boot success"));
        Command start = steps.next("start");
        Command syncStateSet = steps.next("getSyncStateSet");
        start.on(masterLast.get(2)).run();
        replicas.id(masterLast.get(2));
        syncStateSet.until("MasterAddr\\s+" + masterLast.get(2));
        start.runOn(masterLast.subList(0, 2));
        masterLast.forEach(replicas::id);
        syncStateSet.until("SyncStateSetNums\\s+3");
    }

    private void startRocketMqsController(String machine) {
        site.run(machine, """
                cd /etc/mqcontroller
                { grep ^controllerDLeger controller.conf; echo controllerStorePath=/var/lib/rocketmq-controller; } > rocketmq-controller.conf
                sed s/ID/%s/ /opt/rocketmq/rocketmq-controller.service > /etc/systemd/system/rocketmq-controller.service
                systemctl daemon-reload
                systemctl start rocketmq-controller
                """.formatted(Installation.controllerId(machine)));
    }

    void fromRocketMqsControllers(List<String> slaves) {
        Procedure steps = manual.open("migration.md#from-rocketmqs-controllers")
                .with("FILE", "/etc/mqcontroller/rocketmq-controller.conf");
        CONTROLLERS.forEach(machine -> site.run(machine, "rm -r /var/lib/mqcontroller"));
        installation.prepareControllers(CONTROLLERS);
        steps.next("import").on(CONTROLLERS.get(0)).shows("controllerDLegerPeers");
        steps.next("stop").runOn(slaves);
        steps.next("getSyncStateSet").until("SyncStateSetNums\\s+1");
        CONTROLLERS.forEach(machine -> site.run(machine, "systemctl stop rocketmq-controller"));
        steps.next("enable").runOn(CONTROLLERS);
        steps.next("group list").until("\\[\\d+] .* 1/1");
        steps.next("start").runOn(slaves);
        steps.next("group list").until("3/3 +ok");
    }

    /** Leaves the third replica stopped. */
    void backToMasterAndSlave(List<String> masterLast) {
        String slave = masterLast.get(1);
        String master = masterLast.get(2);
        stopGroup(masterLast);
        resetIdentities();
        replicas.set(slave, "enableControllerMode=false", "brokerId=1", "brokerRole=SLAVE");
        replicas.set(
                master,
                "enableControllerMode=false",
                "brokerId=0",
                "brokerRole=SYNC_MASTER",
                "totalReplicas=2",
                "inSyncReplicas=2");
        List.of(master, slave).forEach(variants::useRocketMqsLauncher);
        Procedure steps = manual.open("migration.md#back-to-a-master-and-its-slave");
        steps.next("start").runOn(List.of(master, slave));
        site.await(slave, "ss -Htn dport = 10912", "ESTAB");
        steps.next("clusterList").until("(?s) 0 +" + master + ".* 1 +" + slave);
        steps.next("clean").shows("removed");
    }

    void fromMasterAndSlave(String master, String slave) {
        stopGroup(List.of(slave, master));
        Procedure steps = manual.open("migration.md#from-a-master-and-its-slave");
        Command check = steps.next("upgrade check");
        for (String machine : List.of(master, slave)) {
            site.run(machine, "cp " + Replicas.CONF + " old.conf");
            replicas.set(machine, "enableControllerMode=true");
            replicas.remove(machine, "brokerId");
            replicas.remove(machine, "brokerRole");
            // Exit code 1 stands for "to do".
            site.run(machine, check.text() + " || test $? = 1", "the commit log spans");
        }
        List.of(master, slave).forEach(this::startWithAgent);
        List.of(master, slave).forEach(replicas::id);
        steps.next("describe").until("SyncStateSet \\[\\d+,\\d+]");
    }

    private void stopGroup(List<String> masterLast) {
        Procedure steps =
                manual.open("migration.md#stop-a-group").with("MASTER", masterLast.get(masterLast.size() - 1));
        steps.next("brokerPermission").until("success");
        String offset = steps.with("HOST", "$host").next("brokerStatus").text();
        site.await(
                WORKSTATION,
                "for host in " + String.join(" ", masterLast) + "; do until " + offset
                        + "; do sleep 1; done; done | uniq | wc -l",
                "^1$");
        steps.next("stop").runOn(masterLast);
        steps.next("sed").runOn(masterLast);
    }

    private void resetIdentities() {
        manual.open("migration.md#reset-the-identities").next("mv").runOn(BROKERS);
    }

    private void startWithAgent(String machine) {
        manual.open("migration.md#start-with-the-agent")
                .next("start")
                .on(machine)
                .run();
    }
}
