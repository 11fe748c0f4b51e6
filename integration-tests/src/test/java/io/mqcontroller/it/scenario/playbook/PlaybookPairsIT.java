package io.mqcontroller.it.scenario.playbook;

import static io.mqcontroller.it.manual.Site.WORKSTATION;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.it.manual.Manual;
import io.mqcontroller.it.manual.NamespaceSite;
import io.mqcontroller.it.manual.Playbook;
import io.mqcontroller.it.process.Checkout;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Installs two groups of two replicas crosswise on two machines, changes a setting, and cuts the power of one machine. */
@NullMarked
@Tag("network")
@Tag("exclusive")
class PlaybookPairsIT {
    @Test
    void bothGroupsOutliveAMachine() {
        try (NamespaceSite site = new NamespaceSite()) {
            Playbook playbook = new Playbook(new Manual(site));
            playbook.install(Checkout.root(), "inventory-two-replicas.yml");
            playbook.setBrokerKey("maxMessageSize", "4096");
            // The two machines share their groups, so the leader must let only one of them stop.
            playbook.set("mqcontroller_parallel", "2");
            String output = playbook.run();
            assertEquals(
                    2,
                    Pattern.compile("Restart the broker].*\n(skipping.*\n)*changed")
                            .matcher(output)
                            .results()
                            .count(),
                    output);
            playbook.assertRunChangesNothing();
            site.await(
                    WORKSTATION, "mqadmin getBrokerConfig -c DefaultCluster | grep -c 'maxMessageSize *= *4096'", "^4");
            site.await(WORKSTATION, "mqctl balance --yes", "");
            site.await(
                    WORKSTATION,
                    "for group in broker-a broker-b; do mqctl group describe $group -o plain; done | grep -P '\\tmaster'",
                    "(?s)(?=.*10.0.0.1:)(?=.*10.0.0.2:)");
            site.await(WORKSTATION, "mqadmin updateTopic -c DefaultCluster -t pairs", "success");

            site.powerOff("10.0.0.1");

            for (String group : List.of("broker-a", "broker-b")) {
                site.await(
                        WORKSTATION,
                        "mqadmin sendMessage -n 10.0.0.3:9876 -t pairs -p hello -i 0 -b " + group,
                        "SEND_OK");
            }
        }
    }
}
