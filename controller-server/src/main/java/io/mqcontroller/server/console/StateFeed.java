package io.mqcontroller.server.console;

import io.mqcontroller.controller.api.ControllerView;
import io.mqcontroller.controller.history.EventHistory;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.proto.controller.ChartSample;
import io.mqcontroller.proto.controller.Event;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.wire.json.Fields;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Answers the page's polls with what has changed since their cursor. It keeps nothing for a page: a cursor holds all that the page has
 * seen. Owned by the console's thread.
 */
@NullMarked
final class StateFeed {
    private static final int MAX_EVENTS = 200;

    /** A page that has missed more gets the whole state. */
    private static final int MAX_CHANGES = 5_000;

    private final ConsoleSources sources;
    private final ClusterCharts charts;
    private final LagHistory lags;
    private final Deque<Change> changes = new ArrayDeque<>();
    private final Part summary = new Part("summary");
    private final Part controllers = new Part("controllers");
    private SortedMap<GroupKey, GroupStatus> groups = Collections.emptySortedMap();
    private Optional<ControllerView> summarized = Optional.empty();

    /** Names this process in one leadership, or outside any. Cursors of other feeds mean nothing here. */
    private long feed = randomFeed();

    private long term;
    private long version;

    /** A cursor from this version on has all its later changes in {@link #changes}. */
    private long oldestVersion;

    private record Change(long version, GroupKey group) {}

    /** @param eventIndex of the Raft log */
    private record Cursor(long feed, long version, long eventIndex, long sampleWallMs) {
        private static final Pattern FORM = Pattern.compile("(\\d{1,18})_(\\d{1,18})_(-?\\d{1,18})_(\\d{1,18})");
        static final Cursor START = new Cursor(0, -1, -1, 0);

        static Cursor parse(String text) {
            Matcher parts = FORM.matcher(text);
            return parts.matches()
                    ? new Cursor(
                            Long.parseLong(parts.group(1)),
                            Long.parseLong(parts.group(2)),
                            Long.parseLong(parts.group(3)),
                            Long.parseLong(parts.group(4)))
                    : START;
        }

        String text() {
            return feed + "_" + version + "_" + eventIndex + "_" + sampleWallMs;
        }
    }

    /** Holds a small part of the state, which is sent as a whole whenever it differs. */
    private final class Part {
        private final String name;
        private Object fields = Map.of();
        private long changedIn;

        Part(String name) {
            this.name = name;
        }

        void set(Object now) {
            if (!now.equals(fields)) {
                fields = now;
                changedIn = ++version;
            }
        }

        void addIfNewer(Cursor cursor, Map<String, Object> data) {
            if (changedIn > cursor.version()) {
                data.put(name, fields);
            }
        }
    }

    StateFeed(ConsoleSources sources, ClusterCharts charts, LagHistory lags) {
        this.sources = sources;
        this.charts = charts;
        this.lags = lags;
    }

    private static long randomFeed() {
        return ThreadLocalRandom.current().nextLong(1, 1L << 48);
    }

    /** Notes which groups differ from those of the previous view. An unchanged group is the same object, and so is an unchanged map. */
    void follow(ControllerView view) {
        long nowWallMs = System.currentTimeMillis();
        if (view.term() != term) {
            term = view.term();
            feed = randomFeed();
            groups = view.groups();
            lags.startOver(nowWallMs);
        }
        if (view.groups() == groups) {
            return;
        }
        version++;
        SortedMap<GroupKey, GroupStatus> before = groups;
        groups = view.groups();
        int kept = 0;
        for (Map.Entry<GroupKey, GroupStatus> now : groups.entrySet()) {
            GroupStatus was = before.get(now.getKey());
            kept += was == null ? 0 : 1;
            if (was != now.getValue()) {
                changed(now.getKey());
                lags.add(now.getKey(), was, now.getValue(), nowWallMs);
            }
        }
        if (kept < before.size()) {
            before.keySet().stream().filter(key -> !groups.containsKey(key)).forEach(removed -> {
                changed(removed);
                lags.remove(removed);
            });
        }
    }

    private void changed(GroupKey group) {
        if (changes.size() == MAX_CHANGES) {
            oldestVersion = changes.removeFirst().version();
        }
        changes.addLast(new Change(version, group));
    }

    ApiResponse since(String text) {
        long ageMs = sources.viewAgeMs().getAsLong();
        ControllerView view = sources.view().get();
        follow(view);
        if (summarized.filter(last -> last == view).isEmpty()) {
            summarized = Optional.of(view);
            summary.set(OverviewJson.summary(view));
        }
        controllers.set(OverviewJson.controllers(sources));

        Cursor given = Cursor.parse(text);
        boolean whole = given.feed() != feed || given.version() < oldestVersion || given.version() > version;
        Cursor cursor = whole ? Cursor.START : given;
        EventHistory.Changes events = sources.history().changedAfter(cursor.eventIndex());
        List<ChartSample> samples = charts.after(cursor.sampleWallMs());
        long sampleWallMs =
                samples.isEmpty() ? cursor.sampleWallMs() : samples.getLast().getAtWallMs();

        Map<String, Object> data = new LinkedHashMap<>();
        data.put("cursor", new Cursor(feed, version, events.index(), sampleWallMs).text());
        data.put("whole", whole);
        data.put("ageMs", ageMs);
        controllers.addIfNewer(cursor, data);
        summary.addIfNewer(cursor, data);
        SortedSet<GroupKey> changed = whole ? Collections.emptySortedSet() : changedAfter(cursor.version());
        List<GroupStatus> rows = whole
                ? List.copyOf(groups.values())
                : changed.stream()
                        .flatMap(key -> Stream.ofNullable(groups.get(key)))
                        .toList();
        Map<String, List<?>> lists = new LinkedHashMap<>();
        lists.put("groups", Fields.lazily(rows, OverviewJson::row));
        lists.put(
                "removed",
                changed.stream()
                        .filter(key -> !groups.containsKey(key))
                        .map(OverviewJson::name)
                        .toList());
        lists.put("events", Fields.lazily(shown(events.events()), OverviewJson::event));
        lists.put("samples", Fields.lazily(samples, OverviewJson::sample));
        lists.values().removeIf(list -> list.isEmpty() && !whole);
        data.putAll(lists);
        return ApiResponse.of(200, view.leading(), data);
    }

    private SortedSet<GroupKey> changedAfter(long seen) {
        SortedSet<GroupKey> changed = new TreeSet<>();
        changes.reversed().stream()
                .takeWhile(change -> change.version() > seen)
                .forEach(change -> changed.add(change.group()));
        return changed;
    }

    /** Leaves out what is too old for the page. It would take the amendment of such an event for a new one. */
    private List<Event> shown(List<Event> changed) {
        if (changed.isEmpty()) {
            return changed;
        }
        List<Event> all = sources.history().all();
        long oldestIndex =
                all.size() > MAX_EVENTS ? all.get(all.size() - MAX_EVENTS).getIndex() : 0;
        List<Event> recent = changed.stream()
                .filter(event -> event.getIndex() >= oldestIndex)
                .toList();
        return recent.subList(Math.max(0, recent.size() - MAX_EVENTS), recent.size());
    }
}
