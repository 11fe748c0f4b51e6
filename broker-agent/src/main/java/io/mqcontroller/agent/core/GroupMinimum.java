package io.mqcontroller.agent.core;

import io.mqcontroller.agent.core.AgentAction.Note.Kind;
import org.jspecify.annotations.NullMarked;

/**
 * Passes the group's {@code minInSyncReplicas} to the broker. The leader sends it in each response to a heartbeat, so a master has it
 * with its first lease, before it may acknowledge anything.
 */
@NullMarked
final class GroupMinimum {
    private static final int REPLICAS = 3;
    private static final int RAISED = 2;

    private final SharedState shared;
    private int minimum = 1;

    GroupMinimum(SharedState shared) {
        this.shared = shared;
    }

    /** Does not wait for the next heartbeat, because the set may shrink to its master before that. */
    void onView() {
        if (shared.view.syncStateSet().members().size() >= REPLICAS) {
            use(RAISED);
        }
    }

    /** Takes in a response whose view has been taken in. */
    void onAnswer(ControllerAnswer.Heartbeat answer) {
        GroupView told = answer.group();
        // A leader of 0.7.0 sends none. The broker's file may have said 2 until its upgrade, so three replicas get
        // that.
        int next = answer.groupMinimum() > 0
                ? answer.groupMinimum()
                : told.replicas().size() >= REPLICAS ? RAISED : 1;
        // Controllers that have lost their data know all replicas again only when they have elected a master.
        boolean mayLower = told.master() != 0 && !shared.view.isNewerThan(told);
        if (next > minimum || mayLower) {
            use(next);
        }
    }

    private void use(int next) {
        if (next != minimum) {
            minimum = next;
            shared.actions.add(new AgentAction.UseGroupMinimum(next));
            shared.actions.note(Kind.SYNC_STATE_SET, "the group's default for minInSyncReplicas is now " + next);
        }
    }
}
