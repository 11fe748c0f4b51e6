package io.mqcontroller.mqctl.roll;

import io.mqcontroller.mqctl.client.OnInterrupt;
import io.mqcontroller.shared.files.FileSync;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.ExitCode;
import java.io.IOException;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.OptionalLong;
import java.util.Properties;

/** Records in a file how far a roll has come, so that it can be resumed. The file exists only while a roll is unfinished. */
final class RollProgress {
    private static final String BEGUN = "begun";
    private static final String DONE = "done";

    private final Path file;
    /** For each target: begun, done, or in between the wall time in ms at which its successful command started. */
    private final Properties states = new Properties();

    RollProgress(Path file) throws CallException {
        this.file = file;
        try (Reader reader = Files.newBufferedReader(file, StandardCharsets.UTF_8)) {
            states.load(reader);
        } catch (NoSuchFileException none) {
            return;
        } catch (IOException | IllegalArgumentException e) {
            throw failure(file, e);
        }
        if (!states.values().stream().allMatch(state -> state.toString().matches("begun|done|[0-9]{1,18}"))) {
            throw new CallException(
                    ExitCode.USAGE, file + " is not the progress file of a roll; name another file with --state");
        }
    }

    /** Does the work while no other roll uses the file. */
    static <T> T locked(Path file, OnInterrupt.Work<T> work) throws CallException {
        try {
            Files.createDirectories(file.toAbsolutePath().getParent());
            try (FileChannel lock =
                    FileChannel.open(Path.of(file + ".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                if (lock.tryLock() == null) {
                    throw new OverlappingFileLockException();
                }
                return work.run();
            }
        } catch (OverlappingFileLockException e) {
            throw new CallException(
                    ExitCode.PRECONDITION, "another roll is using " + file + "; wait until it has finished");
        } catch (IOException e) {
            throw failure(file, e);
        }
    }

    boolean isEmpty() {
        return states.isEmpty();
    }

    boolean isDone(RollTarget target) {
        return DONE.equals(states.getProperty(target.name()));
    }

    boolean isUnfinished(RollTarget target) {
        return has(target.name()) && !isDone(target);
    }

    boolean has(String name) {
        return states.containsKey(name);
    }

    /** The names of the targets that the roll may have left drained. */
    List<String> unfinished() {
        return states.stringPropertyNames().stream()
                .filter(name -> !DONE.equals(states.getProperty(name)))
                .sorted()
                .toList();
    }

    /** When the target's command started, if it has succeeded; or when the target was released to the caller. */
    OptionalLong executedAtWallMs(RollTarget target) {
        String state = states.getProperty(target.name(), BEGUN);
        return state.equals(BEGUN) || state.equals(DONE)
                ? OptionalLong.empty()
                : OptionalLong.of(Long.parseLong(state));
    }

    /** Forgets all restarts, but not which targets are still drained. */
    void startOver() {
        states.values().removeIf(DONE::equals);
        states.replaceAll((name, state) -> BEGUN);
    }

    void begin(RollTarget target) throws CallException {
        states.setProperty(target.name(), BEGUN);
        save();
    }

    /** For a target whose drain was rejected. */
    void forget(RollTarget target) throws CallException {
        states.remove(target.name());
        if (states.isEmpty()) {
            delete();
        } else {
            save();
        }
    }

    void executed(List<RollTarget> targets, long startedAtWallMs) throws CallException {
        targets.forEach(target -> states.setProperty(target.name(), Long.toString(startedAtWallMs)));
        save();
    }

    void finish(RollTarget target) throws CallException {
        states.setProperty(target.name(), DONE);
        save();
    }

    private void save() throws CallException {
        StringWriter text = new StringWriter();
        try {
            states.store(text, "Progress of mqctl roll");
            FileSync.replace(file, text.toString().getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw failure(file, e);
        }
    }

    void delete() throws CallException {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            throw failure(file, e);
        }
    }

    private static CallException failure(Path file, Exception cause) {
        return new CallException(
                ExitCode.FAILED,
                "cannot use the progress file " + file + ": " + cause + "; name another file with --state");
    }
}
