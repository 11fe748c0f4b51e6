package io.mqcontroller.agent.services.progress;

import io.mqcontroller.agent.store.CheckedBlocks;
import io.mqcontroller.shared.files.FileSync;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Remembers the progress that the services had at earlier ends of the commit log, more densely near its end. For one thread at a time. */
@NullMarked
public final class ProgressHistory {
    private static final int FORMAT = 1;
    private static final int MAX_SAMPLES = 64;

    /** Oldest first. */
    private final List<Sample> samples = new ArrayList<>();

    /** @param logEnd all messages that the progress covers lie before it */
    private record Sample(long logEnd, Progress progress) {}

    public void add(long logEnd, Progress progress) {
        truncate(logEnd);
        if (!samples.isEmpty()) {
            Sample last = samples.get(samples.size() - 1);
            if (last.progress().equals(progress)) {
                return;
            }
            // A higher position must stay known, because a file may still hold it.
            if (last.logEnd() == logEnd && last.progress().rewindsTo(progress).isEmpty()) {
                samples.remove(samples.size() - 1);
            }
        }
        samples.add(new Sample(logEnd, progress));
        if (samples.size() > MAX_SAMPLES) {
            thinOut();
        }
    }

    private void thinOut() {
        int densest = 1;
        for (int i = 2; i < samples.size() - 1; i++) {
            if (gapWithout(i) < gapWithout(densest)) {
                densest = i;
            }
        }
        samples.remove(densest);
    }

    /** Relative to its distance from the end, so that a rewind repeats little more than its truncation has removed. */
    private double gapWithout(int index) {
        long from = samples.get(index - 1).logEnd();
        return (samples.get(index + 1).logEnd() - from)
                / (samples.get(samples.size() - 1).logEnd() - from + 1.0);
    }

    /** The latest progress that covers nothing beyond this end, or else the earliest. The history must not be empty. */
    public Progress at(long logEnd) {
        return samples.get(Math.max(0, samples.size() - after(logEnd).size() - 1))
                .progress();
    }

    public List<Progress> after(long logEnd) {
        return samples.stream()
                .filter(sample -> sample.logEnd() > logEnd)
                .map(Sample::progress)
                .toList();
    }

    void truncate(long logEnd) {
        samples.removeIf(sample -> sample.logEnd() > logEnd);
    }

    public long lastLogEnd() {
        return samples.isEmpty() ? 0 : samples.get(samples.size() - 1).logEnd();
    }

    /** Ignores a file that is missing, corrupt, or older than this time. */
    public void load(Path file, long notBeforeWallMs) throws IOException {
        for (DataInputStream in : CheckedBlocks.read(file, FORMAT)) {
            if (in.readLong() >= notBeforeWallMs) {
                while (in.available() > 0) {
                    samples.add(new Sample(in.readLong(), Progress.read(in)));
                }
            }
        }
    }

    public void save(Path file, long nowWallMs) throws IOException {
        FileSync.replace(file, CheckedBlocks.encode(FORMAT, out -> {
            out.writeLong(nowWallMs);
            for (Sample sample : samples) {
                out.writeLong(sample.logEnd());
                sample.progress().write(out);
            }
        }));
    }
}
