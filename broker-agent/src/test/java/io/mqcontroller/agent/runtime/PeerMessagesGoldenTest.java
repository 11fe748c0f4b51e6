package io.mqcontroller.agent.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.agent.compatibility.FormatFacts;
import io.mqcontroller.agent.core.AckRule;
import io.mqcontroller.agent.core.AgentAction;
import io.mqcontroller.agent.core.AgentEvent;
import io.mqcontroller.proto.controller.GroupName;
import io.mqcontroller.proto.controller.PeerConfirmReply;
import io.mqcontroller.proto.controller.PeerConfirmRequest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Checks the request codes between agents, and the request by which a master confirms its lease with a slave. */
@NullMarked
class PeerMessagesGoldenTest {
    private final FormatFacts facts = new FormatFacts();

    @Test
    void requestCodesKeepTheirNumbers() {
        for (AgentRequest request : AgentRequest.values()) {
            facts.add(request.name(), request.code());
        }
        facts.assertCompatible("request-codes");
    }

    @Test
    void leaseQuestionsKeepTheirFields() throws IOException {
        List<AgentEvent> events = new ArrayList<>();
        List<byte[]> sent = new ArrayList<>();
        CompletableFuture<byte[]> response = new CompletableFuture<>();
        InMemoryBroker broker = new InMemoryBroker(new WritePermit());
        broker.knows("b:1", question -> {
            sent.add(question);
            return response;
        });
        GroupName group = GroupName.newBuilder()
                .setCluster("the-cluster")
                .setBrokerName("the-group")
                .build();
        PeerQuestions peers = new PeerQuestions(group, broker, events::add);

        peers.ask(new AgentAction.AskPeer(9, 11, "b:1", 12, 13, AckRule.ALL_IN_SYNC), 14, 1_000);
        peers.asked(sent.get(0)).thenAccept(response::complete);
        peers.answer(new AgentAction.AnswerPeer(1, true, 15));

        assertEquals(
                List.of(
                        new AgentEvent.PeerAsked(1, 14, 12, 11, 13, AckRule.ALL_IN_SYNC),
                        new AgentEvent.PeerAnswered(9, true, 15)),
                events);
        facts.addMessage("request", PeerConfirmRequest.parseFrom(sent.get(0)));
        facts.addMessage("response", PeerConfirmReply.parseFrom(response.join()));
        facts.addMessage("ping", PeerConfirmRequest.parseFrom(peers.ping()));
        facts.assertCompatible("lease-question");
    }
}
