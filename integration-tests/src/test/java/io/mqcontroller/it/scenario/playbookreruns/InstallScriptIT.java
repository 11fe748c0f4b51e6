package io.mqcontroller.it.scenario.playbookreruns;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.mqcontroller.it.manual.NamespaceSite;
import io.mqcontroller.it.process.Checkout;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs a machine's install script under systemd. The releases are stand-ins that only listen on their ports, so each run is quick. */
@NullMarked
@Tag("network")
@Tag("exclusive")
class InstallScriptIT {
    private static final String HOST = "10.0.0.1";
    private static final String DIRECTORY = "secured/machines/" + HOST;
    private static final String INSTALL = DIRECTORY + "/install --wait 30 ";
    private static final String PIDS = "systemctl show --value -p MainPID mqcontroller mqnamesrv mqbroker mqbroker2";
    private static final String FILES =
            "find /etc /opt /usr/local /var/lib /data -mindepth 1 -printf '%p %m %u %s %T@\\n' | sort | cksum";

    private final NamespaceSite site = new NamespaceSite();

    @AfterEach
    void stop() {
        site.close();
    }

    @Test
    void theScriptChecksFirstAndRestartsOnlyOnRequest() {
        prepare();
        rejectBeforeTheInstallation();
        install();
        String pids = run(PIDS);
        renewAndChangeAddresses();
        holdBackChanges();
        rejectAfterTheInstallation();
        assertEquals(pids, run(PIDS));
        restartOneService();
        restore();
        reportFailedStart();
        setUpTheWorkstation();
        finishInterruptedRuns();
    }

    private void prepare() {
        run("""
                cp -r $SITE/stand-in one
                for name in mqctl mqcontroller mqnamesrv mqbroker find-java; do cp one/bin/program one/bin/$name; done
                tar -czf 'first release' one
                touch one/NEWS
                tar -czf second.tar.gz one
                mkdir -p apache/bin apache/conf
                echo 'echo "$NAMESRV_ADDR" "$@"' > apache/bin/mqadmin
                python3 -m zipfile -c rocketmq.zip apache
                printf 'controllerDLegerGroup=group1\\ncontrollerDLegerPeers=n0-10.0.0.1:9877\\n' > controller.conf
                cat > machines << 'END'
                10.0.0.1 namesrv broker=a broker2=b broker2-dir=/data/b broker-java-opts="-Dx=\\"%n$(id)\\\\;"
                10.0.0.2 namesrv
                END
                """);
        generate("");
    }

    private void rejectBeforeTheInstallation() {
        rejects(INSTALL, "(?s)archive of mqcontroller.*archive of rocketmq");
        rejects(INSTALL + "machines rocketmq.zip", "machines is not a tar or zip archive");
        rejects("secured/machines/10.0.0.2/install second.tar.gz rocketmq.zip", "for 10.0.0.2, which is no address");
        run("mkdir -p /data/b/letters /var/lib/mqcontroller/raft /var/lib/rocketmq/store\n"
                + "printf 'DefaultCluster#ab#1' > /var/lib/rocketmq/store/brokerIdentity");
        rejects(INSTALL + "second.tar.gz rocketmq.zip", "(?s)unknown store.*another group.*/data/b holds other files");
        run("rm -r /data/b /var/lib/mqcontroller /var/lib/rocketmq/store");
    }

    private void install() {
        String before = run(FILES);
        String listed = changes("--dry-run 'first release' rocketmq.zip");
        assertEquals(before, run(FILES));

        assertEquals(listed, changes("'first release' rocketmq.zip"));

        assertEquals("", changes("'first release' rocketmq.zip") + changes(""));
        site.run(
                HOST,
                "cd /etc/mqcontroller; stat -c '%a %U:%G' broker2.conf group-*-b group-*-b/key.pem /data/b | xargs",
                "^640 root:mqbroker 700 mqbroker:mqbroker 600 mqbroker:mqbroker 755 mqbroker:mqbroker$");
        site.run(
                HOST,
                "tr '\\0' '\\n' < /proc/$(systemctl show --value -p MainPID mqbroker2)/environ",
                "^\\QJAVA_OPTS=-Duser.home=/data/b -Dx=\"%n$(id)\\;\\E$");
        run("systemctl is-enabled mqbroker2; systemctl is-active mqcontroller-backup.timer");
    }

    private void renewAndChangeAddresses() {
        run("sed -i 's/$/;n1-10.0.0.2:9877/; 1s/;.*//' controller.conf; echo '10.0.0.3 namesrv' >> machines");
        generate("--renew");

        String changes = changes("");

        assertEquals(
                "",
                changes.replaceAll("(?m)^write /etc/mqcontroller/\\S+(\\.conf|/cert.pem|/key.pem)$", "")
                        .strip());
        run("diff -r " + DIRECTORY + "/files /etc/mqcontroller");
    }

    private void holdBackChanges() {
        run("echo '* broker2.maxMessageSize=1024' >> machines");
        generate("");
        assertEquals("outdated mqbroker2", changes("--restart-idle"));
        run("if grep maxMessageSize /etc/mqcontroller/broker2.conf; then false; fi");

        site.run(
                HOST, INSTALL + "second.tar.gz", "(?s)link /opt/mqcontroller.*outdated mqcontroller.*--restart --only");
    }

    private void rejectAfterTheInstallation() {
        rejectsEdit("broker2.conf", "$a unusable=1", "(?s)mqbroker2 would not start.*unusable is not a key");
        rejectsEdit("controller.conf", "s/SelfId=n0/SelfId=n7/", "needs controllerDLegerSelfId=n0");
        rejectsEdit("../manifest", "s|/var/lib/mqcontroller|/data/moved|", "has its store in /var/lib/mqcontroller");
        rejectsEdit("*/ca.pem", "2s/^/other/", "is the CA of another cluster");
    }

    private void restartOneService() {
        // A machine of the playbook of 0.7.0 has this drop-in.
        run(
                "printf '[Service]\\nExecStart=\\nExecStart=/bin/false\\n' > /etc/systemd/system/mqbroker2.service.d/ansible.conf");
        String others = PIDS.replace(" mqbroker2", "");
        String before = run(others);

        site.run(HOST, INSTALL + "--restart --only mqbroker2", "(?s)remove \\S+ansible.conf.*restart mqbroker2");

        assertEquals(before, run(others));
        assertEquals("", changes("--only mqbroker2"));
        run("grep maxMessageSize /etc/mqcontroller/broker2.conf");
        assertEquals(
                "restart mqbroker\nrestart mqbroker2",
                changes("--restart --only brokers").replaceAll("write .*\n", ""));
        changes("--restart");
        assertNotEquals(before, run(others));
        assertEquals("", changes(""));
    }

    private void restore() {
        run("echo controllerClusterToken=second >> controller.conf");
        generate("");
        rejects(INSTALL, "needs controllerClusterToken=\\.");
        rejects(INSTALL + "--restore snapshot", "systemctl stop mqcontroller");
        run("systemctl stop mqcontroller");

        site.run(HOST, INSTALL + "--restore snapshot", "(?s)restore mqcontroller.*start mqcontroller");

        run("test -d /var/lib/mqcontroller/set-aside-*/raft");
        assertEquals("", changes("--restore snapshot"));
    }

    private void reportFailedStart() {
        run("echo unusable=1 >> " + DIRECTORY + "/files/namesrv.conf");
        site.run(HOST, INSTALL + "--restart --only mqnamesrv || echo exit $?", "(?s)mqnamesrv does not start.*exit 1");
    }

    private void setUpTheWorkstation() {
        run("secured/workstations/admin/install");
        site.run(HOST, "mqadmin topicList", "^10.0.0.1:9876;10.0.0.2:9876;10.0.0.3:9876 topicList$");
        run("cmp secured/operator-admin/tools.yml /opt/rocketmq/conf/tools.yml");
    }

    /** Each run dies of a closed pipe when it announces its third change. */
    private void finishInterruptedRuns() {
        site.run("10.0.0.2", """
                from=$SITE/10.0.0.1/home
                install() { $from/secured/machines/10.0.0.2/install $from/second.tar.gz $from/rocketmq.zip; }
                for run in $(seq 20); do [[ $(install | head -n 2) ]] || break; done
                changes=$(install)
                [[ $run -gt 3 && ! $changes ]]
                diff -r $from/secured/machines/10.0.0.2/files /etc/mqcontroller
                systemctl is-enabled mqnamesrv
                ss -Hltn sport = :9876
                """, "LISTEN");
    }

    private void generate(String options) {
        run("MQCTL_CACHE=none '%1$s/bin/mqctl' security update -c controller.conf --machines machines --out secured"
                        .formatted(Checkout.root())
                + " --broker '%s/conf/broker-safe.conf' %s".formatted(Checkout.root(), options));
    }

    private void rejectsEdit(String files, String edit, String expected) {
        run("rm -rf edited; cp -a " + DIRECTORY + " edited; sed -i '" + edit + "' edited/files/" + files);
        rejects("edited/install", expected);
    }

    private void rejects(String command, String expected) {
        String before = run(FILES);
        site.run(HOST, command + " || echo exit $?", expected + "(?s).*^exit 4$");
        assertEquals(before, run(FILES));
    }

    private String changes(String arguments) {
        return run(INSTALL + arguments + " 2> messages || { cat messages; false; }");
    }

    private String run(String script) {
        return site.run(HOST, script).strip();
    }
}
