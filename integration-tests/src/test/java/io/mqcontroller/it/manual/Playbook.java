package io.mqcontroller.it.manual;

import static io.mqcontroller.it.manual.Site.CONTROLLERS;
import static io.mqcontroller.it.manual.Site.WORKSTATION;

import io.mqcontroller.it.application.ShortTimers;
import io.mqcontroller.it.controller.ControllerCluster;
import io.mqcontroller.it.manual.Manual.Procedure;
import io.mqcontroller.it.process.Checkout;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Follows "Install with Ansible" of docs/install.md, with the sample inventory. */
@NullMarked
final class Playbook {

    private static final String VARIABLES = "group_vars/all.yml";

    private final Manual manual;
    private final Site site;
    private final Map<String, String> variables = new TreeMap<>();
    private final Map<String, String> brokerKeys = new TreeMap<>(ShortTimers.TRANSACTIONS);
    private String command = "";

    Playbook(Manual manual) {
        this.manual = manual;
        site = manual.site();
    }

    /** Installs the archive of a built checkout on three empty machines. */
    void install(Path checkout) {
        CONTROLLERS.forEach(machine -> site.run(machine, "true"));
        Procedure steps = manual.open("install.md#install-with-ansible");
        // The machines have no network. Their root has the packages, and the build provides RocketMQ's jars.
        steps.exempt("apt install");
        new Installation(manual).provideArchive(WORKSTATION, Checkout.root());
        steps.next("inventory.yml").run();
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
        set("mqcontroller_controller_settings", yaml(ControllerCluster.LONG_TIMEOUTS));
        set("mqcontroller_certificate_days", "20");
        set("mqcontroller_group_add_options", "[--settle=5s]");
        command = steps.next("ansible-playbook").text();
        run();
        String path = steps.next("PATH").text();
        // Each command of a test runs in a new shell.
        site.run(WORKSTATION, path + "; ln -sf \"$(which mqctl)\" \"$(which mqadmin)\" /usr/local/bin/");
    }

    void use(Path checkout) {
        String archive = site.run(WORKSTATION, "ls '" + checkout + "'/archive/target/mqcontroller-*.tar.gz");
        set("mqcontroller_archive", archive.strip());
    }

    void set(String variable, String value) {
        variables.put(variable, value);
    }

    void setBrokerKey(String key, String value) {
        brokerKeys.put(key, value);
    }

    /** Returns the output. The workstation yields to the servers, with which it shares the processors. */
    String run() {
        set("mqcontroller_broker_settings", yaml(brokerKeys));
        String text = variables.entrySet().stream()
                .map(entry -> entry.getKey() + ": " + entry.getValue())
                .collect(Collectors.joining("\n"));
        site.run(WORKSTATION, "install -D /dev/stdin " + VARIABLES + " << 'END'\n" + text + "\nEND");
        return site.run(WORKSTATION, "nice " + command, "PLAY RECAP");
    }

    private static String yaml(Map<String, String> keys) {
        return new TreeMap<>(keys)
                .entrySet().stream()
                        .map(entry -> entry.getKey() + ": " + entry.getValue())
                        .collect(Collectors.joining(", ", "{", "}"));
    }
}
