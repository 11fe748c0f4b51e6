package io.mqcontroller.mqctl.store;

import io.mqcontroller.controller.config.ControllerConfig;
import io.mqcontroller.controller.replication.DecidedBatch;
import io.mqcontroller.controller.replication.RecordCodec;
import io.mqcontroller.controller.replication.ReplicatedState;
import io.mqcontroller.controller.replication.SnapshotCodec;
import io.mqcontroller.raft.core.Entry;
import io.mqcontroller.raft.core.EntryKind;
import io.mqcontroller.raft.core.LogDamagedException;
import io.mqcontroller.raft.core.RecoveredState;
import io.mqcontroller.raft.log.RocksLogStore;
import io.mqcontroller.raft.log.StoreOwner;
import io.mqcontroller.wire.Folders;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.ExitCode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;

/**
 * Content of a stopped controller's store: log, hard state, and the replicated state up to the last entry known to be committed.
 * Read from a copy, for opening a store changes it.
 *
 * @param base the state of its snapshot; empty without one
 */
public record StoreImage(RecoveredState recovered, ReplicatedState base) {
    /**
     * Reads all of it, and checks it as the controller would.
     *
     * @throws CallException if the store is damaged, in use, or not there
     */
    public static StoreImage read(ControllerConfig config) throws CallException {
        return withCopy(config, StoreImage::read);
    }

    /** Work on an open store. */
    interface Use<T> {
        T apply(RocksLogStore log) throws IOException;
    }

    /** Opens a copy of the store, because opening one writes to it. */
    static <T> T withCopy(ControllerConfig config, Use<T> use) throws CallException {
        Path store = config.store().resolve("raft");
        if (!Files.isDirectory(store)) {
            throw new CallException(
                    ExitCode.PRECONDITION,
                    "no controller store exists at " + store + "; check controllerStorePath in the configuration file");
        }
        try {
            assertNotInUse(store);
            Path copy = Files.createTempDirectory("mqctl-store");
            try {
                copy(store, copy);
                return with(config, copy, use);
            } finally {
                Folders.delete(copy);
            }
        } catch (LogDamagedException e) {
            throw new CallException(ExitCode.FAILED, "the store " + store + " is corrupt: " + e.getMessage());
        } catch (IOException e) {
            throw new CallException(ExitCode.FAILED, "cannot read the store " + store + ": " + e.getMessage());
        }
    }

    /** RocksDB holds a lock on this file for as long as it has the store open. */
    private static void assertNotInUse(Path store) throws IOException, CallException {
        Path lock = store.resolve("LOCK");
        if (!Files.exists(lock)) {
            return;
        }
        try (FileChannel channel = FileChannel.open(lock, StandardOpenOption.WRITE);
                FileLock free = channel.tryLock()) {
            if (free == null) {
                throw new CallException(
                        ExitCode.PRECONDITION, "the store " + store + " is in use: stop the controller first");
            }
        }
    }

    private static void copy(Path store, Path copy) throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.list(store)) {
            files = all.filter(Files::isRegularFile)
                    .filter(file -> !file.getFileName().toString().equals("LOCK"))
                    .toList();
        }
        for (Path file : files) {
            Files.copy(file, copy.resolve(file.getFileName()));
        }
    }

    static <T> T with(ControllerConfig config, Path directory, Use<T> use) throws IOException {
        try (RocksLogStore log = RocksLogStore.open(directory, new StoreOwner(config.raftCluster(), config.self()))) {
            return use.apply(log);
        }
    }

    private static StoreImage read(RocksLogStore log) throws IOException {
        RecoveredState recovered = log.recover();
        ReplicatedState state = ReplicatedState.EMPTY;
        if (recovered.snapshot().isPresent()) {
            try (InputStream content = log.openSnapshot(recovered.snapshot().get())) {
                state = SnapshotCodec.read(content);
            }
        }
        return new StoreImage(recovered, state);
    }

    /** The replicated state after all that is known to be committed. */
    public ReplicatedState state() {
        return stateAfter(recovered.hardState().commitIndex());
    }

    /** The replicated state after this entry, which is behind the snapshot, or its last one. */
    ReplicatedState stateAfter(long index) {
        ReplicatedState state = base;
        for (Entry entry : recovered.entries()) {
            if (entry.kind() == EntryKind.COMMAND && entry.index() <= index) {
                DecidedBatch batch = RecordCodec.decode(entry.command());
                state = state.accepts(entry.term(), batch) ? state.replay(batch) : state;
            }
        }
        return state;
    }
}
