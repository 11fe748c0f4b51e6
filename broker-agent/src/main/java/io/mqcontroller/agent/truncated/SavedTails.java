package io.mqcontroller.agent.truncated;

import io.mqcontroller.agent.core.replica.AgentListener;
import io.mqcontroller.proto.controller.TruncationAck;
import io.mqcontroller.proto.controller.TruncationAction;
import io.mqcontroller.proto.controller.TruncationReport;
import io.mqcontroller.proto.controller.TruncationRequest;
import io.mqcontroller.proto.controller.TruncationResponse;
import io.mqcontroller.proto.controller.TruncationState;
import io.mqcontroller.proto.controller.TruncationSummary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntToLongFunction;
import java.util.stream.Stream;

/** Keeps track of the saved tails of one store, and carries out the requests for them. For one thread; blocks. */
final class SavedTails {
    private static final int REPORTED = 8;
    private static final int LISTED = 64;

    private final Path folder;
    private final AgentListener log;
    private final Resender resender;
    private final MessagePages pages;
    private final SortedMap<String, SavedTail> tails = new TreeMap<>();

    SavedTails(Path folder, ResendTarget master, IntToLongFunction delayMsOfLevel, AgentListener log) {
        this.folder = folder;
        this.log = log;
        SupersededMessages superseded = new SupersededMessages();
        resender = new Resender(master, superseded);
        pages = new MessagePages(superseded, delayMsOfLevel);
    }

    /**
     * Counts new directories, and forgets deleted ones.
     *
     * @throws IOException if a directory cannot be read; the others are counted nevertheless
     */
    void refresh() throws IOException {
        List<String> ids;
        try (Stream<Path> all = Files.isDirectory(folder) ? Files.list(folder) : Stream.empty()) {
            ids = all.filter(SavedTail::isTail)
                    .map(path -> path.getFileName().toString())
                    .toList();
        }
        tails.keySet().retainAll(Set.copyOf(ids));
        IOException failure = null;
        for (String id : ids) {
            try {
                if (!tails.containsKey(id)) {
                    add(SavedTail.open(folder.resolve(id), log));
                }
            } catch (IOException e) {
                failure = e;
            }
        }
        if (failure != null) {
            throw failure;
        }
    }

    private void add(SavedTail tail) {
        tails.put(tail.id(), tail);
        warnIfLost(tail);
    }

    /** Turns these tails into losses if they counted as harmless. */
    void markLost(List<String> ids) throws IOException {
        for (String id : ids) {
            SavedTail tail = tails.get(id);
            if (tail != null && tail.summary().getAcknowledged() == TruncationAck.TRUNCATION_ACK_NEVER) {
                tail.markAcknowledged();
                warnIfLost(tail);
            }
        }
    }

    private void warnIfLost(SavedTail tail) {
        if (tail.isOpenLoss()) {
            log.warn(
                    "event=messages_truncated messages=" + tail.summary().getMessages() + " directory="
                            + folder.resolve(tail.id())
                            + ": they may have been acknowledged; see mqctl group truncated list",
                    null);
        }
    }

    List<SavedTail> all() {
        return List.copyOf(tails.values());
    }

    TruncationReport.Builder report() {
        return TruncationReport.newBuilder()
                .setOmitted(Math.max(0, tails.size() - REPORTED))
                .addAllTruncations(tails.values().stream()
                        .sorted(Comparator.comparing(SavedTail::isOpenLoss)
                                .thenComparingLong(SavedTail::changedAtWallMs)
                                .reversed())
                        .limit(REPORTED)
                        .map(SavedTail::summary)
                        .toList());
    }

    TruncationResponse serve(TruncationRequest request) throws InterruptedException {
        TruncationResponse.Builder response = TruncationResponse.newBuilder();
        if (request.getPosition() < 0) {
            return response.setError("the position is out of range; begin with 0")
                    .build();
        } else if (request.getAction() == TruncationAction.TRUNCATION_ACTION_LIST) {
            return list(request);
        }
        SavedTail tail = tails.get(request.getId());
        if (tail == null) {
            return response.setError("this replica has no truncated messages with the id \""
                            + SavedTail.shortened(request.getId()) + "\"; see mqctl group truncated list")
                    .build();
        }
        try {
            switch (request.getAction()) {
                case TRUNCATION_ACTION_SHOW, TRUNCATION_ACTION_EXPORT -> pages.fill(tail, request, response);
                case TRUNCATION_ACTION_RESEND -> resend(tail, request, response);
                case TRUNCATION_ACTION_DISMISS -> dismiss(tail, request, response);
                default ->
                    response.setError(
                            "this agent does not know the action " + request.getActionValue() + "; upgrade it");
            }
        } catch (IOException e) {
            response.setError(describe(e));
        }
        return response.addTruncations(tail.summary()).build();
    }

    private TruncationResponse list(TruncationRequest request) {
        List<TruncationSummary> page = tails.values().stream()
                .skip(request.getPosition())
                .limit(request.getLimit() > 0 ? Math.min(LISTED, request.getLimit()) : LISTED)
                .map(SavedTail::summary)
                .toList();
        long next = request.getPosition() + page.size();
        return TruncationResponse.newBuilder()
                .addAllTruncations(page)
                .setNextPosition(next)
                .setComplete(next >= tails.size())
                .build();
    }

    private void resend(SavedTail tail, TruncationRequest request, TruncationResponse.Builder response)
            throws IOException, InterruptedException {
        if (request.getPosition() == 0) {
            tail.setResendError("");
        }
        try {
            resender.resend(tail, request, response);
        } catch (IOException e) {
            tail.setResendError(describe(e));
            throw e;
        } finally {
            if (!request.getDryRun() && response.getSent() > 0) {
                log.info("event=truncation_resent id=" + tail.id() + " messages=" + response.getSent());
            }
        }
    }

    private void dismiss(SavedTail tail, TruncationRequest request, TruncationResponse.Builder response)
            throws IOException {
        if (!request.getDryRun() && tail.summary().getState() == TruncationState.TRUNCATION_STATE_OPEN) {
            tail.setState(TruncationState.TRUNCATION_STATE_DISMISSED);
            log.info("event=truncation_dismissed id=" + tail.id());
        }
        response.setComplete(true);
    }

    /** The message of a subclass is often only a path. */
    private static String describe(IOException e) {
        return e.getClass() == IOException.class && e.getMessage() != null ? e.getMessage() : e.toString();
    }
}
