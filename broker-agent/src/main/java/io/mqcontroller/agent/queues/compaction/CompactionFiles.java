package io.mqcontroller.agent.queues.compaction;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;

import io.mqcontroller.shared.files.FileSync;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.rocketmq.common.UtilAll;
import org.jspecify.annotations.NullMarked;

/**
 * Recovers a compaction log from an interrupted compaction, and removes the files that compactions leave in its two directories.
 *
 * <p>RocketMQ writes the new files of the log and of its index into a subdirectory of each. It then replaces the log's files, and then
 * the index's, in three steps each: it renames the old files to {@code NAME.delete}, syncs and moves the new ones, and deletes the old
 * ones. So the old log exists until the last file of the new one is durable.
 */
@NullMarked
record CompactionFiles(Path log, Path index) {
    private static final String OUTPUT = "compacting";
    private static final String REPLACED = ".delete";

    /**
     * Undoes or completes the replacement in a closed log, and returns the log's first hole. A crash in here leaves a state that
     * RocketMQ could have left too.
     */
    Optional<TornLogCheck.Hole> recover() throws IOException {
        List<String> newIndex = TornLogCheck.fileNames(index.resolve(OUTPUT));
        if (!newIndex.isEmpty()) {
            if (TornLogCheck.fileNames(log.resolve(OUTPUT)).isEmpty()) {
                replaceIndex(newIndex);
                // The new index was not synced, so a power cut may have torn it anywhere.
                return TornLogCheck.firstHoleAnywhere(log, index);
            }
            restoreLog(newIndex);
        }
        return TornLogCheck.firstHole(log, index);
    }

    private void restoreLog(List<String> newFiles) throws IOException {
        for (String name : newFiles.reversed()) {
            Path output = log.resolve(OUTPUT, name);
            boolean isOld = Files.exists(index.resolve(name)) && Files.notExists(log.resolve(name + REPLACED));
            if (Files.exists(log.resolve(name)) && Files.notExists(output) && !isOld) {
                Files.move(log.resolve(name), output, ATOMIC_MOVE);
            }
        }
        for (String name : TornLogCheck.fileNames(index)) {
            Path replaced = log.resolve(name + REPLACED);
            if (Files.exists(replaced) && Files.notExists(log.resolve(name))) {
                Files.move(replaced, log.resolve(name), ATOMIC_MOVE);
            }
        }
        // Before the new index is deleted, which is the only record of the files that were moved.
        FileSync.sync(log);
    }

    private void replaceIndex(List<String> newFiles) throws IOException {
        for (String name : TornLogCheck.fileNames(index)) {
            if (Files.notExists(log.resolve(name))) {
                Files.move(index.resolve(name), index.resolve(name + REPLACED), ATOMIC_MOVE);
            }
        }
        for (String name : newFiles) {
            FileSync.publish(index.resolve(OUTPUT, name), index.resolve(name));
        }
    }

    /** While no compaction runs. */
    void removeLeftovers() throws IOException {
        removeOutput();
        removeReplaced();
    }

    /** The next compaction would write into these files, and keep their bytes beyond its own. */
    private void removeOutput() throws IOException {
        // The index's first: without the log's output, it would count as that of a replaced log.
        for (Path part : List.of(index, log)) {
            if (Files.exists(part.resolve(OUTPUT))) {
                UtilAll.deleteFile(part.resolve(OUTPUT).toFile());
                FileSync.sync(part);
            }
        }
    }

    /** RocketMQ only renames a file that a consumer is reading, and then cannot load the log. That consumer keeps its mapping. */
    private void removeReplaced() {
        Stream.of(log, index)
                .flatMap(part -> Stream.ofNullable(part.toFile().listFiles((_, name) -> name.endsWith(REPLACED))))
                .flatMap(Stream::of)
                .forEach(UtilAll::deleteFile);
    }
}
