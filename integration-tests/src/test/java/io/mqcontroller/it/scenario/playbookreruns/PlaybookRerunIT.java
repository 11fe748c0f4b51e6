package io.mqcontroller.it.scenario.playbookreruns;

import static io.mqcontroller.it.manual.Playbook.STATE;
import static io.mqcontroller.it.manual.Site.CONTROLLERS;
import static io.mqcontroller.it.manual.Site.WORKSTATION;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.manual.Installation;
import io.mqcontroller.it.manual.Manual;
import io.mqcontroller.it.manual.NamespaceSite;
import io.mqcontroller.it.manual.Playbook;
import io.mqcontroller.it.manual.Site;
import io.mqcontroller.it.process.Checkout;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Installs a cluster with the playbook, and runs it again after errors, interruptions and losses. */
@NullMarked
@Tag("network")
@Tag("exclusive")
class PlaybookRerunIT {

    private static final String SPARE = "10.0.0.4";
    private static final String DRAINED = "mqctl group list -o json | grep '\"drained\" : true'";

    private final NamespaceSite site = new NamespaceSite();
    private final Manual manual = new Manual(site);
    private final Playbook playbook = new Playbook(manual);

    @AfterEach
    void stop() {
        site.close();
    }

    @Test
    void aSuccessfulRunLeavesTheInventorysCluster() {
        playbook.setBrokerKey("maxMessageSize", "2048");
        playbook.install(Checkout.root());
        new Installation(manual).sendAndConsume();
        assertBrokersRun("flushDiskType", "SYNC_FLUSH");

        rejectErrors();
        preview();
        interruptAndRollBack();
        interruptAndRepeat();
        replaceLostMachine();
        restore();

        site.await(WORKSTATION, "mqadmin consumeMessage -t greetings", "BODY: hello");
        site.await(WORKSTATION, "mqctl doctor", "");
        site.run(WORKSTATION, "mqctl config diff");
    }

    private void rejectErrors() {
        playbook.fails(
                "-e 'mqcontroller_state_dir=colleague mqcontroller_broker_dir=/data/moved mqcontroller_java_home=/opt/none'",
                "(?s)no Java 25.*has its store in /var/lib/rocketmq/store.*already have a CA");
        site.run(WORKSTATION, "test ! -e colleague");
        // The next run must repair this name server.
        playbook.fails("-e mqcontroller_namesrv_java_opts=-Xnonsense", "(?s)mqnamesrv does not start.*Xnonsense");
    }

    private void preview() {
        String fingerprint = "find " + STATE + " -type f | sort | xargs cksum | cksum";
        String before = site.run(WORKSTATION, fingerprint);
        playbook.setBrokerKey("maxMessageSize", "1024");

        String output = playbook.run("--check --diff -vvv");

        assertTrue(
                output.contains("write /etc/mqcontroller/broker.conf") && output.contains("restart mqbroker"), output);
        assertFalse(output.contains("restart mqcontroller"), output);
        site.run(WORKSTATION, "cd " + STATE + "/secured; grep -rhoE '[0-9a-f]{48}'; sed -sn 3p */key.pem")
                .lines()
                .forEach(secret -> assertFalse(output.contains(secret), secret));
        assertEquals(before, site.run(WORKSTATION, fingerprint));
    }

    private void interruptAndRollBack() {
        playbook.interruptWhen("grep -Pzq 'Restart the broker.*\\n(skipping.*\\n)*changed' run.log");
        site.run(WORKSTATION, DRAINED);

        playbook.setBrokerKey("maxMessageSize", "2048");
        playbook.run();

        assertBrokersRun("maxMessageSize", "2048");
    }

    /** Interrupts the restart of a controller, and the drain of the master. */
    private void interruptAndRepeat() {
        String bob = "release/bin/mqctl --timeout 30s --endpoints 10.0.0.1:9877 --ca $d/ca.pem %s group list";
        List<String> logins = List.of("--cert $d/cert.pem --key $d/key.pem", "--user bob --secret-file $d/secret");
        String directory = "d=" + STATE + "/secured/operator-bob; ";
        logins.forEach(login -> site.run(WORKSTATION, directory + bob.formatted(login), Site.GROUP));
        playbook.removeOperator();
        playbook.setBrokerKey("maxMessageSize", "4096");
        playbook.setControllerKey("preferredMasterHoldMillis", "654321");

        playbook.interruptWhen("grep -q 'Restart the controller' run.log && sleep 2");
        playbook.interruptWhen("grep -Pzqs '(?s)(?=(.*=done){2}).*=begun' " + STATE + "/work/roll-broker && sleep 2");
        playbook.run();

        assertBrokersRun("maxMessageSize", "4096");
        site.run(WORKSTATION, "mqctl config diff; mqctl config show preferredMasterHoldMillis", "654321");
        logins.forEach(login -> site.run(WORKSTATION, directory + "! " + bob.formatted(login), "revoked|secret"));
    }

    private void replaceLostMachine() {
        site.powerOff(CONTROLLERS.get(2));
        playbook.fails("", "10.0.0.3 is unreachable");
        site.run(SPARE, "echo 'umask 077' > .bashrc");
        List<String> survivors = CONTROLLERS.subList(0, 2);
        List<String> certificates = playbook.presentedCertificates(survivors);
        // This makes the certificates due, which are valid for 20 days.
        playbook.set("mqcontroller_certificate_days", "825");

        playbook.assertNoProcessRestarts(survivors, () -> playbook.replaceThirdMachine(SPARE));

        assertTrue(Collections.disjoint(certificates, playbook.presentedCertificates(survivors)));
        site.await(WORKSTATION, "mqadmin clusterList -n " + SPARE + ":9876 | grep -c " + Site.GROUP, "^3$");
        site.run(WORKSTATION, "mqctl config diff; mqctl config show controllerZones", "n0:a;n1:b;n3:c");
        survivors.forEach(machine -> site.run(
                machine,
                "grep -cE '^(namesrv|controller)Addr *=.*%s' /etc/mqcontroller/broker.conf".formatted(SPARE),
                "^2$"));
        site.await(WORKSTATION, "mqctl group list", "3/3 +ok");
        site.await(WORKSTATION, "mqctl group describe " + Site.GROUP, "replicas \\d+,\\d+,\\d+: .*minInSyncReplicas=2");
        site.run(WORKSTATION, "! " + DRAINED);
    }

    private void restore() {
        site.run(WORKSTATION, "mqctl snapshot save saved.snapshot");
        site.run(CONTROLLERS.get(0), "systemctl stop mqcontroller");
        for (String machine : List.of(CONTROLLERS.get(1), SPARE)) {
            site.run(machine, "systemctl stop mqcontroller; rm -r /data/controller");
        }

        playbook.restore();

        playbook.assertRunChangesNothing();
        site.run(WORKSTATION, "mqctl config show controllerClusterToken", "restored");
    }

    private void assertBrokersRun(String key, String value) {
        site.await(
                WORKSTATION,
                "mqadmin getBrokerConfig -c DefaultCluster | grep -cE '^%s *= *%s *$'".formatted(key, value),
                "^3$");
        site.run(WORKSTATION, "! " + DRAINED);
    }
}
