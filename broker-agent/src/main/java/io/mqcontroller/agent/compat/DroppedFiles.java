package io.mqcontroller.agent.compat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Collection;
import java.util.List;
import org.apache.rocketmq.store.MappedFileQueue;
import org.apache.rocketmq.store.logfile.MappedFile;

/**
 * Completes the deletion of mapped files. RocketMQ leaves a file on disk if it is being read or flushed, and the next start, or the next
 * file of that name, would bring its entries back.
 */
public final class DroppedFiles {
    private final List<MappedFile> files;

    private DroppedFiles(List<MappedFile> files) {
        this.files = files;
    }

    /** To be called before RocketMQ drops any of these files. */
    public static DroppedFiles watch(Collection<MappedFileQueue> owners) {
        return new DroppedFiles(owners.stream()
                .flatMap(owner -> owner.getMappedFiles().stream())
                .toList());
    }

    /** To be called before anything is appended again. A reader keeps its mapping. */
    public void delete() throws IOException {
        for (MappedFile file : files) {
            if (!file.isAvailable() && file.getFileChannel().isOpen()) {
                Files.deleteIfExists(file.getFile().toPath());
            }
        }
    }
}
