package io.mqcontroller.agent.config;

import io.mqcontroller.shared.broker.StoreFiles;
import io.mqcontroller.shared.config.Placeholders;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Finds the placeholders that a template has left in {@code broker.conf}. RocketMQ takes them literally. */
@NullMarked
final class TemplateCheck {
    private TemplateCheck() {}

    /**
     * A line for each value with a placeholder.
     *
     * @param keys of the broker; a plug-in may fill in the values of its own keys
     */
    static List<String> findings(Properties conf, Set<String> keys) {
        return conf.stringPropertyNames().stream()
                .filter(keys::contains)
                .sorted()
                .flatMap(key -> Placeholders.error(key, conf.getProperty(key)).map(error -> key + " " + error).stream())
                .toList();
    }

    /** Whether a broker has run on the store that the file names. Its name or its directory may then be such a text, and must stay so. */
    static boolean hasUsedStore(Properties conf) {
        StoreFiles store = StoreFiles.of(conf);
        try {
            return Files.exists(store.identity())
                    || store.commitLogFileBytesInUse().isPresent();
        } catch (UncheckedIOException closedToThisUser) {
            return true;
        }
    }
}
