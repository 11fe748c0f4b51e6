package io.mqcontroller.it.manual;

import static io.mqcontroller.it.manual.Site.BROKERS;
import static io.mqcontroller.it.manual.Site.CONTROLLERS;
import static io.mqcontroller.it.manual.Site.GROUP;
import static io.mqcontroller.it.manual.Site.WORKSTATION;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.mqcontroller.it.application.ShortTimers;
import io.mqcontroller.it.controller.ControllerCluster;
import io.mqcontroller.it.manual.Manual.Procedure;
import io.mqcontroller.it.process.Checkout;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Follows docs/install.md and docs/install-variants.md. */
public final class Installation {
    static final String THREE_CONTROLLERS_OK = "(^n\\d .*\\bok\\b.*\\n?){3}";

    private static final String THREE_SUCCESSES = "(?s)(success.*){3}";

    /** Small files and short timers make the test quick. Long failure timeouts let it share a machine. */
    static final String BROKER_KEYS = """
            mappedFileSizeCommitLog=16777216
            diskMaxUsedSpaceRatio=95
            registerNameServerPeriod=10000
            relaySendsAtStopMillis=4000
            timerFlushIntervalMs=10000
            transactionMetricFlushInterval=500
            controllerHeartBeatTimeoutMills=15000
            haStragglerMillis=15000
            """;

    private final Manual manual;
    private final Site site;

    public Installation(Manual manual) {
        this.manual = manual;
        site = manual.site();
    }

    /** Goes from empty machines to a running application, with the archive of a built checkout. */
    public void install(Path checkout, Application application) {
        Stream.of(List.of(WORKSTATION), CONTROLLERS, BROKERS)
                .flatMap(List::stream)
                .forEach(machine -> installSoftware(machine, checkout));
        writeConfiguration();
        setUpTools(WORKSTATION);
        startControllers();
        startNameServers();
        startBrokers(GROUP, BROKERS, Replicas.THREE_IN_SYNC);
        sendAndConsume();
        assertMqadminPrintsNoWarning();
        createUser(application);
    }

    public void installSoftware(String machine, Path checkout) {
        Procedure steps = manual.open("install.md#install-the-software");
        // The machines have no network. The build provides Java and RocketMQ's jars.
        steps.exempt("apt install openjdk");
        steps.exempt("curl");
        site.run(
                machine,
                "cp -a $SITE/rocketmq %1$s; mkdir %1$s/conf; ln -s /run/rocketmq-lib %1$s/lib"
                        .formatted("rocketmq-all-" + Checkout.NEWEST_RELEASE + "-bin-release"));
        steps.next("mv").on(machine).run();
        provideArchive(machine, checkout);
        steps.next("tar").on(machine).run();
        // The machines have no package database. ServiceFilesTest runs the package's script.
        steps.exempt(".deb");
    }

    void provideArchive(String machine, Path checkout) {
        site.run(machine, "rm -f mqcontroller-*; cp '" + checkout + "'/archive/target/mqcontroller-*.tar.gz* .");
    }

    private void writeConfiguration() {
        Procedure steps = manual.open("install.md#write-the-configuration");
        steps.next("broker-safe.conf").run();
        ControllerCluster.LONG_TIMEOUTS.forEach(
                (key, value) -> site.run(WORKSTATION, "echo " + key + "=" + value + " >> controller.conf"));
        site.run(WORKSTATION, "echo '" + BROKER_KEYS + "' >> broker.conf");
        ShortTimers.TRANSACTIONS.forEach(
                (key, value) -> site.run(WORKSTATION, "echo " + key + "=" + value + " >> broker.conf"));
        Command check = steps.next("--check");
        site.run(
                WORKSTATION,
                "sed -i.correct '$a masterLeaseMode = safe.' broker.conf; ! " + check.text(),
                "masterLeaseMode must be");
        site.run(WORKSTATION, "mv broker.conf.correct broker.conf");
        check.run();
        steps.next("security init").run();
    }

    void setUpTools(String machine) {
        Procedure steps = manual.open("install.md#set-up-the-tools");
        steps.next("context add").on(machine).run();
        steps.next("tools.yml").on(machine).run();
    }

    static String controllerId(String machine) {
        return "n" + CONTROLLERS.indexOf(machine);
    }

    /** Returns the procedure at the step that starts them. */
    Procedure prepareControllers(List<String> machines) {
        Procedure steps = manual.open("install.md#controllers");
        Command copy = steps.next("scp");
        Command install = steps.next("useradd");
        for (String machine : machines) {
            steps.with("HOST", machine).with("ID", controllerId(machine));
            copy.run();
            install.on(machine).run();
        }
        return steps;
    }

    private void startControllers() {
        Procedure steps = prepareControllers(CONTROLLERS);
        steps.next("enable").runOn(CONTROLLERS);
        steps.next("status").until(THREE_CONTROLLERS_OK);
        steps.next("journalctl").on(CONTROLLERS.get(0)).shows("event=started");
    }

    private void startNameServers() {
        for (String machine : CONTROLLERS) {
            Procedure steps = manual.open("install.md#name-servers").with("HOST", machine);
            steps.next("scp").run();
            steps.next("enable").on(machine).run();
            steps.next("journalctl").on(machine).until("boot success");
        }
    }

    /** @param described what the description of the group must then show */
    public void startBrokers(String group, List<String> machines, String described) {
        Procedure steps = manual.open("install.md#brokers").with("GROUP", group);
        Command copy = steps.next("scp");
        Command start = steps.next("enable");
        Command describe = steps.next("describe");
        Command log = steps.next("journalctl");
        for (String machine : machines) {
            steps.with("HOST", machine);
            copy.run();
            start.on(machine).run();
        }
        machines.forEach(machine -> log.on(machine).until("with agent boot success"));
        describe.until(described);
    }

    public void sendAndConsume() {
        Procedure steps = manual.open("install.md#send-and-consume-a-message");
        steps.next("updateTopic").until("success");
        steps.next("sendMessage").until("SEND_OK");
        steps.next("consumeMessage").until("BODY: hello");
    }

    public void assertMqadminPrintsNoWarning() {
        String output = site.await(WORKSTATION, "mqadmin topicList", "^greetings");
        assertFalse(output.contains("WARNING"), output);
    }

    public void createUser(Application application) {
        Procedure steps = manual.open("install.md#create-an-applications-user").with("SECRET", Application.SECRET);
        steps.next("createUser").shows(THREE_SUCCESSES);
        steps.next("createAcl").shows(THREE_SUCCESSES);
        steps.next("RMQ_SYS_TRANS_HALF_TOPIC").shows(THREE_SUCCESSES);
        site.run(WORKSTATION, "cp secured/operator-admin/ca.pem .");
        application.start(steps.next("-Dtls.enable").text());
    }

    void rehearseFailover() {
        Replicas replicas = new Replicas(site);
        Procedure steps = manual.open("install.md#next-steps");
        String master = replicas.master();
        steps.next("kill").on(master).run();
        site.await(master, "journalctl -u mqbroker", "(?s)status=9/KILL.*boot success");
        steps.next("events").shows(" failed \\(.+\\); .* is master");
        replicas.awaitInSync();
        site.run(WORKSTATION, despiteSlowDisk(steps.next("doctor")), "\\bok\\b");
    }

    void resizeController() {
        String machine = CONTROLLERS.get(0);
        Procedure disk = manual.open("install-variants.md#check-a-controllers-disk");
        site.run(machine, despiteSlowDisk(disk.next("check disk")), "sync");
        Procedure steps = manual.open("install-variants.md#heap-size-and-jvm-options");
        steps.next("restart").on(machine).run();
        site.await(WORKSTATION, "mqctl status", THREE_CONTROLLERS_OK);
        site.run(machine, "xargs -0 < /proc/$(systemctl show --value -p MainPID mqcontroller)/cmdline", "-Xmx1g");
    }

    /** Exit code 1 is a verdict on the machine that runs the test. */
    private static String despiteSlowDisk(Command command) {
        return command.text() + " || test $? = 1";
    }

    /** Writes the files of a further group, whose settings are those of the first. */
    public void writeGroupFiles(String group) {
        Procedure steps = manual.open("security.md#updating-the-files").with("GROUP", group);
        // The first sentence only names the command.
        steps.exempt("security update");
        steps.next("security update -c").run();
    }

    /** Starts a second group beside a controller and a name server, and then runs all three without their services. */
    void runWithoutSystemd() {
        String machine = CONTROLLERS.get(2);
        writeGroupFiles("broker-b");
        startBrokers("broker-b", List.of(machine), ":10911 +master");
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

    void useRocketMqsLauncher(String machine) {
        manual.open("install-variants.md#unmodified-brokers")
                .next("ExecStart")
                .on(machine)
                .run();
    }
}
