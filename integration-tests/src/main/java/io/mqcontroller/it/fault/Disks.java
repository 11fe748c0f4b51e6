package io.mqcontroller.it.fault;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** A disk for each store, whose power can be cut, and which can be filled. */
public final class Disks implements AutoCloseable {
    private static final int MEGABYTES = 512;

    private final Map<Path, SmallDisk> disks = new ConcurrentHashMap<>();

    /** Before the process that has this store is started. */
    public void mountAt(Path store) {
        disks.put(store, SmallDisk.withPowerSwitchAt(store, MEGABYTES));
    }

    /** What the processes of this machine had not synced is lost, and so are they. */
    public void cutPower(Path store, List<ProcessHandle> processes) {
        fail(store);
        kill(processes);
    }

    /** The same for the disk alone: it takes nothing more until its {@linkplain #restorePower power is restored}. */
    public void fail(Path store) {
        diskAt(store).cutPower();
    }

    /** Returns when they have no files open any more. */
    public static void kill(List<ProcessHandle> processes) {
        processes.forEach(ProcessHandle::destroyForcibly);
        processes.forEach(process -> process.onExit().join());
    }

    public void restorePower(Path store) {
        diskAt(store).restorePower();
    }

    public void fill(Path store) {
        diskAt(store).fill();
    }

    public void fillTo(Path store, int percent) {
        diskAt(store).fillTo(percent);
    }

    /** See {@link SmallDisk#stall}. */
    public void stall(Path store, Duration length) {
        diskAt(store).stall(length);
    }

    public void makeRoom(Path store) {
        diskAt(store).makeRoom();
    }

    private SmallDisk diskAt(Path store) {
        SmallDisk disk = disks.get(store);
        if (disk == null) {
            throw new IllegalStateException(store + " is not on a disk of its own");
        }
        return disk;
    }

    /** Processes that have files open there should have ended. */
    @Override
    public void close() {
        disks.values().forEach(SmallDisk::close);
    }
}
