package io.mqcontroller.it.scenario.lifecycles;

import io.mqcontroller.shared.broker.BrokerState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Damages the files of one item of {@link BrokerState} in the store of a stopped broker. */
@NullMarked
record Damage(BrokerState item, Fault fault) {
    /** This many consecutive seeds give every item every fault. */
    static final int SEEDS_FOR_ALL = 9;

    /** Without its identity a broker is another replica, and only a running broker has process files. */
    private static final Set<BrokerState> SPARED = EnumSet.of(BrokerState.IDENTITY, BrokerState.PROCESS_FILES);

    enum Fault {
        LOST,
        /** The files are those of a backup. */
        STALE,
        /** The second half of each file's content is zeros. */
        TORN
    }

    /** A third of the items. Which ones are damaged together changes with each round of seeds. */
    static List<Damage> draw(long seed) {
        List<BrokerState> items = new ArrayList<>(List.of(BrokerState.values()));
        items.removeIf(item -> item.paths().isEmpty() || SPARED.contains(item));
        Collections.shuffle(items, new Random(Math.floorDiv(seed - 1, SEEDS_FOR_ALL)));
        int faults = Fault.values().length;
        return IntStream.range(0, items.size())
                .filter(index -> Math.floorMod(seed + index, SEEDS_FOR_ALL) < faults)
                .mapToObj(index ->
                        new Damage(items.get(index), Fault.values()[Math.floorMod(seed + index, SEEDS_FOR_ALL)]))
                .toList();
    }

    void applyTo(Path store, Path backup) throws IOException {
        for (Path file : filesIn(store)) {
            if (fault != Fault.TORN) {
                Files.delete(file);
            } else if (item.paths().stream().anyMatch(store.relativize(file)::startsWith)) {
                tear(file);
            }
        }
        if (fault == Fault.STALE) {
            for (Path file : filesIn(backup)) {
                Path copy = store.resolve(backup.relativize(file));
                Files.createDirectories(copy.getParent());
                Files.copy(file, copy);
            }
        }
    }

    private List<Path> filesIn(Path store) throws IOException {
        try (Stream<Path> tree = Files.walk(store)) {
            return tree.filter(Files::isRegularFile)
                    .filter(file -> BrokerState.ofFile(store.relativize(file))
                            .filter(item::equals)
                            .isPresent())
                    .toList();
        }
    }

    private static void tear(Path file) throws IOException {
        byte[] content = Files.readAllBytes(file);
        int end = content.length;
        while (end > 0 && content[end - 1] == 0) {
            end--;
        }
        Arrays.fill(content, end / 2, end, (byte) 0);
        Files.write(file, content);
    }

    @Override
    public String toString() {
        return item + ":" + fault;
    }
}
