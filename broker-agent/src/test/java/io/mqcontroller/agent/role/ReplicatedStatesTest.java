package io.mqcontroller.agent.role;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.agent.core.replica.SlaveRole;
import io.mqcontroller.agent.role.ReplicatedStates.Kind;
import io.mqcontroller.agent.runtime.ReplicatedState;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Pins the order in which each step reaches the kinds of state. {@code StoreRoleSwitchTest} pins the order of the steps. */
@NullMarked
class ReplicatedStatesTest {

    private static final String FORWARD =
            "[LEDGER, TABLES, QUEUES, COMPACTED_TOPICS, CONSUMER_POSITIONS, CLAIMS, SERVICE_POSITIONS]";
    private static final String BACKWARD =
            "[SERVICE_POSITIONS, CLAIMS, CONSUMER_POSITIONS, COMPACTED_TOPICS, QUEUES, TABLES, LEDGER]";

    private final Map<String, List<Kind>> calls = new TreeMap<>();
    private final ReplicatedStates states = new ReplicatedStates(this::recording);

    private ReplicatedState recording(Kind kind) {
        InvocationHandler recorder = (state, method, arguments) -> {
            calls.computeIfAbsent(method.getName(), name -> new ArrayList<>()).add(kind);
            return InvocationHandler.invokeDefault(state, method, arguments);
        };
        return (ReplicatedState)
                Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {ReplicatedState.class}, recorder);
    }

    @Test
    void everyStepReachesEveryKindInItsOrder() throws IOException {
        SlaveRole role = new SlaveRole(2, 1, 1, "master:10911", "");
        List<String> truncations = new ArrayList<>();
        states.leaveGroup();
        calls.remove("leaveRole");
        states.leaveRole();
        states.beforeLead();
        states.lead();
        states.expect(Set.of(2L));
        states.beforeReelection();
        states.afterLead();
        states.beforeFollow(role);
        states.follow(role);
        states.truncate(7, () -> truncations.add("inside " + calls.get("truncate")));
        assertEquals(Optional.empty(), states.problem().or(states::problemAsMaster));
        states.handOver();

        assertEquals(List.of("inside " + BACKWARD), truncations);
        Set<String> backward = Set.of("leaveRole", "leaveGroup", "beforeFollow", "truncate", "handOver");
        // By reflection, so that a step which the list does not forward fails here.
        for (Method step : ReplicatedState.class.getMethods()) {
            assertEquals(
                    backward.contains(step.getName()) ? BACKWARD : FORWARD,
                    String.valueOf(calls.get(step.getName())),
                    step.getName());
        }
    }
}
