package io.mqcontroller.agent.core;

import static io.mqcontroller.agent.core.AgentHarness.*;
import static io.mqcontroller.agent.core.AgentHarness.granted;
import static org.junit.jupiter.api.Assertions.*;

import io.mqcontroller.agent.core.ControllerAnswer.Reason;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests the registration of a replica, from the first request for an id. */
class RegistrationTest {
    private final AgentHarness agent = new AgentHarness();

    @Test
    void newBrokerNotesTheIdBeforeItAppliesAndKeepsItAfterwards() {
        agent.start(null).is(AgentState.DISCOVERING).greetedByLeader();
        agent.answer(ControllerRequest.NextBrokerId.class, new ControllerAnswer.BrokerIdOffered(3));
        assertEquals(
                appliedFor(3, "b1:10911;77"),
                agent.last(AgentAction.StoreIdentity.class).identity());
        assertFalse(agent.asks(ControllerRequest.ApplyBrokerId.class), "applies before the id is on disk");

        agent.on(new AgentEvent.IdentityStored());
        assertEquals(
                new ControllerRequest.ApplyBrokerId(3, "b1:10911;77"),
                agent.request(ControllerRequest.ApplyBrokerId.class));
        agent.answer(ControllerRequest.ApplyBrokerId.class, new ControllerAnswer.BrokerIdTaken());
        assertEquals(identity(3), agent.last(AgentAction.StoreIdentity.class).identity());

        agent.on(new AgentEvent.IdentityStored()).is(AgentState.IDENTIFIED);
        assertEquals(
                new ControllerRequest.Register(3, "b1:10911", "b1:10912", false),
                agent.request(ControllerRequest.Register.class));
        agent.answer(ControllerRequest.Register.class, group(view(0, 0, 0))).is(AgentState.REGISTERED);
        assertEquals(3, agent.core.status().brokerId());
    }

    @Test
    void idThatSomebodyElseTookIsAskedForAgain() {
        agent.start(appliedFor(3, "x;1")).greetedByLeader();
        agent.refuse(ControllerRequest.ApplyBrokerId.class, Reason.BROKER_ID_TAKEN);
        assertTrue(agent.asks(ControllerRequest.NextBrokerId.class));
    }

    @Test
    void applicationWithoutAnswerIsRepeatedWithTheSameCheckCode() {
        agent.start(appliedFor(3, "x;1")).greetedByLeader();
        ControllerRequest.ApplyBrokerId first = agent.request(ControllerRequest.ApplyBrokerId.class);
        agent.on(new AgentEvent.ConnectionLost(agent.connection, "reset")).greetedByLeader();
        assertEquals(first, agent.request(ControllerRequest.ApplyBrokerId.class));
    }

    @Test
    void identityOfAnotherGroupIsRefusedWithTheReason() {
        agent.start(new Identity("C", "other", 1, Optional.empty())).is(AgentState.REFUSED);
        assertTrue(
                agent.core.status().problem().contains("C#other#1"),
                agent.core.status().problem());
        assertFalse(agent.did(AgentAction.Dial.class));
        agent.pass(60_000);
        assertFalse(agent.did(AgentAction.Dial.class));
    }

    @Test
    void identityThatCannotBeWrittenIsTriedAgain() {
        agent.start(null).greetedByLeader();
        agent.answer(ControllerRequest.NextBrokerId.class, new ControllerAnswer.BrokerIdOffered(3));
        agent.on(new AgentEvent.IdentityNotStored("disk full"));
        assertTrue(agent.core.status().problem().contains("disk full"));
        agent.after(1_000);
        assertTrue(agent.asks(ControllerRequest.NextBrokerId.class));
    }

    @Test
    void refusedRegistrationIsSaidAndTriedAgain() {
        agent.start(identity(1)).greetedByLeader();
        agent.refuse(ControllerRequest.Register.class, Reason.BAD_REQUEST);
        assertTrue(agent.core.status().problem().contains("BAD_REQUEST"));
        agent.is(AgentState.IDENTIFIED).after(999);
        assertFalse(agent.asks(ControllerRequest.Register.class));
        agent.after(1);
        assertTrue(agent.asks(ControllerRequest.Register.class));
    }

    @Test
    void brokerThatIsNotAdmittedShowsTheRemedyAndKeepsApplyingForTheSameId() {
        agent.start(appliedFor(3, "x;1")).greetedByLeader();
        for (int attempt = 0; attempt < 3; attempt++) {
            assertEquals(
                    new ControllerRequest.ApplyBrokerId(3, "x;1"),
                    agent.request(ControllerRequest.ApplyBrokerId.class));
            agent.answer(
                    ControllerRequest.ApplyBrokerId.class,
                    new ControllerAnswer.NotDone(Reason.NO_PERMISSION, "run mqctl group admit", ""));
            assertTrue(agent.core.status().problem().endsWith("(NO_PERMISSION): run mqctl group admit"));
            agent.after(1_000);
        }
    }

    @Test
    void rejectedHeartbeatIsReportedUntilOneIsAccepted() {
        agent.master(1).heartbeat();
        agent.refuse(ControllerRequest.Heartbeat.class, Reason.NO_PERMISSION).is(AgentState.MASTER);
        assertTrue(agent.core.status().problem().contains("NO_PERMISSION"));
        agent.heartbeat();
        agent.answer(
                ControllerRequest.Heartbeat.class,
                new ControllerAnswer.Heartbeat(view(1, 5, 8, 1), 2_000, AckRule.WEAKER, Optional.empty()));
        assertEquals("", agent.core.status().problem());
    }

    @Test
    void replicaThatTheControllersForgotRegistersAgainAndKeepsItsRole() {
        agent.master(1);
        agent.heartbeat();
        agent.refuse(ControllerRequest.Heartbeat.class, Reason.UNKNOWN_REPLICA).is(AgentState.MASTER);
        agent.answer(ControllerRequest.Register.class, group(view(0, 0, 0))).is(AgentState.MASTER);
    }

    @Test
    void rejectedCopyStoresThatAndNeverAsksForTheIdAgain() {
        agent.start(identity(1)).greetedByLeader();
        agent.refuse(ControllerRequest.Register.class, Reason.BROKER_ID_TAKEN).is(AgentState.REJECTED);
        assertEquals(
                identity(1).asRejected(),
                agent.last(AgentAction.StoreIdentity.class).identity());
        assertTrue(agent.core.status().problem().contains("BROKER_ID_TAKEN"));
        agent.on(new AgentEvent.IdentityNotStored("disk full")).after(1_000);
        assertTrue(agent.did(AgentAction.StoreIdentity.class));
        assertTrue(agent.request(ControllerRequest.Register.class).rejected());
        agent.answer(ControllerRequest.Register.class, group(view(1, 5, 8, 1))).is(AgentState.REJECTED);
        agent.on(new AgentEvent.IdentityStored()).is(AgentState.REJECTED);
    }

    @Test
    void rejectedCopyStaysRejectedAfterARestart() {
        agent.start(identity(1).asRejected()).is(AgentState.REJECTED).greetedByLeader();
        assertTrue(agent.request(ControllerRequest.Register.class).rejected());
        agent.refuse(ControllerRequest.Register.class, Reason.BAD_REQUEST).pass(5_000);
        assertTrue(agent.request(ControllerRequest.Register.class).rejected());
        assertFalse(agent.asks(ControllerRequest.Heartbeat.class));
    }

    @Test
    void masterThatLosesItsIdIsFencedAndLeavesTheGroup() {
        agent.master(1).heartbeat();
        assertTrue(agent.isWritable());
        agent.refuse(ControllerRequest.Heartbeat.class, Reason.BROKER_ID_TAKEN).is(AgentState.REJECTED);
        assertFalse(agent.isWritable());
        assertTrue(agent.indexOf(AgentAction.Fence.class) < agent.indexOf(AgentAction.LeaveGroup.class));
        assertFalse(agent.push(view(1, 6, 9, 1)).did(AgentAction.BecomeMaster.class));
    }

    @Test
    void switchThatEndsAfterTheLossOfTheIdDoesNotCount() {
        agent.registered(view(2, 5, 8, 1, 2)).done().promiseOver().heartbeat();
        AgentAction.Ask heartbeat = agent.ask(ControllerRequest.Heartbeat.class);
        agent.push(view(1, 6, 9, 1)).switchAttempt();
        agent.answer(heartbeat, new ControllerAnswer.NotDone(Reason.BROKER_ID_TAKEN, "", ""));
        assertFalse(agent.done().is(AgentState.REJECTED).isWritable());
    }

    @Test
    void roleThatIsRecordedForAnotherAddressIsNeverTaken() {
        agent.registered(view(2, 5, 8, 1, 2)).done().promiseOver().heartbeat();
        GroupView elsewhere = new GroupView(
                1, 6, SyncStateSet.of(9, List.of(1L)), List.of(ReplicaViews.of(1, "copy:10911", "", true, true)));
        agent.answer(ControllerRequest.Heartbeat.class, granted(elsewhere, 2_000));
        assertFalse(agent.did(AgentAction.BecomeMaster.class));
        agent.answer(ControllerRequest.Register.class, group(view(1, 6, 9, 1)));
        assertFalse(agent.did(AgentAction.BecomeMaster.class), "the copy may have been master under this epoch");
        assertTrue(agent.push(view(1, 7, 10, 1)).did(AgentAction.BecomeMaster.class));
    }

    @Test
    void electionIsAskedForWhereThereIsNoMaster() {
        agent.registered(view(0, 0, 0));
        assertEquals(new ControllerRequest.ElectMaster(1), agent.request(ControllerRequest.ElectMaster.class));
        agent.refuse(ControllerRequest.ElectMaster.class, Reason.NO_ELIGIBLE_REPLICA)
                .pass(999);
        assertFalse(agent.asks(ControllerRequest.ElectMaster.class));
        agent.pass(1);
        assertTrue(agent.asks(ControllerRequest.ElectMaster.class));
    }

    @Test
    void learnerNeverAsksForAnElection() {
        AgentHarness learner = new AgentHarness(AgentHarness.settings(1, true, LeaseMode.SAFE));
        learner.registered(view(0, 0, 0));
        assertFalse(learner.asks(ControllerRequest.ElectMaster.class));
        assertTrue(learner.heartbeat().learner());
    }
}
