package io.mqcontroller.controller.state;

import io.mqcontroller.controller.state.Survival.Obstacle;
import io.mqcontroller.controller.state.Survival.Verdict;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Answers one question about a failure, by listing what prevents a {@link Verdict#YES}. */
@NullMarked
public record Outlook(List<Obstacle> obstacles) {
    public static final Outlook YES = new Outlook(List.of());

    public Outlook {
        obstacles = List.copyOf(obstacles.size() < 2 ? obstacles : normalized(obstacles));
    }

    public static Outlook of(Obstacle... obstacles) {
        return new Outlook(List.of(obstacles));
    }

    /** A majority that is certainly lost makes the doubt about it redundant. */
    private static Collection<Obstacle> normalized(List<Obstacle> obstacles) {
        EnumSet<Obstacle> all = EnumSet.copyOf(obstacles);
        if (all.contains(Obstacle.NO_QUORUM)) {
            all.remove(Obstacle.CONTROLLER_HOST_UNKNOWN);
        }
        if (all.contains(Obstacle.MAJORITY_NEEDS_ZONE)) {
            all.remove(Obstacle.CONTROLLER_ZONE_UNKNOWN);
        }
        return all;
    }

    public boolean isYes() {
        return obstacles.isEmpty();
    }

    public Verdict verdict() {
        if (isYes()) {
            return Verdict.YES;
        }
        return obstacles.stream().anyMatch(Obstacle::isCertain) ? Verdict.NO : Verdict.UNKNOWN;
    }

    /** The answer to both questions together. */
    public Outlook and(Outlook other) {
        if (isYes() || other.isYes()) {
            return isYes() ? other : this;
        }
        List<Obstacle> both = new ArrayList<>(obstacles);
        both.addAll(other.obstacles);
        return new Outlook(both);
    }

    public Outlook andIf(boolean applies, Obstacle obstacle) {
        return applies ? and(of(obstacle)) : this;
    }

    /** The same answer with the codes that speak of a zone. */
    public Outlook forZone() {
        return isYes()
                ? this
                : new Outlook(obstacles.stream().map(Obstacle::forZone).toList());
    }

    public String text() {
        return obstacles.stream().map(Obstacle::text).collect(Collectors.joining("; "));
    }
}
