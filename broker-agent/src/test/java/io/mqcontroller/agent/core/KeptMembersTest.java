package io.mqcontroller.agent.core;

import static io.mqcontroller.agent.core.AgentHarness.granted;
import static io.mqcontroller.agent.core.AgentHarness.group;
import static io.mqcontroller.agent.core.AgentHarness.ids;
import static io.mqcontroller.agent.core.AgentHarness.slave;
import static io.mqcontroller.agent.core.AgentHarness.view;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.core.ControllerRequest.AlterSyncStateSet;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a new master whose election has kept slaves in the SyncStateSet. Its log ends at 100, and its minimum is two. */
@NullMarked
class KeptMembersTest {

    private final AgentHarness agent = new AgentHarness();

    @BeforeEach
    void follow() {
        agent.minimum = 2;
        agent.grantsMs = 2_000;
        agent.registered(view(3, 4, 7, 1, 2, 3)).done().promiseOver();
    }

    private void promoteWith(long... set) {
        agent.push(view(1, 5, 8, set));
        assertTrue(agent.core.status().awaitsMembers());
        agent.done();
        assertFalse(agent.did(AgentAction.AskPeer.class), "no confirmation counts before the first lease");
        agent.lease(2_000);
    }

    @Test
    void sendsAndConsumersWaitUntilTheMemberHasTheWholeLogButForNoChangeOfTheSet() {
        promoteWith(1, 2);
        agent.slaves = List.of(slave(2, 99));
        assertFalse(agent.pass(100).isWritable());
        assertTrue(agent.core.status().awaitsMembers());

        agent.slaves = List.of(slave(2, 100));
        assertTrue(agent.pass(4).isWritable());
        assertFalse(agent.core.status().awaitsMembers());
        assertFalse(agent.asks(AlterSyncStateSet.class));
        assertEquals(2, agent.last(AgentAction.UseSyncStateSet.class).counted());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "its disk is full"})
    void aMemberThatNeverConnectsLeavesAfterItsStartPeriod(String unfit) {
        agent.unfit = unfit;
        promoteWith(1, 2);
        assertFalse(agent.pass(990).asks(AlterSyncStateSet.class));
        assertEquals(ids(1), agent.pass(20).request(AlterSyncStateSet.class).newSet());
        assertFalse(agent.isWritable(), "the member can still be elected");

        agent.answer(AlterSyncStateSet.class, group(view(1, 5, 9, 1)));
        assertTrue(agent.isWritable());
    }

    @Test
    void aDeadMemberLeavesImmediately() {
        promoteWith(1, 2);
        agent.push(new GroupView(
                1,
                5,
                SyncStateSet.of(8, ids(1, 2)),
                List.of(
                        ReplicaViews.of(1, "b1:10911", "", true, true),
                        ReplicaViews.of(2, "b2:10911", "", false, true))));

        assertEquals(ids(1), agent.tick().request(AlterSyncStateSet.class).newSet());
    }

    @Test
    void aJoiningSlaveReplacesAMissingMemberInOneChange() {
        promoteWith(1, 2);
        agent.slaves = List.of(slave(3, 100));

        assertEquals(
                ids(1, 3), agent.tick().tick().request(AlterSyncStateSet.class).newSet());
    }

    @Test
    void aMemberThatTheMinimumDoesNotNeedIsAwaitedOnlyBriefly() {
        promoteWith(1, 2, 3);
        agent.slaves = List.of(slave(2, 100));

        assertFalse(agent.pass(40).asks(AlterSyncStateSet.class));
        assertEquals(ids(1, 2), agent.pass(20).request(AlterSyncStateSet.class).newSet());
    }

    @Test
    void aMemberThatHasArrivedIsNotAwaitedAgain() {
        promoteWith(1, 2);
        agent.slaves = List.of(slave(2, 100));
        agent.tick().slaves = List.of();

        assertTrue(agent.pass(100).isWritable());
    }

    @Test
    void aWeakerRuleEndsNeitherTheWaitNorAPromise() {
        agent.on(new AgentEvent.PeerAsked(1, 3, 4, 1, 2_000, AckRule.WEAKER));
        agent.wanted = AckRule.WEAKER;
        agent.tick().push(view(1, 5, 8, 1, 2)).done();
        agent.answer(ControllerRequest.Heartbeat.class, granted(view(1, 5, 8, 1, 2), 2_000, AckRule.WEAKER));
        assertTrue(agent.core.status().awaitsMembers());

        agent.slaves = List.of(slave(2, 100));
        assertFalse(agent.pass(100).isWritable());
        assertTrue(agent.promiseOver().isWritable());
    }
}
