package io.mqcontroller.agent.core;

import static io.mqcontroller.agent.core.AgentHarness.group;
import static io.mqcontroller.agent.core.AgentHarness.slave;
import static io.mqcontroller.agent.core.AgentHarness.view;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.core.ControllerRequest.AlterSyncStateSet;
import io.mqcontroller.agent.core.ControllerRequest.ElectableOffer;
import io.mqcontroller.agent.core.ControllerRequest.Heartbeat;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests when a master offers former members, and when it withholds. It succeeds replica 3 with a log of 100, and a minimum of two. */
@NullMarked
class FormerMembersTest {

    private static final GroupView ALONE = view(1, 5, 9, 1);

    private final AgentHarness agent = new AgentHarness();

    @BeforeEach
    void follow() {
        agent.minimum = 2;
        agent.mayWithhold = true;
        agent.lastEpoch = 4;
        agent.registered(view(3, 4, 7, 1, 2, 3)).done().promiseOver();
    }

    private boolean withholds() {
        return agent.last(AgentAction.UseSyncStateSet.class).withholds();
    }

    private void grant(GroupView view, long leaseMs, boolean hasFormerMembers) {
        agent.after(500);
        agent.answer(
                Heartbeat.class,
                new ControllerAnswer.Heartbeat(
                        view, leaseMs, AckRule.ALL_IN_SYNC, Optional.empty(), hasFormerMembers, 2));
    }

    private void loseTheLastSlave() {
        agent.push(view(1, 5, 8, 1, 2)).done().lease(2_000);
        agent.slaves = List.of(slave(2, 100));
        agent.tick().slaves = List.of();
        // The controllers know no live slave.
        agent.push(new GroupView(1, 5, SyncStateSet.of(8, List.of(1L, 2L)), List.of()));
        assertEquals(
                Optional.of(new ElectableOffer(true, List.of(2L), 0, 0)),
                agent.tick().request(AlterSyncStateSet.class).electable());
        agent.answer(AlterSyncStateSet.class, group(ALONE));
        assertTrue(withholds());
    }

    @Test
    void aFailoverWithAKeptMemberOffersNothing() {
        agent.push(view(1, 5, 8, 1, 2)).done();

        assertFalse(withholds());
        assertEquals(Optional.empty(), agent.heartbeat().electable());
    }

    @Test
    void aKeptMemberThatNeverArrivesBringsThePreviousMasterBack() {
        agent.push(view(1, 5, 8, 1, 2)).done().lease(2_000);

        assertEquals(
                Optional.of(new ElectableOffer(true, List.of(3L), 4, 100)),
                agent.pass(1_020).request(AlterSyncStateSet.class).electable());
        assertTrue(withholds());
        grant(view(1, 5, 8, 1, 2), 2_000, false);
        assertFalse(agent.did(AgentAction.UseSyncStateSet.class), "the change is still in doubt");
    }

    @Test
    void aJoinEndsTheWithholdingWithoutAFurtherRequest() {
        agent.push(ALONE).done();
        assertTrue(withholds());
        grant(ALONE, 2_000, true);
        assertTrue(agent.writableForMs() <= 2_000, "it can be replaced, so it needs a lease");

        agent.slaves = List.of(slave(2, 100));
        assertEquals(
                Optional.empty(),
                agent.tick().tick().request(AlterSyncStateSet.class).electable());
        agent.answer(AlterSyncStateSet.class, group(view(1, 5, 10, 1, 2)));
        assertFalse(withholds());
    }

    @ParameterizedTest
    @ValueSource(strings = {"lower minimum", "change", "weaker rule"})
    void onlyALeaseForTheCurrentSetEndsTheWithholdingOfALoneMaster(String cause) {
        loseTheLastSlave();
        grant(ALONE, 2_000, true);
        switch (cause) {
            case "lower minimum" -> agent.minimum = 1;
            case "change" -> agent.mayWithhold = false;
            default -> agent.wanted = AckRule.WEAKER;
        }
        assertEquals(Optional.empty(), agent.tick().request(Heartbeat.class).electable());

        grant(ALONE, 0, false);
        assertFalse(agent.did(AgentAction.UseSyncStateSet.class));
        grant(view(1, 5, 8, 1, 2), 2_000, false);
        assertFalse(agent.did(AgentAction.UseSyncStateSet.class));
        grant(ALONE, 2_000, false);
        assertFalse(withholds());
    }

    @Test
    void aLeaderThatRecordedNoFormerMemberEndsTheWithholdingWithItsNextLease() {
        loseTheLastSlave();
        agent.lease(2_000);

        assertFalse(withholds());
        assertEquals(Long.MAX_VALUE, agent.writableForMs());
    }
}
