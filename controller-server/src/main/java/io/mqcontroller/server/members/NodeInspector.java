package io.mqcontroller.server.members;

import com.google.protobuf.ByteString;
import io.mqcontroller.controller.api.ControllerView;
import io.mqcontroller.controller.history.EventHistory;
import io.mqcontroller.proto.controller.OperatorReply;
import io.mqcontroller.proto.controller.OperatorRequest;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * Reports the state of this controller process to operators, and changes its log levels and configuration. Any thread; stages
 * complete on any.
 */
public interface NodeInspector {
    /** Runs the health checks and measures the disk; may take a second. */
    CompletionStage<Inspection> inspect();

    /** The events that this controller has seen since its start, the oldest first. */
    EventHistory history();

    /** The status of all groups, about a second old. */
    ControllerView view();

    /** The leader's answer to a request, if this controller does not lead; empty if there is none soon. */
    CompletionStage<Optional<OperatorReply>> askLeader(OperatorRequest request);

    /** Where the agents are that are connected to this controller, by the version that they run. */
    SortedMap<String, SortedSet<String>> agentVersions();

    /** The hash of the state after an entry of the log, or of the current one for 0; empty if that state is no longer kept. */
    CompletionStage<Optional<StateHash>> stateHash(long index);

    /** Takes a snapshot of the replicated state and returns its first part; empty if that is not possible now. */
    CompletionStage<Optional<CapturedPart>> capture();

    /** Another part of a snapshot; empty if that is no longer kept. */
    CompletionStage<Optional<CapturedPart>> captured(long capture, long offset);

    /** The level of a logger, {@code ""} for the root logger; empty if there is no such logger. */
    Optional<String> logLevel(String logger);

    /** Sets the level of a logger until the next start; false if there is no such logger. */
    boolean setLogLevel(String logger, String level);

    /** The effective configuration. */
    SortedMap<String, String> configuration();

    /**
     * Marks this controller as drained, which its readiness check reports, or ends that.
     *
     * @return whether this changed anything
     */
    boolean drained(boolean isDrained);

    /**
     * Changes a key of this controller's configuration, durably.
     *
     * @param dryRun only check whether it is possible
     * @param by address of the operator
     */
    CompletionStage<ConfigChange> changeConfiguration(String key, String value, boolean dryRun, String by);

    /** Runs work that takes too long for an event loop or the controller loop. */
    Executor slowWork();

    /** Texts for finding a fault in this controller, by file name. */
    CompletionStage<SortedMap<String, String>> diagnostics();

    /**
     * The result of a change.
     *
     * @param refused why nothing was changed; empty: the value is in force now
     */
    record ConfigChange(String before, Optional<String> refused) {}

    /**
     * @param failed the checks behind {@code /readyz} that do not hold
     * @param storeBytes of all files below the folder of the store
     * @param fsyncP99Ms an upper bound; empty before the first write
     */
    record Inspection(
            List<FailedCheck> failed,
            long storeBytes,
            long diskFreeBytes,
            long uptimeMs,
            OptionalLong fsyncP99Ms,
            OptionalLong maxOpenFiles) {
        public Inspection {
            failed = List.copyOf(failed);
        }

        /** @param message for people */
        public record FailedCheck(String name, String message) {}
    }

    /**
     * @param decidedTerm and {@code sequence}: which batch of decisions was the last to take effect
     * @param hash SHA-256, in hexadecimal digits
     */
    record StateHash(long decidedTerm, long sequence, String hash, long groups) {}

    /**
     * A part of a snapshot, as {@link io.mqcontroller.controller.replication.SnapshotCodec} writes it.
     *
     * @param capture number of the snapshot
     * @param totalBytes of all parts together
     */
    record CapturedPart(long capture, long totalBytes, ByteString bytes) {}
}
