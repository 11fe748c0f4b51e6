package io.mqcontroller.agent.truncated;

import static io.mqcontroller.proto.controller.TruncationAction.TRUNCATION_ACTION_DISMISS;
import static io.mqcontroller.proto.controller.TruncationAction.TRUNCATION_ACTION_EXPORT;
import static io.mqcontroller.proto.controller.TruncationAction.TRUNCATION_ACTION_LIST;
import static io.mqcontroller.proto.controller.TruncationAction.TRUNCATION_ACTION_RESEND;
import static io.mqcontroller.proto.controller.TruncationAction.TRUNCATION_ACTION_SHOW;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.mqcontroller.agent.log.FakeMaster;
import io.mqcontroller.agent.log.LogRecord;
import io.mqcontroller.agent.runtime.PrintingListener;
import io.mqcontroller.proto.controller.DurabilitySettings;
import io.mqcontroller.proto.controller.TruncatedMessage;
import io.mqcontroller.proto.controller.TruncatedTopic;
import io.mqcontroller.proto.controller.TruncationAck;
import io.mqcontroller.proto.controller.TruncationAction;
import io.mqcontroller.proto.controller.TruncationRequest;
import io.mqcontroller.proto.controller.TruncationResponse;
import io.mqcontroller.proto.controller.TruncationState;
import io.mqcontroller.proto.controller.TruncationSummary;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SavedTailsTest {
    private static final String HALF = "RMQ_SYS_TRANS_HALF_TOPIC";
    private static final String TIMER = "rmq_sys_wheel_timer";

    @TempDir
    Path folder;

    private final TailBuilder tail = new TailBuilder(5_000);
    private final FakeMaster master = new FakeMaster();
    private SavedTails tails;

    @Test
    void countsMessagesBytesTopicsAndTimes() throws Exception {
        addMessages(5);
        long bytes = tail.end() - TailBuilder.FROM;
        tail.add("rmq_sys_REVIVE_LOG_c", "ack");
        save(Long.MAX_VALUE);

        assertEquals(
                TruncationSummary.newBuilder()
                        .setId(TailBuilder.ID)
                        .setDirectory(directory().toString())
                        .setTruncatedAtWallMs(
                                Instant.parse("2026-01-02T03:04:05Z").toEpochMilli())
                        .setFromOffset(TailBuilder.FROM)
                        .setFirstEpoch(3)
                        .setLastEpoch(4)
                        .setMessages(5)
                        .setBytes(bytes)
                        .setInternalRecords(1)
                        .setFirstStoredWallMs(5_000)
                        .setLastStoredWallMs(5_004)
                        .setTopicCount(2)
                        .addTopics(TruncatedTopic.newBuilder().setTopic("t0").setMessages(3))
                        .addTopics(TruncatedTopic.newBuilder().setTopic("t1").setMessages(2))
                        .setAcknowledged(TruncationAck.TRUNCATION_ACK_POSSIBLE)
                        .build(),
                summary());
    }

    @ParameterizedTest
    @CsvSource({"-1, false", "0, true"})
    void aTailIsHarmlessUnlessAWholeMessageWasConfirmed(int distance, boolean loss) throws Exception {
        save(tail.add("t", "a").end() + distance);

        assertEquals(loss, tails.all().get(0).isOpenLoss());
        new AutomaticResend(tails, new PrintingListener()).step(0);
        assertEquals(loss ? List.of("a") : List.of(), master.log);
    }

    @Test
    void aHarmlessTailThatTheControllersCallLostStaysALoss() throws Exception {
        addMessages(3);
        save(0);
        assertFalse(tails.all().get(0).isOpenLoss());

        tails.markLost(List.of("unknown", TailBuilder.ID));
        restart();

        assertTrue(tails.all().get(0).isOpenLoss());
    }

    @Test
    void aTailOfAnEarlierReleaseIsALossThatOnlyAnOperatorResends() throws Exception {
        List<String> bodies = addMessages(3);
        Files.write(tail.save(directory(), 0), new byte[3 << 20], StandardOpenOption.APPEND);
        Files.delete(directory().resolve("origin"));
        restart();

        assertEquals(TruncationAck.TRUNCATION_ACK_UNKNOWN, summary().getAcknowledged());
        assertEquals(0, summary().getUnreadableBytes());
        new AutomaticResend(tails, new PrintingListener()).step(0);
        assertTrue(tails.all().get(0).isOpenLoss());
        run(request(TRUNCATION_ACTION_RESEND));
        assertEquals(bodies, master.log);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3, 5, 35, 84, 88})
    void theMessagesAroundACorruptOneAreRecoveredAndTheLossStaysOpen(int corruptByte) throws Exception {
        LogRecord first = tail.add("t", "a");
        LogRecord corrupt = tail.add("t", "b");
        tail.add("t", "c");
        Path file = tail.save(directory(), Long.MAX_VALUE);
        byte[] bytes = Files.readAllBytes(file);
        bytes[first.size() + corruptByte] ^= 1;
        Files.write(file, bytes);
        restart();

        run(request(TRUNCATION_ACTION_RESEND));

        assertEquals(List.of("a", "c"), master.log);
        assertEquals(corrupt.size(), summary().getUnreadableBytes());
        assertTrue(summary().getResendError().contains("is corrupt"));
        assertTrue(tails.all().get(0).isOpenLoss());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 256, 300, 600})
    void anInterruptedResendContinuesAfterARestartAndSendsNothingTwice(int breakAt) throws Exception {
        List<String> bodies = addMessages(600);
        save(Long.MAX_VALUE);
        master.breakAt = breakAt;
        run(request(TRUNCATION_ACTION_RESEND));
        assertEquals("connection lost", summary().getResendError());

        restart();
        run(request(TRUNCATION_ACTION_RESEND).addTopics("t1"));
        run(request(TRUNCATION_ACTION_RESEND));
        restart();

        assertEquals(TruncationState.TRUNCATION_STATE_RESENT, summary().getState());
        assertEquals(600, summary().getResentMessages());
        assertEquals(
                600,
                run(request(TRUNCATION_ACTION_RESEND)).stream()
                        .mapToLong(TruncationResponse::getAlreadySent)
                        .sum());
        assertEquals(
                bodies.stream().sorted().toList(), master.log.stream().sorted().toList());
    }

    @Test
    void theJournalOfALargeTailSurvivesARestart() throws Exception {
        for (int i = 0; i < 9; i++) {
            tail.add("t" + i % 2, "x".repeat(700_000) + i);
        }
        save(Long.MAX_VALUE);
        run(request(TRUNCATION_ACTION_RESEND).addTopics("t1"));
        restart();

        assertEquals(4, summary().getResentMessages());
        assertEquals(
                IntStream.range(0, 9).mapToObj(i -> i % 2 == 1).toList(),
                messages(request(TRUNCATION_ACTION_SHOW).setLimit(2))
                        .map(TruncatedMessage::getResent)
                        .toList());
    }

    @Test
    void aDryRunChangesNothing() throws Exception {
        addMessages(5);
        save(Long.MAX_VALUE);
        TruncationSummary before = summary();

        assertEquals(
                2,
                run(request(TRUNCATION_ACTION_RESEND).addTopics("t1").setDryRun(true))
                        .get(0)
                        .getSent());
        run(request(TRUNCATION_ACTION_DISMISS).setDryRun(true));

        assertEquals(List.of(), master.log);
        assertEquals(before, summary());
    }

    @Test
    void rejectedMessagesStayOpenAndAreRetriedAfterAPause() throws Exception {
        addMessages(3);
        save(Long.MAX_VALUE);
        master.missingTopics.add("t0");
        AutomaticResend automatic = new AutomaticResend(tails, new PrintingListener());

        automatic.step(0);
        master.missingTopics.clear();
        automatic.step(1_999);
        assertEquals(List.of("m1"), master.log);
        assertEquals("no such topic", summary().getResendError());

        automatic.step(2_000);
        assertEquals(List.of("m1", "m0", "m2"), master.log);
        assertEquals(TruncationState.TRUNCATION_STATE_RESENT, summary().getState());
    }

    @Test
    void onlyUndecidedHalfMessagesAndCommitsAreResent() throws Exception {
        tail.add(HALF, "rolled back", "REAL_TOPIC=t", "UNIQ_KEY=A");
        tail.add(HALF, "rolled back", "REAL_TOPIC=t", "UNIQ_KEY=A", "TRANSACTION_CHECK_TIMES=1");
        tail.add(HALF, "committed", "REAL_TOPIC=t", "UNIQ_KEY=B");
        tail.add(HALF, "open", "REAL_TOPIC=t", "UNIQ_KEY=C");
        tail.add("t", 0, 8, "committed".getBytes(StandardCharsets.UTF_8), "UNIQ_KEY=B");
        tail.add(LogRecord.OUTCOME_TOPIC, "1,");
        save(Long.MAX_VALUE);

        assertEquals(List.of("half-resolved", "half-resolved", "half", "committed"), kinds());
        assertEquals(2, run(request(TRUNCATION_ACTION_RESEND)).get(0).getSkipped());
        assertEquals(List.of("open", "committed"), master.log);
        assertEquals(TruncationState.TRUNCATION_STATE_RESENT, summary().getState());
    }

    @Test
    void theBrokersOwnCopiesAreNoMessages() throws Exception {
        tail.add(LogRecord.SCHEDULE_TOPIC, "delayed", "REAL_TOPIC=t", "DELAY=1");
        tail.add("t", "its delivery", "REAL_TOPIC=t", "DELAY=1");
        tail.add(TIMER, "timed", "REAL_TOPIC=t", "TIMER_OUT_MS=6000");
        tail.add(TIMER, "rolled", "REAL_TOPIC=t", "TIMER_DEQUEUE_MS=5500", "TIMER_ROLL_TIMES=1");
        tail.add("t", "its delivery", "REAL_TOPIC=t", "TIMER_DEQUEUE_MS=6000");
        tail.add("t", "forwarded by a consumer", "REAL_TOPIC=t", "TIMER_DEQUEUE_MS=4000");
        tail.add(LogRecord.SCHEDULE_TOPIC, "retry", "REAL_TOPIC=%RETRY%g", "DELAY=1", "TIMER_DEQUEUE_MS=6000");
        tail.add("%DLQ%g", "dead", "REAL_TOPIC=%RETRY%g", "DELAY=0");
        tail.add(TIMER, "checkpoint", "REAL_TOPIC=rmq_sys_REVIVE_LOG_c");
        tail.add(TIMER, "recalled", "REAL_TOPIC=t", "TIMER_OUT_MS=6000", "UNIQ_KEY=R");
        tail.add(TIMER, "recall", "REAL_TOPIC=t", "TIMER_OUT_MS=6000", "TIMER_DEL_UNIQKEY=t+R");
        save(Long.MAX_VALUE);

        assertEquals(List.of("delayed", "timed", "normal", "retry", "dead-letter", "recalled", "recall"), kinds());
    }

    @Test
    void aLargeCompressedBodyIsExportedInPieces() throws Exception {
        byte[] body = new byte[1 << 20];
        new SplittableRandom(1).nextBytes(body);
        tail.add("t", "<");
        tail.add("t", 0, 0x301, deflated(body), "user=value");
        tail.add("t", ">");
        save(Long.MAX_VALUE);

        List<TruncatedMessage> pieces =
                messages(request(TRUNCATION_ACTION_EXPORT)).toList();

        assertEquals(
                ByteString.copyFromUtf8("<").concat(ByteString.copyFrom(body)).concat(ByteString.copyFromUtf8(">")),
                ByteString.copyFrom(
                        pieces.stream().map(TruncatedMessage::getBody).toList()));
        assertEquals(Map.of("user", "value"), pieces.get(1).getPropertiesMap());
        assertTrue(messages(request(TRUNCATION_ACTION_SHOW))
                .allMatch(message -> message.getBody().isEmpty()));
    }

    @Test
    void aGzipBodyIsNamedAsSuch() throws Exception {
        ByteArrayOutputStream stored = new ByteArrayOutputStream();
        new GZIPOutputStream(stored).close();
        tail.add("t", 0, 1, stored.toByteArray());
        save(Long.MAX_VALUE);

        assertEquals(
                "gzip",
                run(request(TRUNCATION_ACTION_EXPORT)).get(0).getMessages(0).getBodyCompression());
    }

    @Test
    void aBodyThatInflatesBeyondTheLimitIsExportedAsStored() throws Exception {
        byte[] stored = deflated(new byte[17 << 20]);
        tail.add("t", 0, 1, stored);
        save(Long.MAX_VALUE);

        TruncatedMessage message = run(request(TRUNCATION_ACTION_EXPORT)).get(0).getMessages(0);

        assertEquals("zlib", message.getBodyCompression());
        assertArrayEquals(stored, message.getBody().toByteArray());
    }

    @Test
    void theReportIsBoundedAndBeginsWithTheLosses() throws Exception {
        addMessages(1);
        save(Long.MAX_VALUE);
        for (int i = 2; i <= 10; i++) {
            tail.save(folder.resolve(TailBuilder.ID + "." + i), 0);
        }
        tail.save(folder.resolve(TailBuilder.ID + ".incomplete"), 0);
        tails.refresh();

        assertEquals(TailBuilder.ID, summary().getId());
        assertEquals(2, tails.report().getOmitted());
        assertEquals(
                List.of(4, 4, 2),
                run(request(TRUNCATION_ACTION_LIST).setLimit(4)).stream()
                        .map(TruncationResponse::getTruncationsCount)
                        .toList());
    }

    @Test
    void malformedRequestsGetAnError() throws Exception {
        addMessages(1);
        save(Long.MAX_VALUE);

        for (TruncationRequest.Builder request : List.of(
                request(TRUNCATION_ACTION_SHOW).setId("../" + TailBuilder.ID),
                request(TRUNCATION_ACTION_LIST).setPosition(-1),
                request(TRUNCATION_ACTION_EXPORT).setBodyOffset(3),
                request(TRUNCATION_ACTION_SHOW).setActionValue(99))) {
            assertNotEquals("", tails.serve(request.build()).getError(), request::toString);
        }
    }

    @Test
    void withAclsOnlyAnAuthenticatedCallerReadsMessagesOrReleasesFiles() throws Exception {
        addMessages(1);
        save(Long.MAX_VALUE);
        DurabilitySettings acl =
                DurabilitySettings.newBuilder().setAclEnabled(true).build();
        try (TruncationService service = new TruncationService(new TruncationService.Host(
                folder, master, level -> 0, () -> 5, () -> acl, null, new PrintingListener()))) {
            service.start();
            await().atMost(1, TimeUnit.MINUTES).until(() -> service.report().getCountedEpoch() == 5);

            assertEquals(1, call(service, request(TRUNCATION_ACTION_LIST)).getTruncationsCount());
            for (TruncationAction action :
                    EnumSet.range(TRUNCATION_ACTION_SHOW, TruncationAction.TRUNCATION_ACTION_REBUILD)) {
                assertTrue(call(service, request(action)).getError().contains("enforces ACLs"));
            }
            assertFalse(service.isDisposable(directory()));

            call(service, request(TRUNCATION_ACTION_DISMISS).setCallerAuthenticated(true));
            assertTrue(service.isDisposable(directory()));
        }
        restart();
        assertEquals(TruncationState.TRUNCATION_STATE_DISMISSED, summary().getState());
    }

    private static TruncationResponse call(TruncationService service, TruncationRequest.Builder request)
            throws Exception {
        CompletableFuture<TruncationResponse> response = new CompletableFuture<>();
        service.handle(request.build(), response::complete);
        return response.get(1, TimeUnit.MINUTES);
    }

    private static byte[] deflated(byte[] body) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DeflaterOutputStream out = new DeflaterOutputStream(bytes)) {
            out.write(body);
        }
        return bytes.toByteArray();
    }

    private List<String> addMessages(int count) {
        List<String> bodies = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            bodies.add("m" + i);
            tail.add("t" + i % 2, "m" + i);
        }
        return bodies;
    }

    private Path directory() {
        return folder.resolve(TailBuilder.ID);
    }

    private void save(long acknowledgedUntil) throws IOException {
        tail.save(directory(), acknowledgedUntil);
        restart();
    }

    private void restart() throws IOException {
        tails = new SavedTails(folder, master, level -> 1_000L * level, new PrintingListener());
        tails.refresh();
    }

    private TruncationSummary summary() {
        return tails.report().getTruncations(0);
    }

    private static TruncationRequest.Builder request(TruncationAction action) {
        return TruncationRequest.newBuilder().setAction(action).setId(TailBuilder.ID);
    }

    private List<String> kinds() throws InterruptedException {
        return messages(request(TRUNCATION_ACTION_SHOW))
                .map(TruncatedMessage::getKind)
                .toList();
    }

    private Stream<TruncatedMessage> messages(TruncationRequest.Builder request) throws InterruptedException {
        return run(request).stream().flatMap(page -> page.getMessagesList().stream());
    }

    private List<TruncationResponse> run(TruncationRequest.Builder request) throws InterruptedException {
        List<TruncationResponse> pages = new ArrayList<>();
        TruncationResponse page;
        do {
            page = tails.serve(request.build());
            pages.add(page);
            assertTrue(page.getSerializedSize() <= 512 << 10 && pages.size() < 100);
            request.setPosition(page.getNextPosition()).setBodyOffset(page.getNextBodyOffset());
        } while (!page.getComplete() && page.getError().isEmpty());
        return pages;
    }
}
