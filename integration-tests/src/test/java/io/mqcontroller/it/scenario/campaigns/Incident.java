package io.mqcontroller.it.scenario.campaigns;

/**
 * Something that is done to a cluster while it works, and undone later.
 *
 * @param number of this incident in its plan, by which it can be left out
 * @param group index of the group it is about; incidents of controllers have one too, and ignore it
 */
record Incident(int number, IncidentKind kind, int group, int beginMs, int lengthMs) {
    @Override
    public String toString() {
        String where = kind.lane() == IncidentKind.Lane.CONTROLLERS ? "" : " in group " + group;
        return "#%d at %.1f s for %.1f s: %s%s".formatted(number, beginMs / 1000.0, lengthMs / 1000.0, kind, where);
    }
}
