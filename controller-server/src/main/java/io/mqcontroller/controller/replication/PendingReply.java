package io.mqcontroller.controller.replication;

import io.mqcontroller.controller.api.Reply;
import io.mqcontroller.controller.state.Refusal;
import io.mqcontroller.raft.core.NodeId;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A reply that is held back until its record is committed, or a read proves the leadership.
 *
 * @param changes whether it belongs to a record; without one, a lost leadership changed nothing
 */
record PendingReply<T>(Consumer<Reply<T>> answer, Reply<T> reply, boolean changes) {
    void done() {
        answer.accept(reply);
    }

    void notTaken(String message) {
        answer.accept(new Reply.Refused<>(Refusal.OVERLOADED, message));
    }

    void notLeader(Optional<NodeId> leader) {
        answer.accept(new Reply.NotLeader<>(leader));
    }

    /** Tells the client that leadership was lost while the reply waited. */
    void leadershipLost(Optional<NodeId> leader) {
        if (changes) {
            answer.accept(new Reply.Indeterminate<>(
                    "leadership was lost before the change was committed, so its outcome is" + " unknown; try again"));
        } else {
            notLeader(leader);
        }
    }
}
