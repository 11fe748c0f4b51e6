package io.mqcontroller.it.scenario.lifecycles;

import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.history.QueueType;
import io.mqcontroller.it.scenario.lifecycles.Step.Kind;
import io.mqcontroller.shared.broker.BrokerState;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LifecyclePlanTest {
    private static List<LifecyclePlan> plans(long first, int count) {
        return LongStream.range(first, first + count)
                .mapToObj(LifecyclePlan::draw)
                .toList();
    }

    private static Stream<Step> stepsOf(List<LifecyclePlan> plans) {
        return plans.stream().flatMap(plan -> plan.steps().stream());
    }

    @Test
    void aSeedDecidesThePlan() {
        assertEquals(LifecyclePlan.draw(7), LifecyclePlan.draw(7));
        assertNotEquals(LifecyclePlan.draw(7).steps(), LifecyclePlan.draw(37).steps());
    }

    @Test
    void theFirstTwentySeedsDrawEverything() {
        List<LifecyclePlan> plans = plans(1, 20);
        assertEquals(EnumSet.allOf(Kind.class), stepsOf(plans).map(Step::kind).collect(toSet()));
        assertEquals(Set.of(2, 3), plans.stream().map(LifecyclePlan::replicas).collect(toSet()));
        for (Kind kind : List.of(Kind.DELETE_TOPIC, Kind.CONSUME, Kind.RESET_OFFSET)) {
            Set<QueueType> types = stepsOf(plans)
                    .filter(step -> step.kind() == kind)
                    .flatMap(step -> step.topics().stream())
                    .map(Topic::type)
                    .collect(toSet());
            assertEquals(EnumSet.allOf(QueueType.class), types, kind.name());
        }
    }

    @Test
    void aRoundOfSeedsGivesEachItemEachFault() {
        List<Damage> drawn = LongStream.rangeClosed(1, Damage.SEEDS_FOR_ALL)
                .mapToObj(Damage::draw)
                .flatMap(List::stream)
                .toList();

        assertTrue(drawn.contains(new Damage(BrokerState.TIMER_LOG, Damage.Fault.STALE)));
        assertEquals(
                3 * drawn.stream().map(Damage::item).distinct().count(),
                drawn.stream().distinct().count());
    }

    @Test
    void stepsUseOnlyTopicsThatExist() {
        for (LifecyclePlan plan : plans(0, 500)) {
            Set<Topic> existing = new HashSet<>();
            for (Step step : plan.steps()) {
                if (step.kind() == Kind.CREATE_TOPIC) {
                    Topic created = step.topics().get(0);
                    assertTrue(
                            existing.stream().noneMatch(topic -> topic.name().equals(created.name())), plan::toString);
                    existing.add(created);
                }
                assertTrue(existing.containsAll(step.topics()), plan::toString);
                if (step.kind() == Kind.DELETE_TOPIC) {
                    step.topics().forEach(existing::remove);
                }
            }
        }
    }

    @Test
    void onlyOneStoreIsLostBetweenTwoChecksAndEachPlanEndsWithOne() {
        Set<Kind> losses = EnumSet.of(Kind.EMPTY_STORE, Kind.LOSE_COMMIT_LOG, Kind.RESTORE, Kind.REMOVE);
        for (LifecyclePlan plan : plans(0, 500)) {
            int lost = 0;
            for (Step step : plan.steps()) {
                lost = step.kind() == Kind.CHECK ? 0 : lost + (losses.contains(step.kind()) ? 1 : 0);
                assertTrue(lost <= 1, plan::toString);
            }
            assertEquals(Kind.CHECK, plan.steps().get(plan.steps().size() - 1).kind());
        }
    }
}
