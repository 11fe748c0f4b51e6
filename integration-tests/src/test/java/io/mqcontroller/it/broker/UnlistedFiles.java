package io.mqcontroller.it.broker;

import io.mqcontroller.shared.broker.BrokerState;
import io.mqcontroller.shared.broker.StoreFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Finds the files of a broker's store that {@link BrokerState} does not list. */
@NullMarked
public final class UnlistedFiles {
    private UnlistedFiles() {}

    public static List<Path> in(Path store) {
        Path config = store.resolve("config");
        return Stream.of(store, config)
                .flatMap(directory -> StoreFiles.list(directory, entry -> !entry.equals(config)).stream())
                .map(store::relativize)
                .filter(entry -> BrokerState.ofFile(entry).isEmpty())
                .toList();
    }
}
