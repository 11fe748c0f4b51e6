package io.mqcontroller.it.controller;

import io.mqcontroller.it.remoting.Answer;
import java.io.IOException;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** Queries the leader over connections that stay open between polls, one for each concurrent caller. */
@NullMarked
final class LeaderConnection {
    private final Supplier<Optional<ControllerNode>> leader;
    private final Queue<ControllerClient> idle = new ConcurrentLinkedQueue<>();

    LeaderConnection(Supplier<Optional<ControllerNode>> leader) {
        this.leader = leader;
    }

    /** A group as the leader shows it; empty if no leader responds, or if it does not know the group. */
    Optional<GroupView> group(String name) {
        return Optional.ofNullable(idle.poll())
                .flatMap(client -> query(client, name))
                .or(() -> leader.get().flatMap(LeaderConnection::connect).flatMap(client -> query(client, name)))
                .flatMap(answer -> ControllerClient.groupIn(answer, name));
    }

    void disconnect() {
        for (ControllerClient client = idle.poll(); client != null; client = idle.poll()) {
            client.close();
        }
    }

    private static Optional<ControllerClient> connect(ControllerNode node) {
        try {
            return Optional.of(node.connect());
        } catch (IOException unreachable) {
            return Optional.empty();
        }
    }

    private Optional<Answer> query(ControllerClient client, String name) {
        try {
            Answer answer = client.syncStateData(name);
            if (answer.code() == 0) {
                idle.add(client);
                return Optional.of(answer);
            }
        } catch (IOException unreachable) {
            // Handled like a controller that no longer leads.
        }
        client.close();
        disconnect();
        return Optional.empty();
    }
}
