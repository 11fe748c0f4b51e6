package io.mqcontroller.agent.runtime;

import io.mqcontroller.agent.core.ControllerList;
import io.mqcontroller.shared.files.FileSync;
import io.mqcontroller.shared.net.Addresses;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * Stores the controllers that their leader has named, in the file {@code controllers} of the broker's store. The list holds only for the
 * {@code controllerAddr} with which the broker was started: an operator who changes that may mean another cluster. A file that cannot be
 * understood counts as absent, because the broker can still try its seeds.
 */
@NullMarked
final class ControllersFile {
    private static final String NAME = "controllers";
    private static final String FORMAT = "version=1\ncontrollerAddr=%s\ncluster=%s\nmembers=%s\ndirect=%s\n";
    private static final Pattern CONTENT = Pattern.compile(FORMAT.formatted("(.*)", "(.*)", "(.+)", "(true|false)"));
    private static final int MAX_BYTES = 1 << 16;

    private final Path file;
    private final String seeds;

    /** @param seeds the addresses in {@code controllerAddr}, whose order does not count */
    ControllersFile(Path store, List<String> seeds) {
        file = store.resolve(NAME);
        this.seeds = String.join(";", new TreeSet<>(seeds));
    }

    ControllerList read() {
        Matcher content;
        try {
            content = CONTENT.matcher(Files.size(file) > MAX_BYTES ? "" : Files.readString(file));
        } catch (IOException absentOrUnreadable) {
            return ControllerList.NONE;
        }
        if (!content.matches() || !content.group(1).equals(seeds)) {
            return ControllerList.NONE;
        }
        List<String> members = List.of(content.group(3).split(";", -1));
        return members.size() <= ControllerList.MAX_MEMBERS && members.stream().allMatch(Addresses::isValid)
                ? new ControllerList(content.group(2), members, Boolean.parseBoolean(content.group(4)))
                : ControllerList.NONE;
    }

    /** Replaces the file atomically and durably, unless it has this list already. An empty list deletes it. */
    void write(ControllerList controllers) throws IOException {
        if (controllers.members().isEmpty()) {
            Files.deleteIfExists(file);
        } else if (!controllers.equals(read())) {
            String members = String.join(";", controllers.members());
            FileSync.replace(
                    file,
                    FORMAT.formatted(seeds, controllers.cluster(), members, controllers.direct())
                            .getBytes(StandardCharsets.UTF_8));
        }
    }
}
