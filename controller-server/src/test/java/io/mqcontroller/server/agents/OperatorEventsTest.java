package io.mqcontroller.server.agents;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.controller.api.ConnectionId;
import io.mqcontroller.controller.api.Reply;
import io.mqcontroller.controller.state.Refusal;
import io.mqcontroller.proto.controller.CleanGroupRequest;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.DrainReply;
import io.mqcontroller.proto.controller.DrainRequest;
import io.mqcontroller.proto.controller.ElectMasterRequest;
import io.mqcontroller.proto.controller.Event;
import io.mqcontroller.proto.controller.GroupName;
import io.mqcontroller.proto.controller.MembershipRequest;
import io.mqcontroller.proto.controller.NodeDrainRequest;
import io.mqcontroller.proto.controller.NodeKind;
import io.mqcontroller.proto.controller.OperatorRequest;
import io.mqcontroller.proto.controller.PauseElectionsRequest;
import io.mqcontroller.proto.controller.PromoteLearner;
import io.mqcontroller.proto.controller.RemoveMember;
import io.mqcontroller.proto.controller.SwitchOverRequest;
import io.mqcontroller.proto.controller.TransferLeadership;
import io.mqcontroller.raft.core.Configuration;
import io.mqcontroller.raft.node.MembershipResult;
import io.mqcontroller.server.messages.AgentRequests;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests that actions of operators are in the history, with the address they came from. */
class OperatorEventsTest {
    private static final GroupName GROUP =
            GroupName.newBuilder().setCluster("C").setBrokerName("b").build();
    private static final ClientFrame.Builder ELECT = request()
            .setElectMaster(ElectMasterRequest.newBuilder()
                    .setGroup(GROUP)
                    .setBrokerId(2)
                    .setDesignate(true));

    private final AgentChannel tool = AgentChannel.greeted(NodeKind.TOOL);

    @AfterEach
    void releaseAll() {
        AgentChannel.releaseAll();
    }

    private static ClientFrame.Builder request() {
        return ClientFrame.newBuilder().setRequestId(7);
    }

    private static List<String> told(AgentChannel channel) {
        return channel.history.all().stream()
                .map(event -> event.getKind() + " " + event.getWhat())
                .toList();
    }

    @Test
    void actionsThatChangeSomethingAreInTheHistoryWithTheirOrigin() {
        tool.call(ELECT.build());
        tool.call(request()
                .setSwitchOver(SwitchOverRequest.newBuilder().setGroup(GROUP).setTo(2))
                .build());
        tool.call(request()
                .setDrain(DrainRequest.newBuilder().setMachine("10.0.0.1").setDrained(true))
                .build());
        tool.call(clean(true));
        tool.call(clean(false));
        assertEquals(
                List.of(
                        "OPERATOR_ASKED elect 2",
                        "OPERATOR_ASKED switch over to 2",
                        "OPERATOR_ASKED drain machine 10.0.0.1",
                        "OPERATOR_ASKED remove replicas [2]"),
                told(tool));
        Event elect = tool.history.all().getFirst();
        assertEquals("b", elect.getGroup().getBrokerName());
        assertEquals("embedded", elect.getAskedBy());
        assertEquals(AgentChannel.SELF.value(), elect.getController());
        assertEquals(Map.of("action", "elect", "replica", "2"), elect.getValuesMap());
        assertEquals("embedded", tool.service.author, "the leader's decision gets the author too");
    }

    private static ClientFrame clean(boolean dryRun) {
        return request()
                .setOperator(OperatorRequest.newBuilder()
                        .setCleanGroup(CleanGroupRequest.newBuilder()
                                .setGroup(GROUP)
                                .addBrokerIds(2)
                                .setDryRun(dryRun)))
                .build();
    }

    @Test
    void changesOfTheControllersAreTold() {
        tool.membership.result = new MembershipResult.Done(Configuration.NONE);
        tool.membership.transferred = true;
        tool.call(membership(MembershipRequest.newBuilder()
                .setPromote(PromoteLearner.newBuilder().setNodeId("n3"))));
        tool.call(membership(MembershipRequest.newBuilder().setTransfer(TransferLeadership.getDefaultInstance())));
        tool.membership.result = new MembershipResult.Unknown();
        tool.call(membership(MembershipRequest.newBuilder()
                .setRemove(RemoveMember.newBuilder().setNodeId("n3"))));
        for (boolean drained : new boolean[] {true, true, false}) {
            tool.call(request()
                    .setOperator(OperatorRequest.newBuilder()
                            .setNodeDrain(NodeDrainRequest.newBuilder().setDrained(drained)))
                    .build());
        }
        assertEquals(
                List.of(
                        "OPERATOR_ASKED promote controller n3",
                        "OPERATOR_ASKED transfer leadership",
                        "CONTROLLER_DRAINED ",
                        "CONTROLLER_UNDRAINED "),
                told(tool));
    }

    private static ClientFrame membership(MembershipRequest.Builder change) {
        return request().setMembership(change).build();
    }

    @Test
    void whatIsRefusedOrChangesNothingIsNoEventNorWhatAnAgentDoes() {
        tool.service.next = CompletableFuture.completedFuture(new Reply.Refused<>(Refusal.BAD_REQUEST, "no"));
        tool.call(ELECT.build());
        tool.service.next = CompletableFuture.completedFuture(new Reply.Done<>(DrainReply.getDefaultInstance()));
        tool.call(request()
                .setDrain(DrainRequest.newBuilder().setMachine("10.0.0.1").setDrained(true))
                .build());
        assertEquals(List.of(), told(tool));

        AgentChannel agent = AgentChannel.greeted();
        agent.call(request()
                .setElectMaster(ElectMasterRequest.newBuilder().setGroup(GROUP).setBrokerId(2))
                .build());
        assertEquals(List.of(), told(agent));
    }

    /** Whoever names the next master acts as an operator, whatever he calls himself. */
    @Test
    void anElectionOfOneReplicaIsAnEventEvenIfAnAgentAsks() {
        AgentChannel agent = AgentChannel.greeted();
        agent.call(ELECT.build());
        assertEquals(List.of("OPERATOR_ASKED elect 2"), told(agent));
    }

    @Test
    void theReasonOfAPauseKeepsItsQuotesButNoControlCharacters() throws Exception {
        PauseElectionsRequest pause = PauseElectionsRequest.newBuilder()
                .setReason("rack \"B\"\nagain")
                .build();
        assertEquals(
                "rack \"B\" again",
                new AgentRequests(new ConnectionId(1), true, "", 1)
                        .pauseElections(pause)
                        .reason());
    }
}
