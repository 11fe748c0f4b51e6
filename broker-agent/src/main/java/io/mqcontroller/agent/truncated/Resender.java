package io.mqcontroller.agent.truncated;

import io.mqcontroller.agent.log.LogRecord;
import io.mqcontroller.agent.truncated.ResendTarget.Outcome;
import io.mqcontroller.agent.truncated.ResendTarget.Receipt;
import io.mqcontroller.proto.controller.PendingResendFile;
import io.mqcontroller.proto.controller.TruncationRequest;
import io.mqcontroller.proto.controller.TruncationResponse;
import io.mqcontroller.proto.controller.TruncationState;
import io.mqcontroller.proto.controller.TruncationSummary;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Resends the messages of saved tails to the master, each once. */
record Resender(ResendTarget master, SupersededMessages superseded) {
    private static final int BATCH_MESSAGES = 256;
    private static final int BATCH_BYTES = 1 << 20;
    private static final long REQUEST_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Does the work of one request. The response has the progress also if this throws. */
    void resend(SavedTail tail, TruncationRequest request, TruncationResponse.Builder response)
            throws IOException, InterruptedException {
        long deadline = System.nanoTime() + REQUEST_NANOS;
        response.setNextPosition(request.getPosition());
        settlePending(tail);
        Selection selection = new Selection(tail, request);
        List<LogRecord> batch;
        do {
            batch = nextBatch(tail, selection, response);
            if (!batch.isEmpty()) {
                send(tail, batch, request.getDryRun(), response);
            }
            selection.writePositionTo(response);
        } while (!batch.isEmpty() && System.nanoTime() - deadline < 0);
        if (!request.getDryRun() && response.getComplete()) {
            closeIfDone(tail, request);
        }
    }

    /** Learns which messages of an interrupted batch have arrived. */
    private void settlePending(SavedTail tail) throws IOException, InterruptedException {
        Optional<PendingResendFile> pending = tail.journal().pending();
        if (pending.isEmpty()) {
            return;
        }
        List<LogRecord> batch = new ArrayList<>();
        for (long offset : pending.get().getOffsetsList()) {
            Optional.ofNullable(tail.read(offset).next()).ifPresent(batch::add);
        }
        tail.journal().finish(done(batch, master.check(pending.get().getMasterOffset(), batch)));
    }

    private static List<LogRecord> nextBatch(SavedTail tail, Selection selection, TruncationResponse.Builder response)
            throws IOException {
        List<LogRecord> batch = new ArrayList<>();
        long bytes = 0;
        while (batch.size() < BATCH_MESSAGES && bytes < BATCH_BYTES) {
            LogRecord record = selection.next();
            if (record == null) {
                break;
            } else if (tail.journal().contains(record)) {
                response.setAlreadySent(response.getAlreadySent() + 1);
            } else {
                batch.add(record);
                bytes += record.size();
            }
        }
        return batch;
    }

    private void send(SavedTail tail, List<LogRecord> candidates, boolean dryRun, TruncationResponse.Builder response)
            throws IOException, InterruptedException {
        List<LogRecord> skipped = new ArrayList<>();
        List<LogRecord> batch = new ArrayList<>();
        for (LogRecord record : candidates) {
            (superseded.contains(tail, record) ? skipped : batch).add(record);
        }
        Receipt receipt = master.check(ResendTarget.NOT_SENT, dryRun ? batch : List.of());
        if (!dryRun) {
            tail.journal().begin(receipt.logEnd(), batch);
            receipt = master.store(receipt.logEnd(), batch);
            tail.journal()
                    .finish(Stream.concat(skipped.stream(), done(batch, receipt).stream())
                            .toList());
        }
        response.setSkipped(response.getSkipped() + skipped.size());
        for (Outcome outcome : receipt.outcomes()) {
            switch (outcome) {
                case MISSING, STORED -> response.setSent(response.getSent() + 1);
                case PRESENT -> response.setAlreadySent(response.getAlreadySent() + 1);
                case OBSOLETE -> response.setSkipped(response.getSkipped() + 1);
                case REJECTED -> response.setRejected(response.getRejected() + 1);
            }
        }
        if (!receipt.rejection().isEmpty()) {
            tail.setResendError(receipt.rejection());
        }
    }

    private static List<LogRecord> done(List<LogRecord> batch, Receipt receipt) {
        Set<Outcome> open = EnumSet.of(Outcome.MISSING, Outcome.REJECTED);
        return IntStream.range(0, batch.size())
                .filter(i -> !open.contains(receipt.outcomes().get(i)))
                .mapToObj(batch::get)
                .toList();
    }

    private static void closeIfDone(SavedTail tail, TruncationRequest request) throws IOException {
        TruncationSummary summary = tail.summary();
        if (summary.getResentMessages() >= summary.getMessages() && summary.getUnreadableBytes() == 0) {
            tail.setState(TruncationState.TRUNCATION_STATE_RESENT);
        } else if (request.getTopicsCount() == 0 && summary.getResendError().isEmpty()) {
            throw new IOException("all intact messages were resent, but part of " + tail.id()
                    + " is corrupt; dismiss it to accept that loss");
        }
    }
}
