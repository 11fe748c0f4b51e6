package io.mqcontroller.agent.config;

import io.mqcontroller.agent.jobs.Job;
import io.mqcontroller.agent.jobs.JobKind;
import io.mqcontroller.agent.jobs.JobScope;
import io.mqcontroller.agent.runtime.SettingsHandler;
import io.mqcontroller.proto.controller.CentralSetting;
import io.mqcontroller.proto.controller.CentralSettings;
import io.mqcontroller.proto.controller.RejectedSetting;
import io.mqcontroller.proto.controller.SettingsReport;
import io.mqcontroller.shared.broker.MessageBounds;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Applies the newest central settings to the running broker, stores them, and only then reports their revision. */
@NullMarked
public final class CentralSettingsFollower implements SettingsHandler {
    private static final long UNTIL_WOKEN_MS = TimeUnit.HOURS.toMillis(1);

    /** With the keys of the others, these reasons stay within the part of a heartbeat that the status may take. */
    private static final int MAX_REASONS = 10;

    private static final int MAX_REJECTIONS = 100;

    private final WrittenConfiguration configuration;
    private final CentralSettingsFile file;
    private final Job job;
    private final AtomicReference<CentralSettings> newest;
    private volatile SettingsReport report;

    /** Only the job uses it. */
    private CentralSettings stored;

    /**
     * Creates a follower that changes nothing before {@link #start}.
     *
     * @param stored what the file holds, which may be older than what the broker has started with
     * @param storeJobs end before the store is unlocked
     */
    public CentralSettingsFollower(
            WrittenConfiguration configuration, CentralSettingsFile file, CentralSettings stored, JobScope storeJobs) {
        this.configuration = configuration;
        this.file = file;
        this.stored = stored;
        job = storeJobs.add(JobKind.APPLY_SETTINGS);
        newest = new AtomicReference<>(configuration.outcome().overlay().central());
        report = reportOf(configuration.outcome(), Map.of());
    }

    public void start() {
        job.start(() -> {
            catchUp();
            return UNTIL_WOKEN_MS;
        });
    }

    @Override
    public SettingsReport report() {
        return report;
    }

    @Override
    public void onSettings(CentralSettings settings) {
        // A response may be delayed, or come from a former leader.
        newest.accumulateAndGet(settings, (held, given) -> given.getRevision() > held.getRevision() ? given : held);
        job.wake();
    }

    /** Applies before it stores, because a full disk is the usual reason to shorten the retention. */
    void catchUp() throws IOException {
        CentralSettings wanted = Objects.requireNonNull(newest.get());
        if (!wanted.equals(configuration.outcome().overlay().central())) {
            configuration.follow(wanted);
        }
        if (!wanted.equals(stored)) {
            try {
                file.write(wanted);
            } catch (IOException e) {
                report = reportOf(configuration.outcome(), unstored(wanted, e));
                throw e;
            }
            stored = wanted;
        }
        report = reportOf(configuration.outcome(), Map.of());
    }

    private Map<String, String> unstored(CentralSettings wanted, IOException cause) {
        Map<String, String> reasons = new TreeMap<>();
        Set<CentralSetting> now = Set.copyOf(wanted.getSettingsList());
        Set<CentralSetting> before = Set.copyOf(stored.getSettingsList());
        Stream.concat(now.stream(), before.stream())
                .filter(setting -> now.contains(setting) != before.contains(setting))
                .map(CentralOverlay::shownKey)
                .forEach(key -> reasons.put(
                        key,
                        "a start without controllers would lose this change, because it cannot be stored: " + cause));
        return reasons;
    }

    private static SettingsReport reportOf(WrittenConfiguration.Outcome outcome, Map<String, String> unstored) {
        SortedMap<String, String> reasons = new TreeMap<>(unstored);
        reasons.putAll(outcome.overlay().rejected());
        SettingsReport.Builder report = SettingsReport.newBuilder()
                .setRevision(outcome.overlay().central().getRevision())
                .addAllPendingRestart(outcome.pendingRestart());
        reasons.entrySet().stream()
                .limit(MAX_REJECTIONS)
                .forEach(entry -> report.addRejected(RejectedSetting.newBuilder()
                        .setKey(entry.getKey())
                        .setReason(
                                report.getRejectedCount() < MAX_REASONS
                                        ? MessageBounds.printable(entry.getValue())
                                        : "see the broker's log")));
        return report.build();
    }
}
