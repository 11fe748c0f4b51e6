package io.mqcontroller.it.fault;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * A disk of its own for a folder, small enough to be filled in a moment. It outlives the processes that write to it. Only in a
 * JVM that has its own mounts ({@code src/test/network/bin/java}), which go with it.
 */
public final class SmallDisk implements AutoCloseable {
    private static final int PIECE_BYTES = 64 << 10;

    private final Path folder;
    private final Path filler;
    /** The file that it is on; empty: it is in memory. */
    private final Optional<Path> image;

    private SmallDisk(Path folder, Optional<Path> image) {
        this.folder = folder;
        this.filler = folder.resolve("filler");
        this.image = image;
    }

    /** Makes the folder, with a disk of this size in it. */
    public static SmallDisk mountAt(Path folder, int megabytes) {
        makeMountPoint(folder);
        NetworkCommand.run("mount", "-t", "tmpfs", "-o", "size=" + megabytes + "m", "small-disk", folder.toString());
        return new SmallDisk(folder, Optional.empty());
    }

    /** The same with a disk whose {@linkplain #cutPower power can be cut}; of 300 MB at least. It needs {@code xfsprogs}. */
    public static SmallDisk withPowerSwitchAt(Path folder, int megabytes) {
        makeMountPoint(folder);
        Path image = folder.resolveSibling(folder.getFileName() + ".xfs");
        NetworkCommand.run("mkfs.xfs", "-q", "-d", "file,name=" + image + ",size=" + megabytes + "m");
        SmallDisk disk = new SmallDisk(folder, Optional.of(image));
        disk.mount();
        return disk;
    }

    private static void makeMountPoint(Path folder) {
        Network.requireOwn();
        try {
            Files.createDirectories(folder);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void mount() {
        NetworkCommand.run("mount", "-o", "loop", image.orElseThrow().toString(), folder.toString());
    }

    /** Nothing is written any more, and what was not synced is lost. */
    public void cutPower() {
        NetworkCommand.run("xfs_io", "-x", "-c", "shutdown", folder.toString());
    }

    /** What was synced is there again. Processes that had files open there should have ended. */
    public void restorePower() {
        close();
        mount();
    }

    /** Writes until there is no room for one byte more, but what others free meanwhile. */
    public void fill() {
        try (OutputStream out = Files.newOutputStream(filler)) {
            byte[] piece = new byte[PIECE_BYTES];
            while (true) {
                out.write(piece);
            }
        } catch (IOException full) {
            if (!String.valueOf(full.getMessage()).startsWith("No space left")) {
                throw new UncheckedIOException("the disk is not full", full);
            }
        }
    }

    /** Fills this share of the disk without writing it. */
    public void fillTo(int percent) {
        File disk = folder.toFile();
        long bytes = disk.getUsableSpace() - disk.getTotalSpace() * (100 - percent) / 100;
        NetworkCommand.run("fallocate", "-l", Long.toString(bytes), filler.toString());
    }

    /** Blocks every write for this long, and returns afterwards. The disk resumes even if this JVM is killed meanwhile. */
    public void stall(Duration length) {
        NetworkCommand.run(
                "setsid",
                "-w",
                "sh",
                "-c",
                "fsfreeze -f \"$0\" && sleep $1; fsfreeze -u \"$0\"",
                folder.toString(),
                BigDecimal.valueOf(length.toMillis(), 3).toPlainString());
    }

    /** Takes back what {@link #fill} wrote. */
    public void makeRoom() {
        try {
            Files.deleteIfExists(filler);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** With all that is on it. Whoever had files open there should have ended. */
    @Override
    public void close() {
        // The mappings of a killed broker outlive it for a moment.
        NetworkCommand.run("umount", "--lazy", folder.toString());
    }
}
