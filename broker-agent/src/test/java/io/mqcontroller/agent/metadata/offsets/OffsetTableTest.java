package io.mqcontroller.agent.metadata.offsets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.metadata.tables.UnstartedBroker;
import io.mqcontroller.proto.controller.TableChangesReply;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.offset.ConsumerOffsetManager;
import org.apache.rocketmq.broker.offset.LmqConsumerOffsetManager;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replicates offsets and resets between RocketMQ's own tables, through the wire format. */
@Tag("stores")
class OffsetTableTest {
    private static BrokerController broker;

    private final Replica first = new Replica();
    private final Replica second = new Replica();

    private static final class Replica {
        final ConsumerOffsetManager offsets = new LmqConsumerOffsetManager(broker);
        final OffsetTable table = new OffsetTable(offsets);
        final OffsetChanges changes = new OffsetChanges(table::read, () -> 1, 1 << 20, 100);
        Revision known = Revision.NONE;

        void follow(Replica master) {
            table.resets().hold();
            known = Revision.NONE;
            table.retain(replicate(master).changed().keySet());
        }

        OffsetChanges.Page replicate(Replica master) {
            OffsetChanges.Page page = ChangesReply.parse(master.reply(known)).offsets();
            table.apply(page.changed());
            known = page.revision();
            return page;
        }

        byte[] reply(Revision since) {
            return new ChangesReply(changes.since(since), 0).toBytes();
        }

        void lead() {
            table.resets().activate();
        }

        /** The offset to which a pull is redirected; null: to none. */
        Long pull() {
            return offsets.queryThenEraseResetOffset("t", "g", 0);
        }
    }

    @BeforeAll
    static void makeBroker(@TempDir Path store) {
        broker = UnstartedBroker.in(store);
    }

    @Test
    void aFormerMasterNoticesOffsetsThatItsSuccessorLacks() {
        first.offsets.commitOffset("test", "g", "t", 0, 5);

        assertTrue(first.table.isAheadOf(Map.of("t@g", Map.of(0, 4L))));
        assertTrue(first.table.isAheadOf(Map.of("t@g", Map.of(1, 9L))));
        assertFalse(first.table.isAheadOf(Map.of("t@g", Map.of(0, 5L), "u@g", Map.of(0, 1L))));
    }

    @Test
    void aResetThatIsPendingAtAFailoverFiresOnceOnTheNextMaster() {
        first.offsets.commitOffset("", "g", "t", 0, 50);
        second.follow(first);
        first.offsets.assignResetOffset("t", "g", 0, 7);
        second.replicate(first);
        assertNull(second.pull(), "a slave does not apply it");
        assertEquals(7, second.offsets.queryOffset("g", "t", 0));

        second.lead();
        first.follow(second);
        assertEquals(7L, second.pull());
        second.offsets.commitOffset("", "g", "t", 0, 70);
        first.replicate(second);

        first.lead();
        assertNull(first.pull());
        assertEquals(70, first.offsets.queryOffset("g", "t", 0));
    }

    @Test
    void aResetThatFiredWhileItsMasterWasAwayIsDropped() {
        first.offsets.assignResetOffset("t", "g", 0, 7);
        second.follow(first);
        second.lead();
        assertEquals(7L, second.pull());

        first.follow(second);
        first.lead();
        assertNull(first.pull());
    }

    @Test
    void aMasterThatGetsItsRoleBackBeforeItHasReplicatedKeepsItsReset() {
        first.offsets.assignResetOffset("t", "g", 0, 7);
        first.table.resets().hold();
        first.lead();
        assertEquals(7L, first.pull());
    }

    @Test
    void aQueueThatBeginsAgainLosesItsReset() {
        first.offsets.commitOffset("", "g", "t", 0, 50);
        first.offsets.assignResetOffset("t", "g", 0, 7);
        second.follow(first);
        second.table.rewind("t", 0);
        second.lead();
        assertNull(second.pull());
        assertEquals(0, second.offsets.queryOffset("g", "t", 0));
    }

    @Test
    void aResetIsAlsoReplicatedAsAnOffset() throws Exception {
        first.offsets.commitOffset("", "g", "t", 0, 50);
        first.offsets.assignResetOffset("t", "g", 0, 7);
        assertEquals(
                List.of("t@g=[7]"),
                TableChangesReply.parseFrom(first.reply(Revision.NONE)).getOffsetsList().stream()
                        .map(pair -> pair.getTopicAtGroup() + "=" + pair.getOffsetsList())
                        .toList());
    }

    @Test
    void offsetsOfLightQueuesAreReplicatedAndRemoved() {
        first.offsets.commitOffset("", "%LMQ%g", "%LMQ%t", 0, 12);
        second.follow(first);
        assertEquals(12, second.offsets.queryOffset("%LMQ%g", "%LMQ%t", 0));

        ((LmqConsumerOffsetManager) first.offsets).getLmqOffsetTable().clear();
        second.replicate(first);
        assertFalse(second.table.read().containsKey("%LMQ%t@%LMQ%g"));
    }
}
