package io.mqcontroller.it.controller;

import java.io.IOException;
import java.util.Optional;

/** A connection to the controller that leads, made anew when that is another one. For one thread. */
public final class LeaderConnection implements AutoCloseable {
    private final ControllerCluster controllers;
    private ControllerClient client;

    public LeaderConnection(ControllerCluster controllers) {
        this.controllers = controllers;
    }

    /** A group as the leader shows it; nothing when there is no leader that knows it, or none that answers. */
    public Optional<GroupView> group(String name) {
        try {
            if (client == null) {
                Optional<ControllerNode> leader = controllers.leader();
                if (leader.isEmpty()) {
                    return Optional.empty();
                }
                client = leader.get().connect();
            }
            Optional<GroupView> view = client.group(name);
            if (view.isEmpty()) {
                close();
            }
            return view;
        } catch (IOException leaderGone) {
            close();
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        if (client != null) {
            client.close();
            client = null;
        }
    }
}
