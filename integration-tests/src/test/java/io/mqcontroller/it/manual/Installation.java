package io.mqcontroller.it.manual;

import static io.mqcontroller.it.manual.Site.CONTROLLERS;
import static io.mqcontroller.it.manual.Site.GROUP;
import static io.mqcontroller.it.manual.Site.WORKSTATION;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;

import io.mqcontroller.it.application.ShortTimers;
import io.mqcontroller.it.controller.ControllerCluster;
import io.mqcontroller.it.manual.Manual.Procedure;
import io.mqcontroller.it.process.Checkout;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Follows docs/install.md. */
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

    /** Goes before a script that downloads RocketMQ. The machines have no network, and the build provides its jars. */
    static final String DOWNLOAD = "curl() { $SITE/pack-rocketmq \"$(basename \"$2\" .zip)\"; }\n";

    private final Manual manual;
    private final Site site;

    public Installation(Manual manual) {
        this.manual = manual;
        site = manual.site();
    }

    /**
     * Goes from empty machines to a healthy cluster.
     *
     * @param brokers {@link Site#CONTROLLERS} for the page's own layout
     */
    void install(List<String> brokers, Map<String, String> brokerKeys) {
        // The machines have no network. The build provides Java.
        manual.open("install.md#install-by-hand").exempt("apt install openjdk");
        Procedure steps = manual.open("install.md#describe-the-cluster");
        provideArchive(WORKSTATION, Checkout.root());
        site.run(WORKSTATION, DOWNLOAD + steps.next("tar").text());
        steps.next("cat > machines").run();
        if (!brokers.equals(CONTROLLERS)) {
            site.run(WORKSTATION, "sed -i 's/ zone=.//; s/ broker=.*//' machines");
            brokers.forEach(machine -> list(machine + " broker=" + GROUP));
        }
        listSettings(brokerKeys);
        steps.next("security init").run();
        setUpTools(WORKSTATION);
        Stream.concat(CONTROLLERS.stream(), brokers.stream())
                .distinct()
                .forEach(machine -> installation(machine).run());

        Procedure checks = manual.open("install.md#install-the-machines");
        checks.skip("scp");
        checks.next("group check").run();
        checks.next("describe").until(Replicas.THREE_IN_SYNC);
        checks.next("journalctl").on(brokers.getFirst()).until("with agent boot success");
    }

    /** Adds a line to the list of machines. */
    void list(String line) {
        site.run(WORKSTATION, "echo '" + line + "' >> machines");
    }

    void listSettings(Map<String, String> brokerKeys) {
        // Without their default heap of 4 GB, the brokers get the small one of the site.
        list("* broker-java-opts=\"\"");
        ControllerCluster.LONG_TIMEOUTS.forEach((key, value) -> list("* controller." + key + "=" + value));
        brokerKeys.forEach((key, value) -> list("* broker." + key + "=" + value));
    }

    static Map<String, String> brokerKeys() {
        Map<String, String> keys = new TreeMap<>(ShortTimers.TRANSACTIONS);
        BROKER_KEYS.lines().map(line -> line.split("=", 2)).forEach(parts -> keys.put(parts[0], parts[1]));
        return keys;
    }

    void provideArchive(String machine, Path checkout) {
        site.run(machine, "rm -f mqcontroller-*; cp '" + checkout + "'/archive/target/mqcontroller-*.tar.gz* .");
    }

    void setUpTools(String machine) {
        manual.open("install.md#set-up-the-tools")
                .next("admin/install")
                .on(machine)
                .run();
    }

    static String controllerId(String machine) {
        return "n" + CONTROLLERS.indexOf(machine);
    }

    /** Boots a machine, and returns the commands that copy its directory and the archives there, and run the script. */
    Command installation(String machine) {
        site.run(machine, "true");
        return manual.open("install.md#install-the-machines")
                .with("HOST", machine)
                .next("scp");
    }

    /** Repeats the installation of a machine, and fails if the script reports or makes a change. */
    void assertRepetitionChangesNothing(String machine) {
        List<String> before = filesAndProcesses(machine);

        assertEquals("", installation(machine).shows(""));
        assertIterableEquals(before, filesAndProcesses(machine));
    }

    private List<String> filesAndProcesses(String machine) {
        String files = site.run(
                machine,
                "find /etc /opt /usr/local/bin -type d -printf '%p %m %u\\n' -o -printf '%p %i %C@\\n' | sort");
        return (files + "\n" + new Machines(site).processes(machine)).lines().toList();
    }

    /** Updates the machines' directories after an edit of the list. */
    void updateDirectories() {
        manual.open("install.md#change-the-machines").next("security update").run();
    }

    /** Returns the commands that copy the directory of an installed machine again, and run the script. */
    Command update(String machine) {
        return afterUpdateOfDirectories(machine).next("scp");
    }

    /** Gives a running broker its new files. */
    void updateAndRestartBroker(String machine) {
        Procedure steps = afterUpdateOfDirectories(machine).with("SERVICE", "mqbroker");
        steps.next("scp").shows("^outdated mqbroker");
        steps.next("--restart").shows("^restart mqbroker");
    }

    private Procedure afterUpdateOfDirectories(String machine) {
        Procedure steps = manual.open("install.md#change-the-machines").with("HOST", machine);
        steps.skip("security update");
        return steps;
    }

    /** Installs the files of controllers whose machines have the software, and starts nothing. */
    void prepareControllers(List<String> machines) {
        machines.forEach(machine -> update(machine).with("--no-start").run());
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
        steps.next("events").shows(master + " failed \\(its process exited\\); .* is master");
        replicas.awaitInSync();
        site.run(WORKSTATION, despiteSlowDisk(steps.next("doctor")), "\\bok\\b");
    }

    /** Exit code 1 is a verdict on the machine that runs the test. */
    static String despiteSlowDisk(Command command) {
        return command.text() + " || test $? = 1";
    }
}
