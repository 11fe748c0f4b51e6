package io.mqcontroller.server.agents;

import io.mqcontroller.controller.api.ControllerView;
import io.mqcontroller.controller.history.EventHistory;
import io.mqcontroller.mqctl.config.ConfigChange;
import io.mqcontroller.proto.controller.OperatorReply;
import io.mqcontroller.proto.controller.OperatorRequest;
import io.mqcontroller.server.members.NodeInspector;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** A {@link io.mqcontroller.server.members.NodeInspector} with fixed answers. */
final class FakeInspector implements NodeInspector {
    boolean drained;
    Optional<OperatorReply> answerOfLeader = Optional.empty();
    Inspection inspection = new Inspection(List.of(), 0, 0, 0, OptionalLong.empty(), OptionalLong.empty());
    final EventHistory history = new EventHistory(100);
    Optional<StateHash> stateHash = Optional.empty();
    final SortedMap<String, String> levels = new TreeMap<>(Map.of("", "INFO"));
    final SortedMap<String, String> configuration = new TreeMap<>(Map.of("bindAddress", "127.0.0.1"));

    Optional<CapturedPart> captured = Optional.empty();

    @Override
    public CompletionStage<Inspection> inspect() {
        return CompletableFuture.completedFuture(inspection);
    }

    @Override
    public EventHistory history() {
        return history;
    }

    @Override
    public ControllerView view() {
        return ControllerView.EMPTY;
    }

    @Override
    public CompletionStage<Optional<OperatorReply>> askLeader(OperatorRequest request) {
        return CompletableFuture.completedFuture(answerOfLeader);
    }

    @Override
    public SortedMap<String, SortedSet<String>> agentVersions() {
        return new TreeMap<>(Map.of("1.0", new TreeSet<>(Set.of("10.0.0.1:5"))));
    }

    @Override
    public CompletionStage<Optional<StateHash>> stateHash(long index) {
        return CompletableFuture.completedFuture(stateHash);
    }

    @Override
    public CompletionStage<Optional<CapturedPart>> capture() {
        return CompletableFuture.completedFuture(captured);
    }

    @Override
    public CompletionStage<Optional<CapturedPart>> captured(long capture, long offset) {
        return CompletableFuture.completedFuture(captured.filter(part -> part.capture() == capture));
    }

    @Override
    public CompletionStage<ConfigChange> changeConfiguration(String key, String value, boolean dryRun, String by) {
        String before = configuration.get(key);
        if (before == null) {
            return CompletableFuture.completedFuture(new ConfigChange("", Optional.of(key + " is not a key")));
        }
        if (!dryRun) {
            configuration.put(key, value);
        }
        return CompletableFuture.completedFuture(new ConfigChange(before, Optional.empty()));
    }

    @Override
    public CompletionStage<SortedMap<String, String>> diagnostics() {
        return CompletableFuture.completedFuture(new TreeMap<>(Map.of("log.txt", "all is well\n")));
    }

    @Override
    public Optional<String> logLevel(String logger) {
        return Optional.ofNullable(levels.get(logger));
    }

    @Override
    public boolean setLogLevel(String logger, String level) {
        return levels.replace(logger, level) != null;
    }

    @Override
    public SortedMap<String, String> configuration() {
        return configuration;
    }

    @Override
    public Executor slowWork() {
        return Runnable::run;
    }

    @Override
    public boolean drained(boolean isDrained) {
        boolean changed = drained != isDrained;
        drained = isDrained;
        return changed;
    }
}
