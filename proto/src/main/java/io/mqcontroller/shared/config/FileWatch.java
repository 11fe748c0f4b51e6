package io.mqcontroller.shared.config;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/**
 * Loads a set of files again when any of them has changed. It compares contents, because Kubernetes replaces a mounted Secret by
 * a symbolic link. It uses only the JDK, so that it runs on a name server's class path too.
 */
@NullMarked
public final class FileWatch {
    private static final long PERIOD_MS = 2_000;
    private static final ScheduledExecutorService THREAD = Executors.newSingleThreadScheduledExecutor(task -> {
        Thread thread = new Thread(task, "file-watch");
        thread.setDaemon(true);
        return thread;
    });

    private final List<Path> files;
    private final Callable<?> load;
    private final Consumer<Exception> onFailure;
    private List<Optional<ByteBuffer>> loaded;
    private List<Optional<ByteBuffer>> lastSeen;

    /** @param onFailure called once for each version of the files that {@code load} rejects */
    public FileWatch(List<Path> files, Callable<?> load, Consumer<Exception> onFailure) {
        this.files = List.copyOf(files);
        this.load = load;
        this.onFailure = onFailure;
        loaded = contents(files);
        lastSeen = loaded;
    }

    /** Watches until the process exits. */
    @SuppressWarnings("FutureReturnValueIgnored") // The check reports its own failures.
    public void start() {
        if (!files.isEmpty()) {
            THREAD.scheduleWithFixedDelay(this::check, PERIOD_MS, PERIOD_MS, TimeUnit.MILLISECONDS);
        }
    }

    /** Waits until two checks agree, because files that belong together are copied one at a time. */
    void check() {
        List<Optional<ByteBuffer>> seen = contents(files);
        if (seen.equals(lastSeen) && !seen.equals(loaded)) {
            loaded = seen;
            try {
                load.call();
            } catch (Exception e) {
                onFailure.accept(e);
            }
        }
        lastSeen = seen;
    }

    private static List<Optional<ByteBuffer>> contents(List<Path> files) {
        return files.stream().map(FileWatch::content).toList();
    }

    private static Optional<ByteBuffer> content(Path file) {
        try {
            return Optional.of(ByteBuffer.wrap(Files.readAllBytes(file)));
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }
}
