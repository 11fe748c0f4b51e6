package io.mqcontroller.agent.health.diagnostics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.health.diagnostics.DiagnosticsService.Source;
import io.mqcontroller.proto.controller.AgentDiagnostics;
import io.mqcontroller.proto.controller.AgentDiagnosticsRequest;
import io.mqcontroller.proto.controller.DiagnosticsFile;
import io.mqcontroller.shared.log.ProcessReport;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.zip.InflaterInputStream;
import org.apache.rocketmq.common.message.MessageExt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class DiagnosticsServiceTest {
    private static final AgentDiagnosticsRequest ANONYMOUS = AgentDiagnosticsRequest.getDefaultInstance();
    private static final List<String> SECRETS = List.of("s3cr3t", "rocketmq", "");

    private static DiagnosticsService service(long deadlineMs, Source... sources) {
        return new DiagnosticsService(List.of(sources), () -> SECRETS, () -> false, deadlineMs);
    }

    private static String textOf(DiagnosticsFile file) throws IOException {
        try (InputStream in = new InflaterInputStream(file.getDeflated().newInput())) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static DiagnosticsFile collect(DiagnosticsService.Content content) {
        return service(60_000, new Source("a", true, content))
                .collect(ANONYMOUS)
                .join()
                .getFiles(0);
    }

    @Test
    void secretsAndMessagesAreRemovedButStackFramesStay() throws IOException {
        MessageExt message = new MessageExt();
        message.setBody(new byte[] {77, 78});
        message.putUserProperty("customer", "alice");
        String log = String.join(
                "\n",
                "login with s3cr3t failed",
                "Replace, key: initAuthenticationUser, value: {\"password\":\"of an earlier start\"}",
                "cannot store " + message,
                "rejected RemotingCommand [code=10, extFields={Signature=abc}]",
                "\tat org.apache.rocketmq.Secrets.run(Secrets.java:1)");

        assertEquals("""
                login with (not shown) failed
                Replace, key: initAuthenticationUser (not shown)
                cannot store MessageExt [ (not shown)
                rejected RemotingCommand [code=10, extFields= (not shown)
                \tat org.apache.rocketmq.Secrets.run(Secrets.java:1)
                """, textOf(collect(out -> out.accept(log))));
    }

    @Test
    void aMessageIsLeftOutAlsoAsJsonAndOverSeveralLines() throws IOException {
        String log = """
                2027-01-10 08:00:00 WARN main - cannot send {"topic":"t","body":"cHJpdmF0ZQ=="}
                2027-01-10 08:00:01 WARN main - cannot parse msgBody=Dear Ann,
                your order has been shipped
                \tat org.apache.rocketmq.Parser.run(Parser.java:1)
                2027-01-10 08:00:02 WARN main - flush failed
                java.io.IOException: no space
                """;

        assertEquals("""
                2027-01-10 08:00:00 WARN main - cannot send {"topic":"t","body": (not shown)
                2027-01-10 08:00:01 WARN main - cannot parse msgBody= (not shown)
                \tat org.apache.rocketmq.Parser.run(Parser.java:1)
                2027-01-10 08:00:02 WARN main - flush failed
                java.io.IOException: no space
                """, textOf(collect(out -> out.accept(log))));
    }

    @Test
    void aTextThatDoesNotCompressKeepsItsLastWholeLines() throws IOException {
        StringBuilder log = new StringBuilder();
        new Random(1)
                .longs(50_000)
                .forEach(number -> log.append("line ").append(number).append('\n'));

        DiagnosticsFile file = collect(out -> out.accept(log.toString()));

        assertTrue(file.getShortened());
        assertTrue(file.getDeflated().size() <= DiagnosticsService.MAX_DEFLATED_BYTES);
        assertTrue(file.getDeflated().size() > DiagnosticsService.MAX_DEFLATED_BYTES / 2);
        assertTrue(log.toString().endsWith("\n" + textOf(file)));
    }

    @Test
    void aStalledFileCostsOnlyItselfAndOneThread() throws IOException {
        Semaphore disk = new Semaphore(0);
        Source stalled = new Source("stalled", true, out -> {
            out.accept("begun\n");
            disk.acquireUninterruptibly();
        });
        Source failing = new Source("failing", true, _ -> {
            throw new IOException("no access for s3cr3t");
        });
        DiagnosticsService service = service(500, stalled, failing);
        try {
            CompletableFuture<AgentDiagnostics> first = service.collect(ANONYMOUS);
            assertTrue(first.join().getFiles(0).getError().contains("not complete after 500 ms"));
            assertEquals("begun\n", textOf(first.join().getFiles(0)));
            assertEquals("no access for (not shown)", first.join().getFiles(1).getError());

            assertTrue(service.collect(ANONYMOUS).join().getFiles(0).getError().contains("still reading"));
        } finally {
            disk.release();
        }
    }

    @Test
    void onlyOneCollectionRunsAtATime() {
        Semaphore disk = new Semaphore(0);
        DiagnosticsService service = service(60_000, new Source("a", true, _ -> disk.acquireUninterruptibly()));
        CompletableFuture<AgentDiagnostics> first = service.collect(ANONYMOUS);

        assertTrue(service.collect(ANONYMOUS).join().getError().contains("busy"));
        disk.release();
        assertEquals("", first.join().getError() + first.join().getFiles(0).getError());
    }

    @Test
    void aBrokerWithAclsServesOnlyAnAuthenticatedCaller() {
        DiagnosticsService service =
                new DiagnosticsService(List.of(new Source("a", true, _ -> {})), List::of, () -> true);

        AgentDiagnostics rejection = service.collect(ANONYMOUS).join();
        assertTrue(rejection.getError().contains("enforces ACLs"));
        assertEquals(0, rejection.getFilesCount());
        assertEquals(
                1,
                service.collect(ANONYMOUS.toBuilder()
                                .setCallerAuthenticated(true)
                                .build())
                        .join()
                        .getFilesCount());
    }

    @Test
    void theThreadDumpHasTheCallersStack() throws IOException {
        String dump = textOf(collect(ProcessReport::writeThreads));

        assertTrue(dump.contains("\"" + Thread.currentThread().getName() + "\" "), dump);
        assertTrue(dump.contains("theThreadDumpHasTheCallersStack"), dump);
    }

    @Test
    void aLogGivesTheAgentsEntriesAndTheWarningsOfRocketMq() throws IOException {
        String wanted = """
                2027-01-10 08:00:01 INFO main - agent: with the leader
                2027-01-10 08:00:02 ERROR SendMessageThread_1 - failed
                java.io.IOException: full
                \tat a.B.c(B.java:1)
                2027-01-10 08:00:03 INFO mqagent-replication - replicating
                2027-01-10T08:00:04.000Z WARN RocketmqStore main - slow
                08:00:04.100 INFO  mqagent-replicate - without a date
                """;

        assertEquals(wanted, LogFileTail.selectEntries("the rest of an entry\n" + wanted + """
                2027-01-10 08:00:05 INFO main - a setting, WARN level
                its second line
                """));
        assertThrows(IOException.class, () -> LogFileTail.selectEntries("{\"level\":\"WARN\"}\n"));
    }

    @Test
    void onlyWholeLinesOfALogAreRead(@TempDir Path folder) throws IOException {
        Path log = folder.resolve("broker.log");
        assertTrue(assertThrows(IOException.class, () -> LogFileTail.read(log))
                .toString()
                .contains("does not exist"));

        Files.writeString(log, "x".repeat(5 << 20) + "\nwhole\nunfinis");
        assertEquals("whole\n", LogFileTail.read(log));
        Files.writeString(log, "x".repeat(5 << 20));
        assertFalse(LogFileTail.read(log).contains("x"));
    }
}
