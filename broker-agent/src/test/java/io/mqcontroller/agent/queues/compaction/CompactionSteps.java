package io.mqcontroller.agent.queues.compaction;

import io.mqcontroller.agent.replication.StoreDamage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.rocketmq.common.UtilAll;
import org.apache.rocketmq.store.kv.CompactionLog;

/** Replays the file operations of one real compaction of queue 0 of the topic {@code t}, in RocketMQ's order, up to a crash. */
final class CompactionSteps {
    private static final List<String> PARTS = List.of("compactionLog/t/0", "compactionCq/t/0");

    private final Path before;
    private final Path directory;
    private final List<Step> steps = new ArrayList<>();

    private interface Step {
        void run() throws IOException;
    }

    /** Takes copies of a store's directory {@code compaction} from before and after the compaction, and that directory. */
    CompactionSteps(Path before, Path after, Path directory) throws IOException {
        this.before = before;
        this.directory = directory;
        List<String> replaced = allButTheLastFile(before);
        List<String> written = allButTheLastFile(after);
        for (String name : written) {
            for (String part : PARTS) {
                steps.add(() -> Files.copy(
                        after.resolve(part, name),
                        Files.createDirectories(output(part)).resolve(name)));
            }
        }
        for (String part : PARTS) {
            Path home = directory.resolve(part);
            replaced.forEach(name -> steps.add(() -> Files.move(home.resolve(name), home.resolve(name + ".delete"))));
            written.forEach(name -> steps.add(() -> Files.move(output(part).resolve(name), home.resolve(name))));
            replaced.forEach(name -> steps.add(() -> Files.delete(home.resolve(name + ".delete"))));
        }
    }

    int count() {
        return steps.size();
    }

    /** For a closed store. */
    void stopAfter(int count) throws IOException {
        UtilAll.deleteFile(directory.toFile());
        StoreDamage.copy(before, directory);
        for (Step step : steps.subList(0, count)) {
            step.run();
        }
    }

    /** The names that are no part of a log or of its index. */
    List<String> leftovers() {
        return PARTS.stream()
                .flatMap(part -> Stream.of(directory.resolve(part).toFile().list()))
                .filter(name -> !name.matches("\\d+"))
                .toList();
    }

    private Path output(String part) {
        return directory.resolve(part, CompactionLog.COMPACTING_SUB_FOLDER);
    }

    /** A compaction leaves out the file that is being written. */
    private static List<String> allButTheLastFile(Path copy) throws IOException {
        try (Stream<Path> files = Files.list(copy.resolve(PARTS.getFirst()))) {
            List<String> names =
                    files.map(file -> file.getFileName().toString()).sorted().toList();
            return names.subList(0, names.size() - 1);
        }
    }
}
