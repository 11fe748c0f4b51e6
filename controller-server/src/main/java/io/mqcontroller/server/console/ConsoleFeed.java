package io.mqcontroller.server.console;

import io.mqcontroller.controller.api.GroupsOverview;
import io.mqcontroller.controller.history.EventHistory;
import io.mqcontroller.controller.reports.BrokersReport;
import io.mqcontroller.controller.reports.ProblemReport;
import io.mqcontroller.controller.reports.StateMessages;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.proto.controller.Event;
import io.mqcontroller.server.http.HttpStream.Outlet;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the state that the console page shows, and streams its changes to all open pages. Without an open page it only takes
 * samples for the charts. Methods run on the console's thread unless they say otherwise.
 */
final class ConsoleFeed {
    private static final Logger LOG = LoggerFactory.getLogger(ConsoleFeed.class);
    private static final long TICK_MS = 1_000;
    private static final long LEAST_PAUSE_MS = 50;
    private static final long LONGEST_PAUSE_MS = 5_000;
    private static final int PAUSES_PER_LOOK = 20;
    private static final int TICKS_BETWEEN_SAMPLES = 2;
    private static final int TICKS_BETWEEN_CHECKS = 5;

    /** Without an open page: often enough for the lags that the next one shows. */
    private static final int TICKS_BETWEEN_IDLE_LOOKS = 15;

    private static final int MAX_SAMPLES = 900;
    private static final int MAX_EVENTS = 200;
    private static final int MAX_EVENTS_OF_GROUP = 100;
    private static final int MAX_WAITING_FOR_STATE = 64;

    /** More changes at once are cheaper to fetch as a whole, compressed. */
    private static final int MAX_ROWS_PER_FRAME = 500;

    private static final int MAX_WATCHERS = 64;

    private final ConsoleSources sources;
    private final ScheduledExecutorService thread;
    private final EventBuffer frames =
            new EventBuffer(UUID.randomUUID().toString().substring(0, 8));
    private final NodesWatch nodes;
    private final List<Outlet> watchers = new ArrayList<>();
    private final Deque<Sample> samples = new ArrayDeque<>();
    private final List<Event> events = new ArrayList<>();
    private final LagHistory lags = new LagHistory();
    private final SendHistory sends = new SendHistory(MAX_SAMPLES);
    private final AtomicInteger waitingForState = new AtomicInteger();
    private final AtomicBoolean lookDue = new AtomicBoolean();
    private SortedMap<GroupKey, GroupRow> rows = new TreeMap<>();
    private String nodesText = "";
    private String problemsText = "{}";
    private long eventsSeen = -1;
    private volatile int watcherCount;
    private boolean looking;
    private long lookedNanos = System.nanoTime() - TimeUnit.MILLISECONDS.toNanos(LONGEST_PAUSE_MS);
    private volatile long pauseMs = LEAST_PAUSE_MS;
    private boolean lookAgain;
    private long ticks;
    private Optional<PageState> lastState = Optional.empty();

    /** What the leader told at the last overview, if this controller does not lead. */
    private Optional<BrokersReport> toldByLeader = Optional.empty();

    ConsoleFeed(ConsoleSources sources, ScheduledExecutorService thread) {
        this.sources = sources;
        this.thread = thread;
        nodes = new NodesWatch(sources);
    }

    /** Starts the feed. Any thread, once. */
    void start() {

        thread.scheduleAtFixedRate(this::tick, 0, TICK_MS, TimeUnit.MILLISECONDS);
    }

    /** The current state of the page. Any thread; fails if too many requests wait for it already. */
    CompletionStage<PageState> state() {
        CompletableFuture<PageState> state = new CompletableFuture<>();
        if (waitingForState.incrementAndGet() > MAX_WAITING_FOR_STATE) {
            waitingForState.decrementAndGet();
            state.completeExceptionally(new RejectedExecutionException("too many requests are waiting for the state"));
            return state;
        }
        state.whenComplete((text, failure) -> waitingForState.decrementAndGet());
        try {
            thread.execute(() -> answer(state));
        } catch (RejectedExecutionException stopping) {
            state.completeExceptionally(stopping);
        }
        return state;
    }

    private void answer(CompletableFuture<PageState> state) {
        if (looked()) {
            complete(state);
            return;
        }
        overview().whenComplete((done, failure) -> {
            if (failure == null) {
                complete(state);
            } else {
                state.completeExceptionally(failure);
            }
        });
    }

    /** Whether the last overview is too recent to ask for another one. */
    private boolean looked() {
        return System.nanoTime() - lookedNanos < TimeUnit.MILLISECONDS.toNanos(pauseMs);
    }

    private void complete(CompletableFuture<PageState> state) {
        try {
            state.complete(currentState());
        } catch (RuntimeException e) {
            state.completeExceptionally(e);
        }
    }

    /**
     * Asks for an overview, and sends what has changed. The pause afterwards is many times as long as that
     * took, because the loop has more important things to do, most of all when much happens.
     */
    private CompletionStage<Void> overview() {
        long beganNanos = System.nanoTime();
        return ClusterOverview.ask(sources)
                .thenAcceptAsync(
                        overview -> {
                            lookedNanos = System.nanoTime();
                            long tookMs = TimeUnit.NANOSECONDS.toMillis(lookedNanos - beganNanos);
                            pauseMs = Math.min(LONGEST_PAUSE_MS, Math.max(LEAST_PAUSE_MS, PAUSES_PER_LOOK * tookMs));
                            takeIn(overview);
                        },
                        thread);
    }

    /** The events of a group and the lags of its replicas as JSON. Any thread. */
    CompletionStage<byte[]> history(GroupKey key) {
        return CompletableFuture.supplyAsync(
                () -> {
                    List<Event> all = sources.history().all().stream()
                            .filter(seen -> seen.getGroup().equals(StateMessages.of(key)))
                            .toList();
                    GroupRow row = rows.get(key);
                    return GroupHistoryJson.of(
                            all.subList(Math.max(0, all.size() - MAX_EVENTS_OF_GROUP), all.size()),
                            row == null ? new TreeMap<>() : lags.of(row),
                            sends.of(key));
                },
                thread);
    }

    /** Sends the events after {@code cursor} to a page, and all later ones. Any thread. */
    void watch(String cursor, Outlet outlet) {
        thread.execute(() -> {
            Optional<List<byte[]>> missed = frames.after(cursor);
            // A second is what a browser may wait before it comes back; some wait much longer on their own.
            outlet.send("retry: 1000\n\n".getBytes(StandardCharsets.UTF_8));
            if (missed.isPresent()) {
                missed.get().forEach(outlet::send);
            } else {
                outlet.send(EventBuffer.frame(frames.cursor(), "reset", "{}"));
            }
            if (watchers.isEmpty()) {
                nodes.check();
            }
            watchers.add(outlet);
            watcherCount = watchers.size();
            lookSoon();
        });
    }

    /** Whether the limit of open pages is reached. Any thread. */
    boolean isFull() {
        return watcherCount >= MAX_WATCHERS;
    }

    private void tick() {
        try {
            ticks++;
            nodes.look(System.nanoTime());
            if (ticks % TICKS_BETWEEN_SAMPLES == 0) {
                sample();
            }
            if (!watchers.isEmpty() && ticks % TICKS_BETWEEN_CHECKS == 0) {
                nodes.check();
            }
            if ((!watchers.isEmpty() || ticks % TICKS_BETWEEN_IDLE_LOOKS == 0) && !looked()) {
                look();
            }
        } catch (RuntimeException e) {
            LOG.warn("event=console_failed", e);
        }
    }

    /** Schedules an overview before the next tick, with a short delay so that changes are sent together. Any thread. */
    private void lookSoon() {
        if (lookDue.compareAndSet(false, true)) {
            try {
                thread.schedule(
                        () -> {
                            lookDue.set(false);
                            if (!watchers.isEmpty()) {
                                look();
                            }
                        },
                        pauseMs,
                        TimeUnit.MILLISECONDS);
            } catch (RejectedExecutionException stopping) {
                LOG.debug("event=console_stopped");
            }
        }
    }

    private void look() {
        if (looking) {
            lookAgain = true;
            return;
        }
        looking = true;
        overview().whenComplete((done, failure) -> {
            looking = false;
            if (lookAgain) {
                lookAgain = false;
                lookSoon();
            }
        });
    }

    private void sample() {
        Sample sample = Sample.of(sources.view().get(), toldByLeader, System.currentTimeMillis());
        if (samples.size() == MAX_SAMPLES) {
            samples.removeFirst();
        }
        samples.addLast(sample);
        sends.add(sources.view().get().agents().sends(), System.currentTimeMillis());
        // It also keeps idle connections busy, so that a page notices when its connection is gone.
        send("sample", ConsoleJson.text(json -> RowJson.write(json, sample)));
    }

    /**
     * Compares an overview with the one before and sends the differences: groups first, so that an event finds the group as
     * it is after it.
     */
    private void takeIn(ClusterOverview looked) {
        GroupsOverview overview = looked.groups();
        toldByLeader = looked.told();
        SortedMap<GroupKey, GroupRow> now = new TreeMap<>();
        List<GroupRow> changed = new ArrayList<>();
        ProblemReport problems = looked.problems(sources);
        long atWallMs = System.currentTimeMillis();
        lags.begin(looked.knowsBrokers(), atWallMs);
        overview.metadata().groups().forEach((key, group) -> {
            GroupRow before = rows.get(key);
            GroupRow row = rowOf(group, overview, problems, before);
            now.put(key, row);
            if (row != before) {
                changed.add(row);
                lags.add(row, before, atWallMs);
            }
        });
        List<GroupKey> removed =
                rows.keySet().stream().filter(key -> !now.containsKey(key)).toList();
        removed.forEach(lags::remove);
        rows = now;
        if (changed.size() + removed.size() > MAX_ROWS_PER_FRAME) {
            frames.clear();
            send("reset", "{}");
        } else if (!changed.isEmpty() || !removed.isEmpty()) {
            send("groups", PageState.ofChange(changed, removed));
        }
        String problemsNow = ProblemJson.text(problems, overview.metadata().pause());
        if (!problemsNow.equals(problemsText)) {
            problemsText = problemsNow;
            send("problems", problemsText);
        }
        takeInEvents();

        String nodesNow = nodes.text(System.nanoTime(), looked.knowsBrokers());
        if (!nodesNow.equals(nodesText)) {
            nodesText = nodesNow;
            send("nodes", nodesText);
        }
    }

    private static GroupRow rowOf(BrokerGroup group, GroupsOverview overview, ProblemReport problems, GroupRow before) {
        GroupRow row = GroupRow.of(group, overview, problems);
        return row.showsTheSameAs(before) ? before : row;
    }

    private void takeInEvents() {
        EventHistory.Changes changes = sources.history().changedAfter(eventsSeen);
        for (Event event : changes.events()) {
            if (event.getIndex() <= eventsSeen) {
                events.replaceAll(sent -> RowJson.keyOf(sent).equals(RowJson.keyOf(event)) ? event : sent);
            } else if (events.add(event) && events.size() > MAX_EVENTS) {
                events.remove(0);
            }
            send(
                    event.getIndex() <= eventsSeen ? "amended" : "history",
                    ConsoleJson.text(json -> RowJson.write(json, event)));
        }
        eventsSeen = changes.index();
    }

    private void send(String event, String json) {
        byte[] frame = frames.add(event, json);
        watchers.removeIf(outlet -> !outlet.send(frame));
        watcherCount = watchers.size();
    }

    private PageState currentState() {
        String cursor = frames.cursor();
        if (lastState.isEmpty() || !lastState.get().cursor().equals(cursor)) {
            lastState = Optional.of(PageState.of(cursor, nodesText, problemsText, rows.values(), events, samples));
        }
        return lastState.get();
    }
}
