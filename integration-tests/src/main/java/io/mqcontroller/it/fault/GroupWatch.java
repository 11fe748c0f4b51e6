package io.mqcontroller.it.fault;

import io.mqcontroller.it.controller.ControllerCluster;
import io.mqcontroller.it.controller.GroupView;
import io.mqcontroller.it.history.Seen;
import java.util.ArrayList;
import java.util.List;

/** Asks again and again who is master and keeps every change. */
public final class GroupWatch implements AutoCloseable {
    private static final long PERIOD_MS = 50;

    private final ControllerCluster controllers;
    private final String group;
    private final List<Seen> seen = new ArrayList<>();
    private final Thread thread;
    private volatile boolean running = true;

    /** Begins immediately, with this view as the first state. */
    public GroupWatch(ControllerCluster controllers, String group, GroupView before) {
        this.controllers = controllers;
        this.group = group;
        keep(before);
        thread = new Thread(this::watch, "group-watch");
        thread.setDaemon(true);
        thread.start();
    }

    /** All changes so far. */
    public List<Seen> seen() {
        synchronized (seen) {
            return List.copyOf(seen);
        }
    }

    @Override
    public void close() {
        running = false;
        try {
            thread.join(10_000);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void watch() {
        try {
            while (running) {
                controllers.group(group).ifPresent(this::keep);
                Thread.sleep(PERIOD_MS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void keep(GroupView view) {
        synchronized (seen) {
            Seen last = seen.isEmpty() ? null : seen.getLast();
            if (last == null
                    || last.masterEpoch() != view.masterEpoch()
                    || !last.master().equals(view.master())) {
                seen.add(new Seen(System.currentTimeMillis(), view.masterEpoch(), view.master()));
            }
        }
    }
}
