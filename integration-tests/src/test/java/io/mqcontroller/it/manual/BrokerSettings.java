package io.mqcontroller.it.manual;

import static io.mqcontroller.it.manual.Site.CONTROLLERS;
import static io.mqcontroller.it.manual.Site.WORKSTATION;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.it.manual.Manual.Procedure;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Follows "Change a broker setting" of docs/operations.md. */
final class BrokerSettings {
    /** The page's own example. */
    private static final String DYNAMIC = "fileReservedTime";

    private static final String STATIC = "pullMessageThreadPoolNums";
    private static final String INVOCATION = "systemctl show --value -p InvocationID mqbroker";

    private final Manual manual;
    private final Site site;
    private final Machines machines;

    BrokerSettings(Manual manual) {
        this.manual = manual;
        site = manual.site();
        machines = new Machines(site);
    }

    /** Changes a dynamic and a static key while a slave's machine is off, and then restarts the two brokers that need it. */
    void changeWhileOneReplicaIsDown() {
        List<String> masterLast = new Replicas(site).masterLast(CONTROLLERS);
        String down = masterLast.getFirst();
        List<String> running = masterLast.subList(1, 3);
        Procedure steps = manual.open("operations.md#change-a-broker-setting").with("CLUSTER", "DefaultCluster");
        Command set = steps.next("config set");

        new Reboot(manual).whileDown(down, () -> {
            set.shows("Effective on 2 of 3");
            site.run(WORKSTATION, set.text().replace(DYNAMIC + " 96", STATIC + " 7"), down + ":10911 +down");
        });
        assertEffective(down, "96", "7");
        assertEffective(running.getLast(), "96", "(?!7$)\\d+");
        site.run(
                WORKSTATION,
                "mqctl status | grep -oP '[\\d.]+(?= \\(restart pending\\))' | sort | xargs",
                "^" + running.stream().sorted().collect(Collectors.joining(" ")) + "$");

        assertRestartsOnly(running, down, steps.next("--pending-restart").with(Reboot.SETTLE));
        steps.next("config show").shows("(?s)^" + STATIC + " +7 [^\\n]* admin\\b.*Effective on 3 of 3");
        running.forEach(machine -> assertEffective(machine, "96", "7"));
        site.run(
                down,
                "ROCKETMQ_HOME=/opt/rocketmq /opt/mqcontroller/bin/mqbroker -p -c " + Replicas.CONF,
                STATIC + "=7 is a central setting \\(--cluster DefaultCluster\\), set by admin");

        steps.with("KEY", DYNAMIC).next("config unset").with("--yes").shows("Effective on 3 of 3");
        assertEffective(down, "72", "7");
    }

    private void assertRestartsOnly(List<String> pending, String other, Command roll) {
        String processes = machines.processes(other);
        Map<String, String> invocations = pending.stream()
                .collect(Collectors.toMap(Function.identity(), machine -> site.run(machine, INVOCATION)));

        roll.run();

        assertEquals(processes, machines.processes(other));
        invocations.forEach((machine, before) -> site.run(machine, INVOCATION, "\\A(?!" + Pattern.quote(before) + ")"));
    }

    /** Asks the running broker. The values are regular expressions. */
    private void assertEffective(String machine, String ofDynamic, String ofStatic) {
        site.run(
                WORKSTATION,
                "mqadmin getBrokerConfig -b %s:10911 | grep -E '^(%s|%s) '".formatted(machine, DYNAMIC, STATIC),
                "(?s)(?=.*^%s *= *%s$)(?=.*^%s *= *%s$)".formatted(DYNAMIC, ofDynamic, STATIC, ofStatic));
    }
}
