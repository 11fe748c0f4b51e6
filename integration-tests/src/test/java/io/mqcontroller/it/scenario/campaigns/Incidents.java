package io.mqcontroller.it.scenario.campaigns;

import io.mqcontroller.it.scenario.campaigns.IncidentKind.Lane;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Does to a cluster what a plan says, each at its time: one thread for each part of the cluster. */
final class Incidents {
    private static final long TOO_LATE_MS = 10_000;
    /** Then a group is left to recover. A slow machine would never get it up again, and faults would meet no messages. */
    private static final int STRIKES_IN_A_ROW = 2;

    private final CampaignCluster cluster;
    private final List<String> story = Collections.synchronizedList(new ArrayList<>());
    private final List<Incident> struck = Collections.synchronizedList(new ArrayList<>());
    private final List<String> notUndone = Collections.synchronizedList(new ArrayList<>());
    private final long startNanos = System.nanoTime();

    private Incidents(CampaignCluster cluster) {
        this.cluster = cluster;
    }

    /** Returns when all is undone. */
    static Incidents run(CampaignCluster cluster, List<Incident> incidents) throws InterruptedException {
        Incidents running = new Incidents(cluster);
        Map<String, List<Incident>> lanes = new TreeMap<>();
        for (Incident incident : incidents) {
            Lane lane = incident.kind().lane();
            lanes.computeIfAbsent(
                            lane == Lane.BROKERS ? lane + " " + incident.group() : lane.name(),
                            key -> new ArrayList<>())
                    .add(incident);
        }
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            List<Future<Void>> all = new ArrayList<>();
            for (List<Incident> lane : lanes.values()) {
                all.add(threads.submit(() -> running.inTurn(lane)));
            }
            for (Future<Void> lane : all) {
                lane.get();
            }
        } catch (ExecutionException failed) {
            throw new IllegalStateException("an incident has failed", failed.getCause());
        } finally {
            threads.shutdownNow();
        }
        return running;
    }

    /** What happened when, and what was not possible. */
    List<String> story() {
        return story;
    }

    /** Those that happened. */
    List<Incident> struck() {
        return struck;
    }

    /** As when a process does not end that was asked to. */
    List<String> notUndone() {
        return notUndone;
    }

    private Void inTurn(List<Incident> lane) throws InterruptedException {
        int inARow = 0;
        for (Incident incident : lane) {
            sleepUntil(incident.beginMs());
            if (passedMs() - incident.beginMs() > TOO_LATE_MS) {
                tell(incident + " was not possible: what was before it took too long");
                continue;
            }
            if (inARow == STRIKES_IN_A_ROW) {
                if (incident.kind().lane() == Lane.BROKERS && !cluster.isWhole(incident.group())) {
                    tell(incident + " was not possible: the group has not recovered yet");
                    continue;
                }
                inARow = 0;
            }
            Runnable undo;
            try {
                undo = incident.kind().strike(cluster, incident);
                struck.add(incident);
                inARow++;
                tell(incident + " began");
            } catch (IOException | IllegalStateException | AssertionError notNow) {
                tell(incident + " was not possible: " + notNow.getMessage());
                continue;
            }
            // What began late, for what was before it took longer, lasts as long all the same.
            TimeUnit.MILLISECONDS.sleep(incident.lengthMs());
            try {
                undo.run();
                tell(incident + " is over");
            } catch (IllegalStateException | AssertionError failed) {
                notUndone.add(incident + " could not be undone: " + failed.getMessage());
            }
        }
        return null;
    }

    private void tell(String what) {
        story.add("%5.1f s %s".formatted(passedMs() / 1000.0, what));
    }

    private void sleepUntil(long ms) throws InterruptedException {
        TimeUnit.MILLISECONDS.sleep(Math.max(0, ms - passedMs()));
    }

    private long passedMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
    }
}
