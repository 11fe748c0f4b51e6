package io.mqcontroller.mqctl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.ServerFrame;
import io.mqcontroller.proto.controller.TruncatedMessage;
import io.mqcontroller.proto.controller.TruncationAck;
import io.mqcontroller.proto.controller.TruncationAction;
import io.mqcontroller.proto.controller.TruncationRequest;
import io.mqcontroller.proto.controller.TruncationResponse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TruncatedCommandTest {
    private final GroupStatus.Builder group = GroupFixtures.healthy(2);
    private final Queue<TruncationResponse.Builder> pages = new ConcurrentLinkedQueue<>();
    private final TruncationResponse.Builder listed =
            TruncationResponse.newBuilder().setComplete(true);
    private final List<TruncationRequest> relayed = new CopyOnWriteArrayList<>();
    private final List<String> dismissed = new CopyOnWriteArrayList<>();
    private final CtlHarness ctl = new CtlHarness(this::answer);

    @BeforeEach
    void lose() {
        group.getReplicasBuilder(1).setServesTruncations(true);
        group.addLossesBuilder()
                .setId("t1")
                .setBrokerId(2)
                .setState("OPEN")
                .getTruncationBuilder()
                .setId("t1")
                .setMessages(364)
                .addTopicsBuilder()
                .setTopic("orders");
    }

    @AfterEach
    void stop() {
        ctl.close();
    }

    private ServerFrame.Builder answer(ClientFrame frame) {
        ServerFrame.Builder reply = GroupFixtures.answer(frame, group);
        TruncationRequest request = frame.getOperator().getTruncation().getRequest();
        if (request.getAction() == TruncationAction.TRUNCATION_ACTION_LIST) {
            reply.getOperatorBuilder().setTruncation(listed);
        } else if (frame.getOperator().hasTruncation()) {
            relayed.add(request);
            reply.getOperatorBuilder().setTruncation(pages.remove());
        } else if (frame.getOperator().hasDismissLoss()) {
            dismissed.add(frame.getOperator().getDismissLoss().getId());
        }
        return reply;
    }

    private TruncationResponse.Builder page() {
        TruncationResponse.Builder page = TruncationResponse.newBuilder();
        pages.add(page);
        return page;
    }

    private static TruncatedMessage.Builder message(String keys, String hexBody) {
        return TruncatedMessage.newBuilder().setKeys(keys).setBody(ByteString.fromHex(hexBody));
    }

    @Test
    void listsRecordedLossesAndTailsThatOnlyTheAgentKnows() {
        listed.addTruncationsBuilder().setId("t1").setMessages(364);
        listed.addTruncationsBuilder().setId("t2").setMessages(1).setAcknowledged(TruncationAck.TRUNCATION_ACK_NEVER);
        ctl.expect(0, "group truncated list -o plain");
        assertEquals("C/broker-a\t2\tt1\t-\topen\t364\t0\t0\torders\n", ctl.output());
        group.getLossesBuilder(0).setState("DISMISSED");
        ctl.expect(0, "group truncated list --all", "harmless", "dismissed", "No loss is open");
        ctl.expect(0, "group truncated resend broker-a --yes", "resent 0 messages");
        ctl.expect(4, "group truncated show broker-a t9", "unknown id");
    }

    @Test
    void showStopsAtItsLimitAndPrintsNoControlCharacters() {
        page().addMessages(message("a\u001b[2J", "")).addMessages(message("second", ""));
        ctl.expect(0, "group truncated show broker-a --limit 1", "a?[2J", "1 message shown");
        assertFalse(ctl.output().contains("second"));
    }

    @Test
    void exportJoinsABodyAcrossPages() {
        page().addMessages(message("binary", "ff00"))
                .addMessages(message("text", "0ae4").putProperties("k", "v"))
                .setNextPosition(7)
                .setNextBodyOffset(2);
        page().addMessages(message("", "b8ad"))
                .addMessages(message("empty", ""))
                .setComplete(true);
        ctl.expect(
                0,
                "group truncated export broker-a",
                "\"base64\",\"body\":\"/wA=\"}\n{",
                "\"utf-8\",\"body\":\"\\n中\"}\n",
                "\"properties\":{\"k\":\"v\"}",
                "\"body\":\"\"}\n");
        assertEquals(3, ctl.output().lines().count());
        assertEquals(7, relayed.get(1).getPosition());
        assertEquals(2, relayed.get(1).getBodyOffset());
    }

    @Test
    void anExportedFileIsCompleteOrAbsent(@TempDir Path folder) throws IOException {
        String export = "group truncated export broker-a --file " + folder.resolve("lost");
        page().addMessages(message("a", "61")).setError("disk error");
        ctl.expect(1, export, "disk error");
        assertEquals(0, folder.toFile().list().length);
        page().addMessages(message("a", "61")).setComplete(true);
        ctl.expect(0, export, "written: 1 message");
        ctl.expect(4, export, "already exists");
        assertEquals(1, Files.readAllLines(folder.resolve("lost")).size());
    }

    @Test
    void resendSumsItsPagesAndFailsIfAnythingIsLeft() {
        ctl.expect(2, "group truncated resend broker-a", "--yes");
        page().setSent(3).setNextPosition(9);
        page().setSent(4).setAlreadySent(2).setComplete(true);
        ctl.expect(
                0,
                "group truncated resend broker-a --topic orders --dry-run",
                "would resend 7 messages; 2 already sent");
        assertTrue(relayed.stream()
                .allMatch(request -> request.getDryRun() && request.getTopics(0).equals("orders")));
        page().setSent(5).setError("no master");
        ctl.expect(1, "group truncated resend broker-a --yes", "no master; resent 5 messages");
        page().setRejected(1).setComplete(true).addTruncationsBuilder().setResendError("no such topic");
        ctl.expect(1, "group truncated resend broker-a --yes", "no such topic");

        group.addLossesBuilder().setId("epoch-3").setBrokerId(1).setState("OPEN");
        page().setSent(2).setComplete(true);
        ctl.expect(1, "group truncated resend broker-a --yes", "resent 2 messages", "left out: epoch-3");
        ctl.expect(4, "group truncated resend broker-a --replica 1 --yes", "is an estimate");
    }

    @Test
    void dismissWorksWithAndWithoutTheAgent() {
        ctl.expect(2, "group truncated dismiss broker-a", "--yes");
        ctl.expect(0, "group truncated dismiss broker-a --dry-run", "would dismiss: t1 of replica 2, 364 messages");
        assertEquals(List.of(), dismissed);
        page().setComplete(true);
        ctl.expect(0, "group truncated dismiss broker-a --yes");
        group.getReplicasBuilder(1).setServesTruncations(false);
        ctl.expect(0, "group truncated dismiss broker-a --yes", "its files are kept");
        assertEquals(List.of("t1", "t1"), dismissed);
        assertEquals(
                List.of(TruncationAction.TRUNCATION_ACTION_DISMISS),
                relayed.stream().map(TruncationRequest::getAction).toList());
    }
}
