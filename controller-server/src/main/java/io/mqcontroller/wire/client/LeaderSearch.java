package io.mqcontroller.wire.client;

import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.ServerFrame;
import io.mqcontroller.proto.controller.StatusCode;
import io.mqcontroller.wire.client.Controllers.Answer;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Finds the leader for one request: asks the known controllers, follows their hints, and repeats that while none leads. */
final class LeaderSearch {
    private static final long RETRY_PAUSE_MS = 150;

    private final Controllers controllers;
    private final boolean changes;
    private final Supplier<ClientFrame.Builder> request;
    private final long deadlineNanos;
    private final Map<Endpoint, String> failures = new LinkedHashMap<>();

    /** Leaders by the hints of this round, each with the controller that named it. */
    private final Map<Endpoint, Endpoint> namedBy = new HashMap<>();

    private Optional<Endpoint> silentLeader = Optional.empty();
    private boolean rejected;
    private boolean answered;

    /** @param changes the request changes something: if its answer is lost it is not sent again */
    LeaderSearch(Controllers controllers, boolean changes, Supplier<ClientFrame.Builder> request) {
        this.controllers = controllers;
        this.changes = changes;
        this.request = request;
        deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(controllers.timeoutMs());
    }

    /** The leader's answer. */
    ServerFrame answer() throws CallException {
        Collection<Endpoint> known = controllers.known();
        for (boolean discovered = false; ; ) {
            Optional<ServerFrame> found = askAll(known);
            if (found.isPresent()) {
                return found.get();
            } else if (leftMs() <= RETRY_PAUSE_MS || !answered && rejected) {
                throw failure();
            }
            if (answered && !discovered) {
                // One that was removed knows the others, but not who leads them.
                known = controllers.members().keySet();
                discovered = true;
            }
            pause();
        }
    }

    private Optional<ServerFrame> askAll(Collection<Endpoint> known) throws CallException {
        Deque<Endpoint> candidates = new ArrayDeque<>(known);
        Set<Endpoint> asked = new HashSet<>();
        namedBy.clear();
        silentLeader = Optional.empty();
        while (!candidates.isEmpty() && leftMs() > 0) {
            Endpoint endpoint = candidates.poll();
            if (!asked.add(endpoint)) {
                continue;
            }
            Answer answer = controllers.askOnce(endpoint, request.get(), leftMs(), changes);
            rejected |= answer.isRejected();
            Optional<ServerFrame> found = answer.isThere() ? leaders(answer, candidates) : throughOther(answer);
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    /** The answer if it is a leader's; else the one that it names is asked next. */
    private Optional<ServerFrame> leaders(Answer answer, Deque<Endpoint> candidates) throws CallException {
        answered = true;
        StatusCode code = answer.frame().getStatus().getCode();
        if (code != StatusCode.NOT_LEADER && code != StatusCode.OVERLOADED) {
            return Optional.of(Controllers.checked(answer.frame(), answer.endpoint()));
        }
        failures.put(answer.endpoint(), answer.frame().getStatus().getMessage());
        String hint = answer.frame().getLeader().getAddress();
        if (!hint.isEmpty()) {
            candidates.addFirst(Endpoint.parse(hint));
            namedBy.put(Endpoint.parse(hint), answer.endpoint());
        }
        return Optional.empty();
    }

    /** What a leader that does not answer this machine answers the controller that has named it. */
    private Optional<ServerFrame> throughOther(Answer silent) {
        if (leftMs() > 0) {
            failures.put(silent.endpoint(), silent.failure());
        } else {
            // Only the time limit ended this attempt: the failure before it tells more.
            failures.putIfAbsent(silent.endpoint(), silent.failure());
        }
        Endpoint other = namedBy.get(silent.endpoint());
        if (other == null) {
            return Optional.empty();
        }
        silentLeader = Optional.of(silent.endpoint());
        return changes
                ? Optional.empty()
                : Optional.of(controllers.askLeaderThrough(other, request.get(), leftMs()))
                        .filter(Controllers::isOk)
                        .map(Answer::frame);
    }

    private CallException failure() {
        String unasked = controllers.known().stream()
                .filter(endpoint -> !failures.containsKey(endpoint))
                .map(Endpoint::toString)
                .collect(Collectors.joining(", "));
        if (!answered && !rejected && !unasked.isEmpty()) {
            return new CallException(
                    ExitCode.UNAVAILABLE,
                    "no response from " + Controllers.describe(failures) + "; no time was left to try " + unasked
                            + "; give a longer --timeout");
        }
        if (!answered || rejected) {
            return new CallException(ExitCode.UNAVAILABLE, Controllers.nobodyAnswers(failures, rejected));
        }
        return new CallException(
                ExitCode.UNAVAILABLE,
                "no leader responded within " + controllers.timeoutMs() + " ms: "
                        + Controllers.describe(failures) + "; "
                        + silentLeader
                                .map(leader -> "the other controllers report " + leader
                                        + " as the leader; check that this machine can reach it.")
                                .orElse("check that a majority of the controllers is up, or give a longer --timeout.")
                        + " \"mqctl status\" shows each controller");
    }

    private long leftMs() {
        return TimeUnit.NANOSECONDS.toMillis(deadlineNanos - System.nanoTime());
    }

    private static void pause() throws CallException {
        try {
            TimeUnit.MILLISECONDS.sleep(RETRY_PAUSE_MS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CallException(ExitCode.FAILED, "interrupted while waiting for a leader");
        }
    }
}
