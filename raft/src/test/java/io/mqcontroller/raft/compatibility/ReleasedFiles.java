package io.mqcontroller.raft.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Provides the files that a release wrote, from {@code golden/stores/RELEASE} on the class path. Beside the stores are that release's
 * own output of {@code mqctl group list} and {@code mqctl node list}, and a snapshot file of the same state.
 */
public record ReleasedFiles(String release) {
    public byte[] read(String name) throws IOException {
        String resource = "/golden/stores/" + release + "/" + name;
        try (InputStream in = requireNonNull(ReleasedFiles.class.getResourceAsStream(resource), resource)) {
            return in.readAllBytes();
        }
    }

    /** Unpacks {@code ID/store} and {@code ID/controller.conf} of each controller. */
    public void unpackControllers(Path directory) throws IOException {
        unpack("controllers.zip", directory, "");
    }

    /**
     * Unpacks the files whose path starts with the prefix. From 0.2.0 on there are two whole stores, {@code b1} and {@code b2}, each with
     * its {@code .conf}. The store {@code b1} has saved 100 truncated messages.
     */
    public void unpackBrokers(Path directory, String prefix) throws IOException {
        unpack("brokers.zip", directory, prefix);
    }

    /** Gives the unpacked stores the extended attributes that they have from 0.6.0 on, and that an archive may drop. */
    public void restoreLabels(Path directory) throws IOException {
        for (String line : new String(read("labels.txt"), UTF_8).lines().toList()) {
            String[] words = line.split(" ", -1);
            Files.setAttribute(directory.resolve(words[0]), "user:" + words[1], words[2].getBytes(UTF_8));
        }
    }

    /** The files get the current time, or RocketMQ would delete the commit log as expired. */
    private void unpack(String archive, Path directory, String prefix) throws IOException {
        Path copy = Files.write(Files.createDirectories(directory).resolve(archive), read(archive));
        try (ZipFile zip = new ZipFile(copy.toFile())) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                if (entry.getName().startsWith(prefix)) {
                    extract(zip, entry, directory);
                }
            }
        }
        Files.delete(copy);
    }

    private static void extract(ZipFile zip, ZipEntry entry, Path directory) throws IOException {
        Path target = directory.resolve(entry.getName());
        if (entry.isDirectory()) {
            Files.createDirectories(target);
            return;
        }
        Files.createDirectories(requireNonNull(target.getParent()));
        try (InputStream in = zip.getInputStream(entry)) {
            byte[] content = in.readAllBytes();
            boolean configuration = entry.getName().endsWith(".conf");
            Files.write(
                    target,
                    configuration
                            ? new String(content, UTF_8)
                                    .replace("@DIR@", directory.toString())
                                    .getBytes(UTF_8)
                            : content);
        }
    }
}
