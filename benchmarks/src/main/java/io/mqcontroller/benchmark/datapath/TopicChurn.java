package io.mqcontroller.benchmark.datapath;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** Changes ten topics a second on a group's master: it creates them in one second, and deletes them in the next. */
@NullMarked
final class TopicChurn implements AutoCloseable {
    private static final List<String> TOPICS =
            IntStream.range(0, 10).mapToObj(i -> "churn-" + i).toList();

    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final AtomicLong requests = new AtomicLong();
    private final long sinceNanos = System.nanoTime();

    TopicChurn(Group group) {
        thread.scheduleAtFixedRate(() -> change(new MetadataAdmin(group.master().address())), 0, 1, TimeUnit.SECONDS);
    }

    private void change(MetadataAdmin master) {
        try {
            if (requests.get() % 2 == 0) {
                master.createTopics(TOPICS);
            } else {
                master.deleteTopics(TOPICS);
            }
            requests.incrementAndGet();
        } catch (IOException e) {
            Report.progress("a change of topics failed: " + e);
        }
    }

    double confirmedPerSecond() {
        return 1e9 * requests.get() * TOPICS.size() / (System.nanoTime() - sinceNanos);
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
