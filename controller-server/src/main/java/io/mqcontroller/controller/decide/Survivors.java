package io.mqcontroller.controller.decide;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Decides whether a group would accept writes with only these replicas in its SyncStateSet. The leader gets them from
 * {@link GroupAssessment#without}. A tool lists them from the leader's report.
 */
@NullMarked
public record Survivors(List<Member> members) {

    /** @param canLead whether it accepts writes as master, or would be elected to do so */
    public record Member(boolean master, boolean canLead, int minInSyncReplicas) {}

    public boolean acceptsWrites() {
        return hasMinimum() && nextMasters().stream().anyMatch(Member::canLead);
    }

    public boolean hasMinimum() {
        return members.size() >= required();
    }

    /** An election does not look at this setting, so the highest one among the candidates counts. */
    public int required() {
        return nextMasters().stream().mapToInt(Member::minInSyncReplicas).reduce(1, Math::max);
    }

    private List<Member> nextMasters() {
        return Stream.<Predicate<Member>>of(Member::master, Member::canLead)
                .map(preferred -> members.stream().filter(preferred).toList())
                .filter(found -> !found.isEmpty())
                .findFirst()
                .orElse(members);
    }
}
