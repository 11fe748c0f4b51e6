package io.mqcontroller.it.scenario.migrations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.check.Rule;
import io.mqcontroller.it.controller.GroupView;
import io.mqcontroller.it.load.Load;
import io.mqcontroller.it.operator.OperatorCommand;
import java.io.IOException;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * A master and its slave without controllers get one, as unmodified brokers. The slave lacks the last messages, is started first, and
 * an operator does not wait for the other one.
 */
class UnmodifiedUpgradeIT extends PairUpgrade {
    @Test
    void replicaWithMessagesThatTheMasterLacksStaysOutAndSaysWhyUntilItCopiesEverything() throws IOException {
        leavePairWhoseSlaveLacksTheLastMessages();
        controllers.startAll();
        await("the controller is ready", controllers::isReady);

        Broker shorter = withAllAck("slave");
        shorter.start();
        await("it waits for the other one", () -> describe().contains("more for a second replica with data"));
        OperatorCommand.Result foreseen = mqctl("group", "elect", GROUP, "--to", "1", "--dry-run");
        assertTrue(foreseen.output().contains("may hold more"), foreseen.toString());
        assertEquals(0, mqctl("group", "elect", GROUP, "--to", "1").exitCode());

        Broker longer = withAllAck("master");
        longer.start();
        await("it stays out, and that is said", () -> describe().contains("replica 2 is not in sync: it has messages"));
        createTopic("after", shorter, longer);
        long itsEnd = longer.commitLog().end();
        sendUntil("after", () -> shorter.commitLog().end() > itsEnd); // from now on their offsets look alike
        int setEpoch = group(view -> true).setEpoch();
        GroupView refused = group(view -> view.setEpoch() > setEpoch);
        assertEquals(Set.of(1L), refused.inSync(), "its master asked for it: " + describe());
        assertTrue(describe().contains("replica 2 is not in sync: it has messages"), describe());

        longer.process().terminate(60);
        emptyStore(longer);
        longer.start();
        group(view -> view.inSync().equals(Set.of(1L, 2L)));
        Load load = sendAndKill(shorter);
        group(view -> view.isMaster(2));
        load.finishAndCheck(Rule.LOST);
    }

    private Broker withAllAck(String name) {
        Broker broker = controlled(name);
        broker.configure("allAckInSyncStateSet", "true");
        return broker;
    }
}
