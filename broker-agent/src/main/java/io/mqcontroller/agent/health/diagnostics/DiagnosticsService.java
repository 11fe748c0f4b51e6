package io.mqcontroller.agent.health.diagnostics;

import com.google.protobuf.ByteString;
import io.mqcontroller.agent.jobs.JobKind;
import io.mqcontroller.proto.controller.AgentDiagnostics;
import io.mqcontroller.proto.controller.AgentDiagnosticsRequest;
import io.mqcontroller.proto.controller.DiagnosticsFile;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.zip.DeflaterOutputStream;

/**
 * Serves the requests for a broker's diagnostics that the leader relays. Each file is read by a task of its own, and the response has what
 * is there by the deadline, so a stalled disk costs only the files on it.
 */
public final class DiagnosticsService {
    /** The leader waits twice as long. */
    private static final long DEADLINE_MS = 4_000;

    private static final int MAX_CHARS = 512 << 10;

    /** The response precedes the next heartbeat on the same connection. */
    static final int MAX_DEFLATED_BYTES = 32 << 10;

    private final List<Source> sources;
    private final Supplier<Collection<String>> secrets;
    private final BooleanSupplier enforcesAcls;
    private final long deadlineMs;
    private final AtomicBoolean collecting = new AtomicBoolean();

    /** The names of the files that are being read. A task that hangs must not get company with each request. */
    private final Set<String> reading = ConcurrentHashMap.newKeySet();

    /** Writes the text of a file. It may block. */
    interface Content {
        void writeTo(Consumer<String> out) throws IOException;
    }

    /** @param foreign whether the text quotes what the agent has not selected */
    record Source(String name, boolean foreign, Content content) {}

    /** @param failure completes with "", or with the reason why the text is incomplete */
    private record Reading(Source source, Queue<String> pieces, CompletableFuture<String> failure) {}

    DiagnosticsService(List<Source> sources, Supplier<Collection<String>> secrets, BooleanSupplier enforcesAcls) {
        this(sources, secrets, enforcesAcls, DEADLINE_MS);
    }

    DiagnosticsService(
            List<Source> sources, Supplier<Collection<String>> secrets, BooleanSupplier enforcesAcls, long deadlineMs) {
        this.sources = sources;
        this.secrets = secrets;
        this.enforcesAcls = enforcesAcls;
        this.deadlineMs = deadlineMs;
    }

    /** Does not block, and the result does not fail. Any thread. */
    public CompletableFuture<AgentDiagnostics> collect(AgentDiagnosticsRequest request) {
        if (enforcesAcls.getAsBoolean() && !request.getCallerAuthenticated()) {
            return CompletableFuture.completedFuture(
                    error(
                            "this broker enforces ACLs, so only an authenticated administrator may read its"
                                    + " logs and settings; enable authentication on the controllers, and give mqctl credentials"));
        } else if (!collecting.compareAndSet(false, true)) {
            return CompletableFuture.completedFuture(
                    error("the broker is busy with another support bundle; try again"));
        }
        List<Reading> readings = sources.stream().map(this::begin).toList();
        var _ = JobKind.COLLECT_DIAGNOSTICS.executeAfter(
                deadlineMs,
                () -> readings.forEach(late -> late.failure()
                        .complete("it was not complete after " + deadlineMs + " ms; the disk may have stalled")));
        return CompletableFuture.allOf(readings.stream().map(Reading::failure).toArray(CompletableFuture<?>[]::new))
                .thenApplyAsync(_ -> responseOf(readings), JobKind.COLLECT_DIAGNOSTICS)
                // The exception's text is not redacted.
                .exceptionally(failure -> error("the collection failed with "
                        + Objects.requireNonNullElse(failure.getCause(), failure)
                                .getClass()
                                .getName()))
                .whenComplete((_, _) -> collecting.set(false));
    }

    private Reading begin(Source source) {
        Reading result = new Reading(source, new ConcurrentLinkedQueue<>(), new CompletableFuture<>());
        if (!reading.add(source.name())) {
            result.failure().complete("an earlier request is still reading it; the disk may have stalled");
            return result;
        }
        JobKind.COLLECT_DIAGNOSTICS.execute(() -> {
            String failure = "";
            try {
                source.content().writeTo(result.pieces()::add);
            } catch (IOException e) {
                failure = String.valueOf(e.getMessage());
            } catch (RuntimeException e) {
                failure = e.toString();
            } finally {
                reading.remove(source.name());
            }
            result.failure().complete(failure);
        });
        return result;
    }

    private AgentDiagnostics responseOf(List<Reading> readings) {
        Redaction redaction = new Redaction(secrets.get());
        AgentDiagnostics.Builder response = AgentDiagnostics.newBuilder();
        for (Reading file : readings) {
            String whole = String.join("", file.pieces());
            String end = endOf(whole, MAX_CHARS);
            String text = file.source().foreign() ? redaction.redact(end) : redaction.mask(end);
            boolean shortened = end.length() < whole.length();
            ByteString deflated = deflate(text);
            while (deflated.size() > MAX_DEFLATED_BYTES) {
                text = endOf(text, (int) (0.9 * text.length() * MAX_DEFLATED_BYTES / deflated.size()));
                deflated = deflate(text);
                shortened = true;
            }
            response.addFiles(DiagnosticsFile.newBuilder()
                    .setName(file.source().name())
                    .setDeflated(deflated)
                    .setShortened(shortened)
                    .setError(redaction.mask(file.failure().join())));
        }
        return response.build();
    }

    /** The last whole lines that fit. */
    private static String endOf(String text, int maxChars) {
        if (text.length() <= maxChars) {
            return text;
        }
        int lineEnd = text.indexOf('\n', text.length() - maxChars - 1);
        return lineEnd < 0 ? "" : text.substring(lineEnd + 1);
    }

    private static ByteString deflate(String text) {
        ByteString.Output bytes = ByteString.newOutput();
        try (OutputStream out = new DeflaterOutputStream(bytes)) {
            out.write(text.getBytes(StandardCharsets.UTF_8));
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return bytes.toByteString();
    }

    private static AgentDiagnostics error(String text) {
        return AgentDiagnostics.newBuilder().setError(text).build();
    }
}
