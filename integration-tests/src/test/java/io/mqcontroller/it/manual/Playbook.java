package io.mqcontroller.it.manual;

import static io.mqcontroller.it.manual.Site.CONTROLLERS;
import static io.mqcontroller.it.manual.Site.WORKSTATION;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.mqcontroller.it.application.ShortTimers;
import io.mqcontroller.it.controller.ControllerCluster;
import io.mqcontroller.it.manual.Manual.Procedure;
import io.mqcontroller.it.process.Checkout;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Follows the playbook's procedures in docs/install.md and docs/operations.md, with the sample inventory. */
@NullMarked
public final class Playbook {

    public static final String STATE = ".mqcontroller/inventory";

    private static final String VARIABLES = "group_vars/all.yml";

    private final Manual manual;
    private final Site site;
    private final Map<String, String> variables = new TreeMap<>();
    private final Map<String, String> brokerKeys = new TreeMap<>(ShortTimers.TRANSACTIONS);
    private final Map<String, String> controllerKeys = new TreeMap<>(ControllerCluster.LONG_TIMEOUTS);
    private String command = "";

    public Playbook(Manual manual) {
        this.manual = manual;
        site = manual.site();
    }

    /** Installs the archive of a built checkout on three empty machines, with its own playbook. */
    public void install(Path checkout) {
        install(checkout, "inventory.yml");
    }

    /** @param sample the name of one of its inventories */
    public void install(Path checkout, String sample) {
        CONTROLLERS.forEach(machine -> site.run(machine, "true"));
        Procedure steps = manual.open("install.md#install-with-ansible");
        // The machines have no network. Their root has the packages, and the build provides RocketMQ's jars.
        steps.exempt("apt install");
        new Installation(manual).provideArchive(WORKSTATION, checkout);
        steps.next("inventory.yml").run();
        site.run(WORKSTATION, "cp release/conf/ansible/" + sample + " inventory.yml");
        site.run(
                WORKSTATION,
                "cp -a $SITE/rocketmq .; mkdir rocketmq/conf; cp -rL /run/rocketmq-lib rocketmq/lib; tar -cf rocketmq.tar rocketmq");
        Installation.BROKER_KEYS
                .lines()
                .map(line -> line.split("=", 2))
                .forEach(parts -> brokerKeys.put(parts[0], parts[1]));
        use(checkout);
        set("mqcontroller_rocketmq_archive", "rocketmq.tar");
        set("mqcontroller_controller_dir", "/data/controller");
        set("mqcontroller_broker_java_opts", "-Xms400m -Xmx400m");
        set("mqcontroller_operators", "[admin, bob]");
        set("mqcontroller_roll_options", "[--settle=10s]");
        set("mqcontroller_certificate_days", "20");
        set("mqcontroller_group_add_options", "[--settle=5s]");
        command = steps.next("ansible-playbook").text();
        run();
        String path = steps.next("PATH").text();
        // Each command of a test runs in a new shell.
        site.run(WORKSTATION, path + "; ln -sf \"$(which mqctl)\" \"$(which mqadmin)\" /usr/local/bin/");
    }

    public void upgrade() {
        manual.open("operations.md#upgrade-with-the-playbook")
                .with("ARCHIVE", "'" + Checkout.root() + "'/archive/target/mqcontroller-*.tar.gz")
                .next("tar")
                .run();
        use(Checkout.root());
        run();
    }

    public void replaceThirdMachine(String spare) {
        manual.open("operations.md#replace-a-machine-with-the-playbook");
        site.run(
                WORKSTATION,
                "sed -i 's/10.0.0.3:/%s:/; s/id: n2/id: n3, mqcontroller_replaces: n2, mqcontroller_replaces_broker: 10.0.0.3/' inventory.yml"
                        .formatted(spare));
        run();
    }

    public void renewCertificates() {
        writeVariables();
        manual.open("operations.md#renew-certificates-with-the-playbook")
                .next("mqcontroller_renew_certificates")
                .shows("PLAY RECAP");
    }

    /** Removes bob, and changes the password that he knows. It takes effect with the next run. */
    public void removeOperator() {
        set("mqcontroller_operators", "[admin]");
        String password = site.run(WORKSTATION, "cut -s -d'\"' -f2 " + STATE + "/secured/operator-bob/tools.yml");
        manual.open("operations.md#remove-an-operator-with-the-playbook")
                .with("STATE", STATE)
                .with("OLD", password.strip())
                .with("NEW", "anotherLongRandomText")
                .next("updateUser")
                .shows("success");
    }

    /** Restores the stopped controllers from saved.snapshot. Afterwards only the machines have the token, as after a restore by hand. */
    public void restore() {
        controllerKeys.put("controllerClusterToken", "restored");
        writeVariables();
        manual.open("operations.md#restore-with-the-playbook")
                .with("FILE", "saved.snapshot")
                .next("mqcontroller_restore")
                .shows("PLAY RECAP");
        controllerKeys.remove("controllerClusterToken");
    }

    public void assertRunChangesNothing() {
        String output = run();
        assertFalse(Pattern.compile("changed=[1-9]").matcher(output).find(), output);
    }

    public void assertNoProcessRestarts(List<String> machines, Runnable procedure) {
        List<String> before = processes(machines);
        procedure.run();
        assertEquals(before, processes(machines));
    }

    private List<String> processes(List<String> machines) {
        String show = "systemctl show -p Id,MainPID,InvocationID mqcontroller mqnamesrv mqbroker";
        return machines.stream()
                .map(machine -> site.run(machine, show, "^MainPID=[1-9]"))
                .toList();
    }

    /** Returns a checksum of the certificate that each controller, name server and broker of these machines presents. */
    public List<String> presentedCertificates(List<String> machines) {
        return site.run(WORKSTATION, """
                        for host in %s; do for port in 9877 9876 10911; do
                            python3 -c "import ssl; print(ssl.get_server_certificate(('$host', $port)))" > presented.pem
                            cksum < presented.pem
                        done; done
                        """.formatted(String.join(" ", machines)))
                .lines()
                .toList();
    }

    private void use(Path checkout) {
        String archive = site.run(WORKSTATION, "ls '" + checkout + "'/archive/target/mqcontroller-*.tar.gz");
        set("mqcontroller_archive", archive.strip());
    }

    public void set(String variable, String value) {
        variables.put(variable, value);
    }

    public void setBrokerKey(String key, String value) {
        brokerKeys.put(key, value);
    }

    public void setControllerKey(String key, String value) {
        controllerKeys.put(key, value);
    }

    /** Returns the output. The workstation yields to the servers, with which it shares the processors. */
    public String run(String... options) {
        writeVariables();
        return site.run(WORKSTATION, "nice " + command + " " + String.join(" ", options), "PLAY RECAP");
    }

    public void fails(String options, String expected) {
        writeVariables();
        site.run(WORKSTATION, "! nice " + command + " " + options, expected);
    }

    /** Presses Ctrl-C as soon as a shell command succeeds. The run's output is in run.log. */
    public void interruptWhen(String condition) {
        writeVariables();
        site.run(WORKSTATION, """
                set -m; : > run.log; PYTHONUNBUFFERED=1 nice env --default-signal=INT %s > run.log 2>&1 &
                until %s; do kill -0 $! || { cat run.log; exit 1; }; sleep 0.5; done
                kill -INT -- -$!; ! wait $!
                """.formatted(command, condition));
    }

    private void writeVariables() {
        set("mqcontroller_controller_settings", yaml(controllerKeys));
        set("mqcontroller_broker_settings", yaml(brokerKeys));
        String text = variables.entrySet().stream()
                .map(entry -> entry.getKey() + ": " + entry.getValue())
                .collect(Collectors.joining("\n"));
        site.run(WORKSTATION, "install -D /dev/stdin " + VARIABLES + " << 'END'\n" + text + "\nEND");
    }

    private static String yaml(Map<String, String> keys) {
        return new TreeMap<>(keys)
                .entrySet().stream()
                        .map(entry -> entry.getKey() + ": " + entry.getValue())
                        .collect(Collectors.joining(", ", "{", "}"));
    }
}
