package io.mqcontroller.agent.core;

import java.util.ArrayList;
import java.util.List;

/**
 * Collects the actions of one step. Those that take the write permit away go before all others, whenever in the step
 * they were added. Notes go last, because a log can block while a pause waits for the other actions.
 */
final class Actions {
    private final List<AgentAction> restrictions = new ArrayList<>();
    private final List<AgentAction> others = new ArrayList<>();
    private final List<AgentAction> notes = new ArrayList<>();

    void add(AgentAction action) {
        others.add(action);
    }

    void addFirst(AgentAction restriction) {
        restrictions.add(restriction);
    }

    void note(AgentAction.Note.Kind kind, String text) {
        notes.add(new AgentAction.Note(kind, text));
    }

    List<AgentAction> take() {
        List<AgentAction> taken = new ArrayList<>(restrictions.size() + others.size() + notes.size());
        taken.addAll(restrictions);
        taken.addAll(others);
        taken.addAll(notes);
        notes.clear();
        restrictions.clear();
        others.clear();
        return taken;
    }
}
