package io.mqcontroller.agent.clients.decide;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks the rules that the dispatcher needs of every row of the table. */
@NullMarked
class RoutesTest {
    @ParameterizedTest
    @EnumSource
    void onlyAQueuedRequestIsHeldAndOnlyBelowTheMinimum(RequestKind kind) {
        for (RoutingState state : RoutingState.values()) {
            if (kind.routeIn(state) == Route.HOLD) {
                assertTrue(kind.isQueued() && kind.countsAsWrite());
                assertEquals(RoutingState.BELOW_MINIMUM, state);
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void withoutThePermitNoMessageIsStoredAndNothingIsForwardedTwice(RequestKind kind) {
        for (RoutingState state : RoutingState.values()) {
            if (!state.hasPermit()) {
                Route route = kind.route(state, false, true);
                assertFalse(kind.storesMessage() && route != Route.FORWARD && route != Route.REJECT, state::name);
                Route again = kind.route(state, true, false);
                assertTrue(again == Route.REJECT || (again == Route.SERVE && kind == RequestKind.SESSION), state::name);
            }
        }
    }
}
