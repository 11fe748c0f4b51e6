package io.mqcontroller.it.scenario.migrations;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.check.Rule;
import io.mqcontroller.it.load.Load;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The same pair, with agents: the old master's log is cut back to what both have, and copies the rest. */
class UpgradeIT extends PairUpgrade {
    @Test
    void whatIsAcknowledgedAfterTheUpgradeOutlivesAFailoverThoughTheLogsDiffered() {
        leavePairWhoseSlaveLacksTheLastMessages();
        controllers.startAll();
        await("the controller is ready", controllers::isReady);

        Broker shorter = withAgent("slave");
        await("it waits for the other one", () -> describe().contains("waits for the old master"));
        assertEquals(0, mqctl("group", "elect", GROUP, "--to", "1").exitCode());
        Broker longer = withAgent("master");
        group(view -> view.inSync().equals(Set.of(1L, 2L)));
        String cutOff = longer.store().resolve("cut-off").toString();
        await(
                "what only the old master had is kept, and shown",
                () -> describe().contains("are kept in " + cutOff));

        createTopic("after", shorter, longer);
        Load load = sendAndKill(shorter);
        group(view -> view.isMaster(2));
        load.finishAndCheck(Rule.LOST);
    }
}
